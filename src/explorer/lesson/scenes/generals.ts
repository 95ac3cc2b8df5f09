import { isUnanimous } from '../../../kernel/model/execution.js';
import { input, message } from '../move.js';
import type { Puzzle } from '../scene.js';
import { describeSpread, stillZero } from '../step-sentences.js';

/** A puzzle in which the reader applies the chain argument to the two generals problem. */
export const generals: Puzzle = {
  name: 'generals',
  title: 'Bonus: two generals',
  lead: [
    'Two generals must agree to wait (0) or attack (1). Neither crashes, but one message may ' +
      'be lost in each round.',
  ],
  task: 'Make both inputs 1, with no message lost. Every move needs a witness.',
  more:
    'Crashes run out, but here a message can be lost in every round. So the trick works for ' +
    'any number of rounds, and the generals can never be sure of agreeing.',
  model: { n: 2, f: 1, rounds: 1, failures: 'message-loss' },
  start: { inputs: [0, 0], crashes: [] },
  goal: { inputs: [1, 1], crashes: [] },
  isWholeChain: true,
  handles: () => [input(0), input(1), message(0, 1, 1), message(1, 0, 1)],
  reply({ run, comparison, isBroken }) {
    if (isBroken) return `${describeSpread(comparison)} Both notice, so undo this move.`;
    return isUnanimous(run, 1)
      ? {
          done:
            'They still decide 0, but both inputs are 1: a contradiction. More rounds do not ' +
            'help, because each round can lose another message.',
        }
      : `${stillZero(comparison)} Continue until both inputs are 1 and nothing is lost.`;
  },
  whenForbidden: () => 'Only one message can be lost. Restore the other one first.',
  hint({ run: { inputs, omissions = [] } }) {
    const unheard = omissions[0]?.process;
    const p = unheard ?? inputs.indexOf(0);
    return unheard !== undefined && inputs[p] === 0 ? input(p) : message(p, 1 - p, 1);
  },
};
