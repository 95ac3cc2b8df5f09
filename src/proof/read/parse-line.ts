import type { Model } from '../../kernel/model/model.js';
import { parseClause } from '../../model/notation/clause.js';
import { explainExecution } from '../../model/notation/explain-execution.js';
import { IndexSum } from '../../model/notation/index-expression.js';
import type { NotationFault } from '../../model/notation/notation.js';
import { parseTyped } from '../../model/notation/parse.js';
import { PatternFault } from '../../model/notation/parse-pattern.js';
import { ELLIPSIS } from '../../model/notation/signs.js';
import { invalid, toInvalid } from '../../support/input/diagnostic.js';
import { type TextLine, typedPosition, typedSpan } from '../../support/input/lines.js';
import { SECOND_PROOF } from '../../support/input/text-reader.js';
import { quote } from '../../support/text/json.js';
import { editFor } from './hints/correction.js';
import { indexLimitIn } from './hints/index-limits.js';
import { leftoverIn } from './hints/leftovers.js';
import {
  COMMENT_HINT,
  exampleFor,
  notALink,
  type SyntaxAdvice,
  severalWitnesses,
  unexpected,
  unexpectedInPattern,
} from './hints/syntax-hint.js';
import { isModelLine } from './model-line.js';
import type { Unreadable } from './step.js';
import { type LineTerm, type ParsedTerm, termsOf } from './terms.js';

/** What the lines above say about a line. */
export interface LineContext {
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number;
  /** The number of executions so far. */
  readonly count: number;
  /** Whether the line may be a single execution without a sign, although it is not the first. */
  readonly mayStandAlone: boolean;
  /**
   * Whether the markup that sameview understands has been removed, so that any other is unknown.
   */
  readonly isPlain?: boolean;
  /** Whether a syntax error only leads to another attempt, and so needs no costly explanation. */
  readonly isTrial?: boolean;
}

const UNEXPLAINED = invalid('format.syntax', undefined, 'this line is not in plain notation');

const MODEL_FIELD = /^\s*(?:rounds|failures|values|first|validity|uniform|deadline)\s*=/;

export const ONLY_ELLIPSIS = new RegExp(`^${ELLIPSIS}$`);

/** The terms of a longer line are parsed a second time instead of being kept in memory. */
const MAX_KEPT_TERMS = 1000;

/** Parses one line of a chain. It has no effects, so a line that fails can be retried leniently. */
export function parseLine(line: TextLine, context: LineContext): Iterable<ParsedTerm> | Unreadable {
  const kept: ParsedTerm[] = [];
  for (const term of parseTerms(line, context)) {
    if ('kind' in term) return term;
    if (kept.length <= MAX_KEPT_TERMS) kept.push(term);
  }
  return kept.length > MAX_KEPT_TERMS ? (parseTerms(line, context) as Iterable<ParsedTerm>) : kept;
}

function* parseTerms(line: TextLine, context: LineContext): Generator<ParsedTerm | Unreadable> {
  let { count } = context;
  for (const term of termsOf(line.text)) {
    const value = wordAsName(term, line) ?? valueIn(term, line.number, context);
    const isLast = term.textAt + term.text.length >= line.text.length;
    const fault =
      count === context.count &&
      startFault(term, line, context, needsNoSign(value, isLast, line, context));
    const mayStartPiece = count > 0 && value.kind !== 'invalid';
    if (fault) return yield mayStartPiece ? { ...fault, startsPiece: true } : fault;
    if (value.kind === 'invalid')
      return yield notationFault(value.fault, term, line, context, count);
    const witness = term.witness === undefined ? undefined : new IndexSum(term.witness);
    // Spreading the term instead would make parsing much slower.
    const { sign, signAt, signEnd, text, textAt, isLeading } = term;
    const comment = isLast ? line.comment : undefined;
    yield { sign, signAt, signEnd, text, textAt, isLeading, witness, line, value, comment };
    count++;
  }
}

type TermFault = NotationFault | PatternFault;
type TermValue = ParsedTerm['value'] | { readonly kind: 'invalid'; readonly fault: TermFault };

/** A line may repeat the last execution before it goes on, as in `α^1 ≈ α^2`. */
function needsNoSign(
  value: TermValue,
  isLast: boolean,
  line: TextLine,
  { mayStandAlone }: LineContext,
): boolean {
  if (value.kind === 'ellipsis') return true;
  const isExecution = value.kind !== 'invalid' || value.fault instanceof PatternFault;
  return isExecution && (!isLast || line.isContinued || mayStandAlone);
}

