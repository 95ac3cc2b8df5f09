import type { Execution } from '../../kernel/model/execution.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { parseTyped } from '../../model/notation/parse.js';
import { bareNameOf } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { Position } from '../../support/input/diagnostic.js';
import { plainNotation } from '../read/markup/markup.js';

/** A label that is the name of another execution. */
export interface FalseName {
  readonly label: string;
  readonly at: Position;
}

/** Words that are separated by a space are a remark, which is not worth parsing. */
const REMARK = /[a-z]{2} \S/;

/** Whether a label is a defined name without variables, and denotes another execution. */
export function isFalseName(label: string, execution: Execution, names: Definitions): boolean {
  const text = label.trim();
  if (REMARK.test(text) || (names.size === 0 && text === textbookNameOf(execution))) {
    return false;
  }

  const parsed = parseTyped(plainNotation(text));
  const pattern = parsed.kind === 'pattern' ? parsed.pattern : undefined;
  const name = bareNameOf(pattern);
  if (!pattern || !name || pattern.variables.length > 0 || !names.has(name)) {
    return false;
  }
  const denoted = executionOf(pattern, undefined, names);
  return denoted !== undefined && !isSame(denoted, execution, names.model.rounds);
}

/** The note for the first label that `isFalseName` finds in a text. */
export function falseNameNote(label: string): string {
  return (
    `the label ${label.trim()} is the name of another execution, so such labels are ignored; ` +
    'to follow another convention, define its names with :='
  );
}
