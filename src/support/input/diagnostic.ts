import type { Code } from './codes.js';

/**
 * A location in an input. Lines and columns count from 1, and columns are in UTF-16 code units.
 * `pointer` is a JSON pointer, present only for JSON input.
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

/**
 * Describes an error in an input: what is wrong, where, and how to fix it. Invalid input is
 * reported with this value rather than with an exception.
 */
export interface Diagnostic {
  readonly code: Code;
  readonly at: Position | undefined;
  readonly message: string;
  readonly hint?: string;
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
