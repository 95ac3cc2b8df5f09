import { checkpointLabels, type NamedRun, nameOf } from '../../../model/events/named-run.js';
import { count, plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { type Checkpoint, type CheckpointPattern, checkpointEvent } from '../pattern.js';
import { dominoSteps, type Recovery, type Rollback, totalLoss } from '../recovery.js';
import { lineText, messageText, routeText } from './message-names.js';

/*
 * Phrases for rollback-recovery reports. `subject` is a run with its process names, and `pattern`
 * lists the states that each process can return to. A state's `kept` is its number of events.
 */

/** Maximum number of names to list. */
const MAX_LISTED = 12;

/** Formats `a, b and c`, truncating a long list to its first names and a count. */
export function shortList(names: readonly string[]): string {
  return names.length <= MAX_LISTED
    ? list(names)
    : `${names.slice(0, MAX_LISTED - 2).join(', ')} and ${names.length - MAX_LISTED + 2} more`;
}

/** Like `shortList`, for checkpoints. Labels are looked up only for those that can be shown. */
export function checkpointList(subject: NamedRun, all: readonly Checkpoint[]): string {
  return shortList(all.map((it, i) => (i < MAX_LISTED ? checkpointText(subject, it) : '')));
}

/** Describes a process state, such as `checkpoint 2`. */
export function stateText(
  subject: NamedRun,
  pattern: CheckpointPattern,
  process: number,
  state: number,
): string {
  const { kind, kept, checkpoint } = pattern.states[process]![state]!;
  const stored =
    checkpoint === 0
      ? 'its initial state'
      : `checkpoint ${checkpoint}${labelOf(subject, process, checkpoint)}`;
  if (kind === 'present') return 'its current state';
  if (kind !== 'replayed') return stored;
  const next = subject.run.events[process]?.[kept];
  return next?.kind === 'receive'
    ? `${stored} (replaying until the receipt of ${messageText(subject, pattern, next.message)})`
    : `${stored} (replaying all later events)`;
}

/** Names a checkpoint, such as `p0.2`, or `p0.2 (Ci1)` if it has a label. */
export function checkpointText(subject: NamedRun, { process, checkpoint }: Checkpoint): string {
  return `${subject.names[process]}.${checkpoint}${labelOf(subject, process, checkpoint)}`;
}

/** A log has no labels, so its checkpoints are named by their line and their local time. */
export function labelOf(
  { run, placeOf, timeOf }: NamedRun,
  process: number,
  checkpoint: number,
): string {
  const event = timeOf && checkpointEvent(run, { process, checkpoint });
  if (event) return ` (${lineText(placeOf!(event))}, time ${timeOf(event)})`;
  const label = checkpointLabels(run, process)[checkpoint - 1];
  return label === undefined ? '' : ` (${label})`;
}

/** The same recovery, with a log's events counted as the log has them. */
export function asLogged(subject: NamedRun, recovery: Recovery): Recovery {
  if (subject.loggedAs === undefined) return recovery;
  const losses = recovery.losses.map((loss, p) => {
    const [counts, states] = [loggedCounts(subject, p), recovery.pattern.states[p]!];
    const of = counts[states.at(-1)!.kept]!;
    return { ...loss, events: of - counts[states[recovery.line[p]!]!.kept]!, of };
  });
  return { ...recovery, losses };
}

/**
 * For each k, how many of a process's events in the file lie wholly within its first k events in
 * the run. One logged event may become several, and events that a log lacks do not count.
 */
export function loggedCounts({ run, loggedAs }: NamedRun, process: number): readonly number[] {
  const events = run.events[process]!;
  const counts = [0];
  for (const index of events.keys()) {
    const entry = loggedAs?.({ process, index });
    const goesOn =
      entry !== undefined &&
      events[index + 1]?.kind !== 'crash' &&
      entry === loggedAs!({ process, index: index + 1 });
    const isInFile = loggedAs === undefined || entry !== undefined;
    counts.push(counts[index]! + Number(isInFile && !goesOn));
  }
  return counts;
}

/** Like `shortList`, for messages. */
export function messageList(
  subject: NamedRun,
  pattern: CheckpointPattern,
  all: readonly number[],
): string {
  if (subject.loggedAs === undefined) return shortList(all.map((m) => nameOf(subject.run, m)));
  const routes = all.map((m, i) => (i < MAX_LISTED ? routeText(subject, pattern, m)! : ''));
  return `the ${plural(all.length, 'message', 'messages')} ${shortList(routes)}`;
}

/** Describes one rollback step: how far a process rolls back, and why. */
export function rollbackText(
  subject: NamedRun,
  pattern: CheckpointPattern,
  { process, to, reason }: Rollback,
): string {
  const state = stateText(subject, pattern, process, to);
  const rollsBack = `${subject.names[process]} rolls back to ${state}`;
  if (reason.kind === 'crash') return `${rollsBack} because it crashed`;
  const received = messageText(subject, pattern, reason.message);
  const { kind, kept } = pattern.states[process]![to]!;
  const next = subject.run.events[process]?.[kept];
  // The description of a replayed state already names the message at which the replay stops.
  const isNamed =
    kind === 'replayed' &&
    next?.kind === 'receive' &&
    messageText(subject, pattern, next.message) === received;
  const before = isNamed ? '' : ` (before it received ${received})`;
  return `${rollsBack}${before} because ${subject.names[reason.sender]} undid the send`;
}

/** How far the rollback spreads, and how much is undone. */
export function verdictText(subject: NamedRun, recovery: Recovery): string {
  const { extent, line, pattern, steps } = recovery;
  if (extent === 'none') return 'no process crashes, so nothing is rolled back.';
  const { processes: goBack, lost: undone, of: all } = totalLoss(asLogged(subject, recovery));
  const sum =
    `${goBack.length} of ${count(line.length, 'process')} ` +
    `${plural(goBack.length, 'rolls', 'roll')} back, undoing ${undone} of ` +
    `${count(all, subject.loggedAs ? 'logged event' : 'application event')}.`;
  const others = [
    ...new Set(steps.filter((step) => step.reason.kind === 'orphan').map((step) => step.process)),
  ];
  const names = (processes: readonly number[]) =>
    shortList([...processes].sort((a, b) => a - b).map((p) => subject.names[p] ?? ''));
  if (extent === 'contained') return `no other process has to roll back. ${sum}`;
  if (extent === 'propagated')
    return `the rollback spreads to ${names(others)}, but is no domino effect. ${sum}`;
  const driven = dominoSteps(recovery).map(({ process }) => process);
  const isSaved = driven.every((p) => pattern.states[p]![line[p]!]!.checkpoint > 0);
  const start = `initial ${isSaved ? 'checkpoint' : 'state'}`;
  return (
    `cascading rollbacks force ${names(driven)} back to ` +
    `${plural(driven.length, `its ${start}`, `their ${start}s`)}. ${sum}`
  );
}

/** A short name for how far a rollback spreads. */
export const EXTENT_WORDS = {
  none: 'no crash',
  contained: 'no propagation',
  propagated: 'propagation',
  domino: 'domino effect',
} as const;
