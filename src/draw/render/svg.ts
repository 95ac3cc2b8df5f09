import { escapeXml } from '../../text/escape.js';
import type {
  BoxItem,
  Figure,
  Item,
  LineItem,
  Point,
  SimpleItem,
  TextItem,
} from '../layout/figure.js';
import { box } from '../layout/items.js';
import { lookName, lookOf } from '../layout/looks.js';
import { arrowHead, decimal, moved } from '../layout/plane.js';
import { scriptWidth } from '../model/label.js';
import { labelParts, plainLabel } from '../model/label-parts.js';
import { type PictureTheme, pageLook, style } from './svg-style.js';

export interface SvgOptions {
  /** The scale factor (default 1, at which one unit is one pixel at 96 dpi). */
  readonly scale?: number | undefined;
  /** Default: light. */
  readonly theme?: PictureTheme | undefined;
}

/**
 * Renders a figure as a self-contained SVG document with a title and a description. Identical
 * groups are defined once and reused, because a chain repeats the same few rounds. Ids are content
 * hashes, so several documents can share a page.
 */
export function svg(figure: Figure, options: SvgOptions = {}): string {
  return layeredSvg(figure, options, [], []);
}

/** Like `svg`, with extra style rules, and layers that each get a `<g>` with these attributes. */
export function layeredSvg(
  figure: Figure,
  { scale = 1, theme = 'light' }: SvgOptions,
  layers: readonly { readonly items: readonly Item[]; readonly attributes: string }[],
  rules: readonly string[],
): string {
  const id = fingerprint(figure.title + figure.description);
  const [width, height] = [Math.ceil(figure.width), Math.ceil(figure.height)];
  const background = box({ x: width / 2, y: height / 2 }, width, height, 0, 'paper');
  const writer = new Writer(figure.stroke);
  const [body, ...others] = writer.bodies([
    [background, ...figure.items],
    ...layers.map((it) => it.items),
  ]);
  const sheet = [style([...writer.samples.values()], figure.stroke, theme), ...rules];
  const size = `width="${decimal(width * scale)}" height="${decimal(height * scale)}"`;
  return [
    '<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" role="img" ' +
      `aria-labelledby="t${id} d${id}" ${size} viewBox="0 0 ${width} ${height}">`,
    `<title id="t${id}">${escapeXml(plainLabel(figure.title))}</title>`,
    `<desc id="d${id}">${escapeXml(plainLabel(figure.description))}</desc>`,
    `<style>${sheet.join('\n')}</style>`,
    '<defs>',
    ...writer.definitions(),
    '</defs>',
    ...body!,
    ...others.map((lines, i) => `<g ${layers[i]!.attributes}>${lines.join('')}</g>`),
    '</svg>',
    '',
  ].join('\n');
}

/** Renders items as page elements that use the page's colours. All text is escaped. */
export function elements(items: readonly Item[], stroke = 1, origin = ORIGIN): string {
  const styleOf = (item: SimpleItem) => `class="${lookName(item)}"${pageLook(item, stroke)}`;
  return items
    .map((item) =>
      item.kind === 'group'
        ? elements(item.items, stroke, sum(origin, item.at))
        : element(item, origin, { stroke, styleOf }),
    )
    .join('');
}

/** `styleOf` returns the attributes that style an item. */
interface Pen {
  readonly stroke: number;
  styleOf(item: SimpleItem): string;
}

/** A part of a group: an element rendered in the group's coordinates, or a nested group. */
type Part =
  | { readonly item: SimpleItem; readonly element: string }
  | { readonly group: SharedGroup; readonly at: Point };

interface SharedGroup {
  readonly id: string;
  readonly parts: readonly Part[];
  uses: number;
}

/**
 * Renders items and finds the groups that repeat. Call `bodies` once, before using `samples` or
 * `definitions`, because it collects the styles and counts each group's uses.
 */
class Writer implements Pen {
  /** One sample item for each style written so far. */
  readonly samples = new Map<string, SimpleItem>();
  readonly #groupsByContent = new Map<string, SharedGroup>();
  readonly #groupsByArray = new Map<readonly Item[], SharedGroup>();

