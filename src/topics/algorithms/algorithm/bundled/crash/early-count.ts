import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm, ProblemParameters } from '../../algorithm.js';

interface State {
  readonly f: number;
  readonly bit: Value;
  readonly heard: number | 'decided';
}

/**
 * Early-deciding consensus, broadcast and commit with crashes. The processes flood one bit, and
 * count the messages of each round. A process that hears as many as in the round before knows all
 * that any running process knows, and decides. With e crashes, that happens by round e+1. It keeps
 * sending afterwards. Agreement is not uniform, because it may crash before it tells the others.
 */
export const earlyCount: Algorithm<State, Value> = {
  name: 'early deciding by counting',
  early: true,
  rounds: (n, f) => Math.min(f + 1, n - 1),
  ...rulesFor('proposed'),
  forProblem: ({ validity }: ProblemParameters) => rulesFor(validity),
  send: ({ bit }) => bit,
  // A process that hears from no other one is the only correct process.
  decide: ({ bit, heard }) => (heard === 'decided' || heard === 0 ? bit : undefined),
  showState: ({ bit, heard }) =>
    `bit ${bit}, ${typeof heard === 'number' ? `heard ${heard}` : heard}`,
};

function rulesFor(validity?: string): Pick<Algorithm<State, Value>, 'init' | 'receive'> {
  return {
    // A 0 wins, so in a broadcast the processes other than the sender start with 1.
    init: (p, n, f, input) => ({
      f,
      bit: validity === 'sender' && p > 0 ? 1 : input,
      heard: n - 1,
    }),
    receive({ f, bit, heard }, round, inbox) {
      const bits = [bit, ...inbox.map(({ message }) => message)];
      const isQuiet = inbox.length === heard;
      let next = Math.min(...bits);
      // For commit, the bit says "I know that all n votes are 1", so a 1 wins after round 1.
      if (validity === 'commit') next = round === 1 ? next * Number(isQuiet) : Math.max(...bits);
      const decides = heard === 'decided' || isQuiet || round > f;
      return { f, bit: next, heard: decides ? 'decided' : inbox.length };
    },
  };
}
