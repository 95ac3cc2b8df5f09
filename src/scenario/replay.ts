import { resolve } from 'node:path';
import { shellOf } from '../support/text/shell.js';
import { commandsOf } from './command-line.js';
import { differences, type ResultDifference } from './differences.js';
import { verdictsIn } from './expectation.js';
import { type Redraw, redrawsOf } from './listed-files.js';
import { environmentOf, realPathOf, type ScenarioPermissions } from './permissions.js';
import { type Pipeline, type PipelineResult, PipelineStopped } from './pipeline.js';
import type { Scenario } from './scenario.js';
import type { ScenarioWorker } from './worker.js';

/** The time limit of a scenario, in seconds. */
export const DEFAULT_TIMEOUT = 120;

/** What happened when a scenario was replayed. */
export interface ScenarioOutcome {
  /** Empty if the result is the expected one. */
  readonly differences: readonly ResultDifference[];
  /** Missing if the commands did not finish. */
  readonly result?: PipelineResult;
  /** How to bring the listed files up to date, if any is stale or missing. */
  readonly redraws?: readonly Redraw[];
  readonly seconds: number;
}

interface Supervision {
  readonly worker: ScenarioWorker;
  /** The time limit. */
  readonly seconds: number;
  readonly signal: AbortSignal;
}

/** Runs a scenario, and compares its result with the expected one. */
export async function replay(
  scenario: Scenario,
  permissions: ScenarioPermissions,
  supervision: Supervision,
): Promise<ScenarioOutcome> {
  if (supervision.signal.aborted) {
    return { differences: [{ kind: 'other', message: 'interrupted' }], seconds: 0 };
  }

  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  try {
    return { ...(await runAndCompare(scenario, permissions, supervision)), seconds: elapsed() };
  } catch (error) {
    if (!(error instanceof PipelineStopped)) {
      throw error;
    }
    return { differences: [{ kind: 'other', message: error.message }], seconds: elapsed() };
  }
}

async function runAndCompare(
  scenario: Scenario,
  permissions: ScenarioPermissions,
  { worker, seconds, signal }: Supervision,
): Promise<Omit<ScenarioOutcome, 'seconds'>> {
  const pipeline = await pipelineOf(scenario, permissions);
  const result = await worker.run(pipeline, seconds, signal);

  const changes = differences(result, scenario.expect);
  if (changes.length === 0 && checksNothing(scenario, result)) {
    const message = 'nothing was checked, because the options make "check" end without a verdict';
    return { differences: [{ kind: 'other', message }], result };
  }

  const redraws = redrawsOf(pipeline, result, shellOf(process.env));
  return { differences: changes, result, ...(redraws.length > 0 && { redraws }) };
}

/** A proof with a range of sizes expects only the exit code 0, which `--help` gives too. */
function checksNothing({ expectedOnLine }: Scenario, { reports }: PipelineResult): boolean {
  const hasVerdict = verdictsIn(reports.at(-1)?.facts).some(({ verdict }) => verdict !== undefined);
  return expectedOnLine !== undefined && !hasVerdict;
}

/** The commands run in the scenario's directory, which is its folder unless it names another. */
async function pipelineOf(
  { run, directory, expect }: Scenario,
  permissions: ScenarioPermissions,
): Promise<Pipeline> {
  const folder = resolve(permissions.folder);
  const { files = [] } = expect;
  // A `directory` holds the user's own files, and a listed file is the user's wherever it is.
  const discardsOutput = directory !== undefined || files.length > 0;
  return {
    commands: commandsOf(run),
    directory: directory === undefined ? folder : resolve(await realPathOf(folder), directory),
    environment: environmentOf({ ...permissions, discardsOutput }),
    listedFiles: files,
  };
}
