import { dirname } from 'node:path';
import type { Warning } from '../../report/warning.js';
import { inParallel } from '../../support/collections/parallel.js';
import { commandsOf } from '../command-line.js';
import { type ExpectedResult, verdictsIn } from '../format/expectation.js';
import type { Scenario } from '../format/scenario.js';
import { environmentOf } from '../permissions.js';
import type { PlannedScenario, ReplayPlan } from '../plan/plan.js';
import { differences, type ResultDifference } from './differences.js';
import type { Pipeline, PipelineResult, PipelineRunner } from './pipeline.js';
import { scenarioWarnings } from './warnings.js';

/** What happened when a scenario was replayed. */
export interface ReplayedScenario {
  readonly planned: PlannedScenario;
  /** Missing if the commands did not finish. */
  readonly result?: PipelineResult;
  /** Empty if the result is the expected one. */
  readonly differences: readonly ResultDifference[];
  readonly seconds: number;
  /** If a warning cancels an update, these still include the warnings about that update. */
  readonly warnings: readonly Warning[];
  /** What the scenario expects after `--update`, so that its differences are gone. */
  readonly update?: ExpectedResult | undefined;
  /** The figures that `--update` has drawn again. */
  readonly redrawn?: readonly RedrawnFigure[] | undefined;
}

/** Both paths start in the working folder. */
export interface RedrawnFigure {
  readonly file: string;
  /** Set if the file's previous contents were kept. */
  readonly copy?: string | undefined;
}

/** Starts to replay the scenarios side by side, and returns a promise for each. */
export function replayAll(
  scenarios: readonly PlannedScenario[],
  runner: PipelineRunner,
): readonly Promise<ReplayedScenario>[] {
  return inParallel(scenarios, runner.parallelism, (planned) => replay(planned, runner));
}

/** Runs a scenario, and compares its result with the expected one. It writes no figure. */
export async function replay(
  planned: PlannedScenario,
  runner: PipelineRunner,
): Promise<ReplayedScenario> {
  const start = performance.now();
  const reply = await runner.run(pipelineOf(planned));
  const seconds = (performance.now() - start) / 1000;
  if (typeof reply === 'string') {
    return { planned, differences: [{ kind: 'other', message: reply }], seconds, warnings: [] };
  }

  const changes = changesIn(reply, planned.scenario);
  const warnings = changes.length === 0 ? scenarioWarnings(planned, reply) : [];
  return { planned, result: reply, differences: changes, seconds, warnings };
}

/** A scenario fails if its result differs from the expected one, and it is not updated. */
export function isFailure({ differences, update }: ReplayedScenario): boolean {
  return differences.length > 0 && !update;
}

/** Whether `--update` has changed the scenario or one of its figures. */
export function isUpdated({ update, redrawn }: ReplayedScenario): boolean {
  return update !== undefined || redrawn !== undefined;
}

export function allWarnings(
  plan: ReplayPlan,
  replayed: readonly ReplayedScenario[],
): readonly Warning[] {
  return [...plan.warnings, ...replayed.flatMap(({ warnings }) => warnings)];
}

function pipelineOf({ manifest, scenario, paths, isTrusted }: PlannedScenario): Pipeline {
  // A `directory` holds the user's own files, and a figure is the user's wherever it is.
  const discardsOutput = scenario.directory !== undefined || paths.figures.length > 0;
  return {
    commands: commandsOf(scenario.run),
    directory: paths.directory,
    environment: environmentOf({ folder: dirname(manifest), isTrusted, discardsOutput }),
    figures: scenario.expect.files ?? [],
    repeatableCommands: paths.repeatableCommands,
  };
}

function changesIn(result: PipelineResult, scenario: Scenario): readonly ResultDifference[] {
  const changes = differences(result, scenario.expect);

  // A proof with a range of sizes expects only the exit code 0, which `--help` gives too.
  const verdicts = verdictsIn(result.reports.at(-1)?.facts);
  const hasVerdict = verdicts.some(({ verdict }) => verdict !== undefined);
  if (changes.length === 0 && scenario.proof && !hasVerdict) {
    const message = 'nothing was checked, because the options make "check" end without a verdict';
    return [{ kind: 'other', message }];
  }
  return changes;
}
