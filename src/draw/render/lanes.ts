import stringWidth from 'fast-string-width';
import { axisOf, isBoxed } from '../layout/diagram/axes/axis-of.js';
import { boxLines } from '../layout/diagram/step-box.js';
import { axisKindOf } from '../model/axis-kind.js';
import { type Arrow, type Diagram, hasCrashAtStart, type Mark } from '../model/diagram.js';
import type { Spot } from '../model/grid.js';

/**
 * The columns of a text diagram, in characters from the start of the process lines. A vertical lane
 * carries one sender's messages in a round. In a run without rounds, it carries one message or one
 * end of a message.
 */
export interface Lanes {
  /** The lane of a spot. In a round, messages stay in their sender's lane. */
  readonly x: (spot: Spot) => number;
  /** Where the columns of the diagram begin, and where the last one ends. */
  readonly edges: readonly number[];
  /** Where the diagram may be split into panels. */
  readonly breaks: readonly number[];
  /** The messages in the order in which they get their tracks. */
  readonly arrows: readonly Arrow[];
  /** Whether a message ends in a lane of its own. Otherwise it stays in its sender's lane. */
  readonly isRouted: (arrow: Arrow) => boolean;
}

/** Returns the lanes for a diagram's time axis. */
export function lanesOf(diagram: Diagram, step: number, toGlyphs: (text: string) => string): Lanes {
  switch (axisKindOf(diagram)) {
    case 'rounds':
    case 'cell':
      return roundLanes(diagram, step, toGlyphs);
    case 'causal':
      return eventLanes(diagram, step);
    case 'timed':
      return timedLanes(diagram, toGlyphs);
  }
}

/** The width of a gap, and the minimum width of a round. */
const [GAP, MIN_ROUND_WIDTH] = [7, 8];

/**
 * Lanes for a diagram with rounds. `step` is the distance between adjacent lanes, which grows to
 * fit the sender's labels as `toGlyphs` prints them.
 */
function roundLanes(diagram: Diagram, step: number, toGlyphs: (text: string) => string): Lanes {
  const widths = senderLabelWidths(diagram, toGlyphs);
  // Decisions before round 1 get a place of their own, to the left of it.
  const initial = diagram.marks.filter(isInitialDecision);
  const edges = [initial.length > 0 ? textWidth(initial) + 2 : 0];
  const lanes = new Map<string, number>();
  const breaks: number[] = [];
  for (const [i, column] of diagram.columns.entries()) {
    const start = edges[i]!;
    const senders = column.kind === 'gap' ? [] : sendersIn(diagram, i);
    // The width of the lanes so far. A round has 2 characters of padding on each side, and a panel
    // may break just before any lane but the first.
    let used = 0;
    breaks.push(i === 0 ? 0 : start);
    for (const row of senders) {
      if (used > 0) breaks.push(start + used + 1);
      lanes.set(`${row} ${i}`, start + 2 + used);
      used += Math.max(step, (widths.get(`${row} ${i}`) ?? 0) + 2);
    }
    const width = column.kind === 'gap' ? GAP : Math.max(MIN_ROUND_WIDTH, used + 4);
    edges.push(start + width + endWidth(diagram, i));
  }
  return {
    x: ({ row, column, side }) =>
      side === 'end'
        ? edges[column + 1]! - 2 - endWidth(diagram, column)
        : (lanes.get(`${row} ${column}`) ?? edges[column]! + 2),
    edges,
    breaks,
    arrows: diagram.arrows,
    isRouted: () => false,
  };
}

/** In a diagram with rounds, every other decision is at the end of its round. */
export function isInitialDecision({ kind, at }: Mark): boolean {
  return kind === 'decide' && at.column === 0 && at.side !== 'end';
}

/** Like `labelWidths`, but counts each message's label only at its sender. */
function senderLabelWidths(diagram: Diagram, toGlyphs: (text: string) => string) {
  const arrows = diagram.arrows.map((it) => ({
    ...it,
    to: it.from,
    label: toGlyphs(it.label ?? ''),
  }));
  return labelWidths({ ...diagram, arrows, marks: [] });
}

/** Space for a decision or a checkpoint name at the end of a round. */
function endWidth({ marks }: Diagram, column: number): number {
  return textWidth(marks.filter((it) => it.at.column === column && !isInitialDecision(it)));
}

function textWidth(marks: readonly Mark[]): number {
  const widths = marks.flatMap(({ text, isWrong }) =>
    text === undefined ? [] : stringWidth(text) + (isWrong ? 2 : 1),
  );
  return Math.max(0, ...widths);
}

