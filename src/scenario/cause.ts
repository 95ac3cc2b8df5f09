import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { Position } from '../support/input/diagnostic.js';
import { isNewError } from './difference-text.js';
import type { ResultDifference } from './differences.js';
import type { PipelineResult } from './pipeline.js';
import type { FoundScenario } from './replay.js';

/** What a command itself says about a result that is not the expected one. */
export interface FailureCause {
  readonly message: string;
  readonly hint?: string | undefined;
  /** Both are set if the error is in a file. Its path starts in the current directory. */
  readonly file?: string;
  readonly at?: Position;
}

/** The first error that a command found in its input, or else what a valid chain still lacks. */
export function failureCause(
  { reports }: PipelineResult,
  { folder, scenario: { directory = '.' } }: FoundScenario,
): FailureCause | undefined {
  const { source, diagnostic } = reports.find((it) => it.cause)?.cause ?? {};
  if (source === undefined || diagnostic === undefined) {
    const message = reports.at(-1)?.shortfall;
    return message === undefined ? undefined : { message };
  }
  const { code, at, message, hint } = diagnostic;
  const file = [directory, source].reduce(
    (from, to) => (isAbsolute(to) ? to : join(from, to)),
    folder,
  );
  // Standard input and a chain in quotes have positions too, but no file.
  return { message: `${code}: ${message}`, hint, ...(at && existsSync(file) && { file, at }) };
}

/** Leaves out the difference that only repeats the cause. */
export function besidesCause(
  differences: readonly ResultDifference[],
  cause: FailureCause | undefined,
): readonly ResultDifference[] {
  const repeated = differences.find((it) => it.kind === 'fact' && isNewError(it));
  const others = differences.filter((it) => it !== repeated);
  return cause && others.length > 0 ? others : differences;
}
