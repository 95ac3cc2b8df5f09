import type { SearchProgress } from '../algorithm/limits.js';
import type { PlanProgress } from '../algorithm/plan-progress.js';
import { passedStageText, searchProgressText } from '../report/refute/progress.js';

/** A stage that passes after more seconds than this leaves a line. */
const SLOW_STAGE_SECONDS = 2;

/** Times the stages of a search from its progress reports, because a search reads no clock. */
export class StageTimer {
  #plan: PlanProgress | undefined;
  #stageStart: number;

  /** @param now the time in milliseconds */
  constructor(readonly now: () => number = Date.now) {
    this.#stageStart = now();
  }

  /** The progress line for a report, and a line to keep if a slow stage has just passed. */
  read(progress: SearchProgress): { readonly line: string; readonly kept?: string } {
    const before = this.#plan;
    const { plan } = progress;
    this.#plan = plan;
    const seconds = (this.now() - this.#stageStart) / 1000;
    if (isSame(before?.current, plan?.current))
      return { line: searchProgressText(progress, seconds) };
    this.#stageStart = this.now();
    const line = searchProgressText(progress, 0);
    // Quick stages may have come and gone since the last report.
    const passed = plan?.passed
      .slice(before?.passed.length)
      .find((stage) => isSame(stage, before?.current));
    return passed && seconds > SLOW_STAGE_SECONDS
      ? { line, kept: passedStageText(passed, seconds) }
      : { line };
  }
}

/** Each report is a new copy, so stages are compared by content. */
function isSame(first: object | undefined, second: object | undefined): boolean {
  return JSON.stringify(first) === JSON.stringify(second);
}
