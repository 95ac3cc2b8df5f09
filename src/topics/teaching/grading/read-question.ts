import type { Path } from '../../../kernel/model/model.js';
import {
  contradictionIn,
  type ProblemQuestion,
  type QuestionFields,
  questionOf,
} from '../../../model/problem/question.js';
import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import type { Located } from '../../../support/input/json/located.js';

/** The question that a part or a test of an assignment asks. `path` leads to its fields. */
export function readQuestion(
  fields: QuestionFields,
  json: Located,
  path: Path,
): ProblemQuestion | Invalid {
  const contradiction = contradictionIn(fields);
  if (contradiction === undefined) return questionOf(fields);
  const { field, required } = contradiction;
  return invalid(
    'format.schema',
    json.at([...path, 'problem']),
    `"${field}" contradicts the problem "${fields.problem}", which requires ${required}`,
    'remove one of them',
  );
}
