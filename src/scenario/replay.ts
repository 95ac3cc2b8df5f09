import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import type { Diagnostic } from '../support/input/diagnostic.js';
import { commandsOf } from './command-line.js';
import { differences, type ResultDifference } from './differences.js';
import type { ExpectedResult } from './expectation.js';
import type { ScenarioGroup } from './groups.js';
import { environmentOf, realPathOf, type ScenarioPermissions } from './permissions.js';
import { type PipelineResult, PipelineStopped } from './pipeline.js';
import type { Scenario } from './scenario.js';
import { ScenarioWorker } from './worker.js';

/** A scenario, and the folder in which it was found and is replayed. */
export interface FoundScenario {
  readonly name: string;
  /** Set for a bundled scenario. */
  readonly group?: ScenarioGroup | undefined;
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

/** Replays the scenarios with one worker for each core, and yields their outcomes in order. */
export async function* replayAll(
  found: readonly FoundScenario[],
  seconds: number,
  interrupt: AbortSignal,
): AsyncGenerator<ScenarioOutcome> {
  const end = new AbortController();
  const settle: ((outcome: Promise<ScenarioOutcome>) => void)[] = [];
  const outcomes = found.map(() => new Promise<ScenarioOutcome>((resolve) => settle.push(resolve)));
  // The workers share this iterator, so each takes the next scenario as soon as it is free.
  const queue = found.entries();
  const work = async (): Promise<void> => {
    const worker = new ScenarioWorker();
    const signal = AbortSignal.any([interrupt, end.signal]);
    for (const [i, { scenario, folder, isTrusted }] of queue) {
      settle[i]!(replay(scenario, { folder, isTrusted }, { worker, seconds, signal }));
      await Promise.allSettled([outcomes[i]]);
    }
    await worker.stop();
  };
  const working = Array.from({ length: availableParallelism() }, work);
  try {
    yield* outcomes;
  } finally {
    end.abort();
    await Promise.all(working);
  }
}

/**
 * The result of a scenario: how it differs from what was expected, what it printed, and how long it
 * took.
 */
export interface ScenarioOutcome {
  readonly differences: readonly ResultDifference[];
  readonly printed: string;
  /** True if the result is only the expected one when every ellipsis is read as a gap. */
  readonly needsOldEllipses?: boolean;
  /** Missing if the commands did not finish. */
  readonly result?: PipelineResult;
  /** What the scenario expects after `--update`, so that the differences are gone. */
  readonly update?: ExpectedResult | undefined;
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
  { folder, isTrusted }: ScenarioPermissions,
  { worker, seconds, signal }: Supervision,
): Promise<ScenarioOutcome> {
  if (signal.aborted)
    return { differences: [{ kind: 'other', message: 'interrupted' }], printed: '', seconds: 0 };
  const start = performance.now();
  const time = (): number => (performance.now() - start) / 1000;
  const directory =
    scenario.directory && resolve(await realPathOf(resolve(folder)), scenario.directory);
  const permissions = { folder, isTrusted, directory };
  try {
    const run = (ellipsesAreGaps: boolean): Promise<PipelineResult> => {
      const pipeline = {
        commands: commandsOf(scenario.run),
        directory: directory ?? resolve(folder),
        environment: environmentOf({ ...permissions, ellipsesAreGaps }),
      };
      return worker.run(pipeline, seconds, signal);
    };
    const result = await run(false);
    const own = differences(result, scenario.expect);
    // A recorded sketch may have become a proof only because its ellipses now state their links.
    const mayBeFinished =
      own.length > 0 &&
      result.exit === 0 &&
      scenario.expectedOnLine === undefined &&
      JSON.stringify(scenario.expect).includes('sketch');
    const isSame = mayBeFinished && differences(await run(true), scenario.expect).length === 0;
    return {
      differences: isSame ? [] : own,
      printed: result.stdout,
      result,
      needsOldEllipses: isSame,
      seconds: time(),
    };
  } catch (error) {
    if (!(error instanceof PipelineStopped)) throw error;
    return {
      differences: [{ kind: 'other', message: error.message }],
      printed: '',
      seconds: time(),
    };
  }
}
