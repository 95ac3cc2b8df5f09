import type { Figure, Item, Point, SimpleItem, TextItem } from '../layout/figure.js';
import { COLOURS, type ItemLook, lookName, lookOf } from '../layout/looks.js';
import { decimal } from '../layout/plane.js';
import type { PictureTheme } from './svg-style.js';
import { tex } from './tex.js';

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
export function tikz(
  figure: Figure,
  { standalone = false, scale = 1, within, theme }: TikzOptions = {},
): string {
  const writer = new Writer(figure.stroke, scale);
  const body = figure.items.flatMap((item) => writer.statements(item));
  const frame = `(0,0) rectangle ${point({ x: figure.width, y: figure.height })};`;
  if (theme === 'dark') body.unshift(`\\fill[sameviewpaper] ${frame}`);
  const options = writer.options();
  const colours = Object.entries(COLOURS)
    .filter(([name]) => name === 'paper' || options.includes(`sameview${name}`))
    .map(([name, [light, dark]]) => {
      const digits = (theme === 'dark' ? dark : light).slice(1).toUpperCase();
      return `\\definecolor{sameview${name}}{HTML}{${digits}}`;
    });
  const drawn = [
    `\\begin{tikzpicture}[${options}]`,
    ...colours,
    `\\useasboundingbox ${frame}`,
    ...body,
    '\\end{tikzpicture}%',
  ];
  const picture = within === undefined ? drawn : fitted(drawn, within);
  const lines = standalone
    ? [...PREAMBLE, ...picture, ...POSTAMBLE]
    : ['% needs \\usepackage{tikz} and \\usetikzlibrary{arrows.meta}', ...picture];
  return `${lines.join('\n')}\n`;
}

function fitted(picture: readonly string[], width: string): readonly string[] {
  return [
    '\\begingroup\\setbox0\\hbox{%',
    ...picture,
    `}\\ifdim\\wd0>${width}\\resizebox{${width}}{!}{\\box0}%`,
    '\\else\\leavevmode\\box0\\fi\\endgroup%',
  ];
}

const PREAMBLE = [
  '\\documentclass{article}',
  '\\usepackage{tikz}',
  '\\usetikzlibrary{arrows.meta}',
  '\\begin{document}',
  '\\setbox0\\hbox{%',
];

/** TeX engines name the page size differently. Handling both names avoids needing a package. */
const POSTAMBLE = [
  '}%',
  '\\ifdefined\\pagewidth\\pagewidth=\\wd0\\pageheight=\\ht0' +
    '\\else\\pdfpagewidth=\\wd0\\pdfpageheight=\\ht0\\fi',
  '\\hoffset=-1in\\voffset=-1in\\shipout\\box0',
  '\\end{document}',
];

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
      `x=${size}pt,y=-${size}pt,inner sep=0pt,outer sep=0pt,font=\\fontsize{10}{12}\\selectfont`,
      ...[...this.#styles].map(([name, look]) => `${name}/.style={${look}}`),
    ].join(',\n  ');
  }

  statements(item: Item): readonly string[] {
    if (item.kind !== 'group') return [this.#statement(item)];
    const inner = item.items.flatMap((it) => this.statements(it));
    return inner.length === 0 || (item.at.x === 0 && item.at.y === 0)
      ? inner
      : [`\\begin{scope}[shift={${point(item.at)}}]`, ...inner, '\\end{scope}'];
  }

  #statement(item: SimpleItem): string {
    const style = lookName(item) + (item.kind === 'cross' ? '' : ` ${item.kind}`);
    if (!this.#styles.has(style)) this.#styles.set(style, this.#style(item, lookOf(item)));
    if (item.kind === 'text') return this.#text(item, style);
    if (item.kind === 'line') return `\\draw[${style}] ${point(item.from)} -- ${point(item.to)};`;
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
  #text({ at, anchor, text, size }: TextItem, style: string): string {
    const side = { start: 'mid west', middle: 'mid', end: 'mid east' }[anchor];
    const scale = decimal((size * UNIT * this.scale) / 10);
    const middle = point({ x: at.x, y: at.y + 0.1 * size });
    return `\\node[${style},anchor=${side},scale=${scale}] at ${middle} {${tex(text)}};`;
  }

  #style(item: SimpleItem, { pen, fill, width = 1, dash }: ItemLook): string {
    if (item.kind === 'text') return `text=sameview${fill}`;
    const length = (units: number): string => this.#points(units * this.stroke);
    const head = 4.6 + 2 * width;
    return [
      pen && `draw=sameview${pen},line width=${length(width)}`,
      dash && `dash pattern=on ${length(dash[0])} off ${length(dash[1])}`,
      dash?.[0] === 0 && 'line cap=round',
      item.kind === 'line'
        ? item.head && `-{Triangle[length=${length(head)},width=${length(0.74 * head)}]}`
        : fill && `fill=sameview${fill}`,
    ]
      .filter(Boolean)
      .join();
  }

  #points(units: number): string {
    return `${decimal(units * UNIT * this.scale)}pt`;
  }
}

function point({ x, y }: Point): string {
  return `(${decimal(x)},${decimal(y)})`;
}
