import { type Board, boardMessages } from '../../../draw/board/board.js';
import { compare } from '../../../lower-bound/link/comparison.js';
import { crashIn, isSent, message, messagesOf } from '../move.js';
import type { Play, Puzzle } from '../scene.js';
import { subjectAnd } from '../step-words.js';

/* The reader plays against FloodSet: and wins in two rounds, but not in three. */

/** Without these messages the 0 goes from p0 to p1 to p2, and to no other process. */
const HIDING = [message(0, 3, 1), message(0, 2, 1), message(1, 3, 2)];

const FLOODING = {
  start: { inputs: [0, 1, 1, 1], crashes: [] },
  isFree: true,
  board,
  handles: (play) => boardMessages(board(play)).filter(({ arrives, isNews }) => isNews || !arrives),
  reply(play) {
    const { decisions, comparison } = board(play);
    const deciding = (value: string): readonly number[] =>
      comparison.processes.filter((p) => !crashIn(play.run, p) && decisions[p] === value);
    const [zero, one] = [deciding('0'), deciding('1')];
    if (zero.length === 0)
      return 'Nobody who is left hears of the 0, so they agree on 1. Give a message back.';
    if (one.length === 0)
      return (
        'All who are left hear of the 0, so they agree. Let it reach only one new process in ' +
        'each round.'
      );
    return {
      done:
        `${subjectAnd(zero, 'decide')} 0, ${subjectAnd(one, 'decide')} 1: you broke it, with a ` +
        'crash in each round. By your chain, every two-round algorithm breaks somewhere.',
    };
  },
  hint({ run }) {
    const lost = run.crashes
      .flatMap(({ process, round }) => messagesOf(run, process, round))
      .filter((it) => !isSent(run, it));
    const astray = lost.findLast(
      (it) =>
        !HIDING.some(
          ({ process, to, round }) => it.process === process && it.to === to && it.round === round,
        ),
    );
    return astray ?? HIDING.find((it) => isSent(run, it)) ?? message(2, 3, 3);
  },
} satisfies Partial<Puzzle>;

/** A process hears of the 0 if it can tell the execution from the one in which all propose 1. */
function board({ run, comparison: { model } }: Play): Board {
  const comparison = compare(model, { ...run, inputs: run.inputs.with(0, 1) }, run);
  const decisions = comparison.standings.map(({ difference }) => (difference ? '0' : '1'));
  return { comparison, marks: 'zero', decisions };
}

export const breakIt: Puzzle = {
  ...FLOODING,
  name: 'break',
  title: 'Break a real algorithm',
  task:
    'A real algorithm: whoever hears of a 0 passes it on, and decides 0. Use two crashes so ' +
    'that only some hear of it.',
  more:
    'This is FloodSet: tell everybody all values that you know, and decide the smallest in the ' +
    'end. Here it stops after two rounds, so your chain says that it must fail. Orange now ' +
    'shows the way of the 0.',
  model: { n: 4, f: 2, rounds: 2 },
  refusal: () =>
    'Only two may crash. Let p0 reach just one process in round 1, and crash that one in round 2.',
};

export const enough: Puzzle = {
  ...FLOODING,
  name: 'enough',
  title: 'Three rounds are enough',
  task:
    'The algorithm that you broke gets a third round. Try again: with two crashes, can only ' +
    'some hear of the 0?',
  more:
    'f crashes spoil at most f rounds. After a round without a crash everybody knows the same ' +
    'values, whatever was proposed. One algorithm that works is enough: a chain would break ' +
    'this one, too, so there is no chain for f + 1 rounds.',
  model: { n: 4, f: 2, rounds: 3 },
  refusal: () => ({
    done:
      'No third crash! Two crashes always leave one round free: there, whoever knows the 0 ' +
      'tells everybody. No trick beats three rounds.',
  }),
};
