import type { Model } from '../../../kernel/index.js';
import type { MessageSlot } from '../../../model/failures/delivery.js';
import { type Comparison, compare } from '../../../similarity/link/comparison.js';
import { tellingMessages } from '../../../similarity/link/explain-difference.js';
import {
  type LinkChange,
  type LinkReason,
  linkReason,
  messagesOf,
} from '../../../similarity/link/link-reason.js';
import { hides, isBlank } from '../hidden-parts.js';
import { BroadcastSet, drawnSenders, failingIn, type VisibleCell } from './drawn-senders.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';

/*
 * What a row may know about its steps. A blank execution is never compared with its neighbours, so
 * no mark or choice of messages can depend on it.
 */

/** A step between two executions that are both visible. */
interface VisibleStep {
  readonly comparison: Comparison;
  readonly reason: LinkReason;
  /** The messages that are drawn because they reveal the change. */
  readonly news: readonly MessageSlot[];
}

export interface VisibleRow {
  /** The step that leads to each cell. */
  readonly steps: readonly (VisibleStep | undefined)[];
  /** The broadcasts that each cell draws. */
  readonly senders: readonly BroadcastSet[];
}

export function visibleRow(row: PlannedRow, model: Model, options: TableOptions): VisibleRow {
  const steps = row.steps.map((step, i): VisibleStep | undefined => {
    const before = row.steps[i - 1];
    if (!before || isBlank(before.index, options) || isBlank(step.index, options)) return undefined;
    const comparison = compare(model, before.execution, step.execution);
    const reason = linkReason(comparison);
    return { comparison, reason, news: newsOf(step, { comparison, reason }, options) };
  });
  const sendersIn = (neighbour: readonly PlannedStep[] | undefined): readonly BroadcastSet[] =>
    neighbour ? visibleRow({ role: row.role, steps: neighbour }, model, options).senders : [];
  const senders = ownSenders(row, steps, model, options).map((broadcasts, i) => {
    const above = i === 0 ? sendersIn(row.above).slice(-1) : [];
    const below = i === steps.length - 1 ? sendersIn(row.below).slice(0, 1) : [];
    return new BroadcastSet([broadcasts, ...above, ...below].flatMap((it) => it.all));
  });
  return { steps, senders };
}

/**
 * Returns the messages that reveal a change. In a wrong link, the news goes to its witness, or to
 * every correct process if it names none.
 */
function newsOf(
  { relation, marks }: PlannedStep,
  { comparison: { comparisons, model }, reason }: Omit<VisibleStep, 'news'>,
  options: TableOptions,
): readonly MessageSlot[] {
  if (relation?.kind !== 'different') return marks === 'news' ? reason.news : [];
  if (marks !== 'news' && (marks === 'none' || hides(options, 'validity'))) return [];
  const { witness } = relation;
  const told = comparisons.filter(
    ({ process, faulty }) =>
      process === (witness ?? process) && (!faulty || model.problem?.uniform),
  );
  return told.flatMap((it) => tellingMessages(it.process, comparisons));
}

function ownSenders(
  { role, steps, senders = [] }: PlannedRow,
  visible: VisibleRow['steps'],
  { rounds }: Model,
  options: TableOptions,
): readonly BroadcastSet[] {
  const cells = steps.map((step, i): VisibleCell | undefined => {
    if (isBlank(step.index, options)) return undefined;
    const { reason, news = [] } = visible[i] ?? {};
    const changes = reason?.changes ?? [];
    const isLink = step.relation?.kind !== 'connected';
    const compared = role === 'close-up' && isLink ? changes.flatMap(messagesOf) : [];
    // Within a chain, a relay is a single arrow. Its sender's other arrows would seem to be new.
    const sources = step.marks === 'news' ? news : news.filter((it) => !isRelay(it, changes));
    return { execution: step.execution, changes, isLink, explained: [...sources, ...compared] };
  });
  const failing = new BroadcastSet(cells.flatMap((it) => (it ? failingIn(it.execution) : [])));
  // A sender that fails in no visible execution would say who fails in a blank one.
  const known = senders.filter((it) => !hides(options, 'steps') || failing.has(it));
  const hasRoom = steps.length === 1 || (rounds === 1 && failing.all.length === 1);
  return drawnSenders(cells, hasRoom ? [...known, ...failing.all] : known);
}

/** Whether a message passes on what its sender has noticed in an earlier round. */
function isRelay({ from, round }: MessageSlot, changes: readonly LinkChange[]): boolean {
  return (
    round > 1 && !changes.flatMap(messagesOf).some((it) => it.from === from && it.round === round)
  );
}
