import { type Arrow, type Diagram, withoutHidden } from '../../../draw/model/diagram.js';
import {
  type DecisionMarks,
  executionDiagram,
  lastRoundOf,
} from '../../../draw/model/execution-diagram.js';
import type { Model } from '../../../kernel/index.js';
import { CausalPast } from '../../../model/causal-past.js';
import { changesBetween } from '../../../similarity/chain/changes-between.js';
import { compare } from '../../../similarity/link/comparison.js';
import { earlyDecision } from '../../../similarity/link/deadline-witness.js';
import { type LinkMarks, linkMarks, messageNumber } from '../../../similarity/link/link-marks.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { type Broadcast, BroadcastSet } from './drawn-senders.js';
import { drawsAllMessages, type PlannedRow, type TableOptions } from './planned-row.js';
import type { VisibleDifference, VisibleStep } from './visible-steps.js';

/** An execution in its row. */
interface CellPlace {
  readonly row: PlannedRow;
  readonly step: VisibleStep;
  readonly next: VisibleStep | undefined;
  /** The step whose changes the diagram marks, which is `step` or `next`. */
  readonly marked: VisibleStep;
}

/** Draws the execution of a cell. It is sparse if it has only the messages of chosen senders. */
export function cellDiagram(place: CellPlace, model: Model, options: TableOptions): Diagram {
  const { row, step, marked } = place;
  const { highlight } = options;
  const { second: shown, processes } =
    step.difference?.comparison ?? compare(model, step.execution, step.execution);
  const { columns, viewport = { processes, from: 1, to: model.rounds } } = row;

  const rounds = columns?.length ?? viewport.to - viewport.from + 1;
  const isSparse = !drawsAllMessages({ n: viewport.processes.length, rounds }, options);
  const isChosen = (broadcast: Broadcast): boolean => !isSparse || step.senders.has(broadcast);
  const relays = new BroadcastSet(marked.difference?.news ?? []);

  const isMarked = marked.marks !== 'none' && options.marks !== false && !row.asksSign;
  const complete = executionDiagram({
    model,
    shown,
    viewport,
    columns,
    marks: isMarked && marked.difference ? marksOf(marked.difference) : undefined,
    past: highlight === undefined ? undefined : new CausalPast(shown.delivery, highlight),
    // A decision's mark would say who the witness is.
    decisions: options.blankWitnesses ? [] : earlyDecisions(place),
    isDrawn: (from, round) => isChosen({ from, round }) || relays.has({ from, round }),
  });
  const diagram = withoutHidden(complete, options);

  // Of a relay's broadcast, only the arrows that carry the news remain.
  const arrows = diagram.arrows
    .filter((arrow) => arrow.tells || isChosen(broadcastOf(arrow, diagram)))
    .map((arrow): Arrow => (isMissed(arrow, diagram) ? { ...arrow, emphasis: 'plain' } : arrow));
  return {
    ...diagram,
    arrows,
    decision: step.decision,
    isCell: true,
    shortenedValues: shortenedValues(options),
    isSparse,
    hasOneSender: isSparse && hasOneSenderPerRound(diagram),
  };
}

/** Keeps only the lines of a diagram, with a circle for each input. */
export function emptied(diagram: Diagram, { showsInputs }: VisibleStep): Diagram {
  const rows = diagram.rows.map(({ process, value, emphasis }) => ({
    process,
    value: showsInputs ? value : value && '',
    emphasis,
    changed: false,
    lit: undefined,
    crash: undefined,
  }));
  return {
    ...diagram,
    rows,
    arrows: [],
    marks: [],
    decision: undefined,
    hasOneSender: diagram.isSparse,
  };
}

/** Marks what a step changes. If it changes no message, the crash that it moves is marked. */
function marksOf({ reason, comparison, news }: VisibleDifference): LinkMarks {
  const { model, first, second } = comparison;
  const marks = linkMarks(reason, model.n);

  const faults = reason.changes.flatMap((it) => (it.kind === 'fault' ? it.process : []));
  const movedCrashes = changesBetween(first.execution, second.execution).flatMap((it) =>
    it.kind === 'crash' ? it.process : [],
  );
  const newsNumbers = news.map((message) => messageNumber(message, model.n));
  return {
    ...marks,
    faults: new Set(reason.changes.length === 0 ? movedCrashes : faults),
    // The arrows of a process that is silenced or restored say enough.
    silent: new Set(),
    news: new Set(newsNumbers.filter((number) => !marks.messages.has(number))),
  };
}

/** Marks the witnesses of a cell's two links, if they count only because they have decided. */
function earlyDecisions({ step, next }: CellPlace): DecisionMarks {
  const value = step.decision?.value ?? 'v';
  const decisions: DecisionMarks[number][] = [];
  for (const link of [step, next]) {
    const witness = link?.relation?.witness;
    if (link?.difference === undefined || witness === undefined) {
      continue;
    }

    const { model, first, second, comparisons } = link.difference.comparison;
    const compared = comparisons[witness];
    const round = compared && earlyDecision(model, [first.execution, second.execution], compared);
    if (round !== undefined && round < (decisions[witness]?.round ?? Infinity)) {
      decisions[witness] = { value, round };
    }
  }
  return decisions;
}

/** The first letter of a word that has more letters. */
const INITIAL = /^\p{L}(?=\p{L})/u;

/** A disc has room for a value's name of this length. */
const MAX_VALUE_LENGTH = 3;

/**
 * Returns the values' names if the discs show only initials. Words such as "commit" would take half
 * of a cell, so the legend explains their initials.
 */
function shortenedValues({ names, legend, labels }: TableOptions): readonly string[] | undefined {
  const values = names?.values ?? [];
  const initials = new Set(values.flatMap((value) => INITIAL.exec(value)?.[0] ?? []));

  const areTooLong = values.some((value) => value.length > MAX_VALUE_LENGTH);
  const areDistinct = initials.size === values.length;
  const hasLegend = legend !== false && labels !== false;
  return areTooLong && areDistinct && hasLegend ? values : undefined;
}

function broadcastOf({ from }: Arrow, { rows, columns }: Diagram): Broadcast {
  return { from: itemAt(rows, from.row).process, round: lastRoundOf(itemAt(columns, from.column)) };
}

/**
 * Whether the highlighted process misses this message. A view also includes that a message did not
 * arrive, so such a loss is not faded.
 */
function isMissed({ fate, to }: Arrow, { rows }: Diagram): boolean {
  return fate === 'lost' && rows[to.row]?.emphasis === 'lit';
}

function hasOneSenderPerRound({ arrows }: Diagram): boolean {
  const senders = new Map(arrows.map(({ from }) => [from.column, from.row]));
  return arrows.every(({ from }) => senders.get(from.column) === from.row);
}
