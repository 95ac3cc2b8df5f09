import type { RowSpan } from '../../../draw/table/question-lines.js';
import type { ChainTable, TableRow } from '../../../draw/table/table.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { LazyList } from '../../../support/collections/lazy.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { isMereList } from '../chain-links.js';
import { hides } from '../hidden-parts.js';
import type { ChainStep } from './chain-steps.js';
import { columnsOf, isShort, withAllMessages } from './excerpt-table.js';
import {
  drawsAllMessages,
  type PlannedRow,
  type PlannedStep,
  type TableOptions,
} from './planned-row.js';
import { filledSpans, type TurnSpan, turnSpans, usualCapacity } from './row-spans.js';
import { tableRow } from './table-row.js';

/**
 * Builds the rows of a chain's table, each of which starts with the last execution of the one
 * above. It yields the number of executions drawn so far.
 */
export function* chainRows(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  requested: TableOptions,
): Work<Pick<ChainTable, 'rows' | 'rowsWithin'>> {
  const { model } = excerpt;
  const isPlain = hides(requested, 'contents') || hasNoSenderToShow(excerpt);
  const options = isPlain && !hides(requested, 'steps') ? withAllMessages(requested) : requested;
  const columns = columnsOf(excerpt);

  const rowOf = (span: RowSpan | TurnSpan): TableRow => {
    const row: PlannedRow = { role: 'segment', steps: rowSteps(steps, span), columns };
    if ('sender' in span) {
      return tableRow({ ...row, ...turnLabel(span, row.steps, excerpt, options) }, model, options);
    }
    return tableRow(row, model, options);
  };

  const isOneRow = isPlain || isShort(model, steps.length);
  const fixedSpans = isOneRow
    ? [{ start: 0, end: steps.length - 1 }]
    : usableTurns(excerpt, options);
  const spansWithin = (capacity: number): readonly RowSpan[] =>
    filledSpans(excerpt, capacity, options.blankIndices, options.isQuestion);
  const spans = fixedSpans ?? spansWithin(usualCapacity(model.rounds));
  const rows: TableRow[] = [];
  for (const span of spans) {
    rows.push(rowOf(span));
    yield span.end;
  }
  if (fixedSpans) {
    return { rows, rowsWithin: undefined };
  }

  // This chain may be cut anywhere, so a narrow layout can ask for shorter rows.
  const rowsByCapacity = new LazyList(usualCapacity(model.rounds), (capacity) =>
    spansWithin(capacity).map(rowOf),
  );
  return { rows, rowsWithin: (capacity) => rowsByCapacity.at(capacity) };
}

/** Returns the rows of the proof, unless a question would have to repeat a blank between two. */
function usableTurns(
  excerpt: Excerpt,
  { isQuestion, blankIndices }: TableOptions,
): readonly TurnSpan[] | undefined {
  const turns = turnSpans(excerpt);
  const startsBlank = ({ start }: TurnSpan): boolean =>
    start > 0 && blankIndices?.has(itemAt(excerpt.steps, start).index) === true;
  return isQuestion && turns?.some(startsBlank) ? undefined : turns;
}

/** A single execution, or a list without failures, has no sender to single out in each row. */
function hasNoSenderToShow(excerpt: Excerpt): boolean {
  const { steps } = excerpt;
  if (steps.length === 1) {
    return true;
  }
  return isMereList(excerpt) && steps.every((step) => isFailureFree(step.execution));
}

/** Cuts a row out of the chain. It states the decision at its end, and where the argument turns. */
function rowSteps(chain: readonly ChainStep[], span: RowSpan | TurnSpan): readonly PlannedStep[] {
  // The link to the first execution belongs to the row above.
  const steps = chain
    .slice(span.start, span.end + 1)
    .map((step, i) => (i === 0 ? { ...step, relation: undefined, heading: undefined } : step));

  return steps.map((step, i): PlannedStep => {
    const isRepeated = i === 0 && span.start > 0;
    const statesOutcome = !isRepeated && (step.isTurningPoint || i === steps.length - 1);
    return {
      ...step,
      words: 'sender' in span ? step.heading?.anonymous : headingAt(steps, i),
      outcome: statesOutcome ? step.outcome : undefined,
    };
  });
}

/** Returns the words above a link, which it shares with a neighbour that does the same. */
function headingAt(steps: readonly ChainStep[], i: number): string | undefined {
  const heading = steps[i]?.heading;
  const neighbours = [steps[i - 1], steps[i + 1]];
  const isShared = neighbours.some((step) => step?.heading?.together === heading?.together);
  return isShared ? heading?.together : heading?.alone;
}

/** Returns the label and the first column of a row in a chain of one round. */
function turnLabel(
  { column, sender, changesInput }: TurnSpan,
  steps: readonly PlannedStep[],
  { model }: Excerpt,
  options: TableOptions,
): Pick<PlannedRow, 'label' | 'askedLabel' | 'column'> {
  const { names = DEFAULT_NAMES, blankIndices } = options;
  const isSparse = !drawsAllMessages(model, options);
  const whose = `${processName(names, sender)}’s`;
  if (options.isQuestion) {
    // An order would seem to be part of the task. Next to a blank, no heading names a change.
    return { label: changesInput ? `${whose} input changes` : '', askedLabel: '', column };
  }

  const onlySender = isSparse ? `Only ${whose} messages are drawn` : '';
  const aside = isSparse ? ' (only its messages are drawn)' : '';
  const label = changesInput ? `Change ${whose} input${aside}` : onlySender;

  const visible = steps.filter((step) => !blankIndices?.has(step.index));
  if (visible.length === steps.length) {
    return { label, askedLabel: label, column };
  }

  // Next to a blank, the label names no change, and names the sender only if it visibly fails.
  const isSenderSecret = isSparse && visible.every((step) => isFailureFree(step.execution));
  return { label, askedLabel: isSenderSecret ? 'No messages are drawn' : onlySender, column };
}
