import { list } from '../../text/list.js';

/**
 * Replicated logs as tables of servers by slots, one table for each moment. All have the same rows
 * and columns. Nothing here depends on the protocol: it brings its own words.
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
  /** The columns about which a new leader asks. */
  readonly asked: readonly number[];
}

interface SlotRow {
  /** What is said of the server, such as the ballot that it has promised. */
  readonly standing: string;
  /** The server violates a rule that is about no slot. */
  readonly isBroken: boolean;
  readonly cells: readonly SlotCell[];
}

/** A cell that stands for several slots is `executed` without a value, or `omitted`. */
export interface SlotCell {
  readonly kind: 'unknown' | 'omitted' | 'accepted' | 'chosen' | 'executed';
  readonly value?: string | undefined;
  readonly ballot?: string | undefined;
  /** Cells of one ballot have the same number, and with it the same colour. */
  readonly tint?: number | undefined;
  readonly mark?: keyof typeof MARKS | undefined;
}

const MARKS = { new: 'changed', broken: 'violates a rule' } as const;

/** A sample of each look that the tables have, with its meaning. */
export function slotLegend({ tables, words }: SlotTables): readonly [SlotCell, string][] {
  const rows = tables.flatMap((table) => table.rows);
  const cells = rows.flatMap((row) => row.cells);
  const legend: [SlotCell, string][] = [];
  for (const kind of ['accepted', 'chosen', 'executed'] as const) {
    const sample = cells.findLast((it) => it.kind === kind);
    if (sample) legend.push([{ kind, tint: sample.tint }, words[kind]]);
  }
  for (const mark of ['new', 'broken'] as const)
    if (cells.some((it) => it.mark === mark) || (mark === 'broken' && rows.some(isBroken)))
      legend.push([{ kind: 'unknown', mark }, MARKS[mark]]);
  if (cells.some((it) => it.ballot)) legend.push([{ kind: 'omitted' }, `@ ${words.ballot}`]);
  return legend;
}

const isBroken = (row: SlotRow): boolean => row.isBroken;

/** A cell for readers who do not see it. */
export function cellWords({ kind, value, ballot, mark }: SlotCell, words: SlotWords): string {
  const state = { ...words, unknown: 'empty', omitted: 'not shown' }[kind];
  const parts = [value, state, ballot && `${words.ballot} ${ballot}`, mark && MARKS[mark]];
  return parts.filter(Boolean).join(', ');
}

export function describeSlots({ tables, servers, columns, words }: SlotTables): string {
  const rowWords = ({ cells }: SlotRow, server: number): string =>
    `${servers[server]}: ` +
    list(cells.map((it, i) => `${words.slot} ${columns[i]} (${cellWords(it, words)})`));
  return tables.flatMap(({ caption, rows }) => [caption, ...rows.map(rowWords)]).join('. ');
}

/** The tables with other names for the servers. Commands keep theirs. */
export function renameServers(it: SlotTables, rename: (text: string) => string): SlotTables {
  return {
    ...it,
    title: rename(it.title),
    servers: it.servers.map(rename),
    tables: it.tables.map((table) => ({ ...table, caption: rename(table.caption) })),
  };
}
