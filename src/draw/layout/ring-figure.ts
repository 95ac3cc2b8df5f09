import { measure } from '../model/label.js';
import type { Ring, RingNode, RingWindow } from '../model/ring.js';
import { flowedRows, padded, stack, textBlock } from './arrange.js';
import type { Block, Figure, Point, SimpleItem } from './figure.js';
import { box, group, text } from './items.js';
import { asRows } from './pages.js';
import { distance } from './plane.js';
import { arrow } from './symbols.js';

const RING_LEGEND =
  'With a halo: the correct processes, with their inputs. Thickest arrows: Byzantine ' +
  'messages. Thin arrows: the rest of the ring.';

const [MARGIN, NODE, GAP] = [16, 24, 20];

/** Draws the ring once per window, in rows of at most `width`. */
export function ringFigure(ring: Ring, width = 960): Figure {
  const rings = ring.windows.map((it) => windowBlock(ring, it));
  const height = Math.max(...rings.map((it) => it.height));
  const equal = rings.map((it) => ({ ...it, height }));
  const body = stack(asRows(flowedRows(equal, width - 2 * MARGIN, GAP)), GAP, 'centre');
  const all = stack([body, textBlock(RING_LEGEND, body.width, 12, 'note')], 10, 'centre');
  return {
    title: ring.title,
    description: ring.windows.map((it) => `${it.title}. ${it.note}`).join(' '),
    stroke: 1,
    ...padded(all, MARGIN),
  };
}

/** One slide per window, with its text next to the ring and the legend below. */
export function ringSlides(ring: Ring, room: number): readonly Figure[] {
  return ring.windows.map(({ title, note, members }) => {
    const drawing = ringDrawing(ring, members);
    const width = Math.max(130, room - drawing.width);
    const parts = [textBlock(title, width, 14, 'name'), textBlock(note, width, 12, 'caption')];
    const words = stack([{ width, height: 0, items: [] }, ...parts], 8, 'centre');
    const items = [group(drawing.items), group(words.items, { x: drawing.width, y: 0 })];
    const height = Math.max(drawing.height, words.height);
    const body = { width: drawing.width + width, height, items };
    const legend = textBlock(RING_LEGEND, body.width, 12, 'note');
    return { title, description: note, stroke: 1, ...stack([body, legend], 4, 'centre') };
  });
}

function windowBlock(ring: Ring, { title, note, members }: RingWindow): Block {
  const drawing = ringDrawing(ring, members);
  const { width } = drawing;
  return stack(
    [textBlock(title, width, 15, 'name'), drawing, textBlock(note, width, 13, 'caption')],
    4,
    'centre',
  );
}

/** Draws only the ring, with the given nodes highlighted. */
export function ringDrawing({ nodes }: Ring, members: readonly number[]): Block {
  const size = Math.max(NODE, ...nodes.map((it) => measure(it.value, 13) + 10));
  const radius = Math.max(78, 0.5 * size * nodes.length);
  const width = 2 * (radius + size + Math.max(...nodes.map((it) => measure(it.name, 15))));
  const height = 2 * (radius + NODE);
  const points = nodes.map((_, i): Point => {
    const angle = (2 * Math.PI * i) / nodes.length;
    return { x: width / 2 - radius * Math.cos(angle), y: height / 2 - radius * Math.sin(angle) };
  });
  const arrows = nodes.flatMap(({ hears }, to) =>
    hears.map((from) => {
      const ends = arrowEnds(points[from]!, points[to]!, size / 2 + 5);
      if (!members.includes(to)) return arrow(...ends, 'muted');
      return members.includes(from) ? arrow(...ends, 'lit') : arrow(...ends, 'plain', 'forged');
    }),
  );
  const boxes = nodes.flatMap((it, i) =>
    nodeItems(it, points[i]!, size, points[i]!.x < width / 2 - 1, members.includes(i)),
  );
  return { width, height, items: [...boxes, ...arrows] };
}

function nodeItems(
  node: RingNode,
  at: Point,
  size: number,
  isLeft: boolean,
  isLit: boolean,
): SimpleItem[] {
  const emphasis = isLit ? 'lit' : 'muted';
  const beside = { x: at.x + (isLeft ? -1 : 1) * (size / 2 + 9), y: at.y - 6 };
  return [
    ...(isLit ? [box(at, size + 14, NODE + 14, NODE / 2 + 7, 'witness')] : []),
    box(at, size, NODE, NODE / 2, node.isOne ? 'one' : 'value', emphasis),
    text(at, 'middle', node.value, 13, node.isOne ? 'inverse' : 'value'),
    text(beside, isLeft ? 'end' : 'start', node.name, 15, 'process', emphasis),
  ];
}

/** An arrow stops short of its nodes, and is shifted right to leave room for the reverse arrow. */
function arrowEnds(from: Point, to: Point, clearance: number): [Point, Point] {
  const length = distance(from, to);
  const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const along = (way: number): Point => ({
    x: from.x + way * x - 4 * y,
    y: from.y + way * y + 4 * x,
  });
  return [along(clearance), along(length - clearance)];
}
