import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm, ProblemParameters } from '../../algorithm.js';

interface State {
  readonly n: number;
  readonly f: number;
  readonly bit: Value;
  readonly heard: number | 'decides next' | 'decided';
}

/**
 * Early-deciding uniform consensus, broadcast and atomic commit with crashes. The processes flood
 * one bit. A process that hears as many messages as in the round before knows all that any running
 * process knows. It passes that on for one round before it decides, so that its decision survives
 * its crash. With e crashes, that happens by round e+2. If at most one more process can crash, it
 * need not wait: either all others have heard the same, or it is correct. It keeps sending.
 */
export const uniformEarly: Algorithm<State, Value> = {
  name: 'uniform early deciding',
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
    init(p, n, f, input) {
      // A 0 wins, so in a broadcast the processes other than the sender start with 1.
      return { n, f, bit: validity === 'sender' && p > 0 ? 1 : input, heard: n - 1 };
    },
    receive({ n, f, bit, heard }, round, inbox) {
      const bits = [bit, ...inbox.map(({ message }) => message)];
      const [isQuiet, crashes] = [inbox.length === heard, n - bits.length];
      let next = Math.min(...bits);
      // For commit, the bit says "I know that all n votes are 1", so a 1 wins after round 1.
      if (validity === 'commit') next = round === 1 ? next * Number(isQuiet) : Math.max(...bits);
      if (typeof heard === 'string' || round > f || (isQuiet && crashes >= f - 1))
        return { n, f, bit: next, heard: 'decided' };
      return { n, f, bit: next, heard: isQuiet ? 'decides next' : inbox.length };
    },
  };
}
