import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import {
  type Gradebook,
  type KeptEdit,
  pointsOf,
  type StudentGrades,
  totalOf,
} from '../../grading/grade.js';
import { pointsIn } from '../../points.js';
import { COMMENT, TOTAL } from './basis.js';
import type { EarlierTable } from './earlier-table.js';
import type { LostRow } from './lost-cells.js';
import { isEdited, type MatchedRow } from './matched-rows.js';
import { rowSum } from './row-edits.js';
import { isSavedFormOf } from './saved-text.js';

const DOUBTS: Readonly<Record<NonNullable<KeptEdit['doubt']>, string>> = {
  origin: 'may be an old result and not your edit',
  maximum: 'entered for a different maximum',
  answer: 'entered for an earlier submission',
  computed: 'entered when the result was different',
};

/** Says why an edit may be out of date, if it may. */
export function doubtText({ entry, doubt }: KeptEdit): string | undefined {
  const isChangedComment = entry === COMMENT && doubt === 'answer';
  return isChangedComment ? 'the mistakes have changed since' : doubt && DOUBTS[doubt];
}

/** Returns a warning for each student with an edit that may be out of date, and then the remedy. */
export function outdatedEditWarnings({ students }: Gradebook): readonly string[] {
  const warnings = students.flatMap(({ student, override }) => {
    const entries = override?.edits.filter(needsWarning).map(outdatedEntry) ?? [];
    return entries.length > 0
      ? [`Kept, but may be out of date: ${student.name}: ${entries.join(', ')}.`]
      : [];
  });
  return warnings.length > 0
    ? [...warnings, 'Correct such a cell, or clear it to recompute it.']
    : [];
}

/** A doubt is reported when it comes up, and after that for as long as it may cost points. */
function needsWarning({ value, today, doubt, isNews }: KeptEdit): boolean {
  const hidesScore = today.computed !== null && `${today.computed}` !== value;
  const isOnOldScale = doubt === 'maximum' && value !== '0';
  return doubt !== undefined && (isNews || hidesScore || isOnOldScale);
}

function outdatedEntry(edit: KeptEdit): string {
  const { entry, value, today } = edit;
  if (entry === COMMENT) {
    return `${entry} (${doubtText(edit)})`;
  }
  const score = `${entry === TOTAL ? 'total' : entry} ${value}`;
  return `${score} (computed: ${today.computed ?? '?'} of ${today.maximum}; ${doubtText(edit)})`;
}

/** Without a record, the column of a renamed part looks like one that the instructor has added. */
export function unknownColumnsWarning(
  { assignment }: Gradebook,
  { partColumns, ownColumns, rows }: EarlierTable,
): string | undefined {
  const missing = assignment.parts
    .map(({ name }) => name)
    .filter((it) => !partColumns.includes(it));
  const withPoints = ownColumns.filter((_, index) =>
    rows.some(
      ({ baseline, ownCells }) => !baseline && pointsIn(ownCells[index] ?? '') !== undefined,
    ),
  );
  return missing.length === 0 || withPoints.length === 0
    ? undefined
    : `The table had no column for ${list(missing)}, and the numbers under ${list(withPoints)} ` +
        "were kept but not counted. If they are a part's points, move them to its column.";
}

export function ambiguousColumnWarnings({
  ambiguousColumns,
  headers,
}: EarlierTable): readonly string[] {
  return ambiguousColumns.map(
    (title) =>
      `The table has more than one column called ${quote(title)}. ` +
      `Column ${headers.indexOf(title) + 1} was read, and any other was kept as an added column.`,
  );
}

/** Returns a warning for each edited row that only its identifier connects with its student. */
export function nameWarnings(rows: readonly MatchedRow[]): readonly string[] {
  return rows.filter(isEdited).flatMap(({ row, student }) => {
    const name = student?.student.name;
    if (name === undefined || isSavedFormOf(row.name, name)) {
      return [];
    }
    const naming = row.name === '' ? 'has no name' : `has the name ${quote(row.name)}`;
    return [`The row for ${row.identifier} ${naming}, but its edits were given to ${name}.`];
  });
}

export function lostCellsWarning(rows: readonly LostRow[]): string | undefined {
  const entries = rows.map(({ name, cells }) => {
    const texts = cells.map(({ title, text }) => `${title} ${quote(text)}`.trim());
    return `${name || 'a row without a name'} (${list(texts)})`;
  });
  return rows.length > 0 ? `The new table lacks these entries: ${list(entries)}.` : undefined;
}

/**
 * Names the students who have fewer points than in an earlier table.
 * @param regraded returns a student's final grades, with any overrides
 */
export function droppedScoresWarning(
  rows: readonly MatchedRow[],
  regraded: (student: StudentGrades) => StudentGrades,
): string | undefined {
  const drops = rows.flatMap((matched) => {
    const drop = dropIn(matched, matched.student && regraded(matched.student));
    return drop ? [`${matched.student?.student.name ?? matched.row.name} (${drop})`] : [];
  });
  return drops.length > 0
    ? `Points have dropped since the last run for ${list(drops)}.`
    : undefined;
}

function dropIn(
  { row, edits }: MatchedRow,
  student: StudentGrades | undefined,
): string | undefined {
  const before =
    edits.total ?? rowSum(row) ?? (row.parts.size === 0 ? pointsIn(row.total) : 0) ?? 0;
  if (student === undefined) {
    const hadPoints = before > 0 || [...row.parts.values()].some((cell) => pointsIn(cell));
    return hadPoints ? 'no longer in the table' : undefined;
  }
  const after = totalOf(student);
  if (after !== undefined && after < before) {
    return `${before} to ${after}`;
  }

  const parts = student.grades.flatMap((grade) => {
    const name = grade.part?.name ?? '';
    const earlier = pointsIn(row.parts.get(name) ?? '') ?? 0;
    const points = pointsOf(grade);
    return (points ?? 0) < earlier ? [`${name}: ${earlier} to ${points ?? 'an open grade'}`] : [];
  });
  return parts.join(', ');
}
