import { crashIn, messagesOf } from '../move.js';
import type { Play, Puzzle } from '../scene.js';
import { firstToNotice, newsOf } from '../step-words.js';

/* Scenes showing that the trick fails when there is one more round than there are crashes. */

export const secondRound: Puzzle = {
  name: 'second-round',
  title: 'A second round',
  task:
    'Now there is a second round, and p0 crashes at the start of it. Make p0 crash earlier ' +
    'by dropping one of its round-1 messages.',
  more:
    'You can drop last-round messages one at a time, as before. But in round 2, every process ' +
    'reports which round-1 messages it received and which it missed.',
  model: { n: 3, f: 1, rounds: 2 },
  start: { inputs: [0, 0, 0], crashes: [{ process: 0, round: 2, reaches: [] }] },
  ...leak(
    0,
    1,
    'a second crash, but only one is allowed. You are stuck: round 2 spreads the news.',
  ),
};

export const thirdRound: Puzzle = {
  name: 'third-round',
  title: 'A third round',
  task:
    'Now try three rounds with two crashes. Before p3 can miss p0’s round-1 message, it must ' +
    'go silent. Drop one of its round-2 messages.',
  more:
    'Each crash hides a change for one round, so f crashes hide it for only f rounds. ' +
    'This shows that your chain breaks, but not yet that every chain does.',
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

/** A message in the second-to-last round is lost, and no crash is left to silence its receiver. */
function leak(
  sender: number,
  round: number,
  cost: string,
): Pick<Puzzle, 'insists' | 'handles' | 'reply' | 'whenForbidden' | 'hint'> {
  const teller = ({ comparison }: Play): number => firstToNotice(comparison)!.process;
  return {
    insists: true,
    handles: ({ run, isBroken }) =>
      isBroken
        ? run.inputs.flatMap((_, p) => (crashIn(run, p) ? [] : messagesOf(run, p, round + 1)))
        : messagesOf(run, sender, round),
    reply: (play) =>
      `${newsOf(play.comparison)} Everyone notices. Try to silence p${teller(play)}!`,
    whenForbidden: (play, { process }) =>
      process === teller(play)
        ? { done: `Silencing p${process} takes ${cost}` }
        : `p${process} has nothing new to report. Try p${teller(play)}’s orange message in ` +
          `round ${round + 1}.`,
    hint: (play) =>
      (play.isBroken
        ? messagesOf(play.run, teller(play), round + 1)
        : messagesOf(play.run, sender, round)
      ).at(-1)!,
  };
}
