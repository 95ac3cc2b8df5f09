import stringWidth from 'fast-string-width';
import type { Spot } from '../layout/grid.js';
import type { Arrow, Diagram } from '../model/diagram.js';

/**
 * The columns of a text picture, in characters from where the lines of the processes begin. A
 * vertical lane carries the messages of one sender in a round. In a run without rounds it carries
 * one message, or one end of it.
 */
export interface Lanes {
  /** The lane of a spot; the messages of a round stay in the lane of their sender. */
  readonly x: (spot: Spot) => number;
  /** Where the columns of the diagram begin, and where the last one ends. */
  readonly edges: readonly number[];
  /** Where the picture may be broken into panels. */
  readonly breaks: readonly number[];
}

/** A gap, and the narrowest round. */
const [GAP, NARROWEST] = [7, 8];

/** Lanes for a diagram in rounds; `step` is the distance between two. */
export function roundLanes(diagram: Diagram, step: number): Lanes {
  const edges = [0];
  const lanes = new Map<string, number>();
  const breaks: number[] = [];
  for (const [i, column] of diagram.columns.entries()) {
    const start = edges[i]!;
    const senders = column.kind === 'gap' ? [] : sendersIn(diagram, i);
    const width = column.kind === 'gap' ? GAP : Math.max(NARROWEST, senders.length * step + 4);
    for (const [k, row] of senders.entries()) lanes.set(`${row} ${i}`, start + 2 + k * step);
    breaks.push(start, ...senders.map((_, k) => start + k * step + 1).slice(1));
    edges.push(start + width + endWidth(diagram, i));
  }
  return {
    x: ({ row, column, side }) =>
      side === 'end'
        ? edges[column + 1]! - 2 - endWidth(diagram, column)
        : (lanes.get(`${row} ${column}`) ?? edges[column]! + 2),
    edges,
    breaks,
  };
}

/** Room for a decision, or for the name of a checkpoint, at the end of a round. */
function endWidth({ marks }: Diagram, column: number): number {
  const texts = marks.flatMap((mark) =>
    mark.at.column === column && mark.text !== undefined ? [mark.text] : [],
  );
  return texts.length === 0 ? 0 : Math.max(...texts.map((text) => stringWidth(text))) + 1;
}

/** The rows of the processes that send a message or crash in a column. */
function sendersIn({ arrows, marks }: Diagram, column: number): readonly number[] {
  const crashes = marks.filter((mark) => mark.kind === 'crash');
  const spots = [...arrows.map((arrow) => arrow.from), ...crashes.map((mark) => mark.at)];
  const rows = spots.filter((spot) => spot.column === column).map((spot) => spot.row);
  return [...new Set(rows)].sort((a, b) => a - b);
}

/**
 * Lanes for a diagram without rounds, one after the other. A message stays in one lane if nothing
 * comes between its ends.
 */
export function eventLanes(diagram: Diagram, step: number): Lanes {
  const x = new Map<string, number>();
  const widths = labelWidths(diagram);
  const starts = [2];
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
  };
}

/** How wide the widest label at each spot is. */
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
  /** By row: the spots that have no lane yet, in their order. */
  readonly #left: Spot[][];
  readonly #sent: ReadonlyMap<string, Arrow>;
  readonly #received: ReadonlyMap<string, Arrow>;
  readonly #placed = new Set<string>();

  constructor(diagram: Diagram) {
    const received = diagram.arrows.filter((arrow) => arrow.fate === 'received');
    this.#left = spotsByRow(diagram);
    this.#sent = new Map(received.map((arrow) => [key(arrow.from), arrow]));
    this.#received = new Map(received.map((arrow) => [key(arrow.to), arrow]));
  }

  /** Spots that share a lane: a send and the receive event, if nothing comes between them. */
  *lanes(): Generator<readonly Spot[]> {
    while (this.#left.some((spots) => spots.length > 0)) {
      const spot = this.#take(this.#next());
      const target = this.#sent.get(key(spot))?.to;
      const isNext = target !== undefined && key(this.#left[target.row]![0]) === key(target);
      yield isNext ? [spot, this.#take(target)] : [spot];
    }
  }

  /** The leftmost spot that can have the next lane. */
  #next(): Spot {
    const [next] = this.#left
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
    this.#left[spot.row]!.shift();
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
 * The rows of a text picture. Between the lines of two processes there are tracks, on which
 * messages run from their sender's lane to their receiver's: as many as it takes that no message
 * runs over another, and one more for labels. A message uses a track next to its receiver.
 */
export class Tracks {
  readonly #trackOf = new Map<number, number>();
  /** For each gap between two lines: where the last message on each track ends. */
  readonly #ends: readonly number[][];
  readonly #rows: readonly number[];

  constructor({ arrows, rows }: Diagram, lanes: Lanes) {
    this.#ends = rows.map(() => []);
    for (const arrow of arrows) {
      if (arrow.fate !== 'received' || arrow.to.side !== 'middle') continue;
      const [from, to] = [lanes.x(arrow.from), lanes.x(arrow.to)];
      if (from !== to) this.#trackOf.set(arrow.message, this.#take(gapOf(arrow), from, to));
    }
    const label = arrows.some((arrow) => arrow.label !== undefined) ? 1 : 0;
    const heights = this.#ends.map(({ length }) => (length === 0 ? 1 : length + label));
    const lines = [0];
    for (const height of heights) lines.push(lines.at(-1)! + 1 + height);
    this.#rows = lines;
  }

  /** Where the line of a process stands. */
  line(row: number): number {
    return this.#rows[row]!;
  }

  /** Where a message changes lanes. */
  track(arrow: Arrow): number {
    return this.line(gapOf(arrow)) + 1 + (this.#trackOf.get(arrow.message) ?? 0);
  }

  /**
   * The first track that is free. The messages come in the order of their sending, so a track is
   * free when the last message on it has arrived.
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