  constructor(readonly stroke: number) {}

  styleOf(item: SimpleItem): string {
    const name = lookName(item);
    this.samples.set(item.kind + name, item);
    return `class="${name}"`;
  }

  /** The SVG lines of each layer. Afterwards, `definitions` returns the groups that they use. */
  bodies(layers: readonly (readonly Item[])[]): readonly (readonly string[])[] {
    const all = layers.map((items) => ({ parts: this.#parts(items) }));
    for (const group of [...all, ...this.#groupsByContent.values()])
      for (const part of group.parts) if ('group' in part) part.group.uses++;
    return all.map(({ parts }) => this.#lines(parts, ORIGIN));
  }

  definitions(): readonly string[] {
    const shared = [...this.#groupsByContent.values()].filter(isShared);
    return shared.map(
      (group) => `<g id="${group.id}">${this.#lines(group.parts, ORIGIN).join('')}</g>`,
    );
  }

  #parts(items: readonly Item[]): readonly Part[] {
    return items.flatMap((item): readonly Part[] => {
      if (item.kind !== 'group') return [{ item, element: element(item, ORIGIN, this) }];
      const group = this.#group(item.items);
      return group.parts.length === 0 ? [] : [{ group, at: item.at }];
    });
  }

  /** Identical contents share one group. An array that was seen before needs no comparison. */
  #group(items: readonly Item[]): SharedGroup {
    const known = this.#groupsByArray.get(items) ?? this.#groupOf(this.#parts(items));
    this.#groupsByArray.set(items, known);
    return known;
  }

  #groupOf(parts: readonly Part[]): SharedGroup {
    const content = parts
      .map((part) => ('group' in part ? `{${part.group.id} ${point(part.at)}}` : part.element))
      .join('');
    const known = this.#groupsByContent.get(content);
    if (known) return known;
    const group = { id: `g${fingerprint(content)}`, parts, uses: 0 };
    this.#groupsByContent.set(content, group);
    return group;
  }

  /** A group that is used only once is inlined, in its parent's coordinates. */
  #lines(parts: readonly Part[], at: Point): readonly string[] {
    return parts.flatMap((part) => {
      if (!('group' in part)) return [at === ORIGIN ? part.element : element(part.item, at, this)];
      const { group } = part;
      const inner = at === ORIGIN ? part.at : sum(at, part.at);
      return isShared(group) ? [use(group, inner)] : this.#lines(group.parts, inner);
    });
  }
}

const ORIGIN: Point = { x: 0, y: 0 };

function isShared(group: SharedGroup): boolean {
  return group.uses > 1;
}

function use({ id }: SharedGroup, at: Point): string {
  const [x, y] = [decimal(at.x), decimal(at.y)];
  return `<use href="#${id}"${x === '0' ? '' : ` x="${x}"`}${y === '0' ? '' : ` y="${y}"`}/>`;
}

/** Renders an item with its origin at `origin`. */
function element(item: SimpleItem, origin: Point, pen: Pen): string {
  if (item.kind === 'line') return lineElement(item, origin, pen);
  const look = pen.styleOf(item);
  const at = sum(origin, item.at);
  if (item.kind === 'text') return textElement(item, look, at);
  if (item.kind === 'box') return boxElement(item, look, at);
  if (item.kind === 'cross') return crossElement(look, at, item.radius);
  const [cx, cy, r] = [at.x, at.y, item.radius].map(decimal);
  return `<circle ${look} cx="${cx}" cy="${cy}" r="${r}"/>`;
}

/** The head of a dashed arrow is solid, so it needs a separate path. */
function lineElement(item: LineItem, origin: Point, pen: Pen): string {
  const pathData = (...points: readonly Point[]) =>
    `M${points.map((it) => point(sum(origin, it))).join('L')}`;
  const path = (it: LineItem, d: string) => `<path ${pen.styleOf(it)} d="${d}"/>`;
  if (!item.head) return path(item, pathData(item.from, item.to));
  const corners = arrowHead(item, pen.stroke);
  const [shaft, head] = [pathData(item.from, corners[0]!), `${pathData(...corners)}z`];
  return lookOf(item).dash
    ? path(item, shaft) + path({ ...item, role: 'message' }, head)
    : path(item, shaft + head);
}

function boxElement({ width, height, corner }: BoxItem, look: string, { x, y }: Point): string {
  const at = `x="${decimal(x - width / 2)}" y="${decimal(y - height / 2)}"`;
  const size = `width="${decimal(width)}" height="${decimal(height)}"`;
  return `<rect ${look} ${at} ${size} rx="${decimal(corner)}"/>`;
}

function crossElement(look: string, { x, y }: Point, r: number): string {
  const [left, right, top, bottom] = [x - r, x + r, y - r, y + r].map(decimal);
  return `<path ${look} d="M${left},${top}L${right},${bottom}M${left},${bottom}L${right},${top}"/>`;
}

/**
 * Renderers centre text differently, so the baseline is set explicitly, a third of the font size
 * below the middle.
 */
function textElement(
  { size, anchor, text, role }: TextItem,
  look: string,
  { x, y }: Point,
): string {
  const at = `x="${decimal(x)}" y="${decimal(y + size * 0.34)}"`;
  const end = anchor === 'start' ? '' : ` text-anchor="${anchor}"`;
  const content = role === 'bold' ? escapeXml(plainLabel(text)) : spans(text, size);
  return `<text ${look} ${at} font-size="${decimal(size)}"${end}>${content}</text>`;
}

/** The gap that keeps a superscript clear of its slanted base, at font size 1. */
const KERN = 0.12;

/**
 * Renders a label's parts in sequence: plain text, or a base with a subscript (`below`) and a
 * superscript (`above`), as in α_1^2. Raising or lowering text shifts everything after it, so each
 * part first undoes the previous shift.
 */
function spans(label: string, size: number): string {
  // The current downward shift, and how far right the next span must move, both at font size 1.
  let [baseline, pendingAdvance] = [0, 0];
  const span = (
    content: string,
    font: string,
    newBaseline: number,
    moveLeft = -pendingAdvance,
  ): string => {
    const dy = decimal((newBaseline - baseline) * size);
    [baseline, pendingAdvance] = [newBaseline, 0];
    const attributes = [
      font,
      dy === '0' ? '' : ` dy="${dy}"`,
      moveLeft === 0 ? '' : ` dx="${decimal(-moveLeft * size)}"`,
    ].join('');
    const escaped = escapeXml(content);
    return attributes === '' ? escaped : `<tspan${attributes}>${escaped}</tspan>`;
  };
  const parts = labelParts(label).map((part) => {
    if (part.kind === 'plain') return span(part.text, '', 0);
    const { base, below, above } = part;
    const italic = ' font-style="italic"';
    const slant = /[a-z]/.test(below + above) ? italic : '';
    const small = ` font-size="${decimal(0.75 * size)}"${slant}`;
    // The superscript moves back above the subscript. Later text must clear the wider of the two.
    const [subWidth, superWidth] = [0.7 * scriptWidth(below), 0.7 * scriptWidth(above)];
    const symbol =
      span(base, /[\d)]/.test(base) ? '' : italic, 0) +
      (below && span(below, small, above ? 0.3 : 0.22)) +
      (above && span(above, small, -0.44, subWidth - KERN));
    pendingAdvance = above ? Math.max(0, subWidth - superWidth - KERN) : 0;
    return symbol;
  });
  return parts.join('');
}

function sum(a: Point, b: Point): Point {
  return moved(a, b.x, b.y);
}

function point({ x, y }: Point): string {
  return `${decimal(x)},${decimal(y)}`;
}

/**
 * A short hash of a text. Two different texts collide with probability 2^−52 (FNV-1a twice, after
 * Fowler, Noll and Vo).
 */
export function fingerprint(text: string): string {
  let [low, high] = [0x811c9dc5, 0x01000193];
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    low = Math.imul(low ^ unit, 0x01000193);
    high = Math.imul(high ^ unit ^ (low >>> 15), 0x85ebca6b);
  }
  return (low >>> 0).toString(36) + ((high >>> 0) & 0xfffff).toString(36);
}
