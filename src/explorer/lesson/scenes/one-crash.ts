import type { Handle } from '../../../draw/board/board.js';
import { forcedValue } from '../../../kernel/chain/problem.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import { failureCount, input, isSent, message, messagesOf } from '../move.js';
import { ownChain } from '../own-chain.js';
import type { Puzzle, PuzzleState, Walkthrough } from '../scene.js';
import { describeSpread, stillZero } from '../step-sentences.js';

/* Scenes showing that one round cannot tolerate one crash. `../scene.ts` explains the fields. */

const model = { n: 3, f: 1, rounds: 1 };
/** The inputs stay mixed when p0's input changes, so validity never forces the decision. */
const start = { inputs: [0, 1, 0], crashes: [] };
/** p0's round-1 messages. */
const MESSAGES = messagesOf(start, 0, 1);

export const validity: Puzzle = {
  name: 'validity',
  title: 'What every algorithm must do',
  lead: [
    'No one-round algorithm survives. To prove it, take an unknown algorithm and use only the ' +
      'rules of consensus. *Agreement:* all *correct* processes (those that do not crash) decide ' +
      'the same value. *Validity:* if all inputs are equal, they decide that value.',
  ],
  task:
    'With mixed inputs, you cannot know the decision. Change the inputs until the rules ' +
    'force one.',
  more:
    'Without validity, an algorithm could ignore its inputs and always decide 0. The third ' +
    'rule is termination: every correct process must decide, here after one round.',
  model,
  start,
  isFree: true,
  alone: 'An execution of an unknown algorithm',
  handles: () => [0, 1, 2].map(input),
  reply(play) {
    if (hasSeenAll(play, 0) && hasSeenAll(play, 1))
      return {
        done:
          'All-0 inputs force 0, and all-1 inputs force 1. Your plan: get from one to the other ' +
          'in steps too small to change the decision.',
      };
    const value = forcedValue(model, play.run);
    return value === undefined
      ? 'The inputs are mixed, so either decision is allowed. Tap until all inputs are equal.'
      : `All inputs are ${value}, so the processes must decide ${value}. Now force them to ` +
          `decide ${1 - value}.`;
  },
  hint: (play) => input(play.run.inputs.indexOf(hasSeenAll(play, 0) ? 0 : 1)),
  draw: (run) => ({
    marks: 'none',
    decisions: run.inputs.map(() => `${forcedValue(model, run) ?? '?'}`),
  }),
};

function hasSeenAll({ runs }: PuzzleState, value: number): boolean {
  return runs.some((run) => isUnanimous(run, value));
}

export const witness: Puzzle = {
  name: 'witness',
  title: 'Hide a change from one process',
  lead: [
    'A deterministic process decides from its *view*: its input and the messages it receives. ' +
      'If a correct process has the same view in two executions, it decides the same value in ' +
      'both. That process is a *witness*, and the two executions are *similar*, written *~*.',
  ],
  task:
    'The inputs are mixed, so either decision is allowed. Assume that it is 0. Is it still 0 if ' +
    'you change p0’s input? Try it.',
  more:
    'The algorithm decides some value in the starting execution. If that value is 1, the same ' +
    'argument keeps the 1. A witness must be correct in both executions, because a crashed ' +
    'process decides nothing.',
  model,
  start,
  handles: ({ moves }) => (moves.length === 0 ? [input(0), ...MESSAGES] : [1, 2].map(decision)),
  reply({ comparison }, { kind, process }) {
    if (kind === 'input')
      return (
        'Everyone notices, so you cannot know the decision. Undo this and try a smaller step: ' +
        'crash p0 so that one message is lost.'
      );
    if (kind === 'message')
      return (
        'Compare the views before and after. Which correct process cannot distinguish the two ' +
        'executions? Tap its question mark.'
      );
    // The reader has tapped the decision of p1 or p2, so `3 - process` is the other of the two.
    return comparison.witnesses.includes(process)
      ? {
          done:
            `The executions are similar (~), and their witness p${process} still decides 0. ` +
            `p${3 - process} notices the change, but agreement forces it to decide 0 too.`,
        }
      : `p${process} misses p0’s message, so its view differs. Whose view is the same?`;
  },
  retry: () => 'Crash p0 while it is sending: tap a − to drop one of its messages.',
  hint({ moves, mistakes, comparison }) {
    if (moves.length > 0) return decision(comparison.witnesses[0]!);
    return mistakes === 0 ? input(0) : message(0, 2, 1);
  },
  board({ moves, mistakes, isDone }) {
    if (moves.length + mistakes === 0) return { cue: { handle: input(0), words: 'tap' } };
    return moves.length === 0 || isDone ? {} : { marks: 'none', decisions: ['?', '?', '?'] };
  },
};

function decision(process: number): Handle {
  return { kind: 'decision', process };
}

export const firstValue: Puzzle = {
  name: 'first-value',
  title: 'Change one input',
  lead: [
    'Two similar executions form a *link* (~). A *chain* of links, written *≈*, keeps the ' +
      'decision, even if each link has a different witness. Every move gives a new execution, ' +
      'so you can also take a crash back.',
  ],
  task:
    'Reach the execution in which p0 has input 1 and nothing crashes. Every move needs a ' +
    'witness.',
  more:
    'Each execution is compared only with the previous one. A process may notice one change and ' +
    'still be the witness of the next.',
  model,
  start,
  continues: witness,
  goal: { inputs: [1, 1, 0], crashes: [] },
  handles: () => [input(0), ...MESSAGES],
  reply({ run, comparison, isBroken, moves }) {
    if (isBroken)
      return (
        `${describeSpread(comparison)} Everyone notices. Undo ` +
        `this move, and drop a message first.`
      );
    if (run.inputs[0] === 0)
      return `${stillZero(comparison)} Can you change p0’s input now and keep a witness?`;
    return failureCount(run) > 0
      ? `${stillZero(comparison)} p0 has input 1. Now remove the crash by restoring p0’s messages.`
      : {
          done:
            `Your ${moves.length} links join the crash-free executions with inputs 010 and 110. ` +
            'So 010 ≈ 110, and the decision is still 0.',
        };
  },
  // Drop p0's messages while its input is 0, then change the input, then restore the messages.
  hint: ({ run }) => MESSAGES.find((it) => isSent(run, it) === (run.inputs[0] === 0)) ?? input(0),
};

export const contradiction: Walkthrough = {
  name: 'contradiction',
  title: 'Change every input',
  lead: [
    'Let *α^i* be the execution with no crash in which only the first i processes have input 1. ' +
      'Your moves work for any inputs, so repeat them for p0, p1 and p2. This gives ' +
      'α^0 ≈ α^1 ≈ α^2 ≈ α^3, a chain from all-0 to all-1 inputs.',
  ],
  task:
    'You need no assumption now, because validity forces α^0 to decide 0. Drag the 0 ' +
    'along the chain, or press Play.',
  more:
    'You never looked at how the algorithm works. So this chain defeats every deterministic ' +
    'one-round algorithm: it must fail in one of these executions. The full proof also names ' +
    'the executions in between: α_j^i is α^i with j messages dropped, and β_j^i is the same ' +
    'after the input has changed.',
  chain: (solutions) => ownChain(model, solutions(firstValue)),
};
