import type { Event, EventPosition, Run } from '../../model/events/run.js';
import { groupBy } from '../../support/collections/groups.js';

/**
 * A state that a process can recover to: its initial state, a checkpoint, a state reached by
 * replaying logged messages from a checkpoint, or its current state (unless it crashes). `kept` is
 * the number of events up to this state. `checkpoint` is the number of the latest checkpoint,
 * counting from 1; 0 is the initial state.
 */
export interface RestorableState {
  readonly kind: 'initial' | 'checkpoint' | 'replayed' | 'present';
  readonly kept: number;
  readonly checkpoint: number;
}

/**
 * A run's checkpoint and communication pattern (Wang): each process's states in order, ending with
 * the current one, and where each message is sent and received. Interval x of a process lies
 * between its states x and x + 1.
 */
export interface CheckpointPattern {
  readonly run: Run;
  readonly states: readonly (readonly RestorableState[])[];
  readonly crashed: readonly number[];
  /**
   * For each message, the index of its send event and its receive event, or −1 if there is none.
   */
  readonly sentAt: Int32Array;
  readonly receivedAt: Int32Array;
}

/** Checkpoint number `checkpoint` (from 1) of a process; 0 is its initial state. */
export interface Checkpoint {
  readonly process: number;
  readonly checkpoint: number;
}

/** The event that takes a checkpoint. An initial state has none. */
export function checkpointEvent(run: Run, at: Checkpoint): EventPosition | undefined {
  if (at.checkpoint === 0) return undefined;
  let seen = 0;
  const log = run.events[at.process]!;
  const index = log.findIndex(({ kind }) => kind === 'checkpoint' && ++seen === at.checkpoint);
  return index < 0 ? undefined : { process: at.process, index };
}

/** An event of a log that receives a message which the clocks do not identify. */
export interface UnknownReceipt extends EventPosition {
  readonly isLogged: boolean;
}

/**
 * Computes the pattern of a run that `runFault` accepts. With `logged` messages, processes are
 * assumed to be piecewise deterministic: from a checkpoint, a process replays its events up to the
 * first unlogged message (Elnozahy et al., 1.2).
 */
export function patternOf(
  run: Run,
  logged: ReadonlySet<number> = new Set(),
  unknown: readonly UnknownReceipt[] = [],
): CheckpointPattern {
  const sentAt = new Int32Array(run.messages.length).fill(-1);
  const receivedAt = new Int32Array(run.messages.length).fill(-1);
  for (const log of run.events) {
    for (let i = 0; i < log.length; i++) {
      const event = log[i] as Event;
      if (event.kind === 'send') sentAt[event.message] = i;
      else if (event.kind === 'receive') receivedAt[event.message] = i;
    }
  }
  const crashed = run.events.flatMap((log, p) => (log.at(-1)?.kind === 'crash' ? [p] : []));
  const isLogging = logged.size > 0 || unknown.some(({ isLogged }) => isLogged);
  const byProcess = groupBy(unknown, ({ process }) => process);
  const states = run.events.map((log, p) => {
    const receipts = (byProcess.get(p) ?? []).map((it) => [it.index, it.isLogged] as const);
    return statesOf(log, run, { isLogging, logged, unknown: new Map(receipts) });
  });
  return { run, states, crashed, sentAt, receivedAt };
}

/** What one process can replay. */
interface MessageLog {
  readonly isLogging: boolean;
  readonly logged: ReadonlySet<number>;
  /** Whether each of its unknown receipts is logged, by the index of its event. */
  readonly unknown: ReadonlyMap<number, boolean>;
}

function statesOf(
  log: readonly Event[],
  run: Run,
  { isLogging, logged, unknown }: MessageLog,
): readonly RestorableState[] {
  const states: RestorableState[] = [
    { kind: 'initial', kept: log[0]?.kind === 'init' ? 1 : 0, checkpoint: 0 },
  ];
  const end = log.at(-1)?.kind === 'crash' ? log.length - 1 : log.length;
  let [checkpoint, isReplaying] = [0, isLogging];
  for (let i = states[0]!.kept; i < end; i++) {
    const event = log[i] as Event;
    if (isReplaying && unknown.has(i)) {
      replay(states, i, checkpoint);
      isReplaying = unknown.get(i) === true;
    }
    if (event.kind === 'checkpoint') {
      states.push({ kind: 'checkpoint', kept: i + 1, checkpoint: ++checkpoint });
      isReplaying = isLogging;
    } else if (isReplaying && event.kind === 'receive' && !run.messages[event.message]!.control) {
      replay(states, i, checkpoint);
      isReplaying = logged.has(event.message);
    }
  }
  if (isReplaying) replay(states, end, checkpoint);
  return [...states, { kind: 'present', kept: end, checkpoint }];
}

/** Adds the state that a replay leads to, unless it is already the last state. */
function replay(states: RestorableState[], kept: number, checkpoint: number): void {
  if (states.at(-1)!.kept !== kept) states.push({ kind: 'replayed', kept, checkpoint });
}

/** The application messages that are received. */
export function delivered({ run, receivedAt }: CheckpointPattern): readonly number[] {
  return run.messages
    .map((_, m) => m)
    .filter((m) => receivedAt[m]! >= 0 && !run.messages[m]!.control);
}

/** For each message, its send interval and its receive interval (from 0, within each process). */
export function intervals({ run, states }: CheckpointPattern): readonly [Int32Array, Int32Array] {
  const sent = new Int32Array(run.messages.length);
  const received = new Int32Array(run.messages.length);
  for (const [p, log] of run.events.entries()) {
    const list = states[p]!;
    for (let i = 0, x = 0; i < list.at(-1)!.kept; i++) {
      while (list[x + 1]!.kept <= i) x++;
      const event = log[i]!;
      if (event.kind === 'send') sent[event.message] = x;
      else if (event.kind === 'receive') received[event.message] = x;
    }
  }
  return [sent, received];
}

/** Returns a copy of the run in which exactly these processes crash, after their last events. */
export function withCrashes(run: Run, processes: readonly number[]): Run {
  const crashing = new Set(processes);
  return {
    messages: run.messages,
    events: run.events.map((log, p) => withCrash(log, crashing.has(p))),
  };
}

function withCrash(log: readonly Event[], crashes: boolean): readonly Event[] {
  const last = log.at(-1);
  if ((last?.kind === 'crash') === crashes) return log;
  return crashes ? [...log, { kind: 'crash' }] : log.slice(0, -1);
}
