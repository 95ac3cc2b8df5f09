import { lines, measure, packed } from '../model/label.js';
import { splitLabel } from '../model/label-parts.js';
import type { Block, Item, TextRole } from './figure.js';
import { group, text } from './items.js';

/* Combines blocks, the rectangular parts of a figure, into rows, stacks and paragraphs. */

/** Stacks blocks vertically. */
export function stack(blocks: readonly Block[], gap: number, align: 'left' | 'centre'): Block {
  const width = Math.max(0, ...blocks.map((block) => block.width));
  let y = 0;
  const items = blocks.map((block): Item => {
    const at = { x: align === 'left' ? 0 : (width - block.width) / 2, y };
    y += block.height + gap;
    return group(block.items, at);
  });
  return { width, height: Math.max(0, y - gap), items };
}

/** Arranges blocks in a row, aligned at the bottom. */
export function row(blocks: readonly Block[], gap: number): Block {
  const height = Math.max(0, ...blocks.map((block) => block.height));
  let x = 0;
  const items = blocks.map((block): Item => {
    const at = { x, y: height - block.height };
    x += block.width + gap;
    return group(block.items, at);
  });
  return { width: Math.max(0, x - gap), height, items };
}

/** An empty block. */
export function space(width: number): Block {
  return { width, height: 0, items: [] };
}

/** A block with a margin on all sides. */
export function padded({ width, height, items }: Block, margin: number): Block {
  const inner = group(items, { x: margin, y: margin });
  return { width: width + 2 * margin, height: height + 2 * margin, items: [inner] };
}

/** The rows of `flow`, each as one block. */
export function flowedRows(blocks: readonly Block[], width: number, gap: number): readonly Block[] {
  return flow(blocks, width, gap).map((it) => row(it, gap));
}

/** Wraps blocks into rows of at most `width`. A wider block gets a row of its own. */
export function flow<B extends { readonly width: number }>(
  blocks: readonly B[],
  width: number,
  gap: number,
): readonly (readonly B[])[] {
  const rows: B[][] = [];
  let used = Number.POSITIVE_INFINITY;
  for (const block of blocks) {
    used += gap + block.width;
    if (used > width) {
      rows.push([]);
      used = block.width;
    }
    rows.at(-1)?.push(block);
  }
  return rows;
}

/** Like `flow`, but spreads the blocks evenly over the rows if they then still fit. */
export function evenFlow<B extends { readonly width: number }>(
  blocks: readonly B[],
  width: number,
  gap: number,
): readonly (readonly B[])[] {
  const rows = flow(blocks, width, gap);
  const start = (i: number) => Math.ceil((i * blocks.length) / rows.length);
  const even = rows.map((_, i) => blocks.slice(start(i), start(i + 1)));
  return even.every((it) => flow(it, width, gap).length === 1) ? even : rows;
}

/** Centred text, wrapped to `width`. */
export function textBlock(content: string, width: number, size: number, role: TextRole): Block {
  return centred(lines(content, width, size), size, role);
}

/**
 * Where prose may break, best first: after a sentence, after a colon, or not before a number. The
 * "9." that numbers a step is not a sentence.
 */
const BREAKS = [/(?<=\.)(?<!^\d+\.) /, /(?<=[.:])(?<!^\d+\.) /, / (?!\d)/];

/** Like `textBlock`, but with the best breaks that fit in as few lines. */
export function proseBlock(content: string, width: number, size: number, role: TextRole): Block {
  const fitting = BREAKS.map((at) => packed(splitLabel(content, at), width, size)).filter((all) =>
    all.every((it) => measure(it, size) <= width),
  );
  const best = fitting.find((all) => all.length <= fitting.at(-1)!.length);
  return centred(best ?? lines(content, width, size), size, role);
}

function centred(broken: readonly string[], size: number, role: TextRole): Block {
  const widest = Math.max(...broken.map((it) => measure(it, size)));
  const height = 1.5 * size;
  const items = broken.map((it, i) =>
    text({ x: widest / 2, y: (i + 0.5) * height }, 'middle', it, size, role),
  );
  return { width: widest, height: broken.length * height, items };
}
