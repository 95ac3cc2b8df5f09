import { type Invalid, invalid, toInvalid } from '../../../input/diagnostic.js';
import type { TextLine } from '../../../input/lines.js';
import type { Model } from '../../../kernel/model/model.js';
import { explainExecution } from '../../../model/notation/explain-execution.js';
import {
  type Notation,
  type NotationFault,
  parseExecution,
} from '../../../model/notation/notation.js';
import { parseTextbookName, type TextbookName } from '../../../model/notation/textbook-name.js';
import { quote } from '../../../text/json.js';
import type { Unreadable } from './result.js';
import { exampleFor, notALink, unexpected } from './syntax-hint.js';
import { isEllipsis, type LineTerm, termsOf } from './terms.js';

/** A term of a line, and what its text stands for. */
export interface ParsedTerm extends LineTerm {
  readonly line: TextLine;
  readonly value:
    | Extract<Notation, { readonly kind: 'parsed' }>
    | { readonly kind: 'name'; readonly name: TextbookName }
    | { readonly kind: 'ellipsis' };
  /** The line's comment, if this is its last term. */
  readonly comment?: string | undefined;
}

/** What the lines above say about a line. */
export interface LineContext {
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number;
  /** The number of executions so far. */
  readonly count: number;
}

const MODEL_FIELD = /^\s*(?:rounds|failures|values|first|validity|uniform|deadline)\s*=/;

/**
 * Parses one line of a chain. It has no effects, so a line that fails can be retried leniently.
 * @param typed the line before its markup was removed, for quoting in diagnostics
 */
export function parseLine(
  line: TextLine,
  context: LineContext,
  typed = line.text,
): readonly ParsedTerm[] | Unreadable {
  const parsed: ParsedTerm[] = [];
  for (const term of termsOf(line.text)) {
    const value = valueIn(term, context);
    const isLast = term.textAt + term.text.length >= line.text.length;
    if (parsed.length === 0) {
      // A line may repeat the last execution before it goes on, as in `α^1 ≈ α^2`.
      const needsNoSign = value.kind === 'ellipsis' || (value.kind !== 'invalid' && !isLast);
      const fault = startFault(term, line, { ...context, needsNoSign }, typed);
      if (fault) return fault;
    }
    const count = context.count + parsed.length;
    if (value.kind === 'invalid')
      return notationFault(value.fault, { ...term, line }, { ...context, count }, typed);
    parsed.push({ ...term, line, value, comment: isLast ? line.comment : undefined });
  }
  return parsed;
}

function valueIn(
  { text, textAt }: LineTerm,
  { model, first }: LineContext,
): ParsedTerm['value'] | Notation {
  if (isEllipsis(text)) return { kind: 'ellipsis' };
  const name = /^\d/.test(text) ? undefined : parseTextbookName(text);
  return name ? { kind: 'name', name } : parseExecution(text, textAt, model.n, first);
}

/** Only the first line of a chain starts without a sign. */
function startFault(
  { sign, witness }: LineTerm,
  { text, indent, number }: TextLine,
  { count, needsNoSign }: LineContext & { readonly needsNoSign: boolean },
  typed: string,
): Invalid | undefined {
  const at = { line: number, column: indent + 1 };
  if (count > 0) return sign || needsNoSign ? undefined : toInvalid(notALink(text, at, typed));
  if (MODEL_FIELD.test(text)) {
    const hint = `move ${quote(typed.trim())} to the end of the model line`;
    return invalid('format.syntax', at, 'the model must be on a single line', hint);
  }
  if (sign === undefined || witness !== undefined) return undefined;
  const hint = `remove the "${sign}", or add an execution before this one`;
  return invalid('format.syntax', at, 'the first execution has no link', hint);
}

function notationFault(
  fault: NotationFault,
  { line, signAt, textAt, text }: LineTerm & { readonly line: TextLine },
  { model, first, count: index }: LineContext,
  typed: string,
): Unreadable {
  const at = { line: line.number, column: fault.column };
  if (fault.kind === 'execution') {
    const { message, hint } = explainExecution(index, fault.fault, model);
    return {
      ...invalid(fault.fault.code, at, message, hint),
      cause: { index, fault: fault.fault },
    };
  }
  const { witness, execution, meaning } = exampleFor(model, first);
  const example = `"~${witness} ${execution}"${meaning}`;
  const format = `write the witness, the inputs and the failures, as in ${example}`;
  // The hint corrects one step. Text before an "=" may be a label, which it removes.
  const end = line.text.slice(textAt).search(/[~≈]|$/) + textAt;
  const step = text === '' ? line.text : line.text.slice(signAt, end).padStart(end);
  return toInvalid(unexpected(fault, step, at, format, typed));
}
