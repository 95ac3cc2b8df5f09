import type { RowSpan } from '../../../draw/table/question-lines.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { groupBy } from '../../../support/collections/groups.js';
import { type Broadcast, BroadcastSet, failingIn, isSilent } from './drawn-senders.js';

/* Finds the rows of a chain from its executions alone, so that any chain gets a table. */

/** A row that leads from one failure-free execution to the next, in a single round. */
export interface TurnSpan extends RowSpan {
  readonly column: number;
  /** The only process whose messages are lost in this row. */
  readonly sender: number;
  /** Whether that process's input changes. */
  readonly changesInput: boolean;
}

/**
 * Divides a one-round chain into rows by sender. Undefined unless each row loses the messages of
 * one sender, and changes at most its input.
 */
export function turnSpans(excerpt: Excerpt): readonly TurnSpan[] | undefined {
  if (excerpt.model.rounds !== 1) return undefined;
  const executions = excerpt.steps.map((it) => it.execution);
  const starts = [0, ...stageBreaks(excerpt)];
  const rows = starts.map((start, i) =>
    turnSpan(executions, { start, end: starts[i + 1] ?? executions.length - 1 }),
  );
  if (!rows.every((it) => it !== undefined)) return undefined;
  const [first, second] = rows;
  if (second === undefined || isFailureFree(executions[0]!)) return rows;
  // A strip that starts in the middle of a row ends that row in the same column as the next one.
  return rows.with(0, { ...first!, column: Math.max(0, second.end - second.start - first!.end) });
}

/**
 * The positions at which the proof repeats: the failure-free executions that follow one with
 * failures. They are α^1 to α^(n−1) in the textbook chain. A chain that starts with a failure,
 * as a shortest one does, has no such pattern.
 */
function stageBreaks({ steps }: Excerpt): ReadonlySet<number> {
  const fails = steps.map(({ execution }) => !isFailureFree(execution));
  if (fails[0] && steps[0]!.index === 0n) return new Set();
  return new Set(
    fails.flatMap((_, i) => (fails[i - 1] && !fails[i] && i + 1 < fails.length ? [i] : [])),
  );
}

function turnSpan(all: readonly Execution[], span: RowSpan): TurnSpan | undefined {
  const executions = all.slice(span.start, span.end + 1);
  const [broadcast, other] = new BroadcastSet(executions.flatMap(failingIn)).all;
  const changes = executions
    .slice(1)
    .flatMap(({ inputs }, i) =>
      inputs.flatMap((input, process) => (input === executions[i]!.inputs[process] ? [] : process)),
    );
  if (broadcast === undefined || other !== undefined || changes.length > 1) return undefined;
  if (changes.some((process) => process !== broadcast.from)) return undefined;
  return { ...span, column: 0, sender: broadcast.from, changesInput: changes.length > 0 };
}

/**
 * Fills each row with up to `capacity` executions, and stops before it needs another sender. It is
 * cut at the last new execution that has the fewest failures, because a lemma ends there.
 * @param blankIndices the executions that must not affect the rows, which would hint at them
 * @param passesBlanks whether a row takes another sender rather than end at a blank
 */
export function filledSpans(
  { steps }: Excerpt,
  capacity: number,
  blankIndices?: ReadonlySet<bigint>,
  passesBlanks = false,
): readonly RowSpan[] {
  const visible = steps.map(({ index, execution }) =>
    blankIndices?.has(index) ? undefined : execution,
  );
  const drawn = visible.map((execution) =>
    execution ? failingIn(execution).filter((broadcast) => !isSilent(execution, broadcast)) : [],
  );
  // A row avoids ending at a blank, which the next row would repeat.
  const failures = visible.map((execution) =>
    execution ? new BroadcastSet(failingIn(execution)).all.length : Infinity,
  );
  const last = steps.length - 1;

  const spans: RowSpan[] = [];
  let start = 0;
  while (start < last) {
    const uncrowded = start + uncrowdedLength(drawn.slice(start, start + capacity)) - 1;
    const nextVisible = start + 1 + visible.slice(start + 1, start + capacity).findIndex(Boolean);
    const farthest = passesBlanks ? Math.max(uncrowded, nextVisible) : uncrowded;
    const candidates = failures.slice(start + 1, farthest + 1);
    const calmest = start + 1 + candidates.lastIndexOf(Math.min(...candidates));
    const end = farthest === last ? last : calmest;
    spans.push({ start, end });
    start = end;
  }
  return spans;
}

/** For each of some consecutive executions, the failing broadcasts that it must draw. */
type FailingBroadcasts = readonly (readonly Broadcast[])[];

/** Returns how many of these executions can share a row. A single link always can. */
function uncrowdedLength(failing: FailingBroadcasts): number {
  let length = failing.length;
  while (length > 2 && isCrowded(failing.slice(0, length))) {
    length--;
  }
  return length;
}

/** Whether a row would draw more senders in some round than any one of its links needs. */
function isCrowded(failing: FailingBroadcasts): boolean {
  const links = failing.slice(1).map((_, i) => new BroadcastSet(failing.slice(i, i + 2).flat()));
  const byRound = groupBy(new BroadcastSet(failing.flat()).all, ({ round }) => round);
  return [...byRound.values()].some(
    (senders) => !links.some((link) => senders.every((sender) => link.has(sender))),
  );
}

/** As many cells as fit the column of an article, for a few processes. */
export function usualCapacity(rounds: number): number {
  if (rounds <= 1) return 8;
  return rounds === 2 ? 6 : 5;
}
