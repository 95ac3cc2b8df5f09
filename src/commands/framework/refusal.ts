import type { Diagnostic } from '../../input/diagnostic.js';

/**
 * Thrown for a bad input, bad usage, or work that is too large: the command ends before it judges
 * anything. `source` is the
 * file or argument that the diagnostic is about.
 */
export class Refusal extends Error {
  constructor(
    readonly diagnostic: Diagnostic,
    readonly source?: string,
    /** The text to quote, if `source` is an argument rather than a file. */
    readonly text?: string,
  ) {
    super(diagnostic.message);
  }
}

/** Refuses options or arguments that make no sense, alone or together. */
export function usageError(message: string, hint?: string): Refusal {
  return new Refusal({
    code: 'usage',
    at: undefined,
    message,
    ...(hint === undefined ? {} : { hint }),
  });
}
