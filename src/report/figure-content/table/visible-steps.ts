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
import {
  type Broadcast,
  BroadcastSet,
  drawnSenders,
  failingIn,
  type VisibleCell,
} from './drawn-senders.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';

/** An execution of a row, with all that its cell may show about it and its neighbours. */
export interface VisibleStep extends PlannedStep {
  /** How it differs from the previous execution. Undefined if there is none, or either is blank. */
  readonly difference: VisibleDifference | undefined;
  /** The broadcasts that its cell draws, which are the same in the whole row. */
  readonly senders: BroadcastSet;
}

export interface VisibleDifference {
  readonly comparison: Comparison;
  readonly reason: LinkReason;
  /** The messages that are drawn because they pass the news of the change on. */
  readonly news: readonly MessageSlot[];
}

type ComparedStep = Omit<VisibleStep, 'senders'>;

/**
 * Compares the consecutive executions of a row, and chooses the messages that they draw. A blank
 * execution is never compared, so no mark and no choice of messages can give it away.
 */
export function visibleSteps(
  row: PlannedRow,
  model: Model,
  options: TableOptions,
): readonly VisibleStep[] {
  const steps = row.steps.map((step, i) => ({
    ...step,
    difference: differenceBetween(row.steps[i - 1], step, model, options),
  }));

  const cells = steps
    .filter((step) => !isBlank(step.index, options))
    .map((step) => visibleCell(step, row));
  const senders = drawnSenders(cells, plannedSenders(row, model, options));

  return steps.map((step) => ({ ...step, senders }));
}

function differenceBetween(
  before: PlannedStep | undefined,
  step: PlannedStep,
  model: Model,
  options: TableOptions,
): VisibleDifference | undefined {
  if (before === undefined || isBlank(before.index, options) || isBlank(step.index, options)) {
    return undefined;
  }

  const comparison = compare(model, before.execution, step.execution);
  const reason = linkReason(comparison);
  if (!showsNews(step, options)) {
    return { comparison, reason, news: [] };
  }

  const { relation } = step;
  const isWrong = relation?.kind === 'different';
  const news = isWrong ? newsInWrongLink(comparison, relation.witness) : reason.news;
  return { comparison, reason, news };
}

/** A step shows the news if its figure asks for that, or to explain why its link is wrong. */
function showsNews({ relation, marks }: PlannedStep, options: TableOptions): boolean {
  if (marks === 'news') {
    return true;
  }
  return relation?.kind === 'different' && marks !== 'none' && !hides(options, 'validity');
}

/** Returns the messages that tell the link's witness, or every possible one if it names none. */
function newsInWrongLink(
  { comparisons, model }: Comparison,
  witness: number | undefined,
): readonly MessageSlot[] {
  return comparisons
    .filter(({ process }) => witness === undefined || process === witness)
    .filter(({ faulty }) => !faulty || model.problem?.uniform)
    .flatMap(({ process }) => tellingMessages(process, comparisons));
}

/** Describes an execution for `drawnSenders`, with the messages that explain its step. */
function visibleCell(step: ComparedStep, { role, asksSign }: PlannedRow): VisibleCell {
  const { execution, relation, marks, difference } = step;
  const changes = difference?.reason.changes ?? [];
  const news = difference?.news ?? [];
  const isLink = asksSign === true || relation?.kind !== 'connected';

  // Within a chain, a relay is a single arrow. Its sender's other arrows would seem to be new.
  const sources = marks === 'news' ? news : news.filter((message) => !isRelay(message, changes));
  const changed = role === 'close-up' && isLink ? changes.flatMap(messagesOf) : [];
  return { execution, changes, isLink, explained: [...sources, ...changed] };
}

/** Whether a message passes on what its sender has noticed in an earlier round. */
function isRelay(message: MessageSlot, changes: readonly LinkChange[]): boolean {
  return message.round > 1 && !new BroadcastSet(changes.flatMap(messagesOf)).has(message);
}

/** Returns the broadcasts that the row draws even if their senders are silent or do not fail. */
function plannedSenders(
  { steps, senders = [] }: PlannedRow,
  { rounds }: Model,
  options: TableOptions,
): readonly Broadcast[] {
  const visible = steps.filter((step) => !isBlank(step.index, options));
  const failing = new BroadcastSet(visible.flatMap((step) => failingIn(step.execution)));

  // A sender that fails in no visible execution would say who fails in a blank one.
  const planned = hides(options, 'steps') ? senders.filter((it) => failing.has(it)) : senders;

  const hasRoomForAll = steps.length === 1 || (rounds === 1 && failing.all.length === 1);
  return hasRoomForAll ? [...planned, ...failing.all] : planned;
}
