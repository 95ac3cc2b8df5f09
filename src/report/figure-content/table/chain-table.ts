import { stripTitle } from '../../../draw/model/picture.js';
import type { ChainTable, TableRow } from '../../../draw/table/chain-table.js';
import { describeTable } from '../../../draw/table/describe-table.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { LazyList, once } from '../../../support/collections/lazy.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import { runToEnd, type Work } from '../../../support/work.js';
import { SKETCH_CAPTION } from '../../chain/status.js';
import { hasBlanks } from '../blanks.js';
import { chainDecisions, supposition } from '../chain-decisions.js';
import { chainPicture, invalidLinkText } from '../chain-picture.js';
import { nameDefinitions } from '../step-titles.js';
import { titleValues } from '../title-values.js';
import { isWordless } from '../wordless.js';
import {
  filledSpans,
  type RowSpan,
  type TurnSpan,
  turnSpans,
  usualCapacity,
} from './chain-rows.js';
import { type ChainStep, chainSteps } from './chain-steps.js';
import {
  drawsAllMessages,
  type PlannedRow,
  type PlannedStep,
  type TableOptions,
  undrawnNotes,
} from './planned-row.js';
import { tableRow } from './table-row.js';

/** The table of any chain, right or wrong. It yields the number of executions drawn so far. */
export function* chainTable(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const { model } = excerpt;
  const { names = DEFAULT_NAMES, blankWitnesses } = options;
  const mistake = invalidLinkText(excerpt, names);
  // The decisions stop at an invalid link, so they would show which blank has no witness.
  const decided = chainDecisions(
    excerpt,
    mistake && blankWitnesses ? { decisions: false } : options,
  );
  const steps = yield* chainSteps(excerpt, decided, options);
  const turns = turnSpans(excerpt);
  const rowOf = (span: RowSpan | TurnSpan): TableRow => {
    const own = rowSteps(steps, span);
    const turn = 'sender' in span && turnOf(span, own, excerpt, options);
    return tableRow({ role: 'stage', steps: own, ...turn }, model, options);
  };
  const rows: TableRow[] = [];
  for (const span of turns ?? filledSpans(excerpt, usualCapacity(model.rounds))) {
    rows.push(rowOf(span));
    yield span.end;
  }
  const narrower = new LazyList(usualCapacity(model.rounds), (capacity) =>
    filledSpans(excerpt, capacity).map(rowOf),
  );
  const shownNames = steps.map((it) => it.askedName ?? it.name);
  const table = {
    title: stripTitle(
      steps.map((it, i) => (it.isNamed && it.name === shownNames[i] ? it.name : undefined)),
    ),
    lead: [
      excerpt.isSketch && SKETCH_CAPTION,
      !hasBlanks(options) && mistake,
      decided.caption && supposition(model),
    ].flatMap((it) => it || []),
    notes: isWordless(options) ? [] : notesOf(excerpt, turns, options),
    rows,
    caption: decided.caption && decided.argument,
  };
  return {
    ...table,
    kind: 'chain-table',
    description: describeTable({ ...table, definitions: nameDefinitions(excerpt, steps, names) }),
    rowsWithin: turns ? undefined : (capacity) => narrower.at(capacity),
    strip: once(() => runToEnd(chainPicture(excerpt, 'strip', options))),
  };
}

const ONE_SENDER = 'a row shows the messages of one sender, and no others are lost';

function notesOf(
  { model, steps }: Excerpt,
  turns: readonly TurnSpan[] | undefined,
  options: TableOptions,
): readonly string[] {
  const values = titleValues(model, steps, options.names);
  const undrawn = undrawnNotes(model, options).map((it) => (turns ? ONE_SENDER : it));
  return [...(values ? [`shown for ${values}`] : []), ...undrawn];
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

/** The label and the sender of a row in a chain of one round. */
function turnOf(
  { column, sender, changed }: TurnSpan,
  steps: readonly PlannedStep[],
  { model }: Excerpt,
  options: TableOptions,
): Partial<PlannedRow> {
  const { names = DEFAULT_NAMES, blankIndices } = options;
  const visible = steps.filter((it) => !blankIndices?.has(it.index));
  const hasAll = drawsAllMessages(model, options);
  const whose = `${processName(names, sender)}’s`;
  const onlySender = hasAll ? '' : `Only ${whose} messages are drawn`;
  const aside = hasAll ? '' : ` (only ${changed === sender ? 'its' : whose} messages are drawn)`;
  const label =
    changed === undefined ? onlySender : `Change ${processName(names, changed)}’s input${aside}`;
  const isSenderSecret = !hasAll && visible.every((it) => isFailureFree(it.execution));
  const neutral = isSenderSecret ? 'No messages are drawn' : onlySender;
  const askedLabel = visible.length === steps.length ? label : neutral;
  return { label, askedLabel, column, senders: [{ from: sender, round: 1 }] };
}
