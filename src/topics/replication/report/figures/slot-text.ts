import stringWidth from 'fast-string-width';
import { flow } from '../../../../draw/layout/arrange.js';
import { visible } from '../../../../support/text/escape.js';
import { type SlotCell, type SlotTable, type SlotTables, slotLegend } from './slot-tables.js';

export interface SlotTextOptions {
  /** The width in characters (default 80). */
  readonly width?: number | undefined;
  /** Colours a cell's text. */
  readonly paint?: ((text: string, cell: SlotCell) => string) | undefined;
}

/** Snapshots of a replicated log as captioned server-by-slot tables, followed by a legend. */
export function slotText(all: SlotTables, options: SlotTextOptions = {}): string {
  const line = new RegExp(`\\S.{0,${Math.ceil(options.width ?? 80) - 1}}(?= |$)|\\S+`, 'gu');
  const wrapped = (text: string) => (visible(text).match(line) ?? []).join('\n');
  const tables = all.tables.map((it) => `${wrapped(it.caption)}\n${tableText(all, it, options)}`);
  const keys = slotLegend(all).map(([cell, words]) => {
    const symbol = cell.mark ? SYMBOLS[cell.mark] : cellText({ ...cell, value: 'v' });
    return visible(cell.kind === 'omitted' ? words : `${symbol} ${words}`);
  });
  if (all.tables.some(({ asked }) => asked.length > 0)) keys.push('? asked');
  const sized = keys.map((text) => ({ text, width: stringWidth(text) }));
  const legend = flow(sized, options.width ?? 80, 3).map((row) =>
    row.map((it) => it.text).join('   '),
  );
  return `${[...tables, legend.join('\n')].join('\n')}\n`;
}

/** One table. Columns that do not fit side by side continue below. */
export function tableText(
  { words, servers, columns }: SlotTables,
  { rows, asked }: SlotTable,
  { width = 80, paint = (text) => text }: SlotTextOptions = {},
): string {
  const named = rows.map(({ isBroken }, i) => servers[i] + (isBroken ? SYMBOLS.broken : ''));
  const names = column([words.slot, ...named]);
  const slots = columns.map((name, i) =>
    column(
      [asked.includes(i) ? `${name}?` : name, ...rows.map(({ cells }) => cellText(cells[i]!))],
      (text, line) => (line === 0 ? text : paint(text, rows[line - 1]!.cells[i]!)),
    ),
  );
  const standings = column(['', ...rows.map((it) => it.standing)]);
  const shown = standings.width > 0 || slots.length === 0 ? [...slots, standings] : slots;
  const room = width - names.width - 4;
  const gap = flow(shown, room, 2).length > 1 && flow(shown, room, 1).length === 1 ? 1 : 2;
  const panels = flow(shown, room, gap).map((panel) =>
    names.lines.map(
      (name, i) => `  ${name}  ${panel.map((it) => it.lines[i]).join(' '.repeat(gap))}`,
    ),
  );
  return panels.map((lines) => lines.map((it) => `${it.trimEnd()}\n`).join('')).join('\n');
}

function column(texts: readonly string[], paint = (text: string, _line: number) => text) {
  const shown = texts.map(visible);
  const widths = shown.map((it) => stringWidth(it));
  const width = Math.max(...widths);
  return { width, lines: shown.map((it, i) => paint(it, i) + ' '.repeat(width - widths[i]!)) };
}

const SYMBOLS = { new: '*', broken: '×' } as const;

function cellText({ kind, value, ballot, mark }: SlotCell): string {
  const entry = [value, ballot && `@${ballot}`].filter(Boolean).join(' ');
  const executed = entry ? `[${entry}]✓` : '✓';
  const texts = { unknown: '-', omitted: '…', accepted: entry, chosen: `[${entry}]`, executed };
  return texts[kind] + (mark ? SYMBOLS[mark] : '');
}
