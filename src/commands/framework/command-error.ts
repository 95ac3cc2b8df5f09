import { isIncomplete } from '../../support/input/code-kinds.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';

/**
 * Thrown for invalid input, invalid usage or work that exceeds a limit. The command ends without a
 * verdict. `source` is the file or argument that the diagnostic is about.
 */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  constructor(
    readonly diagnostic: Diagnostic,
    readonly source?: string,
    /** The text to quote, if `source` is an argument rather than a file. */
    readonly text?: string,
  ) {
    super(diagnostic.message);
  }
}

/** Whether an error says that the work or its output exceeds a limit. */
export function isLimitError(error: unknown): error is CommandError {
  return error instanceof CommandError && isIncomplete(error.diagnostic.code);
}

/** The error for invalid or conflicting options and arguments. */
export function usageError(message: string, hint?: string): CommandError {
  return new CommandError(diagnosticOf('usage', undefined, message, hint));
}
