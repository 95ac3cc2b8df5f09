import { tex } from '../draw/render/tex.js';
import { renderPicture } from '../report/pictures/render.js';
import {
  frameOf,
  type PictureWords,
  partsOf,
  pictureWords,
  type SheetPart,
  type SheetStyle,
} from './sheet-text.js';
import type { Worksheet } from './worksheet.js';

/** The text width in points, which fits both A4 and letter paper. */
const WIDTH = 450;

/** Worksheets as one LaTeX document. It needs texlive-pictures and texlive-latex-base. */
export function latex(sheets: Worksheet | readonly Worksheet[], style: SheetStyle): string {
  const { paper } = style;
  return [
    `\\documentclass[${paper}paper]{article}`,
    `\\usepackage[${paper}paper,textwidth=${WIDTH}pt,textheight=245mm]{geometry}`,
    '\\usepackage{tikz}',
    '\\usetikzlibrary{arrows.meta}',
    '\\setlength{\\parindent}{0pt}\\setlength{\\parskip}{1ex}\\raggedbottom\\sloppy',
    // English hyphenation would split German words and file names incorrectly.
    '\\hyphenpenalty=10000',
    '\\begin{document}',
    ...[sheets].flat().flatMap((sheet) => sheetLines(sheet, style)),
    '\\end{document}',
    '',
  ].join('\n');
}

function sheetLines(sheet: Worksheet, style: SheetStyle): readonly string[] {
  const { title, facts, fields, preface, foot } = frameOf(sheet, style);
  const filled = fields.map(
    ([name, value]) =>
      `${tex(name)}: ${value === undefined ? '\\hrulefill' : `\\textbf{${tex(value)}}`}`,
  );
  return [
    '\\clearpage\\setcounter{page}{1}',
    `\\section*{${tex(title)}}`,
    `${tex(facts)}\n`,
    `${filled.join('\\qquad ')}\n`,
    ...preface.map((paragraph) => `${tex(paragraph)}\n`),
    '\\bigskip',
    ...partsOf(sheet, style).map((part) => partText(part, pictureWords(sheet, style))),
    `\\emph{${tex(foot)}}`,
  ];
}

/** Puts an exercise in a box, so that it is never split across pages. */
function partText(part: SheetPart, inPictures: PictureWords): string {
  const { heading, margin, task, picture, table, lines, words, file } = part;
  const width = { kind: 'length', points: WIDTH } as const;
  const drawn =
    picture &&
    renderPicture(picture, { format: 'tikz', width, ...inPictures, height: heightLeft(part) });
  return [
    '\\par\\noindent\\begin{minipage}{\\textwidth}\\setlength{\\parskip}{1ex}',
    `\\subsection*{${tex(heading)}\\hfill{\\normalfont\\small ${tex(margin)}}}`,
    `${tex(task)}\n`,
    ...(drawn === undefined ? [] : [`\\begin{center}\n${drawn}\\end{center}`]),
    ...(table.length === 0 ? [] : [tableText(table)]),
    ...lines.map((line) => `${tex(line)} \\hrulefill\\rule{0pt}{4ex}\n`),
    ...(words === '' ? [] : [`${tex(words)}\n`]),
    ...(file === undefined ? [] : [`\\begin{verbatim}\n${file.trimEnd()}\n\\end{verbatim}`]),
    '\\end{minipage}\\par\\bigskip',
  ].join('\n');
}

/** The page height, in points, that the rest of an exercise leaves for its diagram. */
function heightLeft({ table, lines, file = '' }: SheetPart): number {
  const fileLines = file === '' ? 0 : file.split('\n').length + 1;
  return 510 - 24 * lines.length - 13 * table.length - 12 * fileLines;
}

function tableText([head = [], ...rows]: SheetPart['table']): string {
  const line = (cells: readonly string[]) => `${cells.map(tex).join(' & ')} \\\\`;
  const columns = head.map((_, i) => (head.length === 2 && i === 1 ? 'p{14cm}' : 'l')).join('');
  return [
    `\\begin{center}\\begin{tabular}{${columns}}`,
    `${line(head)}\\hline`,
    ...rows.map(line),
    '\\end{tabular}\\end{center}',
  ].join('\n');
}
