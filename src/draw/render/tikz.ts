import { assertCall } from '../../support/input/wrong-call.js';
import type { Figure, Item, LineItem, Point, SimpleItem, TextItem } from '../layout/figure.js';
import { COLOURS, type ColourName, type ItemLook, lookName, lookOf } from '../layout/looks.js';
import { arrowHead, decimal } from '../layout/plane.js';
import { colour, type PictureTheme, paletteFor } from './svg-style.js';
import { tex } from './tex.js';
import {
  NO_AUTOMATIC_STYLES,
  PLAIN_FONT,
  PLAIN_OPTIONS,
  PLAIN_PUNCTUATION,
  RESTORE_PUNCTUATION,
} from './tex-isolation.js';

export interface TikzOptions {
  /** Whether to write a complete, cropped document instead of a `tikzpicture` (default false). */
  readonly standalone?: boolean | undefined;
  /** The scale factor (default 1, at which one unit is 0.75 pt). */
  readonly scale?: number | undefined;
  /** The maximum width as a TeX length, such as `0.8\textwidth`. Wider figures are scaled down. */
  readonly within?: string | undefined;
  /** Defaults to light, as does `auto`. A dark figure includes its own background. */
  readonly theme?: PictureTheme | undefined;
}

/** TeX points per unit. */
export const UNIT = 0.75;

/** Renders a figure as TikZ, typesetting execution and process names as mathematics. */
export function tikz(figure: Figure, options: TikzOptions = {}): string {
  assertCall('toTikz', figure?.items);
  return options.standalone
    ? tikzPages([figure], options)
    : fragment(['\\noindent', ...pictureOf(figure, options)]);
}

/** Renders the parts of a figure as a complete document with a page for each. */
export function tikzPages(parts: readonly Figure[], options: TikzOptions): string {
  const pages = parts.flatMap((it) => croppedPage(pictureOf(it, options)));
  return `${[...PREAMBLE, ...pages, '\\end{document}'].join('\n')}\n`;
}

/**
 * Renders the parts of a figure below each other, so that a page can end between them. The first
 * part stays with the line above it, which is often a heading, unless both might not fit on a page.
 * Within a box, a table cell or a formula, the parts form one column that is as wide as they are.
 */
export function tikzColumn(parts: readonly Figure[], options: TikzOptions): string {
  const { scale = 1, within } = options;
  const length = (units: number): string => `${decimal(units * UNIT * scale)}pt`;
  const [first, ...others] = parts.map((it) => pictureOf(it, options));
  const { width, height } = parts[0]!;
  // Without \relax, TeX would compare \hsize before it has assigned the figure's width to it.
  const narrowed =
    within === undefined ? '' : `\\relax\\ifdim\\hsize>${within}\\hsize=${within}\\fi`;
  return fragment([
    // Without \relax, TeX would test the mode before it has started a table cell.
    '\\relax\\ifnum\\ifhmode\\ifinner1\\else0\\fi\\else\\ifmmode1\\else0\\fi\\fi=1',
    // A table redefines \par so that it does nothing.
    `\\vbox\\bgroup\\let\\par\\endgraf\\hsize=${length(width)}${narrowed}\\else\\par\\bgroup\\fi`,
    `\\ifdim${length(height)}<0.6\\textheight\\penalty10000 \\fi\\noindent`,
    ...first!,
    ...others.flatMap((it) => ['\\par\\parskip=0pt\\nointerlineskip\\noindent', ...it]),
    '\\par\\penalty0\\egroup%',
  ]);
}

function fragment(lines: readonly string[]): string {
  const isolated = [PLAIN_PUNCTUATION, ...lines, RESTORE_PUNCTUATION];
  return `${['% needs \\usepackage{tikz}', ...isolated].join('\n')}\n`;
}

