import { MAX_MESSAGES } from '../../../draw/model/diagram.js';
import { defaultZoom, type Viewport, viewportOf } from '../../../draw/model/viewport.js';
import type { TableRow } from '../../../draw/table/table.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { type Comparison, compare } from '../../../similarity/link/comparison.js';
import { whyWitnessIn } from '../../../similarity/link/deadline-witness.js';
import { tellingMessages } from '../../../similarity/link/explain-difference.js';
import { linkReason, messagesOf } from '../../../similarity/link/link-reason.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../similarity/link/reason-sentences.js';
import { whyInvalid } from '../../../similarity/link/why-invalid.js';
import { plural } from '../../../support/text/count.js';
import { processNames } from '../../../support/text/list.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import { hasBlanks, hides } from '../hidden-parts.js';
import { columnsOf, withAllMessages } from './excerpt-table.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

/* Two executions side by side, as a figure of their own, on a slide, or in an animation. */

export type StepPair = readonly [before: PlannedStep, after: PlannedStep];

export const CONNECTED = 'A chain of similar executions connects the two';

/** The words around a pair, and the part of it that is drawn. */
type PairPlan = Omit<PlannedRow, 'role' | 'steps'>;

/** A step of a chain, with the reason why it holds or fails. */
export function linkRow(
  excerpt: Excerpt,
  [before, after]: StepPair,
  plan: PairPlan,
  options: TableOptions,
): TableRow {
  const { model } = excerpt;
  const comparison = compare(model, before.execution, after.execution);
  const hasNews = after.marks !== 'none' && !hides(options, 'validity');
  const steps = [
    { ...before, relation: undefined },
    hasNews ? { ...after, marks: 'news' as const } : after,
  ];
  // A zoom would point at the answer, and a key has the frames of its question.
  const isWhole = hides(options, 'contents') || hasBlanks(options);
  const viewport = isWhole ? undefined : linkViewport(comparison, after, options);
  const columns = viewport ? undefined : columnsOf({ model, steps });
  const remark = hides(options, 'reasons')
    ? undefined
    : linkSentences(comparison, after, options).join(' ');
  return tableRow({ role: 'close-up', steps, viewport, columns, remark, ...plan }, model, options);
}

/** Two executions that are far apart. If neither has a failure, they show all their messages. */
export function endsRow(
  { model }: Excerpt,
  [first, last]: StepPair,
  plan: PairPlan,
  options: TableOptions,
): TableRow {
  const steps = [{ ...first, relation: undefined }, last];
  const isPlain = !hides(options, 'steps') && steps.every((it) => isFailureFree(it.execution));
  const columns = plan.viewport ? undefined : columnsOf({ model, steps });
  return tableRow(
    { role: 'close-up', steps, columns, ...plan },
    model,
    isPlain ? withAllMessages(options) : options,
  );
}

function linkSentences(
  comparison: Comparison,
  { relation, marks }: PlannedStep,
  options: TableOptions,
): readonly string[] {
  const { names = DEFAULT_NAMES } = options;
  const { kind, witness } = relation!;
  if (kind === 'connected') return [`${CONNECTED}.`];
  if (marks === 'none') return ['No chain of similar executions connects the two.'];
  const reason = linkReason(comparison);
  const changes =
    reason.unseen.length > 0 && !reason.isSame
      ? ['Only messages to crashed processes change, so the same messages arrive in both.']
      : changeSentences(reason, names);
  if (kind === 'different')
    return [...changes, `This is not a link, because ${whyInvalid(comparison, witness, names)}.`];
  const same = `${processName(names, witness!)} has the same view in both.`;
  const special = whyWitnessIn(comparison, witness, names);
  // The link may be wrong, and who notices the change would give that away.
  if (hides(options, 'mistakes')) return [...changes, special ?? same];
  const others = comparison.witnesses.filter(
    (it) => it !== witness && !comparison.comparisons[it]!.difference,
  );
  const also =
    others.length > 0
      ? ` So ${plural(others.length, 'does', 'do')} ${processNames(others, names)}.`
      : '';
  return [...changes, ...propagationSentences(reason, names), special ?? same + also];
}

/** The part of a large link that its caption is about. Undefined if all of it is drawn. */
function linkViewport(
  comparison: Comparison,
  { relation }: PlannedStep,
  options: TableOptions,
): Viewport | undefined {
  const { highlight } = options;
  const { model, comparisons } = comparison;
  const zoom = defaultZoom(model);
  const { kind, witness } = relation!;
  const witnesses = witness === undefined ? [] : [witness];
  if (hides(options, 'mistakes')) {
    if (model.n * model.n * model.rounds <= MAX_MESSAGES) return undefined;
    const unjudged = { ...comparison, witnesses: [], comparisons: [] };
    return viewportOf(unjudged, zoom, { highlight, processes: witnesses });
  }
  if (kind === 'connected') {
    return viewportOf(comparison, zoom, { highlight });
  }

  const { changes, news } = linkReason(comparison);
  const told = witness ?? comparisons.findIndex((it) => !it.faulty);
  const spread = kind === 'different' ? tellingMessages(told, comparisons) : news;
  const named = [...spread, ...changes.flatMap(messagesOf)];
  const processes = [
    ...witnesses,
    ...named.flatMap(({ from, to }) => [from, to]),
    ...changes.map(({ process }) => process),
  ];
  const rounds = named.map(({ round }) => round);
  return viewportOf(comparison, zoom, { highlight, processes, rounds });
}
