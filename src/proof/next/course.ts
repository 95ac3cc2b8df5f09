import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { others } from '../../model/notation/notation.js';
import { canonical } from '../../model/notation/same-execution.js';

/** Where a chain has got to, and what its links show about how the author goes on. */
export interface Course {
  readonly execution: Execution;
  /** The input that every process must have at the end. */
  readonly target: number;
  /** The crashes by round, and then by age. In the induction, each serves the one before it. */
  readonly stack: readonly StackedCrash[];
  readonly habits: Habits;
  /** An execution that the author wants to reach. It decides the order where that is free. */
  readonly waypoint?: Execution | undefined;
}

interface StackedCrash extends Crash {
  /** Whether the change that this crash was hiding has been made. */
  readonly hasServed: boolean;
}

/** The end from which the author works through the processes, once the chain has shown it. */
interface Habits {
  readonly inputs?: ListEnd | undefined;
  readonly removals?: ListEnd | undefined;
  readonly deliveries?: ListEnd | undefined;
}

export type ListEnd = 'lowest' | 'highest';

/**
 * Follows a valid chain from its start.
 * @param target the input that every process is to get. By default, it is the opposite of p0's
 */
export function courseOf(
  model: Model,
  start: Execution,
  later: readonly Execution[],
  target: number = start.inputs[0] === 0 ? 1 : 0,
): Course {
  const execution = canonical(start, model.rounds);
  const stack = execution.crashes
    .map((crash) => ({ ...crash, hasServed: false }))
    .sort((one, other) => one.round - other.round);

  let course: Course = { execution, target, stack, habits: {} };
  for (const next of later) {
    course = advance(model, course, next);
  }
  return course;
}

/** Returns the course after one more link. */
export function advance({ rounds }: Model, course: Course, written: Execution): Course {
  const execution = canonical(written, rounds);
  const stack = stackAfter(course, execution);
  return { ...course, execution, stack, habits: habitsAfter(course, execution) };
}

function stackAfter(before: Course, execution: Execution): readonly StackedCrash[] {
  const crashes = new Map(execution.crashes.map((crash) => [crash.process, crash]));
  const stack: StackedCrash[] = [];

  let isChangeMade = execution.inputs.some((input, p) => input !== before.execution.inputs[p]);
  for (const old of before.stack) {
    const crash = crashes.get(old.process);
    crashes.delete(old.process);
    if (crash) {
      const delay = crash.round - old.round || crash.reaches.length - old.reaches.length;
      // An author who silences a process further has found a new use for its crash.
      stack.push({ ...crash, hasServed: delay >= 0 && (old.hasServed || isChangeMade) });
      isChangeMade ||= delay !== 0;
    }
  }

  const added = [...crashes.values()].map((crash) => ({ ...crash, hasServed: false }));
  return [...stack, ...added].sort((one, other) => one.round - other.round);
}

function habitsAfter({ execution: before, stack, habits }: Course, after: Execution): Habits {
  const [crash, ...helpers] = after.crashes;
  const inputs = habits.inputs ?? endOf(changedInputs(before, after), [...after.inputs.keys()]);
  const wasCorrect = stack.length === 0;
  const wasSilent = stack[0]?.round === crash?.round && stack[0]?.reaches.length === 0;
  // Only the first of a round's messages to change shows from which end the author starts.
  if (crash === undefined || helpers.length > 0 || !(wasCorrect || wasSilent)) {
    return { ...habits, inputs };
  }

  const n = after.inputs.length;
  const receivers = others([], crash.process, n);
  if (wasCorrect) {
    const missed = others(crash.reaches, crash.process, n);
    return { ...habits, inputs, removals: habits.removals ?? endOf(missed, receivers) };
  }
  return { ...habits, inputs, deliveries: habits.deliveries ?? endOf(crash.reaches, receivers) };
}

function changedInputs(before: Execution, after: Execution): readonly number[] {
  return [...after.inputs.keys()].filter((p) => before.inputs[p] !== after.inputs[p]);
}

/** Returns the end of the candidates that was chosen, if exactly one process was. */
function endOf(chosen: readonly number[], candidates: readonly number[]): ListEnd | undefined {
  if (chosen.length !== 1) {
    return undefined;
  }
  if (chosen[0] === candidates[0]) {
    return 'lowest';
  }
  return chosen[0] === candidates.at(-1) ? 'highest' : undefined;
}
