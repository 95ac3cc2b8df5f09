import type { Event, Run } from '../../model/events/run.js';
import { type Cut, crossing, presentCut } from './cut.js';
import { uselessCheckpoints } from './garbage.js';
import { type CheckpointPattern, patternOf, type UnknownReceipt } from './pattern.js';

/*
 * `pattern.states[p]` lists p's restorable states in order, ending with its present one. A state's
 * `kept` is the number of events that precede it. A recovery line has one index into that list per
 * process, and a rollback's `from` and `to` are such indexes too. `receivedAt` is the index of each
 * message's receive event, or −1. An orphan is a message whose receipt is kept but whose send is
 * undone.
 */

/**
 * How far a rollback spreads. `none`: no process crashes. `contained`: only crashed processes roll
 * back. `propagated`: others roll back too. `domino`: rollbacks cascade past a useless checkpoint,
 * and force a process back to its initial state, or to an initial checkpoint (one that precedes all
 * its application events).
 */
export type RollbackExtent = 'none' | 'contained' | 'propagated' | 'domino';

/**
 * What a process loses. `events` counts its undone application events, `of` counts all of them, and
 * `checkpoints` counts the checkpoints that it skips.
 */
export interface Loss {
  readonly events: number;
  readonly of: number;
  readonly checkpoints: number;
}

/** What happens to the messages in transit across the recovery line. */
export interface InTransit {
  /** The receipt is undone, and the sender will not send them again. */
  readonly lost: readonly number[];
  /** The receipt is undone, but these messages are replayed from the log. */
  readonly replayed: readonly number[];
  /** These messages have not been received yet and may still arrive. */
  readonly underway: readonly number[];
}

/** The recovery line after a crash, the rollbacks that lead to it, and what is lost. */
export interface Recovery extends Propagation {
  readonly pattern: CheckpointPattern;
  readonly extent: RollbackExtent;
  readonly losses: readonly Loss[];
  readonly inTransit: InTransit;
}

/**
 * Computes the recovery from a run's crashes, given the `logged` messages. `runFault` must accept
 * the run.
 * @param unknown the receipts whose messages are not in the run, at which a replay may also stop
 */
export function recover(
  run: Run,
  logged: ReadonlySet<number> = new Set(),
  unknown: readonly UnknownReceipt[] = [],
): Recovery {
  const pattern = patternOf(run, logged, unknown);
  const propagation = propagate(pattern);
  const losses = propagation.line.map((state, p) => lossOf(pattern, p, state));
  return {
    ...propagation,
    pattern,
    extent: extentOf({ ...propagation, losses, pattern }),
    losses,
    inTransit: inTransit(pattern, propagation, logged),
  };
}

type Rollbacks = Pick<Recovery, 'steps' | 'line' | 'losses' | 'pattern'>;

function extentOf(rollbacks: Rollbacks): RollbackExtent {
  const { steps } = rollbacks;
  if (steps.length === 0) return 'none';
  if (steps.every(({ reason }) => reason.kind === 'crash')) return 'contained';
  return dominoSteps(rollbacks).length > 0 && skipsUseless(rollbacks) ? 'domino' : 'propagated';
}

/**
 * Whether a process rolls back past a useless checkpoint, one that is in no consistent cut. If none
 * does, a process only returns to its start because the crash came before the checkpoints that
 * would have stopped the rollback. No policy can prevent that.
 */
function skipsUseless({ pattern, line }: Rollbacks): boolean {
  return uselessCheckpoints(patternOf(pattern.run)).some(
    ({ process, checkpoint }) => checkpoint > pattern.states[process]![line[process]!]!.checkpoint,
  );
}

/** The steps in which an orphan forces a process back to its start, at most one per process. */
export function dominoSteps({ steps, line, losses }: Rollbacks): readonly Rollback[] {
  return steps.filter(
    ({ process, to, reason }) =>
      reason.kind === 'orphan' && to === line[process] && isTotal(losses[process]!),
  );
}

/** Whether a process keeps none of its work, as in its initial state or an initial checkpoint. */
export function isTotal({ events, of }: Loss): boolean {
  return events === of;
}