function pictureOf(figure: Figure, { scale = 1, within, theme }: TikzOptions): readonly string[] {
  const writer = new Writer(figure.stroke, scale);
  const body = [...writer.statements(figure.items)];
  const frame = `(0,0) rectangle ${point({ x: figure.width, y: figure.height })};`;
  if (theme === 'dark') body.unshift(`\\fill[sameviewpaper] ${frame}`);
  const options = writer.options();
  const drawn = [
    `\\begingroup${NO_AUTOMATIC_STYLES}%`,
    `\\begin{tikzpicture}[${options}]`,
    PLAIN_FONT,
    ...colourDefinitions(`sameviewpaper ${options}`, paletteFor(figure, theme ?? 'light')),
    `\\useasboundingbox ${frame}`,
    ...body,
    '\\end{tikzpicture}%',
    '\\endgroup%',
  ];
  return within === undefined ? drawn : fitted(drawn, figure.width * UNIT * scale, within);
}

/**
 * Defines the colours that this source uses.
 * @internal
 */
export function colourDefinitions(
  source: string,
  theme: PictureTheme = 'light',
): readonly string[] {
  return (Object.keys(COLOURS) as readonly ColourName[])
    .filter((name) => source.includes(`sameview${name}`))
    .map(
      (name) =>
        `\\definecolor{sameview${name}}{HTML}{${colour(name, theme).slice(1).toUpperCase()}}`,
    );
}

/** @internal */
export function texText(item: TextItem): string {
  if (!lookOf(item).isBold) return tex(item.text);
  // \textbf leaves mathematics as it is, and an answer is mostly the names of processes.
  const bold = `\\textbf{${tex(item.text)}}`;
  return item.role === 'answer' ? `{\\boldmath${bold}}` : bold;
}

/**
 * Makes TeX shrink a picture of this many points if it is wider than `limit`. A picture that fits
 * stays outside a box, because a document class may give each `tikzpicture` a page of its own.
 */
function fitted(picture: readonly string[], points: number, limit: string): readonly string[] {
  const ifTooWide = `\\ifdim${decimal(points)}pt>${limit}`;
  return [
    `${ifTooWide}\\begingroup\\setbox0\\hbox\\bgroup\\fi%`,
    ...picture,
    `${ifTooWide}\\egroup\\resizebox{${limit}}{!}{\\box0}\\endgroup\\fi%`,
  ];
}

const PREAMBLE = ['\\documentclass{article}', '\\usepackage{tikz}', '\\begin{document}'];

/** TeX engines name the page size differently. Handling both names avoids needing a package. */
function croppedPage(picture: readonly string[]): readonly string[] {
  return [
    '\\setbox0\\hbox{%',
    ...picture,
    '}%',
    '\\ifdefined\\pagewidth\\pagewidth=\\wd0\\pageheight=\\ht0' +
      '\\else\\pdfpagewidth=\\wd0\\pdfpageheight=\\ht0\\fi',
    '\\hoffset=-1in\\voffset=-1in\\shipout\\box0',
  ];
}

/** Maximum number of lines in one path, because TikZ slows down on long paths. */
const MAX_LINES = 32;

/** Call `statements` before `options`, which defines the styles that the statements have used. */
class Writer {
  /** A TikZ style for each look used so far. */
  readonly #styles = new Map<string, string>();

  constructor(
    readonly stroke: number,
    readonly scale: number,
  ) {}

