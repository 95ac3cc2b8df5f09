import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Crash, Value } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';
import { NEVER } from '../../kernel/model/packed-execution.js';
import type { MessageSlot } from '../../model/failures/delivery.js';
import { isFault } from '../../model/failures/omissions.js';
import { isSame } from '../../model/notation/same-execution.js';
import { type ComparedExecution, type Comparison, wasSent } from './comparison.js';

/**
 * A difference in the second execution. The `messages` field lists the messages that are received
 * in one execution and lost in the other, although their receiver has not crashed there.
 *
 * - `messages`: lost in the same round for the same reason. `process` crashes, omits or sends them.
 * - `crash`: the process crashes differently, which changes messages in several rounds.
 * - `fault`: the process is faulty in only one of the executions, but any message that it loses
 *   there is not received in the other one either.
 */
export type LinkChange =
  | {
      readonly kind: 'input';
      readonly process: number;
      readonly before: Value;
      readonly after: Value;
    }
  | {
      readonly kind: 'messages';
      readonly process: number;
      readonly cause: 'crash' | OmissionKind;
      readonly isLost: boolean;
      readonly messages: readonly MessageSlot[];
    }
  | {
      readonly kind: 'crash';
      readonly process: number;
      readonly before: Crash | undefined;
      readonly after: Crash | undefined;
      readonly messages: readonly MessageSlot[];
    }
  | {
      readonly kind: 'fault';
      readonly process: number;
      /** Whether the process is faulty in the second execution. */
      readonly isFaulty: boolean;
      /** The messages that running processes miss because of it, where it is faulty. */
      readonly missed: readonly MessageSlot[];
    };

/**
 * A process that notices the change directly, without being told. Its views differ from the end of
 * round `since` (0 means from the start).
 */
export interface Informed {
  readonly process: number;
  readonly since: number;
  readonly silence: Silence | undefined;
}

/**
 * The one reason why a process is not heard after a round, in both executions. `end`: no round is
 * left. `crash`: it crashes in the next round. `omission`: it omits to send. `lost`: its messages
 * are lost, though it is correct. `unheard`: no other process is left.
 */
export type Silence = 'end' | 'crash' | 'omission' | 'lost' | 'unheard';

/**
 * Why two executions are similar: what changes, which processes notice, and how far the news
 * spreads. Both the sentences about a link and the marks in its diagram are derived from this.
 */
export interface LinkReason {
  readonly changes: readonly LinkChange[];
  readonly informed: readonly Informed[];
  /** For each other process that notices the change, a message that informs it. */
  readonly news: readonly MessageSlot[];
  /** If nothing else changes: the messages to a crashed process that only one execution sends. */
  readonly unseen: readonly (MessageSlot & { readonly isLost: boolean })[];
  /** Whether the two are one execution, perhaps spelled in two ways. */
  readonly isSame: boolean;
}

export function linkReason(comparison: Comparison): LinkReason {
  const news = comparison.comparisons.flatMap((it) => relayTo(it, comparison));
  const indirect = new Set(news.map(({ to }) => to));
  const { first, second, processes, model } = comparison;
  const changes = linkChanges(comparison);
  const isHidden = changes.length === 0;
  return {
    changes,
    unseen: isHidden ? processes.flatMap((p) => unseenMessages(p, comparison)) : [],
    isSame: isHidden && isSame(first.execution, second.execution, model.rounds),
    informed: comparison.comparisons.flatMap(({ process, difference }) => {
      if (difference === undefined || indirect.has(process)) return [];
      const since = difference.round;
      return [{ process, since, silence: silenceAfter(since, process, comparison) }];
    }),
    news,
  };
}

export function linkChanges(comparison: Comparison): readonly LinkChange[] {
  return comparison.processes.flatMap((p) => changesOf(p, comparison));
}

/** The messages that the sentence about a change refers to. */
export function messagesOf(change: LinkChange): readonly MessageSlot[] {
  if (change.kind === 'input') return [];
  return change.kind === 'fault' ? change.missed : change.messages;
}

function unseenMessages(p: number, comparison: Comparison): LinkReason['unseen'] {
  const { first, second } = comparison;
  return [...candidates(p, comparison)].flatMap((message) => {
    const { from, to, round } = message;
    const [wasSentBefore, isSent] = [first, second].map((it) => wasSent(it.crashOf(p), to, round));
    const isUnseen = [first, second].some((it) => !it.pattern.computes(to, round));
    return from === p && isUnseen && wasSentBefore !== isSent
      ? { ...message, isLost: !isSent }
      : [];
  });
}

function changesOf(p: number, comparison: Comparison): readonly LinkChange[] {
  const { first, second } = comparison;
  const [before, after] = [first.execution.inputs[p]!, second.execution.inputs[p]!];
  const input = { kind: 'input', process: p, before, after } as const;
  const faults = faultChanges(p, comparison);
  return before === after ? faults : [input, ...faults];
}

