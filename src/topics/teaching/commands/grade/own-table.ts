/*
 * Without `--overrides`, the table that `-o` names is read only because it happens to be there. It
 * must then be clear that its edits are edits, and that they were made for this assignment. All
 * worksheets name their parts alike, so last week's table would otherwise pass its edits on.
 */

import { type CommandError, usageError } from '../../../../commands/framework/command-error.js';
import { exists, type Files } from '../../../../commands/framework/host/files.js';
import { bytesAt } from '../../../../commands/framework/output/regular-files.js';
import { readableText } from '../../../../support/input/bytes.js';
import type { Invalid } from '../../../../support/input/diagnostic.js';
import { isRecord, jsonIn } from '../../../../support/text/json.js';
import type { SavedTable } from '../../class/table.js';
import { NO_ANSWER } from '../../gradebook/regrade/basis.js';
import { earlierTable } from '../../gradebook/regrade/earlier-table.js';
import { isEdited, type MatchedTable, matchRows } from '../../gradebook/regrade/matched-rows.js';
import { type GradeRecord, parseRecord, type RecordedRow } from '../../gradebook/regrade/record.js';
import type { Gradebook } from '../../grading/gradebook.js';
import type { KeptEdit } from '../../grading/kept-edit.js';
import { readRecord } from '../record-file.js';
import { throwIfInvalid } from '../roster-options.js';
import { tableToReplace } from './recorded-table.js';

/** Whether there is nothing at `path` that anyone may have typed: no text, or only JSON results. */
export async function isReplaceable(files: Files, path: string): Promise<boolean> {
  const bytes = await bytesAt(files, path);
  if (bytes === undefined) return !(await exists(files, path));

  const text = readableText(bytes);
  const json = jsonIn(text);
  return text.trim() === '' || (isRecord(json) && 'assignment' in json && 'students' in json);
}

/**
 * Reads the table at `path`, which must be an earlier result for the same assignment as `fresh`.
 * @throws CommandError
 */
export async function readOwnTable(
  files: Files,
  path: string,
  fresh: Gradebook,
): Promise<MatchedTable> {
  const table = await tableToReplace(files, path);
  const bytes = await readRecord(files, path);
  const record = bytes && parseRecord(bytes);
  const earlier = table && earlierTable(table, record, fresh);
  if (earlier === undefined || ('diagnostic' in earlier && isAboutHeader(earlier, table))) {
    const hint = `choose another name for -o, or add --overrides ${path} to see what is wrong`;
    throw usageError(`${path} is not a grade table`, hint);
  }

  const matched = matchRows(fresh, throwIfInvalid(earlier, path));
  if (record && !isForAssignment(record, matched, fresh)) {
    throw doubtfulTableError(path, 'seems to be the grade table of another assignment');
  }
  return matched;
}

function isAboutHeader({ diagnostic }: Invalid, table: SavedTable | undefined): boolean {
  return diagnostic.at?.line === table?.rows[0]?.line;
}

function isForAssignment(record: GradeRecord, table: MatchedTable, fresh: Gradebook): boolean {
  const hasSameIdentity = record.assignment === fresh.assignment.identity;
  const hasEdits = table.matches.some(isEdited);
  const answeredRows = record.rows
    .map((row) => answersIn(row, record))
    .filter(({ length }) => length > 0);
  const today = new Set(
    fresh.students.flatMap(({ grades }) => grades.map(({ fingerprint }) => fingerprint)),
  );
  const answers = answeredRows.flat();
  const unchanged = answers.filter((answer) => today.has(answer)).length;

  if (hasSameIdentity) {
    // One student may replace every answer, but a whole class does not.
    return unchanged > 0 || !hasEdits || answeredRows.length <= 1;
  }
  // The same submissions may have been graded by 1.x, or with a wrong option that is now corrected.
  // A few answers to another worksheet can be the same by chance.
  const hasSameSubmissions = unchanged > answers.length / 2;
  return hasSameSubmissions && (record.assignment === undefined || !hasEdits);
}

/** The fingerprints of the files that a student had submitted. */
function answersIn({ entries }: RecordedRow, { parts }: GradeRecord): readonly string[] {
  return entries
    .filter(({ name, basis }) => parts.includes(name) && basis.answer !== NO_ANSWER)
    .map(({ basis }) => basis.answer);
}

/**
 * @param book the grades with the edits of the table at `path`
 * @throws CommandError if a cell that was taken for an edit may be something else
 */
export async function assertKnownEdits(files: Files, path: string, book: Gradebook): Promise<void> {
  const edits: readonly KeptEdit[] = book.students.flatMap(({ override }) => override?.edits ?? []);
  const doubtful = edits.filter(({ doubt, isNews }) => doubt !== undefined && isNews);
  if (doubtful.some(({ doubt }) => doubt === 'origin')) {
    throw doubtfulTableError(
      path,
      "differs from today's results, and does not say which cells you edited",
    );
  }
  if (doubtful.length > 0 && (await readRecord(files, path)) === undefined) {
    throw doubtfulTableError(path, 'has edits that may be for another assignment');
  }
}

function doubtfulTableError(path: string, reason: string): CommandError {
  return usageError(
    `${path} ${reason}`,
    `choose another name for -o, or add --overrides ${path} to keep its edits for this assignment`,
  );
}