/** What a process loses by returning to a state. */
function lossOf({ run, states }: CheckpointPattern, p: number, state: number): Loss {
  const [from, to] = [states[p]!.at(-1)!, states[p]![state]!];
  // Counts the application events, which exclude checkpoints and control messages.
  const workFrom = (start: number): number => {
    let count = 0;
    for (let index = start; index < from.kept; index++)
      if (isWork(run, run.events[p]![index]!)) count++;
    return count;
  };
  return {
    events: workFrom(to.kept),
    of: workFrom(0),
    checkpoints: from.checkpoint - to.checkpoint,
  };
}

function isWork(run: Run, event: Event): boolean {
  if (event.kind === 'send' || event.kind === 'receive')
    return !run.messages[event.message]!.control;
  return event.kind === 'compute' || event.kind === 'decide';
}

function inTransit(
  pattern: CheckpointPattern,
  { line }: Propagation,
  logged: ReadonlySet<number>,
): InTransit {
  const messages = crossing(pattern, line).inTransit;
  const wasReceived = (m: number) => pattern.receivedAt[m]! >= 0;
  return {
    lost: messages.filter((m) => wasReceived(m) && !logged.has(m)),
    replayed: messages.filter((m) => wasReceived(m) && logged.has(m)),
    underway: messages.filter((m) => !wasReceived(m)),
  };
}

/** The processes that roll back, and the numbers of undone and total events. */
export function totalLoss({ pattern, line, losses }: Recovery) {
  return {
    processes: [...line.keys()].filter((p) => pattern.states[p]![line[p]!]!.kind !== 'present'),
    lost: losses.reduce((sum, it) => sum + it.events, 0),
    of: losses.reduce((sum, it) => sum + it.of, 0),
  };
}

/**
 * One rollback step: a process returns to an earlier state, because it crashed or because the send
 * of a message that it received was undone.
 */
export interface Rollback {
  readonly process: number;
  readonly from: number;
  readonly to: number;
  readonly reason: RollbackReason;
}

export type RollbackReason =
  | { readonly kind: 'crash' }
  | { readonly kind: 'orphan'; readonly message: number; readonly sender: number };

/** The rollbacks in order, and the resulting recovery line. */
export interface Propagation {
  readonly steps: readonly Rollback[];
  readonly line: Cut;
}

/**
 * Propagates rollbacks. A crashed process rolls back to its last stored state. A process that
 * received a message whose send is undone rolls back to before the receipt, and so on. Each send is
 * undone once, so the time is linear in events and messages.
 */
export function propagate(pattern: CheckpointPattern): Propagation {
  const { run, states, receivedAt, crashed } = pattern;
  const line = [...presentCut(pattern)];
  const steps: Rollback[] = [];
  const goBack = (process: number, to: number, reason: RollbackReason): void => {
    steps.push({ process, from: line[process]!, to, reason });
    line[process] = to;
  };
  for (const process of crashed) goBack(process, line[process]! - 1, { kind: 'crash' });
  // The loop also visits the steps that it appends.
  for (const step of steps)
    for (const message of orphansOf(step, pattern, line)) {
      const { from: sender, to: receiver } = run.messages[message]!;
      let state = line[receiver]!;
      while (states[receiver]![state]!.kept > receivedAt[message]!) state--;
      goBack(receiver, state, { kind: 'orphan', message, sender });
    }
  return { steps, line };
}

/** Each receiver's first orphan after a step, starting with p0. Control messages do not count. */
function orphansOf(step: Rollback, pattern: CheckpointPattern, line: Cut): readonly number[] {
  const { run, states, receivedAt } = pattern;
  const kept = (process: number, state: number) => states[process]![state]!.kept;
  const earliest = new Map<number, number>();
  for (let i = kept(step.process, step.to); i < kept(step.process, step.from); i++) {
    const event = run.events[step.process]![i]!;
    if (event.kind !== 'send') continue;
    const { to, control } = run.messages[event.message]!;
    const received = receivedAt[event.message]!;
    if (control || received < 0 || received >= kept(to, line[to]!)) continue;
    const best = earliest.get(to);
    if (best === undefined || received < receivedAt[best]!) earliest.set(to, event.message);
  }
  return [...earliest].sort(([a], [b]) => a - b).map(([, message]) => message);
}
