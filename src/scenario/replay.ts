import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import type { Diagnostic } from '../input/diagnostic.js';
import { commandsOf } from './command-line.js';
import { differences } from './differences.js';
import { realPathOf, type ScenarioPermissions } from './permissions.js';
import { type PipelineResult, PipelineStopped, runPipeline } from './pipeline.js';
import type { Scenario } from './scenario.js';

/** A scenario, and the folder in which it was found and is replayed. */
export interface FoundScenario {
  readonly name: string;
  readonly folder: string;
  /** Whether it may run code and write files. */
  readonly isTrusted: boolean;
  readonly manifest: string;
  readonly scenario: Scenario;
}

/** A file that should describe a scenario, but does not. */
export interface BrokenScenario {
  readonly manifest: string;
  readonly diagnostic: Diagnostic;
}

/** Replays all scenarios, one per core at a time. The outcomes are in input order. */
export function replayAll(
  found: readonly FoundScenario[],
  seconds: number,
  signal: AbortSignal,
): readonly Promise<ScenarioOutcome>[] {
  const last: Promise<unknown>[] = [];
  return found.map(({ scenario, folder, isTrusted }, i) => {
    const lane = i % availableParallelism();
    const outcome = (last[lane] ?? Promise.resolve()).then(() =>
      replay(scenario, { folder, isTrusted }, seconds, signal),
    );
    last[lane] = outcome;
    return outcome;
  });
}

/**
 * The result of a scenario: how it differs from what was expected, what it printed, and how long it
 * took.
 */
export interface ScenarioOutcome {
  readonly differences: readonly string[];
  readonly printed: string;
  /** True if `printed` is needed to understand a difference. */
  readonly needsOutput?: boolean;
  /** Missing if the commands did not finish. */
  readonly result?: PipelineResult;
  /** True if the scenario's file was rewritten, so that the differences are gone. */
  readonly isUpdated?: boolean;
  readonly seconds: number;
}

/** Runs a scenario. It times out after `seconds`. */
export async function replay(
  scenario: Scenario,
  { folder, isTrusted }: ScenarioPermissions,
  seconds: number,
  signal: AbortSignal,
): Promise<ScenarioOutcome> {
  if (signal.aborted) return { differences: ['interrupted'], printed: '', seconds: 0 };
  const start = performance.now();
  const time = (): number => (performance.now() - start) / 1000;
  const directory =
    scenario.directory && resolve(await realPathOf(resolve(folder)), scenario.directory);
  const permissions = { folder, isTrusted, directory };
  try {
    const run = (ellipsesAreGaps: boolean): Promise<PipelineResult> =>
      runPipeline(commandsOf(scenario.run), { ...permissions, ellipsesAreGaps }, seconds, signal);
    const result = await run(false);
    const own = differences(result, scenario.expect);
    // A recorded sketch may have become a proof only because its ellipses now state their links.
    const mayBeFinished =
      own.length > 0 && result.exit === 0 && JSON.stringify(scenario.expect).includes('sketch');
    const isSame = mayBeFinished && differences(await run(true), scenario.expect).length === 0;
    const found = isSame ? [] : own;
    return {
      differences: [...new Set(found.map((it) => it.message))],
      printed: result.stdout,
      result,
      needsOutput: found.some((it) => it.needsOutput),
      seconds: time(),
    };
  } catch (error) {
    if (!(error instanceof PipelineStopped)) throw error;
    return { differences: [error.message], printed: '', seconds: time() };
  }
}
