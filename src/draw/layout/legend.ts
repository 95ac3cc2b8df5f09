import { omissionLegend } from '../model/describe.js';
import type { Diagram } from '../model/diagram.js';
import { measure } from '../model/label.js';
import { flowedRows, stack } from './arrange.js';
import type { Block, Item } from './figure.js';
import { box, group, line, text } from './items.js';
import { drawnPart, hasCut, isNews, roleOf } from './layout.js';
import { arrow, cross, disc, dot, equality, halo, stub } from './signs.js';

/** The size of a legend symbol. */
export const KEY = { width: 24, height: 16 } as const;

export const MIDDLE = { x: 12, y: 8 };
const LEFT = { x: 1, y: 8 };
const RIGHT = { x: 22, y: 8 };

const SIGNS = {
  message: ['message', arrow(LEFT, RIGHT)],
  control: ['control message', arrow(LEFT, RIGHT, 'plain', 'control')],
  lost: ['lost', ...stub(LEFT, RIGHT, 5)],
  forged: ['forged', arrow(LEFT, RIGHT, 'plain', 'forged')],
  withheld: ['withheld', ...stub(LEFT, RIGHT, 5, 'changed')],
  unseen: ['not received', line(LEFT, RIGHT, 'unseen')],
  crash: ['crash', cross(MIDDLE, 4.5)],
  compute: ['local step', dot(MIDDLE, 3)],
  checkpoint: ['checkpoint', box(MIDDLE, 8, 13, 1, 'checkpoint')],
  decided: ['decision (right)', ...disc(MIDDLE, '', { pill: 6.5, small: 0 })],
  changed: ['differs', line(LEFT, RIGHT, 'process', 'changed')],
  cause: ['causes this step', arrow(LEFT, RIGHT, 'changed')],
  seen: ['seen by', line(LEFT, RIGHT, 'process', 'lit')],
  kept: ['kept', line(LEFT, RIGHT, 'process', 'lit')],
  cut: ['recovery line', line(LEFT, RIGHT, 'cut')],
  same: ['same view', ...equality(MIDDLE, '=', 5)],
  notices: ['notices', ...equality(MIDDLE, '≠', 5)],
} satisfies Record<string, [string, ...Item[]]>;

/** Custom labels for legend symbols. An empty label omits the symbol. */
export type LegendWords = Readonly<Record<string, string>>;

export interface LegendEntry {
  readonly items: readonly Item[];
  readonly words: string;
}

/** The legend entries for the symbols that these diagrams use. */
export function legendOf(diagrams: readonly Diagram[], own: LegendWords = {}): LegendEntry[] {
  const found = new Set(diagrams.flatMap((it) => [...signsIn(drawnPart(it))]));
  const viewers = diagrams.flatMap(({ rows }) => rows.filter((it) => it.emphasis === 'lit'));
  const names = [...new Set(viewers.map((it) => it.name ?? `p${it.process}`))].join(', ');
  const hasLines = diagrams.some(
    (it) => it.arrows.some(isNews) || it.rows.some((it) => it.notices),
  );
  const entries = Object.entries(SIGNS)
    .filter(([name]) => found.has(name) && own[name] !== '')
    .map(([name, [words, ...items]]) => ({
      items: name === 'changed' && !hasLines ? [halo(MIDDLE, 9, 9)] : items,
      words: (own[name] ?? words) + (name === 'seen' ? ` ${names}` : ''),
    }));
  return [...entries, ...omissionLegend(diagrams).map((words) => ({ items: [], words }))];
}

function signsIn(diagram: Diagram): ReadonlySet<string> {
  const { rows, arrows, marks } = diagram;
  const hasViewer = rows.some((it) => it.emphasis === 'lit');
  const isLit = rows.some((it) => it.lit);
  const isRollback =
    !hasViewer &&
    arrows.some((it) => it.changed && it.emphasis !== 'plain' && it.from.side === 'middle');
  const others = {
    [isRollback ? 'cause' : 'changed']:
      arrows.some(isNews) ||
      marks.some((it) => it.changed) ||
      rows.some((it) => it.notices || (it.changed && it.value) || it.omits?.changed),
    [hasViewer ? 'seen' : 'kept']: isLit,
    decided: marks.some((it) => it.kind === 'decide' && it.at.side !== 'middle'),
    cut: hasCut(diagram),
    same: rows.some((it) => it.sign === '='),
    notices: rows.some((it) => it.sign === '≠'),
  };
  return new Set([
    ...arrows.map((it) => it.tampered ?? roleOf(it)),
    ...marks.map((it) => it.kind),
    ...Object.keys(others).filter((name) => others[name]),
  ]);
}

/** A legend in centred lines of at most `width`. */
export function legendBlock(entries: readonly LegendEntry[], width: number, size: number): Block {
  const blocks = entries.map(({ items, words }): Block => {
    const x = items.length === 0 ? 0 : KEY.width + 3;
    const label = text({ x, y: MIDDLE.y }, 'start', words, size, 'note');
    return { width: x + measure(words, size), height: KEY.height, items: [group(items), label] };
  });
  return stack(flowedRows(blocks, width, size / 2), 2, 'centre');
}
