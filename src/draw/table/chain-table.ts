import { capitalize } from '../../support/text/capitalize.js';
import { type Picture, type PictureCell, withCaption } from '../model/picture.js';

/**
 * A chain of one round as a table. Each row leads from one failure-free execution to the next, and
 * draws the messages of the one process that loses any.
 */
export interface ChainTable {
  readonly kind: 'chain-table';
  readonly title: string;
  readonly description: string;
  /** The supposition, which goes above the table. */
  readonly lead: string | undefined;
  readonly headings: readonly TableHeading[];
  readonly rows: readonly ChainRow[];
  readonly caption: string | undefined;
  readonly notes: readonly string[];
  /** The same chain for slides and Mermaid, which show it link by link. */
  readonly strip: Picture;
}

/** Words that may give away a blank. The solution's words always determine the room they get. */
export interface TableWords {
  readonly solution: string;
  readonly shown: string;
}

/** What the links between the columns `from` and `to` do, in every row. */
interface TableHeading extends TableWords {
  readonly from: number;
  readonly to: number;
}

export interface ChainRow {
  readonly label: TableWords;
  /** The column of the first cell. It is 0 unless a strip starts in the middle of this row. */
  readonly column: number;
  readonly cells: readonly TableCell[];
  /** The position in `cells` of the execution that has the new input, if an input changes. */
  readonly newInput: number | undefined;
}

export interface TableCell extends PictureCell {
  /** What the execution decides, if the argument needs that here, or that it is a repetition. */
  readonly outcome: (TableWords & { readonly isContradiction: boolean }) | undefined;
}

/** The cells of a row that are side by side. */
export type TableLine = Pick<ChainRow, 'column' | 'cells'>;

/** What a reader needs to know first: the supposition, and what the table leaves out. */
export function openingOf({ lead, notes }: ChainTable): string {
  const sentences = notes.map((it) => `${it.replace(/^[a-z]+(?= )/, capitalize)}.`);
  return [...(lead ? [lead] : []), ...sentences].join(' ');
}

export function columnCount({ rows }: Pick<ChainTable, 'rows'>): number {
  return Math.max(...rows.map(({ column, cells }) => column + cells.length));
}

/**
 * Wraps a row into lines of at most `capacity` cells, which must be at least 2. A line ends right
 * after the change of input, so that this link is never separated from either of its executions.
 */
export function linesOfRow(row: ChainRow, capacity: number): readonly TableLine[] {
  const { column, cells, newInput = cells.length } = row;
  if (column + cells.length <= capacity) return [row];
  const phases =
    cells.length <= capacity ? [cells] : [cells.slice(0, newInput + 1), cells.slice(newInput + 1)];
  return phases.flatMap((phase) => {
    const length = Math.ceil(phase.length / capacity);
    const start = (line: number): number => Math.floor((line * phase.length) / length);
    return Array.from({ length }, (_, i) => ({
      column: 0,
      cells: phase.slice(start(i), start(i + 1)),
    }));
  });
}

/** The witness of the link that leads to a cell, if the cell marks it. */
export function markedWitness({ diagram }: PictureCell): number | undefined {
  return diagram.rows.find((it) => it.isWitness?.[0])?.process;
}

/** Replaces the argument around a table. `false` removes the notes as well. */
export function withTableCaption(table: ChainTable, caption: string | false): ChainTable {
  return {
    ...table,
    lead: undefined,
    caption: caption || undefined,
    notes: caption === false ? [] : table.notes,
    strip: withCaption(table.strip, caption),
  };
}
