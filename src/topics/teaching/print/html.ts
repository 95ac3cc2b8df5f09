import { labelParts } from '../../../draw/model/label.js';
import { svg } from '../../../draw/render/svg.js';
import { escapeXml } from '../../../support/text/escape.js';
import { formatProse, type Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { codeSize, type PrintedSection, pagesOf, RULED_LINE, TEXT_HEIGHT } from './pages.js';
import { hasRightToLeft } from './right-to-left.js';
import { COMMAND_SIZE, commandLines, type PrintedCommand } from './self-check.js';
import type { SheetBlock } from './sheet-blocks.js';
import { themeOf } from './sheet-figure.js';
import type { SheetStyle } from './sheet-style.js';
import { frameOf } from './sheet-text.js';

/** The styles. `pages.ts` estimates the heights that they produce in print. */
const STYLE = (paper: SheetStyle['paper']) => `
@page { size: ${paper}; margin: 16mm 18mm }
:root { color-scheme: light }
body { max-width: 174mm; margin: auto; color: #000; background: #fff }
body { font: 14px/18px "Times New Roman", "Liberation Serif", serif }
section { break-inside: avoid } section > .row { padding-top: 14px }
p { margin: 8px 0 0 }
h1 { font-size: 17pt; line-height: 1.2; margin: 0 } h2 { font-size: 12.5pt; margin: 0 }
svg { display: block; max-width: 100%; height: auto; margin: 8px auto 0 }
table { border-collapse: collapse; margin: 8px auto 0 }
th, td { border-bottom: 1px solid #999; padding: 3px 0.9em; text-align: left }
code, pre { font-family: "Liberation Mono", Menlo, Consolas, monospace }
code, pre { font-variant-ligatures: none }
code { font-size: 0.9em; line-height: 1; white-space: pre }
kbd { font: inherit; white-space: pre }
pre { margin: 8px 0 0; padding: 6px 8px; border: 1px solid #999; line-height: 16px }
.command { line-height: 16px } .command code { font-size: ${COMMAND_SIZE}pt }
sub, sup { line-height: 0; font-size: 75% }
.line { display: flex; align-items: end; gap: 0.6em; margin: 0; min-height: ${RULED_LINE}px }
.line::after { content: ""; flex: 1; min-width: 4cm; border-bottom: 1px solid #999 }
.row { display: flex; gap: 2em; justify-content: space-between; align-items: baseline }
.row .line { flex: 1 }
header { border-bottom: 1px solid #000; padding-bottom: 10px }
article + article, .page + .page { break-before: page }
footer { margin-top: auto; padding-top: 8px }
.page { display: flex; flex-direction: column }
@media print { .page { min-height: ${TEXT_HEIGHT[paper]}mm } }
@media print { .command span:not(:last-child)::after { content: "\\5c\\a" } }
@media screen {
  body { margin: 2em auto; padding: 0 12px; overflow-wrap: break-word }
  pre, .wide { overflow-x: auto }
  code { white-space: pre-wrap }
  .command code { user-select: all }
  .print-only { display: none }
}
@media screen and (max-width: 600px) {
  body { margin: 1em auto; font-size: 17px; line-height: 1.35 }
  h1 { font-size: 1.4em } h2 { font-size: 1.15em }
  .row, .line { flex-wrap: wrap; row-gap: 0 }
  .row .line { flex-basis: 100% }
  .command code { font-size: 10pt }
  svg { max-width: none }
}
`;

/** Formats worksheets as one self-contained HTML document. Each worksheet starts a new page. */
export function html(sheets: Worksheet | readonly Worksheet[], style: SheetStyle): string {
  const all = [sheets].flat();
  const title = escapeXml(frameOf(all[0]!, style).title);
  return [
    '<!doctype html>',
    `<html lang="${all[0]!.texts.language}"><head><meta charset="utf-8">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${title}</title><style>${STYLE(style.paper)}</style></head><body>`,
    ...all.flatMap((sheet) => sheetLines(sheet, style)),
    '</body></html>',
    '',
  ].join('\n');
}

function sheetLines(sheet: Worksheet, style: SheetStyle): readonly string[] {
  const { title, facts, fields, preface, continuationNote, foot, isOnEachPage } = frameOf(
    sheet,
    style,
  );
  const filled = fields.map(([name, value]) =>
    value === undefined
      ? `<p class="line">${name}:</p>`
      : `<p>${name}: <b>${escapeXml(value)}</b></p>`,
  );
  const header = [
    `<header><h1>${escapeXml(title)}</h1>`,
    `<p>${escapeXml(facts)}</p>`,
    `<div class="row">${filled.join('')}</div></header>`,
    ...preface.map(paragraph),
    `<div class="print-only">${paragraph(continuationNote)}</div>`,
  ];
  // The page numbers are plain text, because few browsers can restart theirs for each worksheet.
  const pages = pagesOf(sheet, style).flatMap((page, i, { length }) => [
    '<div class="page">',
    ...(i === 0 ? header : filled.slice(0, isOnEachPage ? 1 : 0)),
    ...page.map((section) => sectionText(section, style)),
    `<footer class="row"><i>${isOnEachPage || i === length - 1 ? foot : ''}</i>`,
    `<span>${sheet.texts.head.page(i + 1, length)}</span></footer></div>`,
  ]);
  return ['<article>', ...pages, '</article>'];
}

/** Formats an exercise, or a section of a long one. It ends with `room` blank lines to write on. */
function sectionText(section: PrintedSection, style: SheetStyle): string {
  const { heading, margin, task, figure, table, lines, words, file, command, room } = section;
  const look = { theme: themeOf(style), isOnOwnPage: true };
  return [
    '<section>',
    heading &&
      `<div class="row"><h2>${label(heading)}</h2><p>${margin.map(isolated).join(' · ')}</p></div>`,
    paragraph(task),
    ...(figure ? [scrollable(svg(figure.figure, { ...look, scale: figure.scale }))] : []),
    ...(table.length === 0 ? [] : [scrollable(tableText(table))]),
    ...lines.map((line) => `<p class="line"><span>${inline(line)}</span></p>`),
    words.length > 0 ? `<p>${words.map(inline).join('<br>')}</p>` : '',
    ...(file === undefined ? [] : [preformatted(file)]),
    ...(command.length === 0 ? [] : [commandText(command)]),
    ...Array<string>(room).fill('<p class="line"></p>'),
    '</section>',
  ].join('\n');
}

/** On a narrow screen, a figure or a table scrolls sideways, so that it stays legible. */
function scrollable(content: string): string {
  return `<div class="wide">${content}</div>`;
}

/** A command is copied from a screen as one line. In print, the styles end each span with a `\`. */
function commandText(command: PrintedCommand): string {
  const spans = commandLines(command).map((line) => `<span>${withWholeOptions(line)}`);
  return `<p class="command"><code>${spans.join(' </span>')}</span></code></p>`;
}

/** Escapes code, and marks its options, which a browser would break after a hyphen. */
function withWholeOptions(code: string): string {
  return escapeXml(code).replace(/(?<=^| )--?[a-z][\w-]*/g, '<kbd>$&</kbd>');
}

/** Escapes a text, and keeps its direction from affecting its neighbours. */
function isolated(text: string): string {
  return hasRightToLeft(text) ? `<bdi>${escapeXml(text)}</bdi>` : escapeXml(text);
}

export function paragraph(spans: Prose): string {
  return spans.length === 0 ? '' : `<p>${inline(spans)}</p>`;
}

export function inline(spans: Prose): string {
  return formatProse(spans, label, (code) => `<code>${withWholeOptions(code)}</code>`);
}

/** Formats text, rendering names such as α_1^0 and p2 with subscripts and superscripts. */
function label(text: string): string {
  return labelParts(text)
    .map((part) => {
      if (part.kind === 'plain') return escapeXml(part.text);
      const below = part.below && `<sub>${subscript(part.below)}</sub>`;
      const above = part.above && `<sup>${escapeXml(part.above)}</sup>`;
      return `<i>${escapeXml(part.base)}</i>${below}${above}`;
    })
    .join('');
}

/** Formats a subscript. The witness below a ∼ is a process, which has a subscript of its own. */
function subscript(text: string): string {
  return /^p\d+$/.test(text) ? label(text) : escapeXml(text);
}

export function tableText([header = [], ...rows]: SheetBlock['table']): string {
  const row = (cells: readonly Prose[], tag: string) =>
    `<tr>${cells.map((cell) => `<${tag}>${inline(cell)}</${tag}>`).join('')}</tr>`;
  return `<table>${row(header, 'th')}${rows.map((cells) => row(cells, 'td')).join('')}</table>`;
}

/** Escapes line by line, because `escapeXml` would make line breaks visible. */
export function preformatted(text: string): string {
  const lines = text.trimEnd().split('\n').map(escapeXml);
  return `<pre style="font-size: ${codeSize(text)}pt">${lines.join('\n')}</pre>`;
}
