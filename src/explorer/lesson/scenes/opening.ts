import type { Handle } from '../../../draw/board/board.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { input, isSent, message } from '../move.js';
import type { Puzzle } from '../scene.js';

const MESSAGES = [message(0, 1, 1), message(0, 2, 1)];

/** The inputs with which p0's crash matters. */
const LONE_ZERO = [0, 1, 1];

/** The reader breaks one algorithm, before the proof breaks all of them. */
export const opening: Puzzle = {
  name: 'one-round',
  title: 'How many rounds to agree?',
  lead: [
    'In *consensus*, each process has an input, 0 or 1, and all must decide the same value. In ' +
      'each *round*, they all send and receive messages. Up to *f* processes may *crash*, even ' +
      'halfway through sending. You will prove that this takes *f + 1 rounds*.',
    'Here is an *execution* of a one-round algorithm for f = 1: send your input to the others, ' +
      'then decide the smallest value you know.',
  ],
  task: 'Break this algorithm in three taps. First, change the inputs of p1 and p2 to 1.',
  more:
    'Time runs from left to right, each line is a process, and each arrow is a message. A ' +
    'process that crashes reaches only some of the others in that round. It receives nothing ' +
    'more, so no arrows lead to it, and it need not decide.',
  model: { n: 3, f: 1, rounds: 1 },
  start: { inputs: [0, 0, 0], crashes: [] },
  isFree: true,
  handles: () => [...[0, 1, 2].map(input), ...MESSAGES],
  reply({ run }) {
    const [, p1, p2] = decisionsIn(run);
    if (p1 !== p2)
      return {
        done:
          `p0 crashed, and p1 decides ${p1} while p2 decides ${p2}. You broke the algorithm! ` +
          'Could a cleverer one-round algorithm survive a crash?',
      };
    const wrong = wrongInput(run);
    if (wrong >= 0)
      return (
        `They still agree on ${p1}. Make p0 the only process with input 0: change ` +
        `p${wrong}’s input.`
      );
    return p1 === '0'
      ? 'Only p0 has the 0. A message is lost only if its sender crashes, so drop one of p0’s ' +
          'messages to crash p0.'
      : 'Neither p1 nor p2 receives the 0, so they agree on 1. Restore one of p0’s messages.';
  },
  hint: ({ run }) => nextTap(run),
  draw: (run) => ({ marks: 'none', decisions: decisionsIn(run) }),
  board: ({ run, isDone }) => (isDone ? {} : { cue: { handle: nextTap(run), words: 'tap' } }),
};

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
