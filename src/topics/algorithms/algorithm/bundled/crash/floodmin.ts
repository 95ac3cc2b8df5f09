import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm, ProblemParameters } from '../../algorithm.js';

/**
 * Every process sends the smallest value it has seen, and finally decides it. After ⌊f/k⌋ + 1
 * rounds at most k values remain, because fewer than k processes crash in some round (Chaudhuri,
 * Herlihy, Lynch and Tuttle 2000). For k = 1 this is FloodSet with f + 1 rounds.
 */
export const floodmin: Algorithm<Value, Value> = {
  name: 'FloodMin',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => input,
  send: (min) => min,
  receive(min, _round, inbox) {
    let all = min;
    for (const { message } of inbox) all = Math.min(all, message);
    return all;
  },
  decide: (min) => min,
};

// Not enumerable, so that a copy such as `{ ...floodmin, rounds: () => 1 }` keeps its own rounds.
Object.defineProperty(floodmin, 'forProblem', {
  value: ({ agreement }: ProblemParameters) => ({
    rounds: (_n: number, f: number) => Math.floor(f / agreement) + 1,
  }),
});
