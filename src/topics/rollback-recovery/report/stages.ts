import type { NamedRun } from '../../../model/events/named-run.js';
import { plural } from '../../../support/text/count.js';
import type { Recovery } from '../recovery.js';
import type { RollbackStage } from './rollback-diagram.js';
import { rollbackText, shortList } from './text.js';

/** A stage of a recovery, and a sentence that says how it comes about. */
export interface DescribedStage extends RollbackStage {
  readonly description: string;
}

/** Describes the run before any process crashes. */
export const RUN_TEXT = 'What happened';

/** Describes the cut after the last rollback. No earlier cut is the recovery line. */
export const RECOVERED_TEXT = 'No orphan is left, so this is the recovery line';

/** The run with its crashes, followed by one stage per rollback. */
export function recoveryStages(
  subject: NamedRun,
  { pattern, steps }: Recovery,
): readonly DescribedStage[] {
  let kept: readonly number[] = subject.run.events.map((log) => log.length);
  const stages: DescribedStage[] = [{ kept, description: crashText(subject, pattern.crashed) }];
  for (const step of steps) {
    kept = kept.with(step.process, pattern.states[step.process]![step.to]!.kept);
    const orphan = step.reason.kind === 'orphan' ? step.reason.message : undefined;
    stages.push({ kept, orphan, description: rollbackText(subject, pattern, step) });
  }
  return stages;
}

/** A clause such as `p0 and p1 crash`. */
export function crashText({ names }: NamedRun, crashed: readonly number[]): string {
  if (crashed.length === 0) return 'No process crashes';
  const who = shortList(crashed.map((p) => names[p]!));
  return `${who} ${plural(crashed.length, 'crashes', 'crash')}`;
}
