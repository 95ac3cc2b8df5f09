import { groupBy } from '../../support/collections/groups.js';
import type { CodeTable } from '../../support/input/codes.js';
import { realPathOf } from '../location.js';
import type { ReplayOptions } from '../options.js';
import type { PlannedScenario, ReplayPlan } from '../plan/plan.js';
import { updatedExpectation } from './new-expectation.js';
import { filesReadBy, type PipelineRunner } from './pipeline.js';
import { type Redraw, redrawsOf } from './redraws.js';
import { allWarnings, type RedrawnFigure, type ReplayedScenario, replayAll } from './replay.js';
import { scenarioWarnings } from './warnings.js';

/** What an update needs from the system on which it runs. */
export interface UpdateHost {
  readonly runner: PipelineRunner;
  readonly codes: CodeTable;
  /** Writes the figures of a command. Returns none if that has failed. */
  redraw(redraw: Redraw): Promise<readonly RedrawnFigure[]>;
}

/**
 * Replays a plan for `--update`, and returns the scenarios with their new expectations, which the
 * caller saves. With `--trust`, it also redraws the outdated figures. A redrawn file may be the
 * input of other scenarios, so all of them are then replayed again.
 */
export async function replayForUpdate(
  plan: ReplayPlan,
  options: ReplayOptions,
  host: UpdateHost,
): Promise<readonly ReplayedScenario[]> {
  let replayed = await proposeUpdates(plan, options, host);
  const redrawn: FinishedRedraw[] = [];

  // Unless figures depend on each other in a cycle, each round settles at least one scenario.
  let due = options.trust ? replayed : [];
  for (let round = 0; round < plan.scenarios.length; round++) {
    const latest = await redrawFigures(due, host);
    if (latest.length === 0) {
      break;
    }
    redrawn.push(...latest);
    replayed = await proposeUpdates(plan, options, host);
    due = replayed.filter((scenario) => hasReadAnyOf(scenario, latest));
  }

  const redrawnBy = groupBy(redrawn, ({ planned }) => planned);
  return replayed.map((scenario) => ({
    ...(hasOutdatedFigure(scenario) ? withoutUpdate(scenario) : scenario),
    redrawn: redrawnBy.get(scenario.planned)?.map(({ figure }) => figure),
  }));
}

/** Replays all scenarios, and proposes their updates unless a warning cancels them all. */
async function proposeUpdates(
  plan: ReplayPlan,
  { strict }: ReplayOptions,
  { runner, codes }: UpdateHost,
): Promise<readonly ReplayedScenario[]> {
  const replayed = await Promise.all(replayAll(plan.scenarios, runner));
  const proposed = replayed.map((scenario) => withProposedUpdate(scenario, codes));
  const isCancelled = strict && allWarnings(plan, proposed).length > 0;
  return isCancelled ? proposed.map(withoutUpdate) : proposed;
}

interface FinishedRedraw {
  readonly planned: PlannedScenario;
  readonly figure: RedrawnFigure;
}

/** Redraws the outdated figures of those scenarios whose new result is accepted. */
async function redrawFigures(
  scenarios: readonly ReplayedScenario[],
  host: UpdateHost,
): Promise<readonly FinishedRedraw[]> {
  const finished: FinishedRedraw[] = [];
  for (const { planned, result } of scenarios.filter(({ update }) => update)) {
    for (const redraw of redrawsOf(planned, result).filter(({ isAutomatic }) => isAutomatic)) {
      for (const figure of await host.redraw(redraw)) {
        finished.push({ planned, figure });
      }
    }
  }
  return finished;
}

/** Adds the expectation that would make a JSON scenario pass, once its figures are current. */
function withProposedUpdate(replayed: ReplayedScenario, codes: CodeTable): ReplayedScenario {
  const { planned, result } = replayed;
  if (planned.scenario.proof || !result) {
    return replayed;
  }

  const update = updatedExpectation(planned.scenario.expect, result, codes);
  return update
    ? { ...replayed, update, warnings: scenarioWarnings(planned, result, update) }
    : replayed;
}

function withoutUpdate(replayed: ReplayedScenario): ReplayedScenario {
  return { ...replayed, update: undefined };
}

function hasOutdatedFigure({ differences }: ReplayedScenario): boolean {
  return differences.some(({ kind }) => kind === 'figure');
}

function hasReadAnyOf({ result }: ReplayedScenario, redraws: readonly FinishedRedraw[]): boolean {
  const filesRead = new Set((result ? filesReadBy(result) : []).map(({ real }) => real));
  return redraws.some(({ figure }) => filesRead.has(realPathOf(figure.file)));
}
