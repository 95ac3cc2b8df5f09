import type { Value } from '../../../src/kernel/model/execution.js';
import type { Algorithm } from '../../../src/topics/algorithms/algorithm/algorithm.js';

/** The tree by labels, a digit for each process: "02" is what p2 said that p0 proposes. */
interface State {
  readonly self: string;
  readonly tree: Map<string, Value>;
}

/** Exponential information gathering with a map that is changed in place; for n ≤ 10. */
export const eig: Algorithm<State, readonly (readonly [string, Value])[]> = {
  name: 'EIG with maps',
  rounds: (_n, f) => f + 1,
  init: (p, _n, _f, input) => ({ self: String(p), tree: new Map([['', input]]) }),
  send: ({ self, tree }, round) =>
    [...tree].filter(([label]) => label.length === round - 1 && !label.includes(self)),
  receive(state, _round, inbox) {
    for (const { from, message } of inbox)
      for (const [label, value] of message) state.tree.set(label + from, value);
    return state;
  },
  decide: ({ tree }) => Math.min(...tree.values()),
};
