import { setDisplay } from '../../display.js';
import { eigMajority, TREE_DISPLAY } from './eig-majority.js';

/**
 * Binary consensus with n > 3f and Byzantine failures, in f+1 rounds. Only the first 3f+1 processes
 * send. The others listen and evaluate the same tree, so its size does not depend on n.
 */
export const eigCommittee: typeof eigMajority = {
  ...eigMajority,
  name: 'EIG with a committee',
  supportsSize: (n, f) => eigMajority.supportsSize!(committeeSize(n, f), f),
  init(p, n, f, input) {
    const size = committeeSize(n, f);
    return eigMajority.init(p, size, f, p < size ? input : 0);
  },
  send: (state, round, to) => (state.p < state.n ? eigMajority.send(state, round, to) : undefined),
};

setDisplay(eigCommittee, TREE_DISPLAY);

function committeeSize(n: number, f: number): number {
  return Math.min(n, 3 * f + 1);
}
