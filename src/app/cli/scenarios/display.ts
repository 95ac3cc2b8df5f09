import type { Context } from '../../../commands/framework/host/context.js';
import type { Stream } from '../../../commands/framework/host/host.js';
import type { ReplayPlan } from '../../../scenario/plan/plan.js';
import type { ReplayedScenario } from '../../../scenario/replay/replay.js';
import { fixturesHint } from '../../../scenario/report/fixtures-hint.js';
import {
  brokenErrors,
  bundledNotice,
  byGroup,
  byScenario,
  errorsText,
} from '../../../scenario/report/listing.js';
import type { FinishedReplay } from '../../../scenario/report/summary.js';

/** What the user sees around the report of a replay. */
export interface ReplayDisplay {
  show(latest: ReplayedScenario, earlier: readonly ReplayedScenario[]): Promise<void>;
  end(): Promise<void>;
  /** Returns what follows the report, on standard error. */
  closingNotes(finished: FinishedReplay): string;
}

/**
 * The display for people, which prints a line for each scenario.
 * @param isByGroup whether a group of bundled scenarios gets only one line
 */
export async function showEachResult(
  plan: ReplayPlan,
  { shell = 'posix' }: Context,
  stdout: Stream,
  { isByGroup }: { readonly isByGroup: boolean },
): Promise<ReplayDisplay> {
  const { style } = stdout.screen;
  const isAllBundled = plan.scenarios.every(({ group }) => group);
  const textFor = (isByGroup && isAllBundled ? byGroup : byScenario)(plan, { style, shell });

  await stdout.write(bundledNotice(plan) + errorsText(brokenErrors(plan), style));
  return {
    show: (latest, earlier) => stdout.write(textFor(latest, earlier)),
    end: async () => undefined,
    closingNotes: () => '',
  };
}

/** The display for the other reporters, whose report must be alone on standard output. */
export async function showProgressLine(plan: ReplayPlan, context: Context): Promise<ReplayDisplay> {
  // The report lacks this notice, so it goes before and after it.
  await context.note(bundledNotice(plan));
  const total = plan.scenarios.length;
  const progress = context.progress({ doing: 'replayed', unit: 'scenarios', total });
  return {
    show: (_, earlier) => progress.at(earlier.length + 1),
    end: () => progress.end(),
    closingNotes: (finished) => {
      const hint = fixturesHint(finished.replayed);
      return (hint ? `hint: ${hint}\n` : '') + bundledNotice(plan);
    },
  };
}