/** The rows of the processes that send or crash in a column. Crashes at its start come first. */
function sendersIn(diagram: Diagram, column: number): readonly number[] {
  const { arrows, marks } = diagram;
  const crashes = marks.filter((mark) => mark.kind === 'crash');
  const spots = [...arrows.map((arrow) => arrow.from), ...crashes.map((mark) => mark.at)];
  const rows = spots.filter((spot) => spot.column === column).map((spot) => spot.row);
  const rank = (row: number): number => (hasCrashAtStart(diagram, { row, column }) ? 0 : 1);
  return [...new Set(rows)].sort((a, b) => rank(a) - rank(b) || a - b);
}

/**
 * Lanes for a diagram without rounds, one after the other. A message stays in one lane if nothing
 * comes between its ends.
 */
function eventLanes(diagram: Diagram, step: number): Lanes {
  const x = new Map<string, number>();
  const widths = labelWidths(diagram);
  // A rollback to an initial state needs room for its number.
  const starts = [diagram.rollbacks?.some(({ to }) => to === 'before') ? 4 : 2];
  for (const lane of new LaneOrder(diagram).lanes()) {
    const start = starts.at(-1)!;
    for (const spot of lane) x.set(key(spot), start);
    const widest = Math.max(...lane.map((spot) => widths.get(key(spot)) ?? 0));
    starts.push(start + Math.max(step, widest + 3));
  }
  return {
    x: (spot) => x.get(key(spot)) ?? 0,
    edges: [0, starts.at(-1)!],
    breaks: [0, ...starts.slice(1).map((start) => start - 1)],
    arrows: diagram.arrows,
    isRouted: ({ to, fate }) => to.side === 'middle' && fate === 'received',
  };
}

/**
 * Lanes for a timed diagram: one for each column, to the right of its box. A message that arrives
 * in the next column stays in its lane.
 */
export function timedLanes(diagram: Diagram, toGlyphs: (text: string) => string): Lanes {
  const boxes = diagram.marks.filter((mark) => isBoxed(diagram, mark));
  const widths = new Map(boxes.map((it) => [it.at.column, textBox(it, toGlyphs).width]));
  const direct = diagram.arrows.filter((it) => it.to.column === it.from.column + 1);
  const sharedLaneColumns = new Set(direct.map(({ to }) => to.column));
  const [x, breaks] = [[] as number[], [0]];
  let last = 0;
  for (const column of diagram.columns.keys()) {
    if (!sharedLaneColumns.has(column)) {
      if (last > 0) breaks.push(last + 1);
      last += 2 + (widths.get(column) ?? 0);
    }
    x.push(last);
  }
  return {
    x: ({ column }) => x[column]!,
    edges: [0, last + 1],
    breaks,
    arrows: diagram.arrows.toSorted((a, b) => a.from.column - b.from.column),
    isRouted: ({ to, fate }) => to.side === 'middle' && fate !== 'unseen',
  };
}

/** A box as text: its first half on the process's line, and its second half below. */
export function textBox(
  { kind, text = '' }: Mark,
  toGlyphs: (text: string) => string,
): { readonly lines: readonly string[]; readonly width: number } {
  const halves = boxLines(toGlyphs(text), 2);
  const inner = Math.max(...halves.map((half) => stringWidth(half)));
  const [open, close] = kind === 'decide' ? '[]' : '()';
  const lines = halves.map((it) => open + it + ' '.repeat(inner - stringWidth(it)) + close);
  return { lines, width: inner + 2 };
}

/** The width of the widest label at each spot. */
function labelWidths({ arrows, marks }: Diagram): ReadonlyMap<string, number> {
  const widths = new Map<string, number>();
  const note = (spot: Spot, label = ''): void => {
    widths.set(key(spot), Math.max(widths.get(key(spot)) ?? 0, stringWidth(label)));
  };
  for (const { from, to, label } of arrows) for (const spot of [from, to]) note(spot, label);
  for (const { at, text } of marks) note(at, text);
  return widths;
}

/**
 * Orders the spots of a diagram so that time runs to the right along every line, and no message
 * runs backwards.
 */
class LaneOrder {
  /** For each row, the spots that have no lane yet, in order. */
  readonly #unplaced: Spot[][];
  /** The delivered messages, by the spot at which they are sent, and at which they are received. */
  readonly #sent: ReadonlyMap<string, Arrow>;
  readonly #received: ReadonlyMap<string, Arrow>;
  readonly #placed = new Set<string>();

