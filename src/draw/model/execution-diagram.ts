import type { Model } from '../../kernel/model/model.js';
import type { CausalPast } from '../../model/causal-past.js';
import type { ComparedExecution, Comparison } from '../../similarity/link/comparison.js';
import { type LinkMarks, messageNumber } from '../../similarity/link/link-marks.js';
import {
  type Arrow,
  type Diagram,
  type Emphasis,
  gapNotes,
  isCrashAtStart,
  type Mark,
  type Row,
} from './diagram.js';
import type { Column, Spot } from './grid.js';
import type { Viewport } from './viewport.js';

/**
 * Each process's decision (p0 first) and the round after which it decides, or null if undecided.
 */
export type Decisions = readonly ({ readonly value: number; readonly round: number } | null)[];

/** Like `Decisions`, but a value may be a variable. */
export type DecisionMarks = readonly ({
  readonly value: number | string;
  readonly round: number;
} | null)[];

/** An execution, and how it is drawn. */
export interface ExecutionDrawing {
  readonly model: Model;
  readonly shown: ComparedExecution;
  /**
   * What to mark in a link: the `inputs`, `messages` and `faults` that differ, the messages that
   * pass the change on (`news`), and the processes that notice it but fail before anyone hears of
   * it (`silent`).
   */
  readonly marks?: LinkMarks | undefined;
  /** The causal past to highlight, while the rest is muted. */
  readonly past?: CausalPast | undefined;
  /** The processes to draw, and the rounds `from` to `to` (inclusive). */
  readonly viewport: Viewport;
  /** Replaces the viewport's columns. Nothing may fail in the rounds of their gaps. */
  readonly columns?: readonly Column[] | undefined;
  readonly decisions?: DecisionMarks | undefined;
  /** Whether to draw a process's messages in a round. By default, all are drawn. */
  readonly isDrawn?: ((sender: number, round: number) => boolean) | undefined;
}

/**
 * The space-time diagram of the part of an execution that is in the viewport. Consecutive omitted
 * processes share a line. The result is the diagram of the execution's run, but it is built without
 * the run itself, which can have a million messages.
 */
export function executionDiagram(drawing: ExecutionDrawing): Diagram {
  const builder = new DiagramBuilder(drawing);
  const processes = drawing.viewport.processes;
  return {
    columns: builder.columns,
    rows: builder.rows.map((row) => (typeof row === 'number' ? builder.row(row) : omittedRow(row))),
    arrows: processes.flatMap((process) => builder.arrows(process)),
    marks: processes.flatMap((process) => builder.marks(process)),
    labels: true,
    cut: undefined,
    notes: notesOf(drawing),
  };
}

class DiagramBuilder {
  readonly rows: readonly (number | OmittedProcesses)[];
  readonly columns: readonly Column[];
  /** The column of each round that is drawn. */
  readonly #rounds: ReadonlyMap<number, number>;

