import type {
  FirstDifference,
  ProcessComparison,
  Side,
} from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { MessageSlot } from '../../model/failures/delivery.js';
import { omittedBy } from '../../model/failures/omissions.js';
import { type Names, processName, valueName } from '../../support/text/names.js';

/*
 * Puts the kernel's comparison of two executions into words. `comparisons` has an entry for each
 * process, which says where it is faulty, and when and why its two views first differ.
 */

/** Maximum number of steps to show in full. A longer explanation shows only its ends. */
const MAX_STEPS = 4;

/**
 * Explains why a process can distinguish two executions, or says that it cannot. The phrase follows
 * the name of the process, and traces the difference back to the event that caused it.
 * @param first the number to print for the first process
 */
export function explainComparison(
  process: number,
  comparisons: readonly ProcessComparison[],
  first = 0,
): string {
  const steps = traceBack(process, comparisons).map(
    ({ process: p, difference }) =>
      (p === process ? '' : `p${p + first} `) + differenceText(difference, { first }),
  );
  if (steps.length <= MAX_STEPS) return steps.join(' because ');
  const skipped = `and so on through ${steps.length - 3} more processes`;
  return `${steps[0]} because ${steps[1]}, ${skipped}, because ${steps.at(-1)}`;
}

/**
 * Describes how a difference reaches a process, starting from its cause: `p0's input changes from 0
 * to 1, and p1 receives p0's round-1 message`. The values are included if `executions` is given.
 */
export function describePropagation(
  process: number,
  comparisons: readonly ProcessComparison[],
  names: Names,
  executions?: readonly [Execution, Execution],
): string {
  const steps = traceBack(process, comparisons).map(({ process: p, difference }) => {
    const name = processName(names, p);
    if (difference?.cause.kind === 'told')
      return `${name} ${receives(processName(names, difference.cause.sender), difference.round)}`;
    if (difference?.cause.kind !== 'input') return `${name} ${differenceText(difference, names)}`;
    const values = executions?.map((it) => valueName(names, it.inputs[p]!));
    return `${name}'s input changes${values ? ` from ${values.join(' to ')}` : ''}`;
  });
  const [last, ...earlier] = steps;
  const skipped = `the difference passes through ${steps.length - 3} more processes`;
  const before =
    steps.length > MAX_STEPS ? [steps.at(-1), steps.at(-2), skipped] : earlier.toReversed();
  return before.length === 0 ? last! : `${before.join(', ')}, and ${last}`;
}

/** The messages by which a difference reaches a process, as `describePropagation` names them. */
export function tellingMessages(
  process: number,
  comparisons: readonly ProcessComparison[],
): readonly MessageSlot[] {
  return traceBack(process, comparisons).flatMap(({ process: to, difference }) =>
    difference && difference.cause.kind !== 'input'
      ? { from: difference.cause.sender, to, round: difference.round }
      : [],
  );
}

/** The process, then each sender that passed the difference on, back to the first to notice it. */
function traceBack(
  process: number,
  comparisons: readonly ProcessComparison[],
): readonly Pick<ProcessComparison, 'process' | 'difference'>[] {
  const difference = comparisons[process]?.difference;
  const earlier =
    difference?.cause.kind === 'told' ? traceBack(difference.cause.sender, comparisons) : [];
  return [{ process, difference }, ...earlier];
}

/** Whether and why a process is a witness of a link, as a phrase that follows its name. */
export function comparisonText({ faulty, difference }: ProcessComparison, first = 0): string {
  return faulty ? `is faulty in ${sideName(faulty)}` : differenceText(difference, { first });
}

/** Like `comparisonText` for a correct process, with any names. */
export function differenceText(difference: FirstDifference | undefined, names: Names): string {
  if (difference === undefined) return 'has the same view in both';
  const { cause, round } = difference;
  switch (cause.kind) {
    case 'input':
      return 'has a different input';
    case 'only':
      return `${receives(processName(names, cause.sender), round)} only in ${sideName(cause.side)}`;
    case 'told':
      return `receives a different round-${round} message from ${processName(names, cause.sender)}`;
  }
}

function receives(sender: string, round: number): string {
  return `receives ${sender}'s round-${round} message`;
}

export function sideName(side: Side | 'both'): string {
  return side === 'both' ? 'both executions' : `the ${side} execution`;
}

/**
 * How a process fails in either execution, as a phrase that follows its name: `crashes in the
 * second execution`. Empty if it is correct.
 */
export function faultyText(process: number, first: Execution, second: Execution): string {
  const one = failingText(process, first);
  const two = failingText(process, second);
  if (one === two) return one === '' ? '' : `${one} in ${sideName('both')}`;
  const sides = [
    one === '' ? [] : [`${one} in ${sideName('first')}`],
    two === '' ? [] : [`${two} in ${sideName('second')}`],
  ];
  return sides.flat().join(', ');
}

/** What a process omits, such as `omits to send and to receive`. Empty if it omits nothing. */
export function omittingText(process: number, execution: Execution): string {
  const kinds = omittedBy(process, execution);
  return kinds.length === 0 ? '' : `omits to ${kinds.join(' and to ')}`;
}

function failingText(process: number, execution: Execution): string {
  const hasCrashed = execution.crashes.some((it) => it.process === process);
  const crash = hasCrashed ? 'crashes' : '';
  return [crash, omittingText(process, execution)].filter((words) => words !== '').join(' and ');
}
