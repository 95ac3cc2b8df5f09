import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';

interface State {
  readonly n: number;
  readonly bit: Value;
}

/**
 * Atomic commit with crashes. Round 1 collects the votes, where 1 means commit. From then on, a
 * process's bit says "I know that all n votes are 1", and the processes flood that knowledge. Some
 * round has no crash, or leaves only one process running. After it, all have the same bit.
 */
export const commitBit: Algorithm<State, Value> = {
  name: 'commit bit',
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (_p, n, _f, vote) => ({ n, bit: vote }),
  send: ({ bit }) => bit,
  receive({ n, bit }, round, inbox) {
    const ones = bit + inbox.filter(({ message }) => message === 1).length;
    return { n, bit: Number(round === 1 ? ones === n : ones > 0) };
  },
  decide: ({ bit }) => bit,
  showState: ({ bit }) => `bit ${bit}`,
};
