import type { Event, Run } from '../events/run.js';
import { type Cut, crossing, presentCut } from './cut.js';
import { type CheckpointPattern, patternOf } from './pattern.js';

/**
 * How far a rollback spreads. `none`: no process crashes; `contained`: only crashed processes go
 * back; `propagated`: others go back too; `domino`: the rollback of others drives a process back to
 * its initial state.
 */
export type RollbackExtent = 'none' | 'contained' | 'propagated' | 'domino';

/**
 * What a process loses: `events` of the application, of all that it did, and the checkpoints that
 * it goes back past.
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
  /** The receipt is undone, but they are logged, so they are received from the log. */
  readonly replayed: readonly number[];
  /** They were not received yet, and may still arrive. */
  readonly underway: readonly number[];
}

/** The recovery line after a crash, how it is found, and what is lost. */
export interface Recovery extends Propagation {
  readonly pattern: CheckpointPattern;
  readonly extent: RollbackExtent;
  readonly losses: readonly Loss[];
  readonly inTransit: InTransit;
}

/** Recovers a run from its crashes, with `logged` messages. `runFault` must accept the run. */
export function recover(run: Run, logged: ReadonlySet<number> = new Set()): Recovery {
  const pattern = patternOf(run, logged);
  const propagation = propagate(pattern);
  return {
    ...propagation,
    pattern,
    extent: extentOf(pattern, propagation),
    losses: propagation.line.map((state, p) => lossOf(pattern, p, state)),
    inTransit: inTransit(pattern, propagation, logged),
  };
}

function extentOf({ crashed, states }: CheckpointPattern, { steps }: Propagation): RollbackExtent {
  if (crashed.length === 0) return 'none';
  const pushed = steps.filter((step) => step.reason.kind === 'orphan');
  if (pushed.length === 0) return 'contained';
  return pushed.some(({ process, to }) => states[process]![to]!.kind === 'initial')
    ? 'domino'
    : 'propagated';
}

function lossOf({ run, states }: CheckpointPattern, p: number, state: number): Loss {
  const [log, from, to] = [run.events[p]!, states[p]!.at(-1)!, states[p]![state]!];
  const done = workIn(run, log, 0, to.kept);
  const events = workIn(run, log, to.kept, from.kept);
  return { events, of: done + events, checkpoints: from.checkpoint - to.checkpoint };
}

/**
 * How many events from number `from` up to `to` belong to the application: checkpoints and control
 * messages do not.
 */
function workIn(run: Run, log: readonly Event[], from: number, to: number): number {
  let count = 0;
  for (let i = from; i < to; i++) {
    const event = log[i] as Event;
    const isMessage = event.kind === 'send' || event.kind === 'receive';
    if (isMessage && !run.messages[event.message]!.control) count++;
    else if (event.kind === 'compute' || event.kind === 'decide') count++;
  }
  return count;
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

/** The processes that go back, and how many events are undone `of` all. */
export function totalLoss({ pattern, line, losses }: Recovery) {
  return {
    processes: [...line.keys()].filter((p) => pattern.states[p]![line[p]!]!.kind !== 'present'),
    lost: losses.reduce((sum, it) => sum + it.events, 0),
    of: losses.reduce((sum, it) => sum + it.of, 0),
  };
}

/**
 * One domino: a process goes from one of its states back to an earlier one, because it crashed, or
 * because the sender of a message that it received has undone the send.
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

/** The rollbacks in their order, and the recovery line that they lead to. */
export interface Propagation {
  readonly steps: readonly Rollback[];
  readonly line: Cut;
}

/**
 * Rollback propagation (slides, The Domino Effect): a crashed process goes back to its last stored
 * state. A process that has received a message whose send is undone goes back to before the
 * receipt, and so on. Each send is undone once, so the time is linear in events and messages.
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
  // The loop also comes to the steps that it adds.
  for (const step of steps)
    for (const message of orphansOf(step, pattern, line)) {
      const { from: sender, to: receiver } = run.messages[message]!;
      let state = line[receiver]!;
      while (states[receiver]![state]!.kept > receivedAt[message]!) state--;
      goBack(receiver, state, { kind: 'orphan', message, sender });
    }
  return { steps, line };
}

/** The first orphan of each receiver, p0 first, after a step. Control messages do not count. */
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
