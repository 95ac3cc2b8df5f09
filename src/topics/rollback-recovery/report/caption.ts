import type { NamedRun } from '../../../model/events/named-run.js';
import { count, plural } from '../../../support/text/count.js';
import { isTotal, type Recovery, totalLoss } from '../recovery.js';
import { messageText } from './message-names.js';
import { crashText } from './stages.js';
import { shortList, stateText } from './text.js';

/** The title of a recovery's figure, which says how far the rollback spreads. */
export function recoveryTitle({ names }: NamedRun, recovery: Recovery): string {
  const { extent, losses } = recovery;
  if (extent === 'none') return 'Recovery: no process crashes';
  const { processes } = totalLoss(recovery);
  const listed = (some: readonly number[]): string =>
    some.length > MAX_NAMED ? count(some.length, 'process') : shortList(some.map((p) => names[p]!));
  const roll = `${listed(processes)} ${plural(processes.length, 'rolls', 'roll')} back`;
  if (extent !== 'domino') return `Recovery: ${extent === 'contained' ? 'only ' : ''}${roll}`;
  const reset = processes.filter((p) => isTotal(losses[p]!));
  const lose = plural(reset.length, 'loses all its work', 'lose all their work');
  return `Domino effect: ${listed(reset)} ${lose}`;
}

/** A title counts the processes if there are more than this. */
const MAX_NAMED = 3;

/**
 * Explains the first rollbacks, and summarises the rest. The figure numbers both checkpoints and
 * rollbacks, so each number follows its noun.
 */
export function recoveryCaption(subject: NamedRun, recovery: Recovery): string | undefined {
  const { steps, pattern } = recovery;
  const { length: crashes } = pattern.crashed;
  if (crashes === 0) return undefined;
  const crash = crashText(subject, pattern.crashed);
  const restored = stateText(subject, pattern, steps[0]!.process, steps[0]!.to);
  const start =
    crashes === 1
      ? `${crash}, and rollback 1 takes it to ${restored}.`
      : `${crash}, which forces ${rollbackRange(1, crashes)}.`;
  const next = steps[crashes];
  if (next?.reason.kind !== 'orphan') return `${start} No other process depends on undone work.`;
  const receiver = subject.names[next.process];
  const message = messageText(subject, pattern, next.reason.message);
  const spread =
    `That undoes the sending of ${subject.loggedAs ? message : `message ${message}`}, which ` +
    `${receiver} has already received. This makes it an orphan, so ${receiver} must roll back ` +
    `too (rollback ${crashes + 1}).`;
  return `${start} ${spread} ${remainingRollbacks(crashes + 2, steps.length)}`;
}

/** Describes the rollbacks from `first` to `last`, if there are any. */
function remainingRollbacks(first: number, last: number): string {
  if (first > last) return 'No orphan crosses the recovery line, so the processes restart there.';
  const orphans = first === last ? 'Another orphan forces' : 'Further orphans force';
  return `${orphans} ${rollbackRange(first, last)}, back to the recovery line.`;
}

function rollbackRange(first: number, last: number): string {
  return first === last ? `rollback ${first}` : `rollbacks ${first}–${last}`;
}
