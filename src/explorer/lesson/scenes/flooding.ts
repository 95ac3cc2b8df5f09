import { type Board, type BoardMessage, boardMessages } from '../../../draw/board/board.js';
import { compare } from '../../../lower-bound/link/comparison.js';
import { crashIn, moved } from '../move.js';
import type { Play, Puzzle } from '../scene.js';
import { subjectAnd } from '../step-words.js';

/* The reader plays against FloodSet: and wins in two rounds, but not in three. */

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
      return 'No survivor hears of the 0, so they agree on 1. Give a message back.';
    const last = carriers(play).find(({ round }) => round === 3);
    if (last)
      return (
        `The 0 stayed hidden from p${last.to} for two rounds, but p${last.process} tells it in ` +
        'round 3. Try to stop that!'
      );
    const [first, second] = carriers(play).filter(({ round }) => round === 1);
    if (one.length === 0)
      return second
        ? 'All survivors still hear of the 0. Let p0 reach only one of them in round 1.'
        : `Good: only p${first!.to} hears the 0 in round 1. Now let it tell only one other.`;
    return {
      done:
        `${subjectAnd(zero, 'decide')} 0, ${subjectAnd(one, 'decide')} 1: you broke it, with a ` +
        'crash in each round. By your chain, every two-round algorithm breaks somewhere.',
    };
  },
  hint(play) {
    const { run, comparison } = play;
    const news = carriers(play);
    const lost = boardMessages(board(play)).filter(({ arrives }) => !arrives);
    const inRound = (k: number) => news.filter(({ round }) => round === k);
    // The 0 has to reach exactly one new process in round 1, and one in round 2.
    const round = [1, 2].find((k) => inRound(k).length !== 1) ?? 3;
    const surplus = inRound(round).at(-1);
    if (surplus === undefined) return lost.findLast((it) => it.round === round) ?? lost.at(-1)!;
    return round === 3 || moved(comparison.model, run, surplus) ? surplus : lost.at(-1)!;
  },
} satisfies Partial<Puzzle>;

/** The messages that bring the 0 to a process that did not know it. */
function carriers(play: Play): readonly BoardMessage[] {
  return boardMessages(board(play)).filter(({ isNews }) => isNews);
}

/** A process hears of the 0 if it can tell the execution from the one in which all propose 1. */
function board({ run, comparison: { model } }: Play): Board {
  const comparison = compare(model, { ...run, inputs: run.inputs.with(0, 1) }, run);
  const decisions = comparison.standings.map(({ difference }) => (difference ? '0' : '1'));
  return { comparison, marks: 'zero', decisions };
}

export const breakIt: Puzzle = {
  ...FLOODING,
  name: 'break',
  title: 'A real algorithm, two rounds',
  task:
    'New game, no witnesses. Whoever hears of a 0 passes it on and decides 0; others decide 1. ' +
    'With two crashes, make two survivors disagree.',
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
  title: 'The same algorithm, three rounds',
  task: 'It gets a third round. Try again: can two crashes still make two survivors disagree?',
  more:
    'f crashes spoil at most f rounds. After a round without a crash everybody knows the same ' +
    'values, whatever was proposed. One algorithm that works is enough: a chain would break ' +
    'this one, too, so there is no chain for f + 1 rounds.',
  model: { n: 4, f: 2, rounds: 3 },
  refusal: () => ({
    done:
      'No third crash! One round always has no crash: there, any process that knows the 0 tells ' +
      'everybody. So three rounds are enough.',
  }),
};