  options(): string {
    // Two decimals would make a wide picture a few points wider.
    const size = Number((UNIT * this.scale).toFixed(4));
    return [
      `x=${size}pt,y=-${size}pt,font=\\fontsize{10}{12}\\selectfont`,
      ...PLAIN_OPTIONS,
      ...[...this.#styles].map(([name, look]) => `${name}/.style={${look}}`),
    ].join(',\n  ');
  }

  statements(items: readonly Item[]): readonly string[] {
    return batched(items.flatMap(ungrouped)).flatMap((item) => {
      if (Array.isArray(item)) return this.#lines(item);
      if (item.kind !== 'group') return [this.#statement(item)];
      const inner = this.statements(item.items);
      return inner.length === 0
        ? inner
        : [`\\begin{scope}[shift={${point(item.at)}}]`, ...inner, '\\end{scope}'];
    });
  }

  /** Arrowheads are drawn as triangles, which compile several times faster than TikZ's tips. */
  #lines(lines: readonly LineItem[]): readonly string[] {
    const style = this.#styleName(lines[0]!);
    const joined = (points: readonly Point[]): string => points.map(point).join(' -- ');
    const heads = lines[0]!.head ? lines.map((it) => arrowHead(it, this.stroke)) : [];
    const shafts = lines.map(({ from, to }, i) => joined([from, heads[i]?.[0] ?? to]));
    const triangles = heads.map((corners) => `${joined(corners)} -- cycle`);
    return [
      `\\draw[${style}] ${shafts.join('\n  ')};`,
      ...(heads.length === 0 ? [] : [`\\filldraw[${style},solid] ${triangles.join('\n  ')};`]),
    ];
  }

  /** Also defines the style, if this is its first use. */
  #styleName(item: SimpleItem): string {
    const name = lookName(item) + (item.kind === 'cross' ? '' : ` ${item.kind}`);
    if (!this.#styles.has(name)) this.#styles.set(name, this.#style(item, lookOf(item)));
    return name;
  }

  #statement(item: Exclude<SimpleItem, LineItem>): string {
    const style = this.#styleName(item);
    if (item.kind === 'text') return this.#text(item, style);
    const { x, y } = item.at;
    if (item.kind === 'dot')
      return `\\path[${style}] ${point(item.at)} circle[radius=${decimal(item.radius)}];`;
    const [dx, dy] =
      item.kind === 'box' ? [item.width / 2, item.height / 2] : [item.radius, item.radius];
    const corner = (right: 1 | -1, down: 1 | -1) => point({ x: x + right * dx, y: y + down * dy });
    const [first, last] = [corner(-1, -1), corner(1, 1)];
    return item.kind === 'box'
      ? `\\path[${style},rounded corners=${this.#points(item.corner)}] ${first} rectangle ${last};`
      : `\\draw[${style}] ${first} -- ${last} ${corner(-1, 1)} -- ${corner(1, -1)};`;
  }

  /** Text is scaled from ten points, so its size does not depend on the document. */
  #text(item: TextItem, style: string): string {
    const { at, anchor, size } = item;
    const side = { start: 'mid west', middle: 'mid', end: 'mid east' }[anchor];
    const scale = Number(((size * UNIT * this.scale) / 10).toFixed(3));
    const middle = point({ x: at.x, y: at.y + 0.1 * size });
    return `\\node[${style},anchor=${side},scale=${scale}] at ${middle} {${texText(item)}};`;
  }

  #style(item: SimpleItem, { pen, fill, width = 1, dash }: ItemLook): string {
    if (item.kind === 'text') return `text=sameview${fill}`;
    const length = (units: number): string => this.#points(units * this.stroke);
    return [
      pen && `${item.kind === 'line' ? 'color' : 'draw'}=sameview${pen}`,
      pen && `line width=${length(width)}`,
      dash && `dash pattern=on ${length(dash[0])} off ${length(dash[1])}`,
      dash?.[0] === 0 && 'line cap=round',
      item.kind !== 'line' && fill && `fill=sameview${fill}`,
    ]
      .filter(Boolean)
      .join();
  }

  #points(units: number): string {
    return `${decimal(units * UNIT * this.scale)}pt`;
  }
}

/** Only a group that is shifted needs a scope. */
function ungrouped(item: Item): readonly Item[] {
  const isInPlace = item.kind === 'group' && item.at.x === 0 && item.at.y === 0;
  return isInPlace ? item.items.flatMap(ungrouped) : [item];
}

/** Collects consecutive lines with the same look, so that they can share a path. */
function batched(items: readonly Item[]): readonly (Exclude<Item, LineItem> | LineItem[])[] {
  const batches: (Exclude<Item, LineItem> | LineItem[])[] = [];
  for (const item of items) {
    const last = batches.at(-1);
    if (item.kind !== 'line') batches.push(item);
    else if (Array.isArray(last) && canJoin(last, item)) last.push(item);
    else batches.push([item]);
  }
  return batches;
}

function canJoin(lines: readonly LineItem[], line: LineItem): boolean {
  return lines.length < MAX_LINES && lookName(lines[0]!) === lookName(line);
}

function point({ x, y }: Point): string {
  return `(${decimal(x)},${decimal(y)})`;
}
