import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import type { Position } from '../support/input/diagnostic.js';
import { count } from '../support/text/count.js';
import { commandsOf } from './command-line.js';
import { differenceLines, isNewError } from './difference-text.js';
import type { ResultDifference } from './differences.js';
import { isOnlyUnfinished } from './expectation.js';
import type { FoundScenario } from './found.js';
import type { CommandReport } from './pipeline.js';
import { adviceForProof } from './proof-advice.js';
import type { ScenarioOutcome } from './replay.js';
import type { ReplayedScenario } from './replay-all.js';
import type { Scenario } from './scenario.js';

/** Why a scenario has failed. The terminal and every reporter show these same parts. */
export interface ScenarioFailure {
  readonly cause: FailureCause | undefined;
  /** The first few differences, in words. */
  readonly differences: readonly string[];
  /** How the scenario could expect its new result. `--update` never rewrites a proof. */
  readonly advice: readonly string[];
}

/** What a command itself says about a result that is not the expected one. */
interface FailureCause {
  readonly message: string;
  readonly hint?: string | undefined;
  /** Set if the error is in a file. Its path starts in the current directory. */
  readonly file?: string;
  readonly at?: Position;
}

/** A scenario fails if its result differs from the expected one, and it is not updated. */
export function isFailure({ outcome, update }: ReplayedScenario): boolean {
  return outcome.differences.length > 0 && !update;
}

/** Explains why a scenario has failed. Returns undefined if it has not. */
export function failureOf(replayed: ReplayedScenario): ScenarioFailure | undefined {
  if (!isFailure(replayed)) {
    return undefined;
  }

  const { found, outcome } = replayed;
  const cause = causeOf(found, outcome.result?.reports ?? []);
  const differences = cause ? withoutRepeatedCause(outcome.differences) : outcome.differences;
  return {
    cause,
    differences: firstLines(differenceLines(differences)),
    advice: found.scenario.expectedOnLine
      ? adviceForProof(found, outcome)
      : [...adviceForDraft(found.scenario, outcome), ...adviceForFiles(outcome)],
  };
}

/** Maximum number of differences, or of output lines, that are shown for a failure. */
const MAX_LINES = 12;

export function firstLines(lines: readonly string[]): readonly string[] {
  const more = lines.length - MAX_LINES;
  return more > 0 ? [...lines.slice(0, MAX_LINES), `… and ${count(more, 'more line')}`] : lines;
}

/** For a proof, a cause without a place of its own points to the `# expect` line. */
function causeOf(
  found: FoundScenario,
  reports: readonly CommandReport[],
): FailureCause | undefined {
  const cause = reportedCause(found, reports);
  const line = found.scenario.expectedOnLine;
  if (line === undefined) {
    return cause;
  }

  const message = 'the result is not the expected one';
  const place = found.scenario.implied ? {} : { at: { line, column: 1 } };
  return { message, file: found.manifest, ...place, ...cause };
}

/** Returns the first error that a command found in its input, or else what a valid chain lacks. */
function reportedCause(
  { folder, scenario }: FoundScenario,
  reports: readonly CommandReport[],
): FailureCause | undefined {
  const directory = pathFrom(folder, scenario.directory ?? '.');
  const unreadable = reports.find(({ failure }) => failure?.code === 'file.unreadable')?.failure;
  if (unreadable) {
    return missingFileCause(unreadable.message, scenario.run, directory);
  }

  const error = reports.find(({ cause }) => cause)?.cause;
  if (error) {
    const { code, at, message, hint } = error.diagnostic;
    const cause = { message: `${code}: ${message}`, hint };
    const file = pathFrom(directory, error.source);
    // Standard input and a chain in quotes have positions too, but no file.
    return existsSync(file) ? { ...cause, file, ...(at && { at }) } : cause;
  }

  const shortfall = reports.at(-1)?.shortfall;
  return shortfall === undefined ? undefined : { message: shortfall };
}

/** Names the command's directory, because people write paths from where they are themselves. */
function missingFileCause(reason: string, run: string, directory: string): FailureCause {
  const misplaced = commandsOf(run)
    .flatMap((words) => words.slice(1))
    .find((word) => existsSync(word) && !existsSync(pathFrom(directory, word)));
  const corrected = misplaced && relative(directory, misplaced).replaceAll(sep, '/');
  return {
    message: `${reason}; the command ran in the directory ${directory}, so its paths start there`,
    hint: misplaced && `write ${corrected} for ${misplaced}`,
  };
}

function pathFrom(folder: string, path: string): string {
  return isAbsolute(path) ? path : join(folder, path);
}

/** Leaves out the first new error, which the cause already shows, unless nothing else is left. */
function withoutRepeatedCause(
  differences: readonly ResultDifference[],
): readonly ResultDifference[] {
  const repeated = differences.find((it) => it.kind === 'fact' && isNewError(it));
  const others = differences.filter((it) => it !== repeated);
  return others.length > 0 ? others : differences;
}

const DRAFT_HINT =
  'hint: a proof that proves too little is "unfinished"; if it is meant to be a draft, record ' +
  'that with --update';

function adviceForDraft({ expect }: Scenario, { result }: ScenarioOutcome): readonly string[] {
  const expectsDraft = [expect.result, expect.json].some(isOnlyUnfinished);
  return isOnlyUnfinished(result?.reports.at(-1)?.facts) && !expectsDraft ? [DRAFT_HINT] : [];
}

function adviceForFiles({ redraws = [] }: ScenarioOutcome): readonly string[] {
  return redraws.map(({ file, command }) => `to redraw ${file}, run: ${command}`);
}
