import { abbreviated } from '../../text/count.js';
import { lines, measure } from '../model/label.js';
import {
  type ChainOutline,
  isOpened,
  linkCount,
  OPENED_NOTE,
  type OutlineEntry,
  outlineEntries,
} from '../model/outline.js';
import { padded, stack } from './arrange.js';
import type { Block, Figure, Item, Point } from './figure.js';
import { box, line, text } from './items.js';
import { legendBlock, MIDDLE } from './legend.js';

export interface OverviewOptions {
  /** The width in pixels (default 900). */
  readonly width?: number | undefined;
  /** The number of lemma levels to draw (default 10). */
  readonly depth?: number | undefined;
}

const MARGIN = 10;
const HEIGHT = 60;
const GAP = 14;
const FONT = 12;
const LINE = 1.5 * FONT;

const MEANINGS = { lemma: 'lemma', link: 'single link', more: 'parts not shown' } as const;

/**
 * Draws a long chain as rows of bars. The first row is the whole chain, and each further row
 * expands one lemma from the row above. Longer parts are wider, but not to scale, because a single
 * link would be invisible next to a million.
 */
export function overview(
  outline: ChainOutline,
  { width = 900, depth = 10 }: OverviewOptions = {},
): Figure {
  const rows = rowsBelow(outline, depth);
  const isDeeper = rows.length === depth && rows.at(-1)?.entries.some(isOpened);
  const notes = [
    `${OPENED_NOTE}; widths are not to scale`,
    ...(isDeeper ? ['deeper levels are not shown'] : []),
  ];
  const whole: BarRow = { entries: [outline], opened: 0 };
  const chart = chartOf([whole, ...rows], width - 2 * MARGIN);
  const roles = new Set([whole, ...rows].flatMap(({ entries }) => entries.map(roleOf)));
  const keys = [...roles].map((it) => ({
    items: [box(MIDDLE, 22, 13, 2, it)],
    words: MEANINGS[it],
  }));
  const zoom = { items: [zoomLine({ x: 2, y: 3 }, { x: 22, y: 13 })], words: 'expanded below' };
  const legend = legendBlock(rows.length > 0 ? [...keys, zoom] : keys, chart.width, FONT - 1);
  const block = stack([chart, legend, ...notes.map(noteBlock)], 6, 'left');
  return {
    title: `${outline.title}: ${linkCount(outline.length)}`,
    description:
      'The chain’s lemmas as rows of bars. Each row expands one bar from the row ' +
      `above. Note: ${notes.join('; ')}.`,
    stroke: 1,
    ...padded(block, MARGIN),
    width,
  };
}

/** The parts of one lemma. The next row shows the parts of entry number `opened`. */
interface BarRow {
  readonly entries: readonly OutlineEntry[];
  readonly opened: number;
}

function rowsBelow(outline: ChainOutline, depth: number): readonly BarRow[] {
  const entries = outlineEntries(outline);
  if (depth === 0 || entries.length === 0) return [];
  const row = { entries, opened: entries.findIndex(isOpened) };
  const next = entries[row.opened];
  return [row, ...(next === undefined ? [] : rowsBelow(next, depth - 1))];
}

function chartOf(rows: readonly BarRow[], width: number): Block {
  const items = rows.flatMap((row, i) => {
    const top = i * (HEIGHT + GAP);
    const edges = edgesOf(row, width);
    const bars = row.entries.flatMap((entry, k) => bar(entry, edges[k]!, edges[k + 1]!, top));
    if (i === rows.length - 1) return bars;
    const [left, right] = [edges[row.opened]!, edges[row.opened + 1]!];
    const [above, below] = [top + HEIGHT, top + HEIGHT + GAP];
    return [
      ...bars,
      zoomLine({ x: left + 2, y: above }, { x: 2, y: below }),
      zoomLine({ x: right - 2, y: above }, { x: width - 2, y: below }),
    ];
  });
  return { width, height: rows.length * (HEIGHT + GAP) - GAP, items };
}

/** A line from the expanded bar to the row that shows its parts. */
function zoomLine(from: Point, to: Point): Item {
  return line(from, to, 'blank', 'muted');
}

/** Where each bar of a row begins, and where the last one ends. */
function edgesOf({ entries }: BarRow, width: number): readonly number[] {
  const weights = entries.map((entry) => weight(entry.length));
  const total = weights.reduce((sum, it) => sum + it, 0);
  const edges = [0];
  for (const it of weights) edges.push(edges.at(-1)! + (width * it) / total);
  return edges;
}

/** Ranges from 6 to 12, so that a single link has room for its name next to a very long part. */
function weight(length: bigint): number {
  return Math.min(12, 5 + String(length).length);
}

function roleOf({ isRest, length }: OutlineEntry): keyof typeof MEANINGS {
  if (isRest) return 'more';
  return length === 1n ? 'link' : 'lemma';
}

function bar(entry: OutlineEntry, left: number, right: number, top: number): readonly Item[] {
  const { title, length } = entry;
  const [at, width] = [{ x: (left + right) / 2, y: top + HEIGHT / 2 }, right - left - 4];
  const names = lines(title, width - 8, FONT).slice(0, 2);
  const words = [...names, linkCount(length)];
  const labels = words.map((it, i) => {
    const y = at.y + (i - (words.length - 1) / 2) * LINE;
    const wordRole = i < names.length ? 'name' : 'round';
    const fitting = measure(it, FONT) < width ? it : abbreviated(length);
    return text({ x: at.x, y }, 'middle', fitting, FONT, wordRole);
  });
  return [box(at, width, HEIGHT, 3, roleOf(entry)), ...labels];
}

function noteBlock(note: string): Block {
  const item = text({ x: 0, y: LINE / 2 }, 'start', note, FONT - 1, 'note');
  return { width: 0, height: LINE, items: [item] };
}
