import { Difference } from '../../kernel/chain/difference.js';
import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import { similarity } from '../../kernel/chain/similarity.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { lostBy, omittedBy } from '../../model/failures/omissions.js';
import { deliveryOf, type MessageDelivery } from '../../model/message-delivery.js';

/** One execution of a comparison, with the lookups that its diagram needs. */
export interface ComparedExecution {
  readonly execution: Execution;
  readonly pattern: PackedExecution;
  readonly delivery: MessageDelivery;
  readonly crashOf: (process: number) => Crash | undefined;
  /** The kinds of omissions that a process has: send, receive or both. */
  readonly omitsOf: (process: number) => readonly OmissionKind[];
  /** The kind of omission that loses a message. Undefined if it arrives or is lost to a crash. */
  readonly omitted: (from: number, to: number, round: number) => OmissionKind | undefined;
}

/** Two executions of a model, with the processes that can distinguish them and from which round. */
export interface Comparison {
  readonly model: Model;
  /** All processes of the model, p0 first. */
  readonly processes: readonly number[];
  readonly first: ComparedExecution;
  readonly second: ComparedExecution;
  /** For each process, where it is faulty, where its views differ, and whether it is a witness. */
  readonly comparisons: readonly ProcessComparison[];
  readonly witnesses: readonly number[];
  /** Whether the views of a process differ at the end of a round; round 0 is the beginning. */
  readonly viewsDiffer: (process: number, round: number) => boolean;
}

/**
 * Compares two executions of a model, using the kernel.
 * @throws RangeError if either execution is invalid in the model
 */
export function compare(model: Model, first: Execution, second: Execution): Comparison {
  const result = similarity(model, first, second);
  if (result.kind === 'invalid')
    throw new RangeError(`not an execution of the model: ${result.fault.code}`);
  const [a, b] = [prepared(model, first), prepared(model, second)];
  const differing = differingAfter(model, a.pattern, b.pattern);
  return {
    model,
    processes: first.inputs.map((_, process) => process),
    first: a,
    second: b,
    comparisons: result.standings,
    witnesses: result.witnesses,
    viewsDiffer: (process, round) => differing[round]?.[process] === 1,
  };
}

function prepared(model: Model, execution: Execution): ComparedExecution {
  const pattern = new PackedExecution(model);
  pattern.load(execution);
  const crashes = new Map(execution.crashes.map((crash) => [crash.process, crash]));
  const lost = omittedMessages(execution);
  return {
    execution,
    pattern,
    delivery: deliveryOf(pattern),
    crashOf: (process) => crashes.get(process),
    omitsOf: (process) => omittedBy(process, execution),
    omitted: (from, to, round) => {
      const isSent = wasSent(crashes.get(from), to, round);
      return isSent ? lost.get(`${round} ${from} ${to}`) : undefined;
    },
  };
}

/** Whether the message to `to` is sent despite the sender's crash, if any. */
export function wasSent(crash: Crash | undefined, to: number, round: number): boolean {
  if (crash === undefined || round < crash.round) return true;
  return round === crash.round && crash.reaches.includes(to);
}

/**
 * Keyed by `round sender receiver`. A message that is not sent cannot be omitted by its receiver.
 */
function omittedMessages({ omissions = [] }: Execution): ReadonlyMap<string, OmissionKind> {
  const lost = new Map<string, OmissionKind>();
  for (const omission of omissions)
    for (const [from, to] of lostBy(omission)) {
      const key = `${omission.round} ${from} ${to}`;
      if (lost.get(key) !== 'send') lost.set(key, omission.kind);
    }
  return lost;
}

/** For each round from 0, marks the processes whose views differ by the end of that round. */
function differingAfter(
  model: Model,
  a: PackedExecution,
  b: PackedExecution,
): readonly Uint8Array[] {
  const difference = new Difference(model);
  const firstRound = difference.start(a, b);
  const now = (): Uint8Array =>
    Uint8Array.from({ length: model.n }, (_, p) => (difference.has(p) ? 1 : 0));
  const differing = [now()];
  for (let round = 1; round <= model.rounds; round++) {
    if (round >= firstRound) difference.step(a, b, round);
    differing.push(now());
  }
  return differing;
}
