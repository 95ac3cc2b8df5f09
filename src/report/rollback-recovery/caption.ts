import { type NamedRun, nameOf } from '../../events/named-run.js';
import { isTotal, type Recovery, totalLoss } from '../../rollback-recovery/recovery.js';
import { count, plural } from '../../text/count.js';
import { shortList } from './text.js';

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

/** Explains the first rollbacks by their numbers in the figure, and summarises the rest. */
export function recoveryCaption(subject: NamedRun, recovery: Recovery): string | undefined {
  const { steps, pattern } = recovery;
  const { length: crashes } = pattern.crashed;
  if (crashes === 0) return undefined;
  const crashed = shortList(pattern.crashed.map((p) => subject.names[p]!));
  const isSaved = pattern.states[steps[0]!.process]![steps[0]!.to]!.kind === 'checkpoint';
  const start =
    crashes === 1
      ? `${crashed} crashes and rolls back${isSaved ? ' to its last checkpoint' : ''} (1).`
      : `${crashed} crash and roll back (1–${crashes}).`;
  const next = steps[crashes];
  if (next?.reason.kind !== 'orphan') return `${start} No other process depends on undone work.`;
  const [receiver, message] = [
    subject.names[next.process],
    nameOf(subject.run, next.reason.message),
  ];
  const spread =
    `That undoes the sending of message ${message}, which ${receiver} has already received. ` +
    `This makes it an orphan, so ${receiver} must roll back too (${crashes + 1}).`;
  return `${start} ${spread} ${remainingRollbacks(crashes + 2, steps.length)}`;
}

/** Describes the rollbacks from `first` to `last`, if there are any. */
function remainingRollbacks(first: number, last: number): string {
  if (first > last) return 'No orphan crosses the recovery line, so the processes restart there.';
  const numbers = first === last ? `${first}` : `${first}–${last}`;
  return `Further orphans force further rollbacks (${numbers}), back to the recovery line.`;
}
