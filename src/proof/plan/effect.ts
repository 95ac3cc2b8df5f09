import type { Execution, Model } from '../../kernel/index.js';
import type { MessageSlot } from '../../model/failures/delivery.js';
import { canonical } from '../../model/notation/same-execution.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import { linkChanges } from '../../similarity/link/link-reason.js';
import { groupBy } from '../../support/collections/groups.js';

/**
 * What differs between the two ends of a step. Titles play no part, as an author may choose any.
 * - `input`: one process has another input.
 * - `messages`: some of one sender's messages of one round are lost.
 * - `silence`: several of one sender's messages are lost, so that no correct process hears from it
 *   from a round on.
 * - `compound`: a sender loses some messages of a round and all later ones, or several senders'
 *   messages change. The other fields describe the earliest change.
 * - `idle`: the same messages arrive.
 * - `mixed`: anything else.
 */
export interface Effect {
  readonly kind: 'input' | 'messages' | 'silence' | 'compound' | 'idle' | 'mixed';
  /** The earliest round that changes. Inputs belong to round 0. */
  readonly round: number;
  /** False if the messages are restored instead of lost. */
  readonly isForwards: boolean;
  /** The sender, or the process whose input changes. It is −1 for `idle` and `mixed`. */
  readonly process: number;
  readonly receivers: readonly number[];
  /** If there are several senders, what happens to the messages of each. */
  readonly senders?: readonly Effect[] | undefined;
}

const MIXED: Effect = { kind: 'mixed', round: 0, isForwards: true, process: -1, receivers: [] };

/** The maximum number of senders in one effect, because a row's heading must name them all. */
const MAX_SENDERS = 3;

export function effectOf(model: Model, first: Execution, last: Execution): Effect {
  const relaxed: Model =
    model.failures === 'one-per-round' ? { ...model, failures: 'crash' } : model;
  const comparison = compare(
    relaxed,
    canonical(first, model.rounds),
    canonical(last, model.rounds),
  );
  const changes = linkChanges(comparison).filter((it) => it.kind !== 'fault');
  if (changes.length === 0) return { ...MIXED, kind: 'idle' };
  if (changes.some((it) => it.kind === 'input'))
    return changes.length > 1 ? MIXED : { ...MIXED, kind: 'input', process: changes[0]!.process };
  const messages = changes.flatMap((it) => ('messages' in it ? it.messages : []));
  const senders = [...groupBy(messages, (it) => it.from).values()]
    .map((sent) => senderEffect(sent, comparison))
    .sort((a, b) => a.round - b.round);
  const main = senders[0]!;
  const hasDirection = senders.every(
    (it) => it.round > main.round || it.isForwards === main.isForwards,
  );
  if (senders.length > MAX_SENDERS || senders.includes(MIXED) || !hasDirection) return MIXED;
  return senders.length === 1 ? main : { ...main, kind: 'compound', senders };
}

function senderEffect(messages: readonly MessageSlot[], comparison: Comparison): Effect {
  const wereHeard = messages.map((it) => comparison.first.pattern.hears(it.to, it.from, it.round));
  if (new Set(wereHeard).size > 1) return MIXED;
  const round = Math.min(...messages.map((it) => it.round));
  const receivers = messages.map((it) => it.to);
  const effect = { round, isForwards: wereHeard[0]!, process: messages[0]!.from, receivers };
  if (messages.length > 1 && isSilent(effect, comparison)) return { ...effect, kind: 'silence' };
  const earliest = messages.filter((it) => it.round === round).map((it) => it.to);
  if (earliest.length === messages.length) return { ...effect, kind: 'messages' };
  const isCrash = isSilent({ ...effect, round: round + 1 }, comparison);
  return isCrash ? { ...effect, receivers: earliest, kind: 'compound' } : MIXED;
}

/**
 * Whether nobody hears the sender from the round on, at the end that loses more. Processes that are
 * faulty at both ends do not count.
 */
function isSilent(
  { process, round, isForwards }: Omit<Effect, 'kind'>,
  comparison: Comparison,
): boolean {
  const { pattern } = isForwards ? comparison.second : comparison.first;
  const ends = [comparison.first.pattern, comparison.second.pattern];
  const correct = comparison.processes.filter(
    (it) => it !== process && ends.some((end) => !end.isFaulty(it)),
  );
  for (let later = round; later <= comparison.model.rounds; later++)
    if (correct.some((receiver) => pattern.hears(receiver, process, later))) return false;
  return true;
}
