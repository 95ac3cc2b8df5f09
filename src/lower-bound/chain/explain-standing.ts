import type { FirstDifference, ProcessComparison, Side } from '../../kernel/chain/standing.js';
import type { Execution } from '../../kernel/model/execution.js';
import { plural } from '../../text/count.js';
import { omittedBy } from '../failures/omissions.js';

/** Of a longer explanation only both ends are shown. */
const LONGEST = 4;

/**
 * Why a process sees a difference between two executions, or that it sees none. The words follow
 * its name. They lead back, from process to process, to the event that differs.
 * @param first the number to print for the first process
 */
export function explainStanding(
  process: number,
  standings: readonly ProcessComparison[],
  first = 0,
): string {
  const steps: string[] = [];
  for (let p: number | undefined = process; p !== undefined; ) {
    const difference: FirstDifference | undefined = standings[p]?.difference;
    steps.push(
      p === process
        ? differenceWords(difference, first)
        : `p${p + first} ${differenceWords(difference, first)}`,
    );
    p = difference?.cause.kind === 'told' ? difference.cause.sender : undefined;
  }
  const skipped = `and so on through ${steps.length - LONGEST + 1} more`;
  return (
    steps.length > LONGEST ? [...steps.slice(0, 2), skipped, ...steps.slice(-1)] : steps
  ).join('; ');
}

/** What the views of one process have to do with a link, as it stands after the name. */
export function standingWords({ faulty, difference }: ProcessComparison, first = 0): string {
  return faulty ? `is faulty in ${sideName(faulty)}` : differenceWords(difference, first);
}

function differenceWords(difference: FirstDifference | undefined, first: number): string {
  if (difference === undefined) return 'sees the same in both';
  const { cause, round } = difference;
  switch (cause.kind) {
    case 'input':
      return 'proposes different values';
    case 'only':
      return `hears p${cause.sender + first} in round ${round} only in ${sideName(cause.side)}`;
    case 'told': {
      const sender = `p${cause.sender + first}`;
      return `hears ${sender} in round ${round}, after ${sender} saw a difference`;
    }
  }
}

export function sideName(side: Side | 'both'): string {
  return side === 'both' ? 'both executions' : `the ${side} execution`;
}

/**
 * What makes a process faulty in one of two executions or in both, as it stands after its name:
 * `crashes in the second execution`; empty where it is correct. The verbs agree with `subjects`,
 * the number of processes that the phrase describes.
 */
export function faultyWords(
  process: number,
  first: Execution,
  second: Execution,
  subjects = 1,
): string {
  const [one, two] = [
    failingWords(process, first, subjects),
    failingWords(process, second, subjects),
  ];
  if (one === two) return one === '' ? '' : `${one} in ${sideName('both')}`;
  const sides = [
    one === '' ? [] : [`${one} in ${sideName('first')}`],
    two === '' ? [] : [`${two} in ${sideName('second')}`],
  ];
  return sides.flat().join(', ');
}

/**
 * What a process leaves undone while it goes on: `omits to send and to receive`; empty where that
 * is nothing.
 */
export function omittingWords(process: number, execution: Execution, subjects = 1): string {
  const kinds = omittedBy(process, execution);
  return kinds.length === 0
    ? ''
    : `${plural(subjects, 'omits', 'omit')} to ${kinds.join(' and to ')}`;
}

function failingWords(process: number, execution: Execution, subjects: number): string {
  const hasCrashed = execution.crashes.some((it) => it.process === process);
  const crash = hasCrashed ? plural(subjects, 'crashes', 'crash') : '';
  return [crash, omittingWords(process, execution, subjects)]
    .filter((words) => words !== '')
    .join(' and ');
}
