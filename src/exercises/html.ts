import { labelParts } from '../draw/model/label.js';
import { renderPicture } from '../report/pictures/render.js';
import { escapeXml } from '../text/escape.js';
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
const WIDTH = 480;

/** The print styles. Diagram height is capped so that an exercise fits on letter paper. */
const STYLE = (paper: string) => `
@page { size: ${paper}; margin: 14mm 18mm }
:root { color-scheme: light }
body { max-width: 174mm; margin: auto; color: #000; background: #fff; font: 10.5pt/1.3 serif }
section { break-inside: avoid; margin-top: 0.6em }
p { margin: 0.6em 0 }
h1 { font-size: 17pt } h2 { font-size: 12.5pt; margin-bottom: 0.3em }
svg { display: block; max-width: 100%; max-height: 150mm; height: auto; margin: 0 auto }
table { border-collapse: collapse; margin: 0.8em auto }
th, td { border-bottom: 1px solid #999; padding: 0.2em 0.9em; text-align: left }
pre { padding: 0.5em 0.8em; border: 1px solid #999; font-size: 9pt; white-space: pre-wrap }
sub, sup { line-height: 0; font-size: 75% }
.line { display: flex; gap: 0.6em; margin-top: 1em; min-height: 1em }
.line::after { content: ""; flex: 1; min-width: 4cm; border-bottom: 1px solid #000 }
.row { display: flex; gap: 2em; justify-content: space-between; align-items: baseline }
.row .line { flex: 1 } .row p { margin: 0.3em 0 }
header { border-bottom: 1px solid #000; padding-bottom: 0.6em }
article + article { break-before: page }
footer { break-before: avoid; font-style: italic }
`;

/** Formats worksheets as one self-contained HTML document. Each worksheet starts a new page. */
export function html(sheets: Worksheet | readonly Worksheet[], style: SheetStyle): string {
  const all = [sheets].flat();
  const title = escapeXml(frameOf(all[0]!, style).title);
  return [
    '<!doctype html>',
    `<html lang="${all[0]!.texts.language}"><head><meta charset="utf-8">`,
    `<title>${title}</title><style>${STYLE(style.paper)}</style></head><body>`,
    withOneStyle(all.flatMap((sheet) => sheetLines(sheet, style)).join('\n')),
    '</body></html>',
    '',
  ].join('\n');
}

/**
 * Merges the diagrams' style sheets, keeping the last copy of each rule. The rules apply to the
 * whole page, so duplicates would take a browser quadratic time.
 */
function withOneStyle(body: string): string {
  const rules = new Set<string>();
  const rest = body.replace(/<style>(.*?)<\/style>/gs, (_, style: string) => {
    for (const rule of style.split('\n')) {
      rules.delete(rule);
      rules.add(rule);
    }
    return '';
  });
  return `<style>${[...rules].join('\n')}</style>\n${rest}`;
}

function sheetLines(sheet: Worksheet, style: SheetStyle): readonly string[] {
  const { title, facts, fields, preface, foot } = frameOf(sheet, style);
  const filled = fields.map(([name, value]) =>
    value === undefined
      ? `<p class="line">${name}:</p>`
      : `<p>${name}: <b>${escapeXml(value)}</b></p>`,
  );
  return [
    `<article><header><h1>${escapeXml(title)}</h1>`,
    `<p>${escapeXml(facts)}</p>`,
    `<div class="row">${filled.join('')}</div></header>`,
    ...preface.map(paragraph),
    ...partsOf(sheet, style).map((part) => partText(part, pictureWords(sheet, style))),
    `<footer>${foot}</footer></article>`,
  ];
}

function partText(
  { heading, margin, task, picture, table, lines, words, file }: SheetPart,
  inPictures: PictureWords,
): string {
  const width = { kind: 'length', points: WIDTH } as const;
  // One or two diagrams are laid out large, and more are laid out too small to draw in.
  const scale = picture && picture.cells.length < 3 ? 0.85 : 1.15;
  return [
    `<section><div class="row"><h2>${label(heading)}</h2><p>${escapeXml(margin)}</p></div>`,
    paragraph(task),
    ...(picture === undefined
      ? []
      : [renderPicture(picture, { format: 'svg', width, scale, ...inPictures })]),
    ...(table.length === 0 ? [] : [tableText(table)]),
    ...lines.map((line) => `<p class="line"><span>${label(line)}</span></p>`),
    ...(words === '' ? [] : [paragraph(words)]),
    ...(file === undefined ? [] : [preformatted(file)]),
    '</section>',
  ].join('\n');
}

export function paragraph(text: string): string {
  return `<p>${label(text)}</p>`;
}

/** Formats text, rendering names such as α_1^0 and p2 with subscripts and superscripts. */
export function label(text: string): string {
  return labelParts(text)
    .map((part) => {
      if (part.kind === 'plain') return escapeXml(part.text);
      const below = part.below && `<sub>${escapeXml(part.below)}</sub>`;
      const above = part.above && `<sup>${escapeXml(part.above)}</sup>`;
      return `<i>${escapeXml(part.base)}</i>${below}${above}`;
    })
    .join('');
}

export function tableText([head = [], ...rows]: SheetPart['table']): string {
  const row = (cells: readonly string[], tag: string) =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeXml(cell)}</${tag}>`).join('')}</tr>`;
  return `<table>${row(head, 'th')}${rows.map((cells) => row(cells, 'td')).join('')}</table>`;
}

/** Escapes line by line, because `escapeXml` would make line breaks visible. */
export function preformatted(text: string): string {
  return `<pre>${text.trimEnd().split('\n').map(escapeXml).join('\n')}</pre>`;
}
