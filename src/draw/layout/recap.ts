import { stack } from './arrange.js';
import type { Block, Figure, Item, Point, TextItem } from './figure.js';
import type { Room } from './geometry.js';
import { group } from './items.js';
import { moved } from './plane.js';

const GAP = 4;

/** A smaller copy of a drawing would not be recognisable. */
const MIN_SCALE = 0.25;

/**
 * A slide for words that do not fit below their drawing. They keep their size, and the drawing
 * shrinks, because the neighbouring slide shows it in full.
 */
export function recap(drawing: Block, words: Block, height: number): Block {
  const scale = Math.min(1, Math.max(MIN_SCALE, (height - words.height - GAP) / drawing.height));
  // A label that is smaller than the words may not be legible, so the copy leaves it out.
  const minFont = Math.min(...textsIn(words.items).map((it) => it.size));
  const items = scaledItems(drawing.items, scale, minFont);
  const copy = { width: scale * drawing.width, height: scale * drawing.height, items };
  return stack([copy, words], GAP, 'centre');
}

/**
 * Turns each slide that has only a legend or a caption into a `recap` of the nearest drawing. Text
 * that fills its slide, such as a list of definitions, stays as it is.
 */
export function withRecaps(slides: readonly Figure[], room: Room): readonly Figure[] {
  const hasDrawing = ({ items }: Figure): boolean =>
    textsIn(items).some(({ role }) => role !== 'note' && role !== 'caption');
  const height = Math.max(room.height, ...slides.map((it) => it.height));
  return slides.map((slide, i) => {
    if (hasDrawing(slide)) return slide;
    const drawing = slides.slice(0, i).findLast(hasDrawing) ?? slides.find(hasDrawing);
    const joined = drawing && recap(drawing, withoutTopMargin(slide), height);
    return joined && joined.height < height + 1 ? { ...slide, ...joined } : slide;
  });
}

function withoutTopMargin({ width, height, items }: Block): Block {
  const top = Math.min(height, ...textsIn(items).map(({ at, size }) => at.y - size));
  return { width, height: height - top, items: [group(items, { x: 0, y: -top })] };
}

function textsIn(items: readonly Item[]): readonly TextItem[] {
  return items.flatMap((item) => {
    if (item.kind !== 'group') return item.kind === 'text' ? [item] : [];
    return textsIn(item.items).map((it) => ({ ...it, at: moved(it.at, item.at.x, item.at.y) }));
  });
}

function scaledItems(items: readonly Item[], scale: number, minFont: number): readonly Item[] {
  return items
    .map((it) => scaled(it, scale, minFont))
    .filter((it) => it.kind !== 'text' || it.size >= minFont);
}

function scaled(item: Item, scale: number, minFont: number): Item {
  const point = ({ x, y }: Point): Point => ({ x: scale * x, y: scale * y });
  if (item.kind === 'line') return { ...item, from: point(item.from), to: point(item.to) };
  const at = point(item.at);
  switch (item.kind) {
    case 'group':
      return { ...item, at, items: scaledItems(item.items, scale, minFont) };
    case 'text':
      return { ...item, at, size: scale * item.size };
    case 'box': {
      const { width, height, corner } = item;
      return { ...item, at, width: scale * width, height: scale * height, corner: scale * corner };
    }
    default:
      return { ...item, at, radius: scale * item.radius };
  }
}
