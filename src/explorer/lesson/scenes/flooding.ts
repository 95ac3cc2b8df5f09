import { type Board, type BoardMessage, boardMessages } from '../../../draw/board/board.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { compare } from '../../../similarity/link/comparison.js';
import { applyMove, crashIn, mayCrash } from '../move.js';
import type { Puzzle, PuzzleState } from '../scene.js';
import { withVerb } from '../step-sentences.js';

/* The reader plays against FloodSet, and wins in two rounds but not in three. */

const FLOODING = {
  start: { inputs: [0, 1, 1, 1], crashes: [] },
  isFree: true,
  draw,
  handles: (play) => boardMessages(board(play)).filter(({ arrives, isNews }) => isNews || !arrives),
  reply(play) {
    const [zero, one] = [deciding(play, '0'), deciding(play, '1')];
    if (zero.length === 0 || one.length === 0) return advice(play);
    return {
      done:
        `${withVerb(zero, 'decide')} 0 but ${withVerb(one, 'decide')} 1. One crash per ` +
        'round broke FloodSet. Your chain showed that it must fail.',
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
    return round === 3 || applyMove(comparison.model, run, surplus) ? surplus : lost.at(-1)!;
  },
} satisfies Partial<Puzzle>;

function deciding(play: PuzzleState, value: string): readonly number[] {
  const { decisions, comparison } = board(play);
  return comparison.processes.filter((p) => !crashIn(play.run, p) && decisions[p] === value);
}

/** What to try while the correct processes still agree. */
function advice(play: PuzzleState): string {
  if (deciding(play, '0').length === 0)
    return 'No correct process learns of the 0, so they all decide 1. Restore a message.';
  const last = carriers(play).find(({ round }) => round === 3);
  if (last)
    return (
      `The 0 stayed hidden from p${last.to} for two rounds, but p${last.process} reveals it in ` +
      'round 3. Try to stop that!'
    );

  const { run, comparison } = play;
  const [first, second] = carriers(play).filter(({ round }) => round === 1);
  const next = first && !second ? first.to : 0;
  const wasted = run.crashes.find(({ process }) => process !== 0);
  if (wasted && !mayCrash(comparison.model, run, next))
    return (
      `p${next} passes the 0 on, but both crashes are in use. ` +
      `Restore p${wasted.process}’s messages.`
    );
  return next === 0
    ? 'Every correct process still learns of the 0. Let p0 reach only one process in round 1.'
    : `Only p${next} receives the 0 in round 1. Now crash p${next} in round 2, so that it tells ` +
        'only one process.';
}

/** The messages that bring the 0 to a process that did not know it. */
function carriers(play: PuzzleState): readonly BoardMessage[] {
  return boardMessages(board(play)).filter(({ isNews }) => isNews);
}

function board({ run, comparison }: PuzzleState): Board {
  return draw(run, comparison.model);
}

/** A process learns of the 0 if it can distinguish the execution from the all-1 execution. */
function draw(run: Execution, model: Model): Board {
  const comparison = compare(model, { ...run, inputs: run.inputs.with(0, 1) }, run);
  const decisions = comparison.comparisons.map(({ difference }) => (difference ? '0' : '1'));
  return { comparison, marks: 'zero', decisions };
}

export const breakIt: Puzzle = {
  ...FLOODING,
  name: 'break',
  title: 'Break a real algorithm',
  lead: ['*FloodSet* forwards all values and picks the smallest. Orange now traces the 0.'],
  task:
    'By your chain, FloodSet fails in two rounds. Use two crashes to make correct processes ' +
    'disagree. You need no witnesses.',
  more:
    'This is the algorithm from the first scene, with a second round. Each crash keeps the 0 ' +
    'hidden from some process for one more round.',
  model: { n: 4, f: 2, rounds: 2 },
  whenForbidden: (play) => `Only two crashes are allowed. ${advice(play)}`,
};

export const enough: Puzzle = {
  ...FLOODING,
  name: 'enough',
  title: 'One more round is enough',
  task: 'FloodSet now gets a third round. Can two crashes still make correct processes disagree?',
  more:
    'With f crashes, one of f + 1 rounds is crash-free. After that round, every process knows ' +
    'the same values, whatever the inputs. A chain would break this algorithm too, so no ' +
    'chain exists for f + 1 rounds.',
  model: { n: 4, f: 2, rounds: 3 },
  whenForbidden(play, move) {
    // Only a 0 that stayed hidden for two rounds is news in round 3.
    const stopsReveal = carriers(play).some(
      ({ process, round }) => round === 3 && process === move.process,
    );
    if (!stopsReveal) return `Only two crashes are allowed. ${advice(play)}`;
    return {
      done:
        'Stopping that needs a third crash. Two crashes leave one round crash-free, and after it ' +
        'everyone knows the same values. So three rounds are enough.',
    };
  },
};
