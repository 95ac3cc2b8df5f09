import { messagesOf } from '../move.js';
import type { Puzzle, PuzzleState } from '../scene.js';
import { describeSpread, firstToNotice } from '../step-sentences.js';

/** The proof fails, as it must, when there is one more round than there are crashes. */
export const secondRound: Puzzle = {
  name: 'second-round',
  title: 'Does the proof work for two rounds?',
  lead: [
    'There is still one crash, but now a second round. Assume that each process reports all it ' +
      'knows, because no algorithm can learn more. p0’s last-round messages were dropped as ' +
      'before, so it is *silent* in round 2.',
  ],
  task:
    'The inputs are mixed, so assume again that the decision is 0. To hide p0’s input, you ' +
    'must also drop its round-1 messages. Try one.',
  more:
    'A last-round message is easy to drop, because its receiver has no time to tell anyone. ' +
    'Each earlier round costs one more crash, so f crashes hide a change for only f rounds. ' +
    'In the same way, the proof for two crashes fails with three rounds.',
  model: { n: 3, f: 1, rounds: 2 },
  start: { inputs: [0, 1, 0], crashes: [{ process: 0, round: 2, reaches: [] }] },
  insists: true,
  handles: ({ run, isBroken }) =>
    isBroken ? [1, 2].flatMap((p) => messagesOf(run, p, 2)) : messagesOf(run, 0, 1),
  reply: (play) =>
    `${describeSpread(play.comparison)} Everyone notices. ` +
    `Can you drop p${informer(play)}’s report in ` +
    'round 2?',
  whenForbidden: (play, { process }) =>
    process === informer(play)
      ? {
          done:
            `You are stuck, and rightly so: silencing p${process} needs a second crash. ` +
            'Each extra round costs the proof one more crash. What if two processes may crash?',
        }
      : `p${process} has nothing new to report. Try ` +
        `p${informer(play)}’s orange message in round 2.`,
  hint: (play) =>
    (play.isBroken ? messagesOf(play.run, informer(play), 2) : messagesOf(play.run, 0, 1)).at(-1)!,
};

function informer({ comparison }: PuzzleState): number {
  return firstToNotice(comparison)!.process;
}
