import type { Crash, Execution, Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from './failure-kinds.js';
import { forgeryTo } from './forgery.js';
import { withFailures } from './omissions.js';

/** Whether a process has failed, and how. A faulty process never becomes correct again. */
export type ProcessStatus = (typeof STATUSES)[number];

export const STATUSES = ['correct', 'omitting', 'crashed', 'byzantine'] as const;

/** One thing that the adversary can do to a process in a round. */
export interface ProcessFate {
  /** The process's status after the round. */
  readonly status: ProcessStatus;
  /**
   * Which of its messages arrive. With `some` and `forged`, the adversary chooses for each receiver
   * separately.
   */
  readonly delivers: 'all' | 'some' | 'none' | 'forged';
}

/** The possible fates of a process that has not crashed before `round`, mildest first. */
export type Fates = (
  status: Exclude<ProcessStatus, 'crashed'>,
  round: number,
) => readonly ProcessFate[];

export const STAYS_CORRECT: ProcessFate = { status: 'correct', delivers: 'all' };
export const CRASHES_MIDWAY: ProcessFate = { status: 'crashed', delivers: 'some' };
const STAYS_CRASHED: ProcessFate = { status: 'crashed', delivers: 'none' };

/** Like `fates`, but also for a process that has crashed. */
export function fatesOf(
  fates: Fates,
  status: ProcessStatus,
  round: number,
): readonly ProcessFate[] {
  return status === 'crashed' ? [STAYS_CRASHED] : fates(status, round);
}

/** Whether a process can reach only some receivers in every round, as the lower bound requires. */
export function mayCrashMidway(fates: Fates, { rounds }: Model): boolean {
  const isPossible = (_: unknown, i: number) =>
    fates('correct', i + 1).some((it) => it.status === 'crashed' && it.delivers === 'some');
  return Array.from({ length: Math.max(1, rounds) }).every(isPossible);
}

/** Whether a process with this status receives messages and has a state. */
export function isRunning(status: ProcessStatus): boolean {
  return status === 'correct' || status === 'omitting';
}

/** Each process's status in an execution that has no later failures. */
export function statusesIn(
  { inputs, crashes, omissions = [] }: Execution,
  omitter: ProcessStatus = 'omitting',
): readonly ProcessStatus[] {
  const statuses = inputs.map((): ProcessStatus => 'correct');
  for (const { process, kind } of omissions) if (kind !== 'network') statuses[process] = omitter;
  for (const { process } of crashes) statuses[process] = 'crashed';
  return statuses;
}

/** Everything that the adversary does in one round. The lists are indexed by process. */
export interface RoundEvents {
  readonly round: number;
  readonly before: readonly ProcessStatus[];
  readonly fates: readonly ProcessFate[];
  /** Whether a message to a running process is lost. */
  readonly isLost: (from: number, to: number) => boolean;
  /** The text of a Byzantine process's message to a running process, or undefined for none. */
  readonly forged?: (from: number, to: number) => string | undefined;
}

/** Appends one round to an execution. Searches and enumerations both build executions this way. */
export function withRound(model: Model, past: Execution, events: RoundEvents): Execution {
  const { round, before, fates, isLost, forged } = events;
  const processes = [...fates.keys()];
  const running = processes.filter((p) => isRunning(fates[p]!.status));
  const crashes = processes
    .filter((p) => fates[p]!.status === 'crashed' && before[p] !== 'crashed')
    .map((process): Crash => {
      const { delivers } = fates[process]!;
      // A crash that lists every process stays clean when shrinking removes another crash.
      const audience = delivers === 'all' ? processes : delivers === 'none' ? [] : running;
      const isReached = (to: number) => delivers === 'all' || !isLost(process, to);
      return { process, round, reaches: audience.filter((to) => to !== process && isReached(to)) };
    });
  const forgeries = processes
    .filter((p) => fates[p]!.delivers === 'forged')
    .map((p) => forgeryTo(p, round, running, (to) => forged?.(p, to)));
  return withFailures(
    past.inputs,
    [...past.crashes, ...crashes],
    [...(past.omissions ?? []), ...omissionsIn(model, events, running), ...forgeries],
  );
}

/** A process that becomes faulty without losing a message gets an omission with no peers. */
function omissionsIn(
  model: Model,
  { round, before, fates, isLost }: RoundEvents,
  running: readonly number[],
): readonly Omission[] {
  const { omits, lossOf } = failuresOf(model);
  const isFaulty = (p: number) => fates[p]!.status !== 'correct';
  return running.flatMap((process) => {
    const all = omits.map((kind) => {
      const peers = running.filter((peer) => {
        const [from, to] = kind === 'receive' ? [peer, process] : [process, peer];
        return from !== to && isLost(from, to) && lossOf(isFaulty(from), isFaulty(to)) === kind;
      });
      return { process, round, kind, peers };
    });
    const losing = all.filter(({ peers }) => peers.length > 0);
    const becomesFaulty = isFaulty(process) && before[process] === 'correct';
    return losing.length === 0 && becomesFaulty ? all.slice(0, 1) : losing;
  });
}
