import type { Algorithm, ProblemParameters } from '../../algorithm.js';

type State = 'no 0' | 'new 0' | 'relayed 0';

/**
 * Consensus and broadcast with crashes or any omissions. A process relays a 0 exactly once, in the
 * round after it learns of it, and decides 0 if it has seen one. A 0 that first arrives in round
 * f+1 has passed through f+1 processes. One of them is correct, and has told every correct process.
 * Agreement is not uniform with omissions, because a faulty process may miss the 0.
 */
export const relayOnce: Algorithm<State, 0> = {
  name: 'relay once',
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (_p, _n, _f, input) => (input === 0 ? 'new 0' : 'no 0'),
  send: (state) => (state === 'new 0' ? 0 : undefined),
  receive(state, _round, inbox) {
    if (state !== 'no 0') return 'relayed 0';
    return inbox.length > 0 ? 'new 0' : 'no 0';
  },
  decide: (state) => (state === 'no 0' ? 1 : 0),
  showState: (state) => state,
  // In a broadcast, only the input of p0 counts.
  forProblem: ({ validity }: ProblemParameters) => ({
    init: (p: number, _n: number, _f: number, input: number) =>
      input === 0 && (p === 0 || validity !== 'sender') ? 'new 0' : 'no 0',
  }),
};
