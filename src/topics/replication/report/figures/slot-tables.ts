import { list } from '../../../../support/text/list.js';

/**
 * Replicated logs as server-by-slot tables, one per point in time. All tables have the same rows
 * and columns. Nothing here depends on the protocol, which supplies its own terms.
 */
export interface SlotTables {
  readonly kind: 'slot-tables';
  readonly title: string;
  readonly words: SlotWords;
  readonly servers: readonly string[];
  readonly columns: readonly string[];
  readonly tables: readonly SlotTable[];
}

/** What a protocol calls a slot, a ballot, and the states of a command. */
export type SlotWords = Readonly<
  Record<'slot' | 'ballot' | 'accepted' | 'chosen' | 'executed', string>
>;

export interface SlotTable {
  readonly caption: string;
  readonly rows: readonly SlotRow[];
  /** The columns that a new leader asks about. */
  readonly asked: readonly number[];
}

interface SlotRow {
  /** The server's status, such as the ballot that it has promised. */
  readonly standing: string;
  /** The server violates a rule that does not concern a particular slot. */
  readonly isBroken: boolean;
  readonly cells: readonly SlotCell[];
}

/** A cell that represents several slots is either `executed` without a value, or `omitted`. */
export interface SlotCell {
  readonly kind: 'unknown' | 'omitted' | 'accepted' | 'chosen' | 'executed';
  readonly value?: string | undefined;
  readonly ballot?: string | undefined;
  /** Cells of the same ballot have the same number, and therefore the same colour. */
  readonly tint?: number | undefined;
  readonly mark?: keyof typeof MARKS | undefined;
}

const MARKS = { new: 'changed', broken: 'violates a rule' } as const;

/** A sample of each cell style in the tables, with its meaning. */
export function slotLegend({ tables, words }: SlotTables): readonly [SlotCell, string][] {
  const rows = tables.flatMap((table) => table.rows);
  const cells = rows.flatMap((row) => row.cells);
  const hasBrokenRow = rows.some((row) => row.isBroken);
  const legend: [SlotCell, string][] = [];
  for (const kind of ['accepted', 'chosen', 'executed'] as const) {
    const sample = cells.findLast((it) => it.kind === kind);
    if (sample) legend.push([{ kind, tint: sample.tint }, words[kind]]);
  }
  for (const mark of ['new', 'broken'] as const)
    if (cells.some((it) => it.mark === mark) || (mark === 'broken' && hasBrokenRow))
      legend.push([{ kind: 'unknown', mark }, MARKS[mark]]);
  if (cells.some((it) => it.ballot)) legend.push([{ kind: 'omitted' }, `@ ${words.ballot}`]);
  return legend;
}

/** Describes a cell for readers who cannot see it. */
export function cellText({ kind, value, ballot, mark }: SlotCell, words: SlotWords): string {
  const state = { ...words, unknown: 'empty', omitted: 'not shown' }[kind];
  const parts = [value, state, ballot && `${words.ballot} ${ballot}`, mark && MARKS[mark]];
  return parts.filter(Boolean).join(', ');
}

export function describeSlots({ tables, servers, columns, words }: SlotTables): string {
  const rowWords = ({ cells }: SlotRow, server: number): string =>
    `${servers[server]}: ` +
    list(cells.map((it, i) => `${words.slot} ${columns[i]} (${cellText(it, words)})`));
  return tables.flatMap(({ caption, rows }) => [caption, ...rows.map(rowWords)]).join('. ');
}