/** The changes caused by `p` failing differently. */
function faultChanges(p: number, comparison: Comparison): readonly LinkChange[] {
  const { first, second } = comparison;
  const groups = changedMessages(p, comparison);
  const omitted = groups.filter(({ cause }) => cause !== 'crash');
  const lostToCrash = groups.filter(({ cause }) => cause === 'crash');
  const messages = lostToCrash.flatMap((group) => group.messages);
  if (new Set(messages.map(({ round }) => round)).size > 1)
    return [
      { kind: 'crash', process: p, before: first.crashOf(p), after: second.crashOf(p), messages },
      ...omitted,
    ];
  if (groups.length > 0) return groups;
  const isFaulty = second.pattern.isFaulty(p);
  if (isFaulty === first.pattern.isFaulty(p)) return [];
  const whereFaulty = isFaulty ? second : first;
  const missed = [...candidates(p, comparison)].filter((it) => lossBy(p, it, whereFaulty));
  return [{ kind: 'fault', process: p, isFaulty, missed }];
}

type MessageChange = Extract<LinkChange, { kind: 'messages' }>;

/** The messages lost to a failure of `p` in one execution, and received in the other. */
function changedMessages(p: number, comparison: Comparison): readonly MessageChange[] {
  const groups = new Map<string, MessageChange & { readonly messages: MessageSlot[] }>();
  for (const message of candidates(p, comparison)) {
    const isLost = isReceived(comparison.first, message);
    if (isLost === isReceived(comparison.second, message)) continue;
    const cause = lossBy(p, message, isLost ? comparison.second : comparison.first);
    if (cause === undefined) continue;
    const key = `${message.round} ${cause} ${isLost}`;
    const group = groups.get(key) ?? { kind: 'messages', process: p, cause, isLost, messages: [] };
    group.messages.push(message);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/** The failure of `p` that keeps a message from a running receiver, if there is one. */
function lossBy(
  p: number,
  message: MessageSlot,
  execution: ComparedExecution,
): MessageChange['cause'] | undefined {
  const { from, to, round } = message;
  // If the receiver has crashed, that is a change of the receiver, and not a lost message.
  if (isReceived(execution, message) || !execution.pattern.computes(to, round)) return undefined;
  const cause = execution.omitted(from, to, round) ?? 'crash';
  // A receive omission is attributed to the receiver, and any other loss to the sender.
  return (cause === 'receive' ? to : from) === p ? cause : undefined;
}

/** The messages that `p` might lose in just one execution: those that it sends or receives. */
function* candidates(p: number, comparison: Comparison): Generator<MessageSlot> {
  const { first, second, processes, model } = comparison;
  const hasReceiveOmission = [first, second].some((it) => it.omitsOf(p).includes('receive'));
  const start = first.pattern.firstChange(second.pattern, p);
  for (
    let round = hasReceiveOmission ? 1 : start;
    round !== NEVER && round <= model.rounds;
    round++
  )
    for (const q of processes) {
      if (q === p) continue;
      yield { from: p, to: q, round };
      if (hasReceiveOmission) yield { from: q, to: p, round };
    }
}

function isReceived({ pattern }: ComparedExecution, { from, to, round }: MessageSlot): boolean {
  return pattern.hears(to, from, round);
}

/**
 * A message that `process` receives in both executions, in the round in which its views first
 * differ, from a sender whose views already differ.
 */
function relayTo(
  { process, difference }: ProcessComparison,
  { comparisons, first, second }: Comparison,
): readonly MessageSlot[] {
  if (difference === undefined) return [];
  const { round } = difference;
  const informer = comparisons.find((it) => {
    const message = { from: it.process, to: process, round };
    const hasNews = it.difference !== undefined && it.difference.round < round;
    return hasNews && isReceived(first, message) && isReceived(second, message);
  });
  return informer === undefined ? [] : [{ from: informer.process, to: process, round }];
}

/**
 * Why `process` is not heard after `round`. Undefined if it is heard, or if there is more than one
 * reason.
 */
export function silenceAfter(
  round: number,
  process: number,
  comparison: Comparison,
): Silence | undefined {
  const [one, other] = [comparison.first, comparison.second].map((execution) => {
    const reasons = reasonsAfter(round, process, execution, comparison);
    return reasons.size === 1 ? [...reasons][0] : undefined;
  });
  return one === other ? one : undefined;
}

/** Why each message that `p` would send after `round` is lost (see `lossOf`). */
function reasonsAfter(
  round: number,
  p: number,
  execution: ComparedExecution,
  { processes, model }: Comparison,
): ReadonlySet<Silence | undefined> {
  if (round === model.rounds) return new Set(['end']);
  const { pattern } = execution;
  const reasons = new Set<Silence | undefined>();
  for (let next = round + 1; next <= model.rounds && !reasons.has(undefined); next++) {
    for (const q of processes)
      if (q !== p && pattern.computes(q, next))
        reasons.add(lossOf({ from: p, to: q, round: next }, execution));
    if (!pattern.computes(p, next) && reasons.has('crash')) break;
  }
  return reasons.size === 0 ? new Set(['unheard']) : reasons;
}

/** Why a message is lost. Undefined if it arrives, or if its receiver omits to receive it. */
function lossOf(message: MessageSlot, execution: ComparedExecution): Silence | undefined {
  if (isReceived(execution, message)) return undefined;
  const omission = execution.omitted(message.from, message.to, message.round);
  if (omission === undefined) return 'crash';
  if (!isFault(omission)) return 'lost';
  return omission === 'send' ? 'omission' : undefined;
}
