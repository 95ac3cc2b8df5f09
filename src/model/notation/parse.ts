import { isTextbookName } from './definitions.js';
import { type Notation, type NotationFault, parseExecution } from './notation.js';
import { PatternFault, parsePattern } from './parse-pattern.js';
import { bareNameOf, type ExecutionPattern, type NamePattern } from './pattern.js';

/*
 * The parser for an execution that a person has typed, wherever that is. Plain notation is the
 * special case without names, runs, ranges or letters, and gives its execution without a model.
 * Only text that sameview wrote itself goes straight to `parseExecution`.
 */

export type ParsedExecution =
  | Extract<Notation, { readonly kind: 'parsed' }>
  | { readonly kind: 'pattern'; readonly pattern: ExecutionPattern };

export type ExecutionSyntax =
  ParsedExecution | { readonly kind: 'invalid'; readonly fault: NotationFault | PatternFault };

/** The parameters are those of `parseExecution`. */
export function parseTyped(
  text: string,
  offset = 0,
  processes?: number,
  first = 0,
): ExecutionSyntax {
  const plain = parseExecution(text, offset, processes, first);
  const pattern = plain.kind === 'parsed' ? undefined : parsePattern(text, offset, first);
  if (pattern instanceof PatternFault) return { kind: 'invalid', fault: pattern };
  return pattern ? { kind: 'pattern', pattern } : plain;
}

/** Whether a text is an execution, with or without names and variables. */
export function isExecution(text: string): boolean {
  return parseTyped(text).kind !== 'invalid';
}

/** @param at the offset of the text in its line */
export function asPattern(parsed: ParsedExecution, text: string, at: number): ExecutionPattern {
  if (parsed.kind === 'pattern') return parsed.pattern;
  const { execution } = parsed;
  const start = { kind: 'literal', execution, text: text.replace(/\s+/g, ' ') } as const;
  return { start, failures: [], variables: [], at };
}

/** The name that a text is, if that is one of the textbook's, such as `alpha_1^2` or `β_j^0`. */
export function textbookNameIn(text: string): NamePattern | undefined {
  const name = nameIn(text);
  return name && isTextbookName(name) ? name : undefined;
}

/** Parses a text that is only a name, such as `A_1`. Returns undefined for anything else. */
export function nameIn(text: string): NamePattern | undefined {
  const parsed = parseTyped(text);
  return parsed.kind === 'pattern' ? bareNameOf(parsed.pattern) : undefined;
}
