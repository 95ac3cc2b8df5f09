import { forCopier } from '../../../draw/layout/copier.js';
import { fitted } from '../../../draw/output/fit.js';
import { shrinkWarning } from '../../../draw/output/tex-notes.js';
import { tex } from '../../../draw/render/tex.js';
import { PLAIN_PUNCTUATION, RESTORE_PUNCTUATION } from '../../../draw/render/tex-isolation.js';
import { tikz, UNIT } from '../../../draw/render/tikz.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { count } from '../../../support/text/count.js';
import { sumOf } from '../points.js';
import type { Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { EXAM_MACRO, SECRET_NOTICE } from './key-title.js';
import { centred, inline, paragraph, tableText } from './latex.js';
import { sectionsOf } from './pages.js';
import { preface } from './preface.js';
import {
  exampleBlock,
  exerciseBlocks,
  type SheetBlock,
  titleOf,
  withOwnText,
} from './sheet-blocks.js';
import { commonScale, type ScaledFigure, sheetFigure } from './sheet-figure.js';
import type { SheetStyle } from './sheet-style.js';

/*
 * A worksheet as questions for LaTeX's exam class. The instructor's document chooses the paper and
 * the font size, so TeX breaks the pages, and is only told what belongs together.
 */

/** The width of a figure in TeX points. A part of a question is 407 to 431 points wide. */
const FIGURE_WIDTH = 400;

/** The height in TeX points above which a figure is split, so that it fits on letter paper. */
const MAX_HEIGHT = 560;

/** Starts a new page if #1 lines of text and #2 more points fit on a page, but not on this one. */
const KEEP_TOGETHER = [
  `\\def${EXAM_MACRO}#1#2{\\par\\penalty0`,
  '  \\ifdim\\dimexpr#1\\baselineskip+#2pt\\relax<\\textheight',
  '    \\ifdim\\dimexpr#1\\baselineskip+#2pt\\relax>\\dimexpr\\pagegoal-\\pagetotal\\relax',
  '      \\newpage\\fi',
  '  \\fi}%',
];

/** Ends a task. With `\pointsdroppedatright`, the class prints points only where it is told to. */
const DROP_POINTS = '\\def\\sameviewpoints{\\csname if@pointsdropped\\endcsname\\droppoints\\fi}%';

/** The students' version of something, and the one that the class option `answers` prints. */
interface Versions<Value> {
  readonly sheet: Value;
  readonly key: Value;
}

/** A block with its picture laid out, as one figure for each page that it needs. */
interface DrawnBlock extends SheetBlock {
  readonly figures: readonly ScaledFigure[];
}

/** Formats a worksheet and its key as a file to `\input` inside the environment `questions`. */
export function examQuestions(sheet: Worksheet, style: SheetStyle): string {
  const { tasks } = sheet.list;
  const blocksFor = (isSolved: boolean): readonly (readonly SheetBlock[])[] =>
    tasks.map((_, i) => exerciseBlocks(sheet, i, { ...style, isSolved }));
  const asked = blocksFor(false);
  const solved = blocksFor(true);

  const pictures = asked.flat().flatMap(({ picture }) => picture ?? []);
  const scale = commonScale(pictures, FIGURE_WIDTH / UNIT);
  const draw = (blocks: readonly SheetBlock[]): readonly DrawnBlock[] =>
    drawBlocks(blocks, sheet, scale);

  const example = exampleBlock(sheet, style, asked.flat());
  const points = count(sumOf(tasks.map((task) => task.points)), 'point');
  return [
    `${SECRET_NOTICE}, which the class option "answers" prints.`,
    `% It has ${count(tasks.length, 'question')} with ${points}, ` +
      'for \\documentclass[addpoints]{exam}.',
    '% Load the package tikz, and \\input this file inside the environment "questions".',
    PLAIN_PUNCTUATION,
    ...KEEP_TOGETHER,
    DROP_POINTS,
    ...definitionLines(sheet, style, draw(example ? [example] : [])),
    ...tasks.flatMap((_, i) =>
      questionLines(sheet, i, { sheet: draw(itemAt(asked, i)), key: draw(itemAt(solved, i)) }),
    ),
    RESTORE_PUNCTUATION,
    '',
  ].join('\n');
}

/** Lays out the pictures of one question. The first has the legend, if none of them needs it. */
function drawBlocks(
  blocks: readonly SheetBlock[],
  { texts }: Worksheet,
  scale: number,
): readonly DrawnBlock[] {
  const illustrated = blocks.filter(({ picture }) => picture);
  const fallback = illustrated.some(({ needsLegend }) => needsLegend) ? undefined : illustrated[0];
  return blocks.map((block) => {
    const look = { hasLegend: block.needsLegend || block === fallback, width: FIGURE_WIDTH / UNIT };
    const height = MAX_HEIGHT / UNIT;
    const sections = sectionsOf(block, (it) => sheetFigure(it, texts, scale, look), height, height);
    return { ...block, figures: sections.flatMap(({ figure }) => figure ?? []) };
  });
}

/** The variant, the definitions and the example, which precede the first question. */
function definitionLines(
  sheet: Worksheet,
  style: SheetStyle,
  example: readonly DrawnBlock[],
): readonly string[] {
  const { texts, list, exercises, variant } = sheet;
  // The class numbers the questions, so the text refers to them by their titles.
  const labelOf = (index: number): string => texts.exam.quoted(itemAt(exercises, index).title);
  const paragraphsOf = (isSolved: boolean): readonly Prose[] =>
    preface(sheet, list.tasks, { ...style, isSolved }, labelOf);
  const paragraphs = paragraphsOf(false);
  const forMarkers = paragraphsOf(true).filter(
    (solved) => !paragraphs.some((asked) => inline(asked) === inline(solved)),
  );

  const heading = [
    variant && `${texts.head.variant(variant)}.`,
    paragraphs.length > 0 && texts.exam.definitions(list.tasks.length),
  ].filter(Boolean);
  if (heading.length === 0) {
    return [];
  }

  const figures = example.flatMap((block) => block.figures);
  return [
    needText(sumOf(paragraphs.map(lineCount)) + 2, heightOf(figures)),
    // Before its first item, a list redefines \par so that it does nothing.
    '\\begin{EnvFullwidth}\\let\\par\\endgraf\\setlength{\\parskip}{0.5ex}',
    `\\textbf{${tex(heading.join(' '))}}`,
    ...paragraphs.flatMap(paragraph),
    ...figures.map(figureText),
    ...eitherOr({ sheet: [], key: forMarkers.flatMap(paragraph) }),
    '\\end{EnvFullwidth}',
  ];
}

function questionLines(
  sheet: Worksheet,
  index: number,
  drawn: Versions<readonly DrawnBlock[]>,
): readonly string[] {
  const task = itemAt(sheet.list.tasks, index);
  const blocks = drawn.sheet.map((block, i) => ({ sheet: block, key: itemAt(drawn.key, i) }));
  const parts = blocks.filter((block) => block.sheet.part);
  const others = blocks.filter((block) => !block.sheet.part);

  const title = titleOf(sheet, index);
  // Points on both a question and its parts would count twice.
  const points = parts.length > 0 ? '' : pointsText(task.points);
  // If the whole question is taller than a page, its title stays with its first figure or part.
  const start = blocks.slice(0, parts.length > 0 ? others.length + 1 : 1).map(withFirstFigure);
  return [
    '',
    ...roomFor(blocks),
    ...roomFor(start),
    `\\question${points} \\textbf{\\boldmath ${tex(title.endsWith('?') ? title : `${title}.`)}}`,
    inline(withOwnText(task, [])),
    ...others.flatMap((block, i) => [
      ...(i > 0 ? roomFor([block]) : []),
      ...blockLines(block, { hasPoints: i === 0 && parts.length === 0 }),
    ]),
    ...(parts.length > 0 ? ['\\begin{parts}', ...parts.flatMap(partLines), '\\end{parts}'] : []),
  ].filter((line, i) => i === 0 || line !== '');
}

function withFirstFigure({ sheet, key }: Versions<DrawnBlock>): Versions<DrawnBlock> {
  return {
    sheet: { ...sheet, figures: sheet.figures.slice(0, 1) },
    key: { ...key, figures: key.figures.slice(0, 1) },
  };
}

function partLines(block: Versions<DrawnBlock>, index: number): readonly string[] {
  return [
    ...(index > 0 ? roomFor([block]) : []),
    `\\part${pointsText(block.sheet.part?.points ?? 0)}\\relax`,
    ...blockLines(block, { hasPoints: true }),
  ];
}

/** The class reads `2.5` as 2, and has a command for the half. */
function pointsText(points: number): string {
  const whole = Math.floor(points);
  return whole === points ? `[${whole}]` : `[${whole || ''}\\half]`;
}

/** The height in TeX points of a line to write on. The class's default is a quarter of an inch. */
const RULED_LINE = 19;

/** The task, its figure, and the lines to write on, in whose place the key has its solution. */
function blockLines(
  { sheet, key }: Versions<DrawnBlock>,
  { hasPoints }: { readonly hasPoints: boolean },
): readonly string[] {
  const questions = sheet.lines.map(
    (line) => `\\par\\nopagebreak\\medskip\\strut ${inline(line)} \\hrulefill\\null\\par`,
  );
  const solution = [...key.lines, ...key.words].map((line) => `${inline(line)}\\par`);
  const environment = sheet.room > 0 ? 'solutionorlines' : 'solution';
  const space = sheet.room > 0 ? `[${writingHeight(sheet)}pt]` : '\\relax';
  return [
    `${inline(sheet.task)}${hasPoints ? '\\sameviewpoints' : ''}\\par`,
    // The figures are outside the solution, whose frame would leave them too little room.
    ...eitherOr({ sheet: sheet.figures.map(figureText), key: key.figures.map(figureText) }),
    ...(sheet.table.length > 0 ? [fittedTable(sheet)] : []),
    ...eitherOr({ sheet: questions, key: [] }),
    ...(solution.length > 0 || sheet.room > 0
      ? [`\\begin{${environment}}${space}`, ...solution, `\\end{${environment}}`]
      : []),
  ];
}

/** The class's lines are shorter than those of a worksheet, so a written answer gets one more. */
function writingHeight({ room, lines }: SheetBlock): number {
  const isWrittenAnswer = room > 0 && lines.length === 0;
  return (isWrittenAnswer ? room + 1 : room) * RULED_LINE;
}

function eitherOr({ sheet, key }: Versions<readonly string[]>): readonly string[] {
  if (sheet.join() === key.join()) {
    return sheet;
  }
  return ['\\ifprintanswers', ...key, '\\else', ...sheet, '\\fi'];
}

/** A page may end between the figures of a block, but not before the first. */
function figureText({ figure, scale }: ScaledFigure, index: number): string {
  const picture = tikz(forCopier(figure), { scale, theme: 'mono', within: '\\linewidth' });
  const fit = fitted(figure, scale, { width: Infinity, height: undefined, scale });
  const warning = shrinkWarning(fit, '\\linewidth', 'Put these questions in one wide column');
  const start = index === 0 ? '\\par\\nopagebreak' : '\\par';
  return `${start}\\medskip${centred(picture + warning)}\\smallskip`;
}

/** A table shrinks if it is wider than the line, as it may be in a large font. */
function fittedTable({ table }: SheetBlock): string {
  return centred(
    `\\sbox0{${tableText(table, '0.85\\linewidth')}}\\medskip` +
      '\\ifdim\\wd0>\\linewidth\\resizebox{\\linewidth}{!}{\\usebox0}\\else\\usebox0\\fi',
  );
}

/** Returns the commands that keep these blocks on one page. */
function roomFor(blocks: readonly Versions<DrawnBlock>[]): readonly string[] {
  const need = (version: keyof Versions<DrawnBlock>): string => {
    const printed = blocks.map((block) => block[version]);
    const lines = printed.map(({ task, table, lines, words }) => {
      const paragraphs = sumOf([task, ...lines, ...words].map(lineCount));
      return paragraphs + 0.5 * lines.length + 1.5 * table.length + (words.length > 0 ? 3 : 1);
    });
    const heights = printed.map((block) => heightOf(block.figures) + writingHeight(block));
    return needText(sumOf(lines) + 1, sumOf(heights));
  };
  return [eitherOr({ sheet: [need('sheet')], key: [need('key')] }).join('')];
}

function needText(lines: number, points: number): string {
  return `${EXAM_MACRO}{${Math.ceil(lines)}}{${Math.ceil(points)}}`;
}

/** An estimate for a font of 12 points, which is the largest that the class offers. */
const CHARACTERS_PER_LINE = 75;

function lineCount(spans: Prose): number {
  return Math.ceil(sumOf(spans.map(({ text }) => text.length)) / CHARACTERS_PER_LINE);
}

/** The height in TeX points, with the space around each figure. */
function heightOf(figures: readonly ScaledFigure[]): number {
  return sumOf(figures.map(({ figure, scale }) => figure.height * scale * UNIT + 10));
}