  constructor(diagram: Diagram) {
    const received = diagram.arrows.filter((arrow) => arrow.fate === 'received');
    this.#unplaced = spotsByRow(diagram);
    this.#sent = new Map(received.map((arrow) => [key(arrow.from), arrow]));
    this.#received = new Map(received.map((arrow) => [key(arrow.to), arrow]));
  }

  /** Yields each lane's spots. A send and its receive share a lane if nothing comes between. */
  *lanes(): Generator<readonly Spot[]> {
    while (this.#unplaced.some((spots) => spots.length > 0)) {
      const spot = this.#take(this.#next());
      const target = this.#sent.get(key(spot))?.to;
      const isNext = target !== undefined && key(this.#unplaced[target.row]![0]) === key(target);
      yield isNext ? [spot, this.#take(target)] : [spot];
    }
  }

  /** The leftmost spot that can have the next lane. */
  #next(): Spot {
    const [next] = this.#unplaced
      .flatMap((spots) => spots.slice(0, 1))
      .filter((spot) => this.#isReady(spot))
      .sort((a, b) => a.column - b.column);
    if (next === undefined) throw new Error('a message is received before it is sent');
    return next;
  }

  /** A message must have been sent before it is received. */
  #isReady(spot: Spot): boolean {
    const arrow = this.#received.get(key(spot));
    return arrow === undefined || this.#placed.has(key(arrow.from));
  }

  #take(spot: Spot): Spot {
    this.#unplaced[spot.row]!.shift();
    this.#placed.add(key(spot));
    return spot;
  }
}

function spotsByRow({ arrows, marks, rows }: Diagram): Spot[][] {
  const spots = [
    ...arrows.flatMap((arrow) =>
      arrow.fate === 'received' ? [arrow.from, arrow.to] : [arrow.from],
    ),
    ...marks.map((mark) => mark.at),
  ];
  const distinct = [...new Map(spots.map((spot) => [key(spot), spot])).values()];
  return rows.map((_, row) =>
    distinct.filter((spot) => spot.row === row).sort((a, b) => a.column - b.column),
  );
}

function key(spot: Spot | undefined): string {
  return spot === undefined ? '' : `${spot.row} ${spot.column}`;
}

/**
 * The rows of a text diagram. Between two process lines are tracks, along which messages run from
 * the sender's lane to the receiver's. There are enough tracks to keep messages from overlapping,
 * plus one for labels. A message uses a track next to its receiver. Boxes and the numbers of
 * rollbacks need an extra row below each line.
 */
export class Tracks {
  readonly #trackOf = new Map<number, number>();
  /** For each gap between two lines: where the last message on each track ends. */
  readonly #ends: readonly number[][];
  readonly #lineYs: readonly number[];
  /** The number of extra rows below each line. */
  readonly #below: number;

  constructor(diagram: Diagram, lanes: Lanes) {
    const { rows, rollbacks } = diagram;
    const { arrows, isRouted } = lanes;
    this.#below = axisOf(diagram).hasBoxes || rollbacks?.length ? 1 : 0;
    this.#ends = rows.map(() => []);
    for (const arrow of arrows) {
      if (!isRouted(arrow)) continue;
      const [from, to] = [lanes.x(arrow.from), lanes.x(arrow.to)];
      if (from !== to) this.#trackOf.set(arrow.message, this.#take(gapOf(arrow), from, to));
    }
    const labelRows = arrows.some((arrow) => arrow.label !== undefined) ? 1 : 0;
    const heights = this.#ends.map(({ length }) => (length === 0 ? 1 : length + labelRows));
    const lines = [0];
    for (const height of heights) lines.push(lines.at(-1)! + 1 + this.#below + height);
    this.#lineYs = lines;
  }

  /** The y coordinate of a process's line. */
  line(row: number): number {
    return this.#lineYs[row]!;
  }

  /** Where a message changes lanes. */
  track(arrow: Arrow): number {
    return this.line(gapOf(arrow)) + 1 + this.#below + (this.#trackOf.get(arrow.message) ?? 0);
  }

  /**
   * Takes the first free track. Messages are processed in sending order, so a track is free once
   * its last message has arrived.
   */
  #take(gap: number, from: number, to: number): number {
    const ends = this.#ends[gap]!;
    const free = ends.findIndex((end) => end < from);
    const track = free < 0 ? ends.length : free;
    ends[track] = to;
    return track;
  }
}

/** The row above the gap in which a message changes lanes. */
function gapOf({ from, to }: Arrow): number {
  return from.row < to.row ? to.row - 1 : to.row;
}
