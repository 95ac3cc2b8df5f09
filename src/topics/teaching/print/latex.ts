import { tex } from '../../../draw/render/tex.js';
import { tikz, UNIT } from '../../../draw/render/tikz.js';
import { formatProse, type Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { codeSize, type PrintedSection, pagesOf, RULED_LINE, TEXT_HEIGHT } from './pages.js';
import { COMMAND_SIZE, commandLines, type PrintedCommand } from './self-check.js';
import type { SheetBlock } from './sheet-blocks.js';
import { themeOf } from './sheet-figure.js';
import type { SheetStyle } from './sheet-style.js';
import { frameOf } from './sheet-text.js';

/** Worksheets as one LaTeX document. It needs texlive-pictures and texlive-latex-base. */
export function latex(sheets: Worksheet | readonly Worksheet[], style: SheetStyle): string {
  const { paper } = style;
  const area = `textwidth=174mm,textheight=${TEXT_HEIGHT[paper]}mm,top=16mm,footskip=8mm`;
  return [
    `\\documentclass[${paper}paper]{article}`,
    `\\usepackage[${paper}paper,${area}]{geometry}`,
    '\\usepackage{tikz}',
    '\\setlength{\\parindent}{0pt}\\setlength{\\parskip}{1ex}\\raggedbottom\\raggedright',
    // English hyphenation would split German words incorrectly.
    '\\hyphenpenalty=10000',
    '\\newcommand{\\answerline}[1]{{\\parskip=0pt\\lineskip=0pt',
    `  \\rule{0pt}{${RULED_LINE * UNIT}pt}#1\\textcolor{gray}{\\hrulefill}\\null\\par}}`,
    '\\newsavebox{\\formbox}\\setlength{\\fboxsep}{5pt}',
    '\\newenvironment{form}[1]',
    '  {\\begin{lrbox}{\\formbox}\\begin{minipage}[b]{\\dimexpr\\textwidth-11pt}',
    '    \\fontsize{#1}{12}\\selectfont}',
    '  {\\end{minipage}\\end{lrbox}\\smallskip\\fcolorbox{gray}{white}{\\usebox{\\formbox}}\\par}',
    '\\begin{document}',
    ...[sheets].flat().flatMap((sheet) => sheetLines(sheet, style)),
    '\\end{document}',
    '',
  ].join('\n');
}

function sheetLines(sheet: Worksheet, style: SheetStyle): readonly string[] {
  const { title, facts, fields, preface, continuationNote, foot, isOnEachPage } = frameOf(
    sheet,
    style,
  );
  const filled = fields.map(
    ([name, value]) =>
      `${tex(name)}: ${value === undefined ? '\\hrulefill\\null' : `\\textbf{${tex(value)}}`}`,
  );
  const pages = pagesOf(sheet, style).map((page) =>
    page.map((section) => sectionText(section, style)).join('\n'),
  );
  const footer = `${isOnEachPage ? '\\vfill' : '\\medskip'}\\emph{${tex(foot)}}`;
  const pageBreak = isOnEachPage ? `${footer}\\newpage\n${filled[0] ?? ''}\\par` : '\\newpage';
  return [
    '\\clearpage\\setcounter{page}{1}',
    `\\section*{${tex(title)}}`,
    `${tex(facts)}\\par\\medskip`,
    `${filled.join('\\qquad ')}\\par\\medskip`,
    ...[...preface, continuationNote].flatMap(paragraph),
    pages.join(`\n${pageBreak}\n`),
    footer,
  ];
}

/**
 * Puts a section in a box, so that it is never split across pages. It ends with `room` blank lines
 * to write on.
 */
function sectionText(section: PrintedSection, style: SheetStyle): string {
  const { heading, margin, task, figure, table, lines, words, file, command, room } = section;
  return [
    heading ? '\\par\\bigskip' : '\\par\\smallskip',
    '\\begin{minipage}{\\textwidth}\\setlength{\\parskip}{1ex}\\raggedright',
    heading &&
      `\\subsection*{${tex(heading)}\\hfill{\\normalfont\\small ${tex(margin.join(' · '))}}}`,
    ...paragraph(task),
    ...(figure
      ? [centred(tikz(figure.figure, { scale: figure.scale, theme: themeOf(style) }))]
      : []),
    ...(table.length === 0 ? [] : [centred(tableText(table))]),
    ...lines.map((line) => `\\answerline{${inline(line)} }`),
    ...(words.length === 0 ? [] : [`${words.map(inline).join('\\newline\n')}\n`]),
    ...(file === undefined ? [] : [verbatim(file)]),
    ...(command.length === 0 ? [] : [commandText(command)]),
    ...Array<string>(room).fill('\\answerline{}'),
    '\\end{minipage}\\par',
  ].join('\n');
}

export function centred(content: string): string {
  return `{\\centering\n${content}\\par}`;
}

export function paragraph(spans: Prose): readonly string[] {
  return spans.length === 0 ? [] : [`${inline(spans)}\n`];
}

export function inline(spans: Prose): string {
  return formatProse(spans, tex, code);
}

/**
 * Uses the typewriter font's own ASCII glyphs, so that copied text is what was typed. Commands such
 * as \textasciitilde would give accents, and a line break could be taken for part of the syntax.
 */
function code(text: string): string {
  const glyphs = text.replace(/[\\{}$&#^_%~]/g, (it) => `\\symbol{${it.charCodeAt(0)}}`);
  return `\\mbox{\\frenchspacing\\texttt{${glyphs.replaceAll("'", STRAIGHT_QUOTE)}}}`;
}

/** The typewriter font sets ' as a closing quote, which a shell does not accept. */
const STRAIGHT_QUOTE = '\\symbol{13}';

function commandText(command: PrintedCommand): string {
  const lines = commandLines(command).map((line, i, { length }) =>
    code(i < length - 1 ? `${line} \\` : line),
  );
  return `{\\fontsize{${COMMAND_SIZE}}{12}\\selectfont ${lines.join('\\newline\n')}\\par}`;
}

function verbatim(file: string): string {
  const lines = ['\\begin{verbatim}', file.trimEnd(), '\\end{verbatim}'];
  return [`\\begin{form}{${codeSize(file)}}`, ...lines, '\\end{form}'].join('\n');
}

/** @param textWidth the width of the second of two columns, which holds sentences */
export function tableText([header = [], ...rows]: SheetBlock['table'], textWidth = '14cm'): string {
  const line = (cells: readonly Prose[]) => `${cells.map(inline).join(' & ')} \\\\`;
  const columns = header.length === 2 ? `lp{${textWidth}}` : 'l'.repeat(header.length);
  return [
    `\\renewcommand{\\arraystretch}{1.4}\\begin{tabular}{${columns}}`,
    `${line(header)}\\hline`,
    ...rows.map(line),
    '\\end{tabular}',
  ].join('\n');
}
