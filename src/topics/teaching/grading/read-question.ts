import type { Path } from '../../../kernel/model/model.js';
import {
  contradictionIn,
  type ProblemQuestion,
  type QuestionFields,
  questionOf,
} from '../../../model/problem/question.js';
import { type Invalid, invalid, type Position } from '../../../support/input/diagnostic.js';

/** Finds a field of a part or a test in the assignment file. That scans the file, so it is slow. */
export type FieldLocator = (...field: Path) => Position;

/** The question that a part or a test of an assignment asks. */
export function readQuestion(fields: QuestionFields, at: FieldLocator): ProblemQuestion | Invalid {
  const contradiction = contradictionIn(fields);
  if (contradiction === undefined) return questionOf(fields);
  const { field, required } = contradiction;
  return invalid(
    'format.schema',
    at('problem'),
    `"${field}" contradicts the problem "${fields.problem}", which requires ${required}`,
    'remove one of them',
  );
}