  constructor(readonly drawing: ExecutionDrawing) {
    const { model, viewport } = drawing;
    this.rows = rowsOf(model.n, viewport.processes);
    this.columns = drawing.columns ?? columnsOf(model.rounds, viewport);
    this.#rounds = new Map(
      this.columns.flatMap((it, i) => (it.kind === 'round' ? [[it.round, i]] : [])),
    );
  }

  row(process: number): Row {
    const { model, shown, marks, past } = this.drawing;
    const value = shown.execution.inputs[process];
    return {
      process,
      value: String(value),
      changed: marks?.inputs.has(process) ?? false,
      emphasis: this.#emphasis(process === past?.process),
      lit: this.#litUntil(process),
      crash: this.#crashSpot(process),
      ...(crashesAtStart(model, shown, process) && { crashesAtStart: true }),
      omits: this.#omissions(process),
    };
  }

  #crashSpot(process: number): Row['crash'] {
    const crash = this.drawing.shown.crashOf(process);
    if (crash === undefined) return undefined;
    const isBefore = crash.round < this.drawing.viewport.from;
    return isBefore ? 'before' : this.#spot(process, crash.round, 'start');
  }

  #omissions(process: number): Row['omits'] {
    const { shown, marks } = this.drawing;
    const kinds = shown.omitsOf(process);
    const changed = marks?.faults.has(process) ?? false;
    const hides = marks?.silent.has(process) ?? false;
    // A process that no longer fails has no other symbol to mark.
    const isRestored = changed && shown.crashOf(process) === undefined;
    return kinds.length > 0 || isRestored ? { kinds, changed, hides } : undefined;
  }

  /** How much of a process's line belongs to the causal past. */
  #litUntil(process: number): Row['lit'] {
    const { past, viewport } = this.drawing;
    if (past === undefined) return undefined;
    if (past.process === process) return 'end';
    const last = past.lastSend(process);
    if (last < viewport.from) return undefined;
    return last > viewport.to && this.columns.at(-1)?.kind === 'round'
      ? 'end'
      : this.#spot(process, last, 'start');
  }

  /** The messages from a process to the other processes in the viewport. */
  arrows(process: number): readonly Arrow[] {
    const { viewport, shown, isDrawn } = this.drawing;
    const last = Math.min(viewport.to, shown.crashOf(process)?.round ?? viewport.to);
    const arrows: Arrow[] = [];
    for (const round of this.#rounds.keys())
      for (const to of round > last || isDrawn?.(process, round) === false
        ? []
        : viewport.processes)
        if (to !== process) arrows.push(this.#arrow(process, to, round));
    return arrows;
  }

  #arrow(from: number, to: number, round: number): Arrow {
    const { model, shown, marks, past } = this.drawing;
    const fate = fateOf(shown, from, to, round);
    const message = messageNumber({ from, to, round }, model.n);
    return {
      message,
      from: this.#spot(from, round, 'start'),
      to: this.#spot(to, round, 'end'),
      fate,
      omitted: shown.omitted(from, to, round),
      control: false,
      emphasis: this.#emphasis(fate === 'received' && (past?.has(to, round) ?? false)),
      changed: marks?.messages.has(message) ?? false,
      tells: marks?.news.has(message) ?? false,
      label: undefined,
      cut: undefined,
    };
  }

  /** A process's events in the viewport's rounds. */
  marks(process: number): readonly Mark[] {
    const { viewport, shown, past } = this.drawing;
    const crash = shown.crashOf(process)?.round ?? Number.POSITIVE_INFINITY;
    const marks = [...this.#decision(process, 0)];
    for (const round of this.#rounds.keys()) {
      if (round >= crash) break;
      const at = this.#spot(process, round, 'end');
      const emphasis = this.#emphasis(past?.has(process, round) ?? false);
      marks.push({ kind: 'compute', at, text: undefined, emphasis, changed: false });
      marks.push(...this.#decision(process, round));
    }
    if (crash >= viewport.from && crash <= viewport.to) marks.push(this.#crash(process, crash));
    return marks;
  }

  #crash(process: number, round: number): Mark {
    const { marks, past } = this.drawing;
    return {
      kind: 'crash',
      at: this.#spot(process, round, 'start'),
      text: undefined,
      emphasis: this.#emphasis(past?.process === process),
      changed: marks?.faults.has(process) ?? false,
      hides: marks?.silent.has(process) ?? false,
    };
  }

  /** A decision after round 0 is made before the first round. */
  #decision(process: number, round: number): readonly Mark[] {
    const decision = this.drawing.decisions?.[process];
    if (decision?.round !== round) return [];
    const at = this.#spot(process, Math.max(1, round), round === 0 ? 'start' : 'end');
    const text = String(decision.value);
    return [{ kind: 'decide', at, text, emphasis: 'plain', changed: false }];
  }

  #emphasis(isLit: boolean): Emphasis {
    if (this.drawing.past === undefined) return 'plain';
    return isLit ? 'lit' : 'muted';
  }

  #spot(process: number, round: number, side: Spot['side']): Spot {
    const column = this.#rounds.get(round) ?? columnOf(round, this.columns);
    return { row: this.rows.indexOf(process), column, side };
  }
}

