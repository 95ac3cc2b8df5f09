import { stripTitle } from '../../../draw/model/picture.js';
import type { ChainTable, TableRow } from '../../../draw/table/chain-table.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { LazyList, once } from '../../../support/collections/lazy.js';
import { count, plural } from '../../../support/text/count.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { SKETCH_CAPTION } from '../../chain/status.js';
import {
  type ChainDecisions,
  chainDecisions,
  linkReading,
  supposition,
} from '../chain-decisions.js';
import { brokenLink, invalidLinkText, isMereList } from '../chain-links.js';
import { hides } from '../hidden-parts.js';
import { nameDefinitions } from '../step-titles.js';
import {
  filledSpans,
  type RowSpan,
  type TurnSpan,
  turnSpans,
  usualCapacity,
} from './chain-rows.js';
import { chainScenes } from './chain-scenes.js';
import { type ChainStep, chainSteps } from './chain-steps.js';
import { columnsOf, excerptTable, isShort, withAllMessages } from './excerpt-table.js';
import {
  drawsAllMessages,
  type PlannedRow,
  type PlannedStep,
  type TableOptions,
} from './planned-row.js';
import { tableRow } from './table-row.js';

/**
 * The table of any chain, right or wrong, or of a list of executions. It yields the number of
 * executions drawn so far.
 */
export function* chainTable(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const { model } = excerpt;
  const { names = DEFAULT_NAMES, blankWitnesses } = options;
  // The decisions stop at an invalid link, so they would show which blank has no witness.
  const decided = chainDecisions(
    excerpt,
    blankWitnesses && brokenLink(excerpt) !== undefined ? { decisions: false } : options,
  );
  const { reasoning, conclusion } = decided;
  const steps = yield* chainSteps(excerpt, decided, options);
  const { rows, rowsWithin } = yield* rowsOf(excerpt, steps, options);
  const title = titleOf(excerpt, steps, decided);
  const sketch = excerpt.isSketch && !hides(options, 'contents') && SKETCH_CAPTION;
  const assumption = reasoning && supposition(model);
  const scenes = once((): ChainTable => {
    const { opening, links, closing } = chainScenes(excerpt, steps, decided, options);
    const rule = opening && !model.problem ? linkReading(model) : reasoning;
    const defined = opening ? nameDefinitions(excerpt, steps, names) : [];
    const lead = present([sketch, assumption, rule, !closing && conclusion, ...defined]);
    const rows = present([opening, ...links, closing]);
    return excerptTable(excerpt, { title, steps, lead, rows }, options);
  });
  const titles = steps.map((it) => it.name);
  const mistake = !hides(options, 'reasons') && invalidLinkText(excerpt, titles, names);
  const lead = present([sketch, assumption, mistake]);
  const caption = reasoning && present([reasoning, conclusion]).join(' ');
  const isChain = steps.length > 1 && steps.slice(1).every((it) => it.relation);
  return {
    ...excerptTable(excerpt, { title, steps, lead, rows, caption }, options),
    rowsWithin,
    scenes: isChain ? scenes : undefined,
  };
}

function present<T>(items: readonly (T | false | undefined)[]): readonly T[] {
  return items.filter((it): it is T => Boolean(it));
}

/** What a whole proof of the plain bound shows, or else which executions the table has. */
function titleOf(
  { model: { problem, rounds }, isSketch }: Excerpt,
  steps: readonly ChainStep[],
  { decisions, contradiction }: ChainDecisions,
): string {
  if (contradiction?.[0] === 0 && decisions[0]?.reason === 'validity' && !problem && !isSketch)
    return `Why ${count(rounds, 'round')} ${plural(rounds, 'is', 'are')} not enough for consensus`;
  return stripTitle(
    steps.map(({ isNamed, name, askedName = name }) =>
      isNamed && name === askedName ? name : undefined,
    ),
  );
}

function* rowsOf(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  requested: TableOptions,
): Work<Pick<ChainTable, 'rows' | 'rowsWithin'>> {
  const { model } = excerpt;
  // These executions have no failing sender to single out, and no stages.
  const isPlain =
    hides(requested, 'contents') ||
    steps.length === 1 ||
    (isMereList(excerpt) && steps.every((it) => isFailureFree(it.execution)));
  const options = isPlain && !hides(requested, 'steps') ? withAllMessages(requested) : requested;
  const isOneRow = isPlain || isShort(model, steps.length);
  const columns = columnsOf(excerpt);
  const rowOf = (span: RowSpan | TurnSpan, i: number, all: readonly RowSpan[]): TableRow => {
    const own = rowSteps(steps, span);
    const [above, below] = [all[i - 1], all[i + 1]].map((it) => it && rowSteps(steps, it));
    const context = 'sender' in span ? turnOf(span, own, excerpt, options) : { above, below };
    return tableRow({ role: 'stage', steps: own, columns, ...context }, model, options);
  };
  const fixed = isOneRow ? [{ start: 0, end: steps.length - 1 }] : turnSpans(excerpt);
  const spans = fixed ?? filledSpans(excerpt, usualCapacity(model.rounds));
  const rows: TableRow[] = [];
  for (const [i, span] of spans.entries()) {
    rows.push(rowOf(span, i, spans));
    yield span.end;
  }
  const narrower = new LazyList(usualCapacity(model.rounds), (capacity) =>
    filledSpans(excerpt, capacity).map(rowOf),
  );
  return { rows, rowsWithin: fixed ? undefined : (capacity) => narrower.at(capacity) };
}

/** A row shows the decision at its end, and wherever the argument turns. */
function rowSteps(all: readonly ChainStep[], span: RowSpan | TurnSpan): readonly PlannedStep[] {
  const steps = all.slice(span.start, span.end + 1);
  const headings = steps.map((it, i) => (i === 0 ? undefined : it.heading));
  return steps.map((step, i): PlannedStep => {
    const heading = headings[i];
    const isJoined = [i - 1, i + 1].some((at) => headings[at]?.together === heading?.together);
    const form = 'sender' in span ? 'anonymous' : isJoined ? 'together' : 'alone';
    const isRepeated = i === 0 && span.start > 0;
    const hasOutcome = !isRepeated && (step.isTurningPoint || i === steps.length - 1);
    return {
      ...step,
      relation: i === 0 ? undefined : step.relation,
      words: heading?.[form],
      outcome: hasOutcome ? step.outcome : undefined,
    };
  });
}

/** The label and the first column of a row in a chain of one round. */
function turnOf(
  { column, sender, changesInput }: TurnSpan,
  steps: readonly PlannedStep[],
  { model }: Excerpt,
  options: TableOptions,
): Partial<PlannedRow> {
  const { names = DEFAULT_NAMES, blankIndices } = options;
  const visible = steps.filter((it) => !blankIndices?.has(it.index));
  const hasAll = drawsAllMessages(model, options);
  const whose = `${processName(names, sender)}’s`;
  const onlySender = hasAll ? '' : `Only ${whose} messages are drawn`;
  const aside = hasAll ? '' : ' (only its messages are drawn)';
  const label = changesInput ? `Change ${whose} input${aside}` : onlySender;
  const isSenderSecret = !hasAll && visible.every((it) => isFailureFree(it.execution));
  const neutral = isSenderSecret ? 'No messages are drawn' : onlySender;
  const askedLabel = visible.length === steps.length ? label : neutral;
  return { label, askedLabel, column };
}