/** The error for a definition of a word, such as `Good_m := …`. */
function wordAsName({ text, textAt }: LineTerm, line: TextLine): TermValue | undefined {
  const isDefined = /^[A-Za-z]/.test(text) && /^\s*:=/.test(line.text.slice(textAt + text.length));
  const parsed = isDefined ? parseTyped(text) : undefined;
  if (parsed?.kind !== 'invalid' || parsed.fault instanceof PatternFault) return undefined;
  const hint = 'a name is one capital or Greek letter other than P, as in G_m or A_{k,j}';
  return { kind: 'invalid', fault: new PatternFault(textAt + 1, 'a name', hint) };
}

function valueIn(
  { sign, text, textAt }: LineTerm,
  line: number,
  { model, first }: Pick<LineContext, 'model' | 'first'>,
): TermValue {
  if (sign === 'for') {
    const clause = parseClause(text, textAt);
    if (clause instanceof PatternFault) return { kind: 'invalid', fault: clause };
    return { kind: 'clause', conditions: clause.map((it) => ({ ...it, line })) };
  }
  return ONLY_ELLIPSIS.test(text) ? { kind: 'ellipsis' } : parseTyped(text, textAt, model.n, first);
}

/** Only the first line of a chain starts without a sign. */
function startFault(
  { sign, witness }: LineTerm,
  line: TextLine,
  { count, isPlain, isTrial }: LineContext,
  needsNoSign: boolean,
): Unreadable | undefined {
  const { text, indent } = line;
  if (count > 0 && (sign || needsNoSign)) return undefined;
  if (count > 0 && isTrial) return UNEXPLAINED;
  const at = typedPosition(line, indent);
  const { typed } = typedSpan(line, indent);
  if (count > 0 && isModelLine(typed)) {
    const hint = 'move the second proof to its own file, or delete this line';
    return invalid('format.syntax', at, SECOND_PROOF, hint);
  }
  const leftover = count > 0 && isPlain && leftoverIn(text, false);
  if (leftover) return invalid('format.syntax', at, leftover.message, leftover.hint);
  if (count > 0) return syntaxError(notALink(text, at, typed), line);
  if (MODEL_FIELD.test(text)) {
    const hint = `move ${quote(typed.trim())} to the end of the model line`;
    const error = invalid('format.syntax', at, 'the model must be on a single line', hint);
    return { ...error, remedy: { kind: 'move-to-model-line' } };
  }
  if (sign === undefined || sign === 'for' || witness !== undefined) return undefined;
  const hint = `remove the "${sign}", or add an execution before this one`;
  return invalid('format.syntax', at, 'the first execution has no link', hint);
}

function notationFault(
  fault: TermFault,
  term: LineTerm,
  line: TextLine,
  { model, first, isPlain, isTrial }: LineContext,
  index: number,
): Unreadable {
  if (isTrial && 'expected' in fault) return UNEXPLAINED;
  const witnesses = severalWitnesses(term, line);
  if (witnesses) return syntaxError(witnesses, line);
  const limit = 'expected' in fault && indexLimitIn(term);
  if (limit)
    return invalid('format.syntax', typedPosition(line, limit.offset), limit.message, limit.hint);
  const rest = line.text.slice(fault.column - 1);
  const leftover = isPlain && 'expected' in fault && leftoverIn(rest, term.sign !== undefined);
  if (leftover) {
    const at = typedPosition(line, fault.column - 1 + rest.search(/[^\s,;]|$/));
    return invalid('format.syntax', at, leftover.message, leftover.hint);
  }
  if (fault instanceof PatternFault)
    return syntaxError(unexpectedInPattern(fault, term, line), line);
  const at = typedPosition(line, fault.column - 1);
  if (fault.kind === 'execution') {
    const { message, hint } = explainExecution(index, fault.fault, model);
    return {
      ...invalid(fault.fault.code, at, message, hint),
      cause: { index, fault: fault.fault },
    };
  }
  const { witness, execution, meaning } = exampleFor(model, first);
  const example = `"~${witness} ${execution}"${meaning}`;
  const parts = `write the witness, the inputs and the failures, as in ${example}`;
  const format = `${parts}; ${COMMENT_HINT}`;
  // The hint corrects one step. Text before an "=" may be a label, which it removes.
  const { signAt, textAt, text } = term;
  const end = line.text.slice(textAt).search(/[~≈]|$/) + textAt;
  const step = text === '' ? line.text : line.text.slice(signAt, end).padStart(end);
  const { typed, from } = typedSpan(line, fault.column - 1);
  return syntaxError(unexpected(fault, step, at, format, typed.slice(from)), line);
}

function syntaxError({ diagnostic, correction }: SyntaxAdvice, line: TextLine): Unreadable {
  const error = toInvalid(diagnostic);
  const edit = correction && editFor(line, correction);
  return edit ? { ...error, remedy: { kind: 'edit', edit, slips: correction.slips } } : error;
}
