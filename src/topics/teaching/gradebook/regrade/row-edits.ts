import { knownSum } from '../../grading/gradebook.js';
import { pointsIn } from '../../points.js';
import { type ComputedScore, commentHash } from './computed-cell.js';
import type { Baseline, EarlierRow } from './earlier-table.js';
import { isSavedFormOf } from './saved-text.js';

/** The cells of a row that the instructor has typed, or may have. An empty cell is never one. */
export interface RowEdits {
  /** By the header of each part's column. */
  readonly parts: ReadonlyMap<string, number>;
  readonly total: number | undefined;
  readonly comment: string | undefined;
}

/** What today's run has computed for the row's student. */
export type FreshResult = Omit<Baseline, 'entries'>;

/**
 * Compares a row with what was computed for it. Where that is unknown, each difference from the
 * fresh result may be an edit, and is kept as one.
 */
export function editsIn(row: EarlierRow, fresh: FreshResult | undefined): RowEdits {
  const baseline = row.baseline ?? assumedBaseline(row, fresh);

  const parts = new Map<string, number>();
  for (const [name, cell] of row.parts) {
    const points = editedPoints(cell, baseline.parts.get(name) ?? fresh?.parts.get(name));
    if (points !== undefined) {
      parts.set(name, points);
    }
  }

  // Whoever edits a part may update the total too, which then still follows from the parts.
  const total = editedPoints(row.total, baseline.sum);
  const sums = [rowSum(row), row.baseline ? undefined : fresh?.sum.points];
  const isOnlySum = !baseline.sum.wasEdited && sums.includes(total);
  const hasOwnComment = row.comment !== '' && !isComputedComment(row.comment, baseline, fresh);
  return {
    parts,
    total: isOnlySum ? undefined : total,
    comment: hasOwnComment ? row.comment : undefined,
  };
}

/** The hash covers only ASCII, so the texts are compared wherever the computed one is known. */
function isComputedComment(
  cell: string,
  baseline: Pick<Baseline, 'commentHash' | 'comment'>,
  fresh: FreshResult | undefined,
): boolean {
  const fitsHash = (text: string): boolean => commentHash(text) === baseline.commentHash;
  if (!fitsHash(cell)) {
    return false;
  }

  const computed = baseline.comment ?? ['', fresh?.comment ?? ''].find(fitsHash);
  return computed === undefined ? !OTHER_SCRIPT.test(cell) : isSavedFormOf(cell, computed);
}

/** A computed comment has such characters only if it quotes a student. */
const OTHER_SCRIPT = /[^\p{sc=Latin}\p{sc=Greek}\p{sc=Common}]|\p{Emoji_Presentation}/u;

/** The sum of a row's parts as they are written. Undefined if one is empty, or there is none. */
export function rowSum({ parts }: EarlierRow): number | undefined {
  return parts.size > 0 ? knownSum([...parts.values()].map(pointsIn)) : undefined;
}

/** Returns the points in a cell, unless they were computed. */
export function editedPoints(
  cell: string,
  computed: ComputedScore | undefined,
): number | undefined {
  const points = pointsIn(cell);
  return computed?.wasEdited || points !== computed?.points ? points : undefined;
}

/** Matches the comment that all earlier releases have written for a missing answer. */
const NOT_SUBMITTED = /^([\w-]+): (?:.* – )?\1 was not submitted$/;

/** Takes the fresh result, except that a 0 was computed if the row's own comment explains it. */
function assumedBaseline(
  row: EarlierRow,
  fresh: FreshResult | undefined,
): Omit<Baseline, 'entries'> {
  const missing = row.comment.split(/\r?\n/).map((line) => NOT_SUBMITTED.exec(line)?.[1]);
  const parts = new Map<string, ComputedScore>();
  for (const name of row.parts.keys()) {
    const points = missing.includes(name) ? 0 : fresh?.parts.get(name)?.points;
    parts.set(name, { points, wasEdited: false });
  }

  const points = parts.size > 0 ? knownSum([...parts.values()].map((it) => it.points)) : undefined;
  const isOnlyMissing = missing.every((name) => name !== undefined);
  return {
    sum: { points, wasEdited: false },
    parts,
    commentHash: isOnlyMissing ? commentHash(row.comment) : (fresh?.commentHash ?? ''),
  };
}
