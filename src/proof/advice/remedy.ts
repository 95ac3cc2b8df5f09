import type { FixEdit } from '../../support/input/diagnostic.js';
import { codeIn, type FaultyDraft, inserting, replacing } from '../fix/draft.js';

/** The edits that do what the reader's own hint says, if that says exactly what to write. */
export function remedyEdits({
  fault,
  lines,
  at,
  modelLine,
}: FaultyDraft): readonly FixEdit[] | undefined {
  // A line that starts a piece may be right as it is, so only the search adds its ~.
  if (fault.kind !== 'unreadable' || !fault.remedy || fault.startsPiece) return undefined;
  if (fault.remedy.kind === 'edit') return [fault.remedy.edit];
  if (modelLine === undefined) return undefined;

  const { line } = modelLine.at('n');
  const fields = codeIn(lines[at.line - 1]);
  return [
    inserting(line, codeIn(lines[line - 1]).length, ` ${fields.trim()}`),
    replacing({ line: at.line, from: 0, to: fields.length }, ''),
  ];
}
