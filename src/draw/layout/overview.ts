import { abbreviated } from '../../support/text/count.js';
import { lines, measure } from '../model/label.js';
import {
  type ChainOutline,
  linkCount,
  OPENED_NOTE,
  type OutlineEntry,
  type OutlineLevel,
  outlineLevel,
} from '../model/outline.js';
import { padded, stack } from './arrange.js';
import type { Block, Figure, Item, Point } from './figure.js';
import { box, line, text } from './items.js';
import { legendBlock, MIDDLE } from './legend.js';
import { asRows } from './pages.js';

export interface OverviewOptions {
  /** The width in pixels (default 900). */
  readonly width?: number | undefined;
  /** The number of lemma levels to draw (default 10). */
  readonly depth?: number | undefined;
}

const MARGIN = 10;
const GAP = 18;
const FONT = 12;
const LINE = 1.5 * FONT;

/** The expanded bars have a heavy border, so that the eye can follow the recursion. */
const EXPANDED = 'change';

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
  const hasDeeperLevels = (rows.at(-1)?.opened ?? -1) >= 0;
  const notes = [
    `${OPENED_NOTE}; widths are not to scale`,
    ...(hasDeeperLevels ? ['deeper levels are not shown'] : []),
  ];
  const topRow: OutlineLevel = { entries: [outline], opened: 0 };
  const chart = chartOf([topRow, ...rows], width - 2 * MARGIN);
  const collapsed = [topRow, ...rows].flatMap(({ entries, opened }, i) =>
    entries.filter((_, k) => k !== opened || i === rows.length),
  );
  const roles = new Set(collapsed.map(roleOf));
  const keys = [...roles].map((it) => ({
    items: [box(MIDDLE, 22, 13, 2, it)],
    words: MEANINGS[it],
  }));
  const expanded = { items: [box(MIDDLE, 22, 13, 2, EXPANDED)], words: 'lemma expanded below' };
  const legend = legendBlock(rows.length > 0 ? [expanded, ...keys] : keys, chart.width, FONT - 1);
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

/**
 * Each row shows the parts of the entry that is opened in the row above. `opened` is that entry's
 * index, or −1 if no entry has parts.
 */
function rowsBelow(outline: ChainOutline, depth: number): readonly OutlineLevel[] {
  const row = outlineLevel(outline);
  if (depth === 0 || row.entries.length === 0) return [];
  const next = row.entries[row.opened];
  return [row, ...(next === undefined ? [] : rowsBelow(next, depth - 1))];
}

function chartOf(rows: readonly OutlineLevel[], width: number): Block {
  const blocks = rows.map((row, i) => rowBlock(row, width, i + 1 < rows.length));
  // The zoom lines lead from each row into the next.
  return stack(
    asRows(blocks, () => true),
    GAP,
    'left',
  );
}

/** A row of bars, as tall as its longest title needs. The zoom lines extend into the gap below. */
function rowBlock(row: OutlineLevel, width: number, hasNext: boolean): Block {
  const edges = edgesOf(row, width);
  const bars = row.entries.map((entry, k): Bar => {
    const [left, right] = [edges[k]! + 2, edges[k + 1]! - 2];
    const names = titleLines(entry.title, right - left - 8);
    return { entry, left, right, names, isExpanded: hasNext && k === row.opened };
  });
  const height = LINE * (1 + Math.max(...bars.map((it) => it.names.length))) + 8;
  const zoom = bars
    .filter((it) => it.isExpanded)
    .flatMap(({ left, right }) => [
      zoomLine({ x: left, y: height }, { x: 2, y: height + GAP }),
      zoomLine({ x: right, y: height }, { x: width - 2, y: height + GAP }),
    ]);
  return { width, height, items: [...zoom, ...bars.flatMap((it) => barItems(it, height))] };
}

/**
 * Wraps a title into lines, balanced if possible. A round number alone on the last
 * line would look like part of the link count below it.
 */
function titleLines(title: string, width: number): readonly string[] {
  const full = lines(title, width, FONT);
  const balanced = lines(title, Math.min(width, 0.7 * measure(title, FONT)), FONT);
  return balanced.length === full.length ? balanced : full;
}

/** An entry with its horizontal position and the lines of its title. */
interface Bar {
  readonly entry: OutlineEntry;
  readonly left: number;
  readonly right: number;
  readonly names: readonly string[];
  readonly isExpanded: boolean;
}

/** A line from the expanded bar to the row that shows its parts. */
function zoomLine(from: Point, to: Point): Item {
  return line(from, to, 'blank', 'muted');
}

/** Where each bar of a row begins, and where the last one ends. */
function edgesOf({ entries }: OutlineLevel, width: number): readonly number[] {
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

function barItems(bar: Bar, height: number): readonly Item[] {
  const { entry, left, right, names, isExpanded } = bar;
  const { length } = entry;
  const [at, width] = [{ x: (left + right) / 2, y: height / 2 }, right - left];
  const words = [...names, linkCount(length)];
  const labels = words.map((it, i) => {
    const y = at.y + (i - (words.length - 1) / 2) * LINE;
    const wordRole = i < names.length ? 'name' : 'round';
    const fitting = measure(it, FONT) < width ? it : abbreviated(length);
    return text({ x: at.x, y }, 'middle', fitting, FONT, wordRole);
  });
  return [box(at, width, height, 3, isExpanded ? EXPANDED : roleOf(entry)), ...labels];
}

function noteBlock(note: string): Block {
  const item = text({ x: 0, y: LINE / 2 }, 'start', note, FONT - 1, 'note');
  return { width: 0, height: LINE, items: [item] };
}
