import type { Handle } from '../../../draw/board/board.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import { failureCount, input, isSent, message, messagesOf } from '../move.js';
import { ownChain } from '../own-chain.js';
import type { Play, Puzzle, Ride } from '../scene.js';
import { newsOf, stillZero } from '../step-words.js';

/* One crash beats one round. */

const model = { n: 3, f: 1, rounds: 1 };
const start = { inputs: [0, 0, 0], crashes: [] };
const MESSAGES = messagesOf(start, 0, 1);

export const validity: Puzzle = {
  name: 'validity',
  title: 'How many rounds to agree?',
  task:
    'Three computers tell each other all they know: one round. Then they must agree on a ' +
    'proposed value. Change proposals until only one decision is possible.',
  more:
    'All must decide the same (agreement), a value that a process ' +
    'proposed (validity). You play bad luck against an unknown algorithm, and will prove: if f ' +
    'processes may crash, it needs f + 1 rounds.',
  model,
  start: { inputs: [0, 1, 0], crashes: [] },
  isFree: true,
  handles: () => [0, 1, 2].map(input),
  reply(play) {
    if (hasSeenAll(play, 0) && hasSeenAll(play, 1))
      return { done: 'All 0 gives 0, all 1 gives 1. In between, only the algorithm knows.' };
    const value = forcedValue(play);
    return value === undefined
      ? 'Both values are proposed, so they may choose either. Tap until only one value is left.'
      : `All propose ${value}, so they must decide ${value}. Now force them to decide ` +
          `${1 - value}.`;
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
  title: 'Everybody notices',
  task:
    'Somebody claims one round is enough, even with a crash. Your plan: reach all 1 while ' +
    'they still decide 0. First try: tap p0’s value.',
  more:
    'Each picture is a whole run, from the start. A step leads to another run, and orange is ' +
    'what differs. A process notices the step if its own value differs, or what it hears.',
  model,
  start,
  handles: () => [input(0)],
  reply: () => ({
    done:
      'Everybody notices, so all may switch to 1. You need a smaller step: a process that ' +
      'does not notice must still decide 0.',
  }),
  hint: () => input(0),
};

export const witness: Puzzle = {
  name: 'witness',
  title: 'One process does not',
  task:
    'One computer, or process, may crash while it sends: then some of its messages get lost. ' +
    'Tap a message of p0 to take it away.',
  more:
    'A crashed process stops for good, and need not decide. A witness crashes in neither run, ' +
    'and sees the same in both. In a lecture, a run is an execution, what a process sees is ' +
    'its view, and two runs with a witness are similar. Here all still propose 0, but soon ' +
    'the proposals are mixed: so from now on, only a witness removes a question mark.',
  model,
  start,
  handles: ({ moves }) => (moves.length === 0 ? MESSAGES : [1, 2].map(decision)),
  reply({ comparison }, { kind, process }) {
    if (kind === 'message')
      return (
        'This is a new run: a replay without that message. Who receives exactly what it did ' +
        'before? Tap its question mark.'
      );
    return comparison.witnesses.includes(process)
      ? {
          done:
            `p${process} is the witness: it sees the same, so it still decides 0. ` +
            `p${3 - process} notices, but must agree with p${process}.`,
        }
      : `p${process} misses the message of p0, so it notices. Who does not?`;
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
  title: 'The first value changes',
  task:
    'Now make p0 propose 1, with nothing lost in the end. After each tap, at least one ' +
    'survivor must see what it saw before.',
  more: 'Each run is compared only with the one before, so the witness may change.',
  model,
  start,
  continues: witness,
  columns: 8,
  handles: () => [input(0), ...MESSAGES],
  reply({ run, comparison, isBroken, moves }) {
    if (isBroken)
      return (
        `${newsOf(comparison)} Everybody notices, so this step is undone. Lose a ` +
        'message first.'
      );
    if (run.inputs[0] === 0)
      return `${stillZero(comparison)} Can p0 change its value now, without everybody noticing?`;
    return failureCount(run) > 0
      ? `${stillZero(comparison)} p0 proposes 1. Now give back what is lost.`
      : {
          done:
            'p0 proposes 1, nothing is lost, and still they decide 0. Without detours, that ' +
            `took ${moves.length} steps.`,
        };
  },
  hint: ({ run }) => MESSAGES.find((it) => isSent(run, it) === (run.inputs[0] === 0)) ?? input(0),
};

export const contradiction: Ride = {
  name: 'contradiction',
  title: 'A contradiction',
  task:
    'Your steps, repeated for p1 and p2, lead to all 1. Drag the slider at the bottom: ' +
    'it carries the decision 0 along.',
  more:
    'You never asked how the algorithm works. So this chain of runs beats every algorithm that ' +
    'decides after one round and tosses no coins: in one of these runs it breaks a rule.',
  chain: (solutions) => ownChain(model, solutions(firstValue)),
};
