import type { Figure, Point, SimpleItem, TextItem } from '../layout/figure.js';
import { box } from '../layout/items.js';
import { lookName, lookOf } from '../layout/looks.js';
import { arrowHead, decimal, flattened, moved } from '../layout/plane.js';
import { PLAIN_FONT } from './tex-isolation.js';
import { colourDefinitions, type TikzOptions, texText, UNIT } from './tikz.js';

/*
 * Writes a slide with the quick commands of PGF, the layer below TikZ. TikZ takes milliseconds to
 * parse each node and path, so a long slide show would exceed the time limits of online editors.
 */

/** These must precede the frames, within which a macro cannot have parameters. */
export const PGF_MACROS = String.raw`% needs \usepackage{tikz}
\def\sameviewpt#1{\the\dimexpr#1pt\relax}%
\def\sameviewline(#1,#2)(#3,#4){\pgfpathqmoveto{#1pt}{#2pt}\pgfpathqlineto{#3pt}{#4pt}}%
\def\sameviewhead(#1)(#2)(#3,#4){\sameviewline(#1)(#2)\pgfpathqlineto{#3pt}{#4pt}\pgfpathclose}%
% Rounds the corner (#1,#2), from the offset (#3,#4) to the offset (#5,#6).
\def\sameviewcorner(#1,#2)(#3,#4)(#5,#6){%
  \pgfpathqlineto{\sameviewpt{#1pt+#3}}{\sameviewpt{#2pt+#4}}\pgfpathqcurveto
  {\sameviewpt{#3pt*9/20+#1}}{\sameviewpt{#4pt*9/20+#2}}{\sameviewpt{#5pt*9/20+#1}}%
  {\sameviewpt{#6pt*9/20+#2}}{\sameviewpt{#1pt+#5}}{\sameviewpt{#2pt+#6}}}%
\def\sameviewbox(#1,#2)(#3,#4)#5{\pgfpathqmoveto{\sameviewpt{#1pt+#5}}{#2pt}%
  \sameviewcorner(#3,#2)(-#5,0)(0,#5)\sameviewcorner(#3,#4)(0,-#5)(-#5,0)%
  \sameviewcorner(#1,#4)(#5,0)(0,-#5)\sameviewcorner(#1,#2)(0,#5)(#5,0)\pgfpathclose}%
\def\sameviewtext(#1,#2)#3#4#5{%
  \rlap{\kern#1pt\smash{\raise#2pt\hbox{\makebox[0pt][#3]{\scalebox{#4}{#5}}}}}}%`;

type Shape = Exclude<SimpleItem, TextItem>;

interface PgfOptions extends Pick<TikzOptions, 'scale' | 'theme'> {
  /** Whether the figure goes on top of another one, and so has no background in any theme. */
  readonly isTransparent?: boolean;
}

/** Renders a figure as the contents of a box, with the text on top of the shapes. */
export function pgf(figure: Figure, { scale = 1, theme, isTransparent }: PgfOptions): string {
  const { width, height } = figure;
  const paper = box({ x: width / 2, y: height / 2 }, width, height, 0, 'paper');
  const items = flattened(
    theme === 'dark' && !isTransparent ? [paper, ...figure.items] : figure.items,
  );
  const writer = new Writer(figure, scale * UNIT);
  const body = [
    `${PLAIN_FONT}\\fontsize{10}{12}\\selectfont\\rlap{\\begin{pgfpicture}`,
    ...items.flatMap((it) => (it.kind === 'text' ? [] : writer.shape(it))),
    '\\end{pgfpicture}}',
    ...items.flatMap((it) => (it.kind === 'text' ? writer.text(it) : [])),
    `\\rule{0pt}{${writer.length(height)}pt}\\kern${writer.length(width)}pt`,
  ];
  const lines = [...colourDefinitions(body.join(), theme), ...body];
  return lines.map((line) => `${line}%\n`).join('');
}

/**
 * Writes items as PGF commands. Each item gets a line, which ends in a comment with the name of its
 * look.
 */
class Writer {
  /** The arguments with which each command that sets a style was last called. */
  readonly #settings = new Map<string, string>();

  constructor(
    readonly figure: Figure,
    readonly unit: number,
  ) {}

  shape(item: Shape): string {
    const { pen, fill, width = 1, dash } = lookOf(item);
    const { stroke } = this.figure;
    const pattern = (dash ?? []).map((it) => `{${this.length(it * stroke)}pt}`).join('');
    const style = [
      fill && this.#set('pgfsetfillcolor', `{sameview${fill}}`),
      pen && this.#set('pgfsetstrokecolor', `{sameview${pen}}`),
      pen && this.#set('pgfsetlinewidth', `{${this.length(width * stroke)}pt}`),
      pen && this.#set('pgfsetdash', `{${pattern}}{0pt}`),
      pen && this.#set('pgfset', dash?.[0] === 0 ? 'roundcap' : 'buttcap'),
    ];
    const use = `\\pgfusepathq${fill ? 'fill' : ''}${pen ? 'stroke' : ''}`;
    return `${style.join('')}${this.#path(item)}${use}% ${lookName(item)} ${item.kind}`;
  }

  text(item: TextItem): string {
    const side = { start: 'l', middle: 'c', end: 'r' }[item.anchor];
    const scale = Number(((item.size * this.unit) / 10).toFixed(3));
    const baseline = this.#points(moved(item.at, 0, 0.32 * item.size));
    const colour = this.#set('color', `{sameview${lookOf(item).fill}}`);
    const command = `\\sameviewtext${baseline}${side}{${scale}}{${texText(item)}}`;
    return `${colour}${command}% ${lookName(item)}`;
  }

  length(units: number): string {
    return decimal(units * this.unit);
  }

  #path(item: Shape): string {
    const line = (from: Point, to: Point): string => `\\sameviewline${this.#points(from, to)}`;
    if (item.kind === 'line') {
      if (!item.head) return line(item.from, item.to);
      const head = arrowHead(item, this.figure.stroke);
      // The head of a dashed arrow is solid.
      const solid = lookOf(item).dash
        ? `\\pgfusepathqstroke${this.#set('pgfsetdash', '{}{0pt}')}`
        : '';
      return `${line(item.from, head[0]!)}${solid}\\sameviewhead${this.#points(...head)}`;
    }
    const x = item.kind === 'box' ? item.width / 2 : item.radius;
    const y = item.kind === 'box' ? item.height / 2 : item.radius;
    const rising = [moved(item.at, -x, y), moved(item.at, x, -y)] as const;
    if (item.kind === 'cross')
      return line(...rising) + line(moved(item.at, -x, -y), moved(item.at, x, y));
    // If two corners overlapped after rounding, the outline would get spikes.
    const largest = Math.min(x, y) - 0.03 / this.unit;
    const corner = Math.max(0, Math.min(largest, item.kind === 'box' ? item.corner : x));
    return `\\sameviewbox${this.#points(...rising)}{${this.length(corner)}}`;
  }

  #set(command: string, value: string): string {
    if (this.#settings.get(command) === value) return '';
    this.#settings.set(command, value);
    return `\\${command}${value}`;
  }

  /** Formats points as PGF coordinates. PGF's origin is the lower left corner. */
  #points(...points: readonly Point[]): string {
    const { height } = this.figure;
    return points.map(({ x, y }) => `(${this.length(x)},${this.length(height - y)})`).join('');
  }
}
