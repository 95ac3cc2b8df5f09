import type { Handle } from '../../../draw/board/board.js';
import { crashIn, input, isSent, message, messagesOf, renamed } from '../move.js';
import { backwards, ownChain } from '../own-chain.js';
import type { Play, Puzzle, Ride } from '../scene.js';
import { newsOf, stillZero } from '../step-words.js';

/* Two crashes beat two rounds: the recursion, found by hand. */

const model = { n: 4, f: 2, rounds: 2 };
const start = { inputs: [0, 0, 0, 0], crashes: [{ process: 0, round: 2, reaches: [] }] };
const TARGET = message(0, 3, 1);

export const trick: Puzzle = {
  name: 'trick',
  title: 'A second crash',
  task:
    'The heart of the proof: two of four may crash. Goal: lose p0’s message to p3 in round 1. ' +
    'What must happen first?',
  more:
    'A message of the last round can go unseen: its receiver has no time to tell anybody. To ' +
    'lose an earlier message, first silence its receiver. It ' +
    'takes four processes: two crash, one notices, and one is the witness.',
  model,
  start,
  columns: 8,
  handles: ({ run }) => [TARGET, ...[1, 2, 3].flatMap((p) => messagesOf(run, p, 2))],
  reply(play) {
    const { run, comparison, isBroken, moves } = play;
    if (isBroken)
      return (
        `${newsOf(comparison)} Everybody notices, so this step is undone. Who must be ` +
        'silent beforehand?'
      );
    if (isSent(run, TARGET) || run.crashes.length > 1)
      return `${stillZero(comparison)} ${advice(play)}`;
    return {
      done:
        'In this run the message is gone, and p3 does not crash: the second crash is free ' +
        `again. That is your trick, in ${moves.length} steps.`,
    };
  },
  refusal: (play) => `No third crash is allowed. ${advice(play)}`,
  retry: advice,
  hint({ run, mistakes, moves }) {
    if (mistakes + moves.length === 0) return TARGET;
    const helper = run.crashes[1]?.process ?? 3;
    const isSilencing = helper === 3 && isSent(run, TARGET);
    return messagesOf(run, helper, 2).findLast((it) => isSent(run, it) === isSilencing) ?? TARGET;
  },
};

function advice({ run, mistakes }: Play): string {
  const helper = run.crashes[1]?.process;
  if (!isSent(run, TARGET))
    return `You need the second crash again later: give p${helper} its messages back.`;
  if (helper === 3) return 'p3 cannot tell everybody now. Take away the message from p0 to p3.';
  if (helper !== undefined) return `It is p3 that will miss p0. Give p${helper} its messages back.`;
  return mistakes > 1
    ? 'First take away a message of p3 in round 2, then the one from p0 to p3.'
    : 'The message from p0 to p3 has to go. Who would tell the others in round 2? Silence that ' +
        'process first.';
}

export const shortcut: Puzzle = {
  name: 'shortcut',
  title: 'Your trick in one tap',
  task:
    'Each tap now does your whole trick. Take away the other messages of p0 in round 1, then ' +
    'change its value.',
  more:
    'This is the recursion: to silence p0 from round 1, others fall silent for a moment from ' +
    'round 2. With more rounds the trick contains the trick, and each level takes one more ' +
    'crash.',
  model,
  start,
  continues: trick,
  columns: 17,
  handles: (play) => [...remaining(play), input(0)],
  shortcut: (move, given) => (move.kind === 'message' ? trickFor(move.to, given) : [move]),
  reply(play, move) {
    if (play.isBroken)
      return (
        `${newsOf(play.comparison)} After round 2 everybody knows, so this step is ` +
        'undone. Silence p0 first.'
      );
    if (move.kind !== 'message')
      return {
        done: 'p0 is silent, so no other process notices. p0 proposes 1, and they still decide 0.',
      };
    const next =
      crashIn(play.run, 0)!.reaches.length > 0 ? 'take away the last message' : 'change the value';
    return (
      `Your trick, run by run: silence p${move.to}, let it miss p0, cancel its crash. Next, ` +
      `${next} of p0.`
    );
  },
  hint: (play) => remaining(play).at(-1) ?? input(0),
};

function remaining({ run }: Play): readonly Handle[] {
  return messagesOf(run, 0, 1).filter((it) => isSent(run, it));
}

/** The moves that hide the loss of p0's message to p3, for another receiver. */
function trickFor(receiver: number, moves: readonly Handle[]): readonly Handle[] {
  const names = [0, 1, 2, receiver].with(receiver, 3);
  return moves.map((move) => renamed(move, (p) => names[p]!));
}

export const wholeChain: Ride = {
  name: 'chain',
  title: 'The whole chain',
  task:
    'The whole chain, from all 0: your trick silences p0 and brings it back as 1. Then the ' +
    'others follow. Drag the slider right.',
  more:
    'In the strip, each process fades out as 0 and comes back as 1. The small dips are your ' +
    'trick: a process crashes for a moment to hide something. No run has more than two crashes.',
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
