import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';

interface State {
  readonly process: number;
  readonly estimate: Value;
}

/**
 * In round k only p(k−1) sends, and every process that receives its estimate adopts it. At least
 * one of the f + 1 coordinators does not crash.
 */
export const rotatingCoordinator: Algorithm<State, Value> = {
  name: 'rotating coordinator',
  rounds: (_n, f) => f + 1,
  init: (process, _n, _f, input) => ({ process, estimate: input }),
  send: ({ process, estimate }, round) => (process === round - 1 ? estimate : undefined),
  receive: ({ process, estimate }, _round, inbox) => ({
    process,
    estimate: inbox[0]?.message ?? estimate,
  }),
  decide: ({ estimate }) => estimate,
};

setDisplay(rotatingCoordinator, {
  state: ({ estimate }) => (typeof estimate === 'number' ? `estimate ${estimate}` : undefined),
});
