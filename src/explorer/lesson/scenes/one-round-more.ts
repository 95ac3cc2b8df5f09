import { crashIn, messagesOf } from '../move.js';
import type { Play, Puzzle } from '../scene.js';
import { firstToNotice, newsOf } from '../step-words.js';

/* With one round more than crashes, the trick fails. */

export const secondRound: Puzzle = {
  name: 'second-round',
  title: 'A second round',
  task:
    'Now the processes get a second round, and p0 crashes at its start. Let it crash earlier: ' +
    'take away a message of round 1.',
  more:
    'Messages of the last round go one by one, as before. But in round 2 everybody passes on ' +
    'what it heard in round 1, and what it missed.',
  model: { n: 3, f: 1, rounds: 2 },
  start: { inputs: [0, 0, 0], crashes: [{ process: 0, round: 2, reaches: [] }] },
  ...leak(
    0,
    1,
    'a second crash, and only one may crash. You are stuck: the second round lets the news out.',
  ),
};

export const thirdRound: Puzzle = {
  name: 'third-round',
  title: 'A third round',
  task:
    'Three rounds, still two crashes. Before p3 can miss p0 in round 1, it must be ' +
    'silent in round 2. Remove a message it sends there.',
  more:
    'Each crash hides the news for one round. So f crashes hide it for f rounds, and then it ' +
    'gets out. This shows only that your chain breaks, not that every chain does.',
  model: { n: 4, f: 2, rounds: 3 },
  start: {
    inputs: [0, 0, 0, 0],
    crashes: [
      { process: 0, round: 2, reaches: [] },
      { process: 3, round: 3, reaches: [] },
    ],
  },
  ...leak(
    3,
    2,
    'a third crash, so your trick fails. Could a better trick work? A real algorithm will ' +
      'settle that.',
  ),
};

/** A message of the last round but one gets lost, and no crash is left to silence its receiver. */
function leak(
  sender: number,
  round: number,
  cost: string,
): Pick<Puzzle, 'insists' | 'handles' | 'reply' | 'refusal' | 'hint'> {
  const teller = ({ comparison }: Play): number => firstToNotice(comparison)!.process;
  return {
    insists: true,
    handles: ({ run, isBroken }) =>
      isBroken
        ? run.inputs.flatMap((_, p) => (crashIn(run, p) ? [] : messagesOf(run, p, round + 1)))
        : messagesOf(run, sender, round),
    reply: (play) =>
      `${newsOf(play.comparison)} Everybody notices. Try to stop p${teller(play)} from telling!`,
    refusal: (play, { process }) =>
      process === teller(play)
        ? { done: `Stopping p${process} takes ${cost}` }
        : `p${process} has no news to tell. Try the orange message of p${teller(play)} in ` +
          `round ${round + 1}.`,
    hint: (play) =>
      (play.isBroken
        ? messagesOf(play.run, teller(play), round + 1)
        : messagesOf(play.run, sender, round)
      ).at(-1)!,
  };
}
