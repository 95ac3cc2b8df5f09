import type { Handle } from '../../../draw/board/board.js';
import { crashIn, input, isSent, message, messagesOf, renamed } from '../move.js';
import { backwards, ownChain } from '../own-chain.js';
import type { Puzzle, PuzzleState, Walkthrough } from '../scene.js';
import { describeSpread, stillZero } from '../step-sentences.js';

/*
 * Scenes showing that two rounds cannot tolerate two crashes. The reader discovers the recursion.
 */

const model = { n: 4, f: 2, rounds: 2 };
const start = { inputs: [0, 1, 0, 1], crashes: [{ process: 0, round: 2, reaches: [] }] };
/** The message that the reader has to drop: p0's round-1 message to p3. */
const TARGET = message(0, 3, 1);
/** The round-2 messages in which p3 would tell the others that `TARGET` is missing. */
const REPORTS = [message(3, 2, 2), message(3, 1, 2)];

/** The proof's key step: crash the receiver, drop the message, and take the crash back. */
export const trick: Puzzle = {
  name: 'trick',
  title: 'A second crash',
  lead: [
    'Now two of four processes may crash. p0 is silent in round 2. Assume again that all decide ' +
      '0. Your *goal* is to drop p0’s round-1 message to p3, with a witness at every move.',
  ],
  task: 'First try dropping the marked message directly, and see who notices.',
  more:
    'A last-round message can be dropped safely, because its receiver has no time to tell ' +
    'anyone. To drop an earlier message, first crash its receiver. This takes four ' +
    'processes: two crash, one notices, and one is the witness.',
  model,
  start,
  handles: ({ run }) => [TARGET, ...[1, 2, 3].flatMap((p) => messagesOf(run, p, 2))],
  reply(play) {
    const { run, comparison, isBroken, moves } = play;
    if (isBroken) {
      const spread = describeSpread(comparison);
      const helper = run.crashes[1]?.process;
      const next =
        helper === undefined ? 'drop one of p3’s messages' : `restore p${helper}’s messages`;
      return `${spread} Everyone notices. Undo this move, then ${next}.`;
    }
    if (isSent(run, TARGET) || run.crashes.length > 1)
      return `${stillZero(comparison)} ${advice(play)}`;
    return {
      done:
        `That is the trick, in ${moves.length} links: crash the receiver, drop the message, then ` +
        'take the crash back, so that you can use it again.',
    };
  },
  whenForbidden: (play) => `No third crash is allowed. ${advice(play)}`,
  retry: advice,
  board: (play) =>
    !play.isBroken && isSent(play.run, TARGET) && nextMove(play) === TARGET
      ? { cue: { handle: TARGET, words: 'goal' } }
      : {},
  hint: nextMove,
  solution: [...REPORTS, TARGET, ...REPORTS.toReversed()],
};

/** The move that `advice` describes. */
function nextMove({ run, mistakes, previous }: PuzzleState): Handle {
  const helper = run.crashes[1]?.process;
  if (helper === undefined) return mistakes === 0 && previous === undefined ? TARGET : REPORTS[0]!;
  if (helper === 3 && isSent(run, TARGET)) return TARGET;
  return messagesOf(run, helper, 2).findLast((it) => !isSent(run, it)) ?? TARGET;
}

function advice({ run, mistakes }: PuzzleState): string {
  const helper = run.crashes[1]?.process;
  if (!isSent(run, TARGET))
    return `Now restore p${helper}’s messages, to free that crash for later.`;
  if (helper === 3)
    return 'A process that misses p3’s report can be the witness. Drop the marked message.';
  if (helper !== undefined)
    return `But p3 is the one to silence, so restore p${helper}’s messages.`;
  return mistakes > 1
    ? 'First drop one of p3’s round-2 messages, then p0’s message to p3.'
    : 'Who would report that p0’s message is missing? Crash that process in round 2 first.';
}

export const shortcut: Puzzle = {
  name: 'shortcut',
  title: 'Silence p0 completely',
  lead: [
    'One tap now plays your whole trick: crash the receiver, drop the message, and take the ' +
      'crash back.',
  ],
  task: 'Drop p0’s other round-1 messages. Once no process hears from p0, change its input.',
  more:
    'This is the recursion: to silence p0 from round 1, you temporarily silence other ' +
    'processes from round 2. With more rounds the trick is nested, and each level needs one ' +
    'more crash.',
  model,
  start,
  continues: trick,
  handles: (play) => [...remaining(play), input(0)],
  shortcut: (move, given) => (move.kind === 'message' ? trickFor(move.to, given) : [move]),
  reply(play, move) {
    if (play.isBroken)
      return (
        `${describeSpread(play.comparison)} Everyone notices ` +
        `by round 2. Undo this move, and silence ` +
        'p0 first.'
      );
    if (move.kind !== 'message')
      return {
        done:
          'No process hears from p0, so all the others are witnesses. p0 has input 1, and the ' +
          'decision is still 0.',
      };
    const next =
      crashIn(play.run, 0)!.reaches.length > 0 ? 'drop p0’s last message' : 'change p0’s input';
    return (
      `Your trick crashes p${move.to}, drops p0’s message to it, and in its last link takes the ` +
      `crash back. Next, ${next}.`
    );
  },
  hint: (play) => remaining(play).at(-1) ?? input(0),
};

function remaining({ run }: PuzzleState): readonly Handle[] {
  return messagesOf(run, 0, 1).filter((it) => isSent(run, it));
}

/** Adapts the moves that hide the loss of p0's message to p3 to another receiver. */
function trickFor(receiver: number, moves: readonly Handle[]): readonly Handle[] {
  const names = [0, 1, 2, receiver].with(receiver, 3);
  return moves.map((move) => renamed(move, (p) => names[p]!));
}

export const TEXTBOOK_LINKS = 148;

/** The chain uses the trick 24 times, so each of its links counts 24 times. */
export const WHY_SHORTER =
  `The full proof has ${TEXTBOOK_LINKS} links, because its trick stops all of the receiver’s ` +
  'reports and takes 5 links. Stopping one report leaves a witness too, and takes 3. The trick ' +
  'is used 24 times, so a proof with the shorter trick has 100 links.';

export const wholeChain: Walkthrough = {
  name: 'chain',
  title: 'The whole chain',
  lead: [
    'Silence p0, change its input, and bring it back: α^0 ≈ α^1. Do the same for the others, ' +
      'up to α^4.',
  ],
  task:
    'The strip shows the whole chain, and each small dip is your trick. Drag the 0 along it, or ' +
    'press Play.',
  more:
    'In the strip, each process fades out as 0 and comes back as 1. No execution has more than ' +
    `two crashes. ${WHY_SHORTER}`,
  chain(solutions) {
    const receivers = [3, 2, 1];
    const moves = solutions(trick);
    const silence = [
      ...receivers.map((to) => message(0, to, 2)),
      ...receivers.map((to) => trickFor(to, moves)),
    ];
    return ownChain(model, [silence, input(0), backwards(silence)]);
  },
};
