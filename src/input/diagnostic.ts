import type { Code } from './codes.js';

/**
 * A place in an input. Line and column count from 1, and columns count characters (UTF-16 units).
 * `pointer` is a JSON pointer, where the input is JSON.
 */
export interface Position {
  readonly line: number;
  readonly column: number;
  readonly pointer?: string;
}

/**
 * What is wrong with an input, where, and how to mend it. A wrong input is such a value, never an
 * exception.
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

export function refused(diagnostic: Diagnostic): Invalid {
  return { kind: 'invalid', diagnostic };
}

export function invalid(...parts: Parameters<typeof diagnosticOf>): Invalid {
  return refused(diagnosticOf(...parts));
}

/** A diagnostic from its parts. */
export function diagnosticOf(
  code: Code,
  at: Position | undefined,
  message: string,
  hint?: string,
): Diagnostic {
  return { code, at, message, ...(hint === undefined ? {} : { hint }) };
}
