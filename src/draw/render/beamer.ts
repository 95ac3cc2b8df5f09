import type { Figure } from '../layout/figure.js';
import type { Room } from '../layout/geometry.js';
import { group } from '../layout/items.js';
import { tex } from './tex.js';
import { type TikzOptions, tikz, UNIT } from './tikz.js';

/** The room below the title of a slide, in units: for 4:3, and for 16:9. */
const NARROW: Room = { width: 409, height: 273 };
const WIDE: Room = { width: 530, height: 273 };

export interface BeamerOptions extends Omit<TikzOptions, 'within'> {
  /** The greatest width: in points, or a length of TeX. Default: that of the slide. */
  readonly width?: number | string | undefined;
}

/**
 * Figures as the overlays of one frame for LaTeX's `beamer`. They are laid out for both shapes of a
 * slide. TeX takes those that suit the document, and scales them to the room that its theme leaves.
 */
export function beamer(
  title: string,
  layOut: (room: Room) => readonly Figure[],
  options: BeamerOptions = {},
): string {
  const { standalone, width } = options;
  const rooms = typeof width === 'number' ? [{ ...NARROW, width: width / UNIT }] : [NARROW, WIDE];
  const [narrow, wide = narrow] = rooms.map((room) => overlays(layOut(room), room, options));
  const frame = [
    '\\begin{frame}',
    `\\frametitle{${tex(title)}}`,
    '\\centering',
    ...(narrow === wide
      ? [narrow]
      : ['\\ifdim\\linewidth<390pt % 4:3', narrow, '\\else % 16:9', wide, '\\fi']),
    '\\end{frame}',
  ];
  const lines = standalone ? [...PREAMBLE, ...frame, '\\end{document}'] : frame;
  return `${lines.join('\n')}\n`;
}

const PREAMBLE = [
  '\\documentclass{beamer}',
  '\\usepackage{tikz}',
  '\\usetikzlibrary{arrows.meta}',
  '\\setbeamertemplate{navigation symbols}{}',
  '\\begin{document}',
];

/** All overlays have one size, so nothing moves between two of them. */
function overlays(figures: readonly Figure[], room: Room, options: BeamerOptions): string {
  const { scale = 1, theme, width: most = '\\linewidth' } = options;
  const width = Math.max(...figures.map((figure) => figure.width));
  const height = Math.max(...figures.map((figure) => figure.height));
  // TeX cannot measure a very large picture.
  const fitting = Math.min(1, room.width / width, room.height / height);
  const length = typeof most === 'number' ? `${most.toFixed(1)}pt` : most;
  return figures
    .map((figure, i) => {
      const items = [group(figure.items, { x: (width - figure.width) / 2, y: 0 })];
      return [
        `\\only<${i + 1}>{\\sbox0{\\resizebox{${length}}{!}{%`,
        `${tikz({ ...figure, width, height, items }, { scale: fitting, theme })}}}%`,
        '\\ifdim\\ht0>0.8\\textheight\\sbox0{\\resizebox{!}{0.8\\textheight}{\\usebox0}}\\fi',
        `\\scalebox{${scale.toFixed(3)}}{\\usebox0}}%`,
      ].join('\n');
    })
    .join('\n');
}
