import type { Handle } from '../../../draw/board/board.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import { failureCount, input, isSent, message, messagesOf } from '../move.js';
import { ownChain } from '../own-chain.js';
import type { Play, Puzzle, Ride } from '../scene.js';
import { newsOf, stillZero } from '../step-words.js';

/* Scenes showing that one round cannot tolerate one crash. */

const model = { n: 3, f: 1, rounds: 1 };
const start = { inputs: [0, 0, 0], crashes: [] };
const MESSAGES = messagesOf(start, 0, 1);

export const validity: Puzzle = {
  name: 'validity',
  title: 'How many rounds to agree?',
  task:
    'Three processes exchange messages for one round. Then they must agree on one of their ' +
    'inputs. Change the inputs until only one decision is possible.',
  more:
    'All processes must decide the same value (agreement), and it must be some process’s input ' +
    '(validity). You play the adversary against an unknown algorithm, and will prove that ' +
    'tolerating f crashes takes f + 1 rounds.',
  model,
  start: { inputs: [0, 1, 0], crashes: [] },
  isFree: true,
  handles: () => [0, 1, 2].map(input),
  reply(play) {
    if (hasSeenAll(play, 0) && hasSeenAll(play, 1))
      return {
        done:
          'All-0 inputs force 0, and all-1 inputs force 1. With mixed inputs, the decision ' +
          'depends on the algorithm.',
      };
    const value = forcedValue(play);
    return value === undefined
      ? 'The inputs are mixed, so either decision is allowed. Tap until all inputs are equal.'
      : `All inputs are ${value}, so the processes must decide ${value}. Now force them to ` +
          `decide ${1 - value}.`;
  },
  hint: (play) => input(play.run.inputs.indexOf(hasSeenAll(play, 0) ? 0 : 1)),
  board: (play) => ({
    marks: 'none',
    decisions: start.inputs.map(() => `${forcedValue(play) ?? '?'}`),
  }),
};

function hasSeenAll({ runs }: Play, value: number): boolean {
  return runs.some((run) => isUnanimous(run, value));
}

function forcedValue({ run }: Play): number | undefined {
  return [0, 1].find((value) => isUnanimous(run, value));
}

export const noticed: Puzzle = {
  name: 'noticed',
  title: 'Everyone notices',
  task:
    'Someone claims that one round is enough, even with a crash. Your plan: make all inputs 1 ' +
    'while the processes still decide 0. First, tap p0’s input.',
  more:
    'Each diagram shows a whole execution. A move leads to another execution, and orange marks ' +
    'the difference. A process notices if its input or the messages it receives change.',
  model,
  start,
  handles: () => [input(0)],
  reply: () => ({
    done:
      'Everyone notices, so they could all switch to 1. You need a smaller change, because a ' +
      'process that does not notice must still decide 0.',
  }),
  hint: () => input(0),
};

export const witness: Puzzle = {
  name: 'witness',
  title: 'One process does not notice',
  task:
    'One process may crash while sending, so that some of its messages are lost. ' +
    'Tap one of p0’s messages to drop it.',
  more:
    'A crashed process stops for good and need not decide; the others are correct. A process’s ' +
    'view is its input and the messages it receives. A witness is correct in both executions ' +
    'and has the same view in both. Two executions with a witness are similar, and form a ' +
    'link. The inputs will soon be mixed, so from now on only a witness tells you the decision.',
  model,
  start,
  handles: ({ moves }) => (moves.length === 0 ? MESSAGES : [1, 2].map(decision)),
  reply({ comparison }, { kind, process }) {
    if (kind === 'message')
      return (
        'This is a new execution, without that message. Which process receives exactly what it ' +
        'did before? Tap its question mark.'
      );
    return comparison.witnesses.includes(process)
      ? {
          done:
            `p${process} is the witness: it has the same view, so it still decides 0. ` +
            `p${3 - process} notices, but must agree with p${process}.`,
        }
      : `p${process} misses p0’s message, so it notices. Which process does not?`;
  },
  hint: ({ moves, comparison }) =>
    moves.length === 0 ? message(0, 2, 1) : decision(comparison.witnesses[0]!),
  board: ({ moves, isDone }) =>
    moves.length === 0 || isDone ? {} : { marks: 'none', decisions: ['?', '?', '?'] },
};

function decision(process: number): Handle {
  return { kind: 'decision', process };
}

export const firstValue: Puzzle = {
  name: 'first-value',
  title: 'The first input changes',
  task:
    'Now change p0’s input to 1, and finish with no messages lost. After each tap, at least ' +
    'one correct process must have the same view as before.',
  more: 'Each execution is compared only with the previous one, so the witness may change.',
  model,
  start,
  continues: witness,
  columns: 8,
  handles: () => [input(0), ...MESSAGES],
  reply({ run, comparison, isBroken, moves }) {
    if (isBroken)
      return `${newsOf(comparison)} Everyone notices, so this move is undone. Drop a message.`;
    if (run.inputs[0] === 0)
      return `${stillZero(comparison)} Can you change p0’s input now without everyone noticing?`;
    return failureCount(run) > 0
      ? `${stillZero(comparison)} p0 has input 1. Now restore the lost messages.`
      : {
          done:
            'p0 has input 1, nothing is lost, and they still decide 0. Not counting detours, ' +
            `that took ${moves.length} links.`,
        };
  },
  hint: ({ run }) => MESSAGES.find((it) => isSent(run, it) === (run.inputs[0] === 0)) ?? input(0),
};

export const contradiction: Ride = {
  name: 'contradiction',
  title: 'A contradiction',
  task:
    'Repeating your moves for p1 and p2 makes all inputs 1. Drag the slider at the bottom to ' +
    'carry the decision 0 along the chain.',
  more:
    'You never looked at how the algorithm works. So this chain defeats every deterministic ' +
    'one-round algorithm: it must fail in one of these executions.',
  chain: (solutions) => ownChain(model, solutions(firstValue)),
};
