import type { Handle } from '../../../draw/board/board.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { input, isSent, message } from '../move.js';
import type { Puzzle } from '../scene.js';

const INPUTS = [0, 1, 2].map(input);
const MESSAGES = [message(0, 1, 1), message(0, 2, 1)];

/** The inputs with which p0's crash matters. */
const LONE_ZERO = [0, 1, 1];

/** The reader breaks one algorithm, before the proof breaks all of them. */
export const opening: Puzzle = {
  name: 'one-round',
  title: 'How many rounds to agree?',
  lead: [
    'In *consensus*, processes must all decide the same value, even if up to *f* of them crash. ' +
      'You will prove that this takes *f + 1 rounds* of messages. First, break a one-round ' +
      'algorithm in three taps.',
  ],
  task:
    'Each process sends its *input* to the others, and *decides* the smallest value it knows. ' +
    'Tap p1’s input to change it.',
  more:
    'Time runs from left to right, each line is a process, and each arrow is a message. A ' +
    'process that crashes reaches only some of the others in that round. It receives nothing ' +
    'more, so no arrows lead to it, and it need not decide.',
  model: { n: 3, f: 1, rounds: 1 },
  start: { inputs: [0, 0, 0], crashes: [] },
  isFree: true,
  alone: 'An execution: inputs, one round of messages, decisions',
  handles: ({ moves }) => (moves.length < 2 ? INPUTS : [...INPUTS, ...MESSAGES]),
  reply({ run }) {
    const [, p1, p2] = decisionsIn(run);
    if (p1 !== p2)
      return {
        done:
          `You broke the algorithm! p0 crashed, so p1 decides ${p1} while p2 decides ${p2}. ` +
          'Could a cleverer one-round algorithm survive a crash?',
      };
    return `They still agree on ${p1}. ${advice(run)}`;
  },
  hint: ({ run }) => nextTap(run),
  draw: (run) => ({ marks: 'none', decisions: decisionsIn(run) }),
  board: ({ run, isDone }) => (isDone ? {} : { cue: { handle: nextTap(run), words: 'tap' } }),
};

function advice(run: Execution): string {
  const wrong = wrongInput(run);
  if (wrong >= 0) return `Make p0 the only process with input 0: change p${wrong}’s input.`;
  return run.crashes.length === 0
    ? 'Now *crash* p0 halfway through sending: tap a − to drop one message.'
    : 'Neither p1 nor p2 receives the 0, so restore one of p0’s messages.';
}

function decisionsIn(run: Execution): readonly string[] {
  return run.inputs.map((_, p) => {
    const known = run.inputs.filter((_, q) => q === p || isSent(run, message(q, p, 1)));
    return String(Math.min(...known));
  });
}

function wrongInput({ inputs }: Execution): number {
  return inputs.findIndex((value, p) => value !== LONE_ZERO[p]);
}

function nextTap(run: Execution): Handle {
  return wrongInput(run) < 0 ? MESSAGES[1]! : input(wrongInput(run));
}
