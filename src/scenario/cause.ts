import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import type { Position } from '../support/input/diagnostic.js';
import { commandsOf } from './command-line.js';
import { isNewError } from './difference-text.js';
import type { ResultDifference } from './differences.js';
import type { CommandReport } from './pipeline.js';
import type { FoundScenario } from './replay.js';

/** What a command itself says about a result that is not the expected one. */
export interface FailureCause {
  readonly message: string;
  readonly hint?: string | undefined;
  /** Both are set if the error is in a file. Its path starts in the current directory. */
  readonly file?: string;
  readonly at?: Position;
}

/**
 * The first error that a command found in its input, or else what a valid chain still lacks. For a
 * proof that is its own scenario, the cause always has a line.
 */
export function failureCause(
  reports: readonly CommandReport[],
  scenarioFile: FoundScenario,
): FailureCause | undefined {
  const cause = reportedCause(reports, scenarioFile);
  const line = scenarioFile.scenario.expectedOnLine;
  if (line === undefined) return cause;
  const message = 'the result is not the expected one';
  return { message, file: scenarioFile.manifest, at: { line, column: 1 }, ...cause };
}

function reportedCause(
  reports: readonly CommandReport[],
  { folder, scenario: { run, directory = '.' } }: FoundScenario,
): FailureCause | undefined {
  const start = pathFrom(folder, directory);
  if (reports.some(({ failure }) => failure?.code === 'file.unreadable'))
    return missingFileCause(run, start);
  const { source, diagnostic } = reports.find((it) => it.cause)?.cause ?? {};
  if (source === undefined || diagnostic === undefined) {
    const message = reports.at(-1)?.shortfall;
    return message === undefined ? undefined : { message };
  }
  const { code, at, message, hint } = diagnostic;
  const file = pathFrom(start, source);
  // Standard input and a chain in quotes have positions too, but no file.
  return { message: `${code}: ${message}`, hint, ...(at && existsSync(file) && { file, at }) };
}

/** Names the folder of the command, because people write paths from where they are themselves. */
function missingFileCause(run: string, folder: string): FailureCause {
  const misplaced = commandsOf(run)
    .flatMap((words) => words.slice(1))
    .find((word) => existsSync(word) && !existsSync(pathFrom(folder, word)));
  return {
    message: `the command ran in the directory ${folder}, so its paths start there`,
    hint: misplaced && `write ${relative(folder, misplaced).replaceAll(sep, '/')} for ${misplaced}`,
  };
}

function pathFrom(folder: string, path: string): string {
  return isAbsolute(path) ? path : join(folder, path);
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