/** The rounds in the viewport as columns, with a gap for the rounds before and after them. */
function columnsOf(rounds: number, { from, to }: Viewport): readonly Column[] {
  const columns: Column[] = from > 1 ? [{ kind: 'gap', from: 1, to: from - 1 }] : [];
  for (let round = from; round <= to; round++) columns.push({ kind: 'round', round });
  return to < rounds ? [...columns, { kind: 'gap', from: to + 1, to: rounds }] : columns;
}

/** The column of a round, or of the gap that contains it. */
function columnOf(round: number, columns: readonly Column[]): number {
  return columns.findIndex((column) => lastRoundOf(column) >= round);
}

/** Consecutive processes that are outside the viewport. */
interface OmittedProcesses {
  readonly first: number;
  readonly count: number;
}

function rowsOf(n: number, processes: readonly number[]): readonly (number | OmittedProcesses)[] {
  const rows: (number | OmittedProcesses)[] = [];
  let next = 0;
  for (const process of [...processes, n]) {
    if (process > next) rows.push({ first: next, count: process - next });
    if (process < n) rows.push(process);
    next = process + 1;
  }
  return rows;
}

/** The shared line of omitted processes. It is drawn like that of a process that has crashed. */
function omittedRow({ first, count: omitted }: OmittedProcesses): Row {
  return {
    process: first,
    name: `… ${omitted}`,
    value: undefined,
    changed: false,
    emphasis: 'muted',
    lit: undefined,
    crash: 'before',
  };
}

/** Whether a process crashes, and its cross belongs at the start of that round. */
export function crashesAtStart({ n }: Model, shown: ComparedExecution, process: number): boolean {
  const round = shown.crashOf(process)?.round;
  if (round === undefined) {
    return false;
  }
  return isCrashAtStart(Array.from({ length: n }, (_, to) => fateOf(shown, process, to, round)));
}

/** A message to a process that takes no step in the round is `unseen`, even if it is lost. */
function fateOf(
  { pattern }: ComparedExecution,
  from: number,
  to: number,
  round: number,
): Arrow['fate'] {
  if (!pattern.computes(to, round)) return 'unseen';
  return pattern.reaches(from, to, round) ? 'received' : 'lost';
}

function notesOf({ model, viewport, columns = [] }: ExecutionDrawing): readonly string[] {
  const { processes, from, to } = viewport;
  const hidden = model.n - processes.length;
  const isCut = to - from + 1 < model.rounds;
  return [
    ...(hidden > 0 ? [`${hidden} of ${model.n} processes and their messages are not shown`] : []),
    ...gapNotes(columns),
    ...(isCut ? [`showing rounds ${from} to ${to} of ${model.rounds}`] : []),
  ];
}

/**
 * The diagram rows for one of two executions, annotated with the kernel's findings up to the end of
 * round `until`: when each process can first distinguish them, and whether it is a witness.
 */
export function comparedRows(
  { rows, columns }: Diagram,
  { comparisons, model }: Comparison,
  until = model.rounds,
): readonly Row[] {
  return rows.map((it, row): Row => {
    // A named line represents several processes.
    if (it.name !== undefined) return it;
    const { difference, faulty, witness } = comparisons[it.process]!;
    const sign = faulty || until < model.rounds ? undefined : difference ? '≠' : '=';
    const compared: Row = { ...it, sign, isFaulty: faulty !== undefined && !witness };
    if (difference === undefined || difference.round > until) return compared;
    const column = columnOf(difference.round, columns);
    return {
      ...compared,
      notices: difference.round === 0 ? 'before' : { row, column, side: 'end' },
    };
  });
}

export function lastRoundOf(column: Column): number {
  return column.kind === 'round' ? column.round : column.kind === 'gap' ? column.to : 0;
}
