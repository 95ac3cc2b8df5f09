import { resolve } from 'node:path';
import { commandsOf } from './command-line.js';
import { differences, type ResultDifference } from './differences.js';
import { verdictsIn } from './expectation.js';
import { environmentOf, realPathOf, type ScenarioPermissions } from './permissions.js';
import { type PipelineResult, PipelineStopped } from './pipeline.js';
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
  supervision: Supervision,
): Promise<Omit<ScenarioOutcome, 'seconds'>> {
  const result = await run(scenario, permissions, supervision);
  const changes = differences(result, scenario.expect);
  if (changes.length === 0 && checksNothing(scenario, result)) {
    const message = 'nothing was checked, because the options make "check" end without a verdict';
    return { differences: [{ kind: 'other', message }], result };
  }
  return { differences: changes, result };
}

/** A proof with a range of sizes expects only the exit code 0, which `--help` gives too. */
function checksNothing({ expectedOnLine }: Scenario, { reports }: PipelineResult): boolean {
  const hasVerdict = verdictsIn(reports.at(-1)?.facts).some(({ verdict }) => verdict !== undefined);
  return expectedOnLine !== undefined && !hasVerdict;
}

/** Runs the scenario's commands in its directory, which is its folder unless it names another. */
async function run(
  scenario: Scenario,
  permissions: ScenarioPermissions,
  { worker, seconds, signal }: Supervision,
): Promise<PipelineResult> {
  const folder = resolve(permissions.folder);
  const directory = scenario.directory && resolve(await realPathOf(folder), scenario.directory);
  const pipeline = {
    commands: commandsOf(scenario.run),
    directory: directory ?? folder,
    environment: environmentOf({ ...permissions, directory }),
  };
  return worker.run(pipeline, seconds, signal);
}
