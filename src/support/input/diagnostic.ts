import type { Code } from './codes.js';

/**
 * A location in an input. Lines and columns count from 1, and columns are in UTF-16 code units.
 * A byte order mark is not counted. `pointer` is a JSON pointer, present only for JSON input.
 */
export interface Position {
  readonly line: number;
  readonly column: number;
  readonly pointer?: string;
  /** The file, if several were read together. */
  readonly source?: string;
  /** The values of the variables, in a text that is read once for each of their values. */
  readonly variables?: Readonly<Record<string, number>>;
  /** The value of i, if that is one of the variables. */
  readonly instance?: number;
}

/** The start of an input. @internal */
export const START: Position = { line: 1, column: 1 };

/**
 * Describes an error in an input: what is wrong, where, and how to fix it. Invalid input is
 * reported with this value rather than with an exception.
 */
export interface Diagnostic {
  readonly code: Code;
  readonly at: Position | undefined;
  readonly message: string;
  readonly hint?: string;
  /** The edits that the hint proposes. The edited text has been checked. */
  readonly fix?: Fix;
  /**
   * Set if this error is the cause of those that the checker found, as when a lemma is used
   * wrongly. It lists the checker's errors, which are the ones that a scenario records.
   */
  readonly asWritten?: readonly Pick<Diagnostic, 'code' | 'at'>[];
  /**
   * Up to `MAX_OTHERS` later unreadable lines. Reports list them, but JSON does not.
   * @internal
   */
  readonly others?: readonly Diagnostic[];
}

/** How many unreadable lines are listed after the first. @internal */
export const MAX_OTHERS = 10;

/** A change to an input that removes an error. */
export interface Fix {
  /** In the order of the text. They do not overlap. */
  readonly edits: readonly FixEdit[];
  /** The lines that the edits change or add, with their numbers in the edited text. */
  readonly lines: readonly { readonly line: number; readonly text: string }[];
  /** The lines that those replace, with their numbers in the original text. */
  readonly removed?: Fix['lines'];
}

/** Replaces `length` UTF-16 code units of one line with a text, which may have several lines. */
export interface FixEdit {
  readonly line: number;
  readonly column: number;
  readonly length: number;
  readonly text: string;
}

/** The result of reading an input that is not in the expected format. */
export interface Invalid {
  readonly kind: 'invalid';
  readonly diagnostic: Diagnostic;
}

export function toInvalid(diagnostic: Diagnostic): Invalid {
  return { kind: 'invalid', diagnostic };
}

export function invalid(...parts: Parameters<typeof diagnosticOf>): Invalid {
  return toInvalid(diagnosticOf(...parts));
}

/** Creates a diagnostic. */
export function diagnosticOf(
  code: Code,
  at: Position | undefined,
  message: string,
  hint?: string,
): Diagnostic {
  return { code, at, message, ...(hint === undefined ? {} : { hint }) };
}

/** A diagnostic without the later unreadable lines. @internal */
export function withoutOthers({ others: _, ...diagnostic }: Diagnostic): Diagnostic {
  return diagnostic;
}

/** Makes a diagnostic's message name the instance that it is about, if there are several. */
export function namingInstance(diagnostic: Diagnostic): Diagnostic {
  const { at, message } = diagnostic;
  return at?.variables === undefined
    ? diagnostic
    : { ...diagnostic, message: `for ${variablesText(at.variables)}, ${message}` };
}

/** Text such as `k=2, j=0`. */
export function variablesText(variables: Readonly<Record<string, number>>): string {
  return Object.entries(variables)
    .map(([variable, value]) => `${variable}=${value}`)
    .join(', ');
}

/** Adds a sentence, if there is one, to the end of a diagnostic's hint. */
export function withSentenceInHint<D extends Diagnostic>(
  diagnostic: D,
  sentence: string | undefined,
): D {
  if (sentence === undefined) {
    return diagnostic;
  }
  const { hint } = diagnostic;
  const separator = /[.?]$/.test(hint ?? '') ? ' ' : '. ';
  return { ...diagnostic, hint: hint ? `${hint}${separator}${sentence}` : sentence };
}
