import { basename, dirname, extname, join } from 'node:path';
import type { Reply } from '../../../../commands/framework/declare/declaration.js';
import { render } from '../../../../draw/output/render.js';
import { characterNotes } from '../../../../draw/output/tex-notes.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import { examQuestions } from '../../print/exam.js';
import { html } from '../../print/html.js';
import { latex } from '../../print/latex.js';
import { fenced, markdown } from '../../print/markdown.js';
import { moodle } from '../../print/moodle.js';
import { themeOf, unpagedSvg } from '../../print/sheet-figure.js';
import type { SheetStyle } from '../../print/sheet-style.js';
import { wholeForm } from '../../print/sheet-text.js';
import type { Worksheet } from '../../worksheet.js';

export const FORMATS = ['markdown', 'latex', 'exam', 'html', 'pdf', 'moodle', 'form'] as const;
export type SheetFormat = (typeof FORMATS)[number];

export const EXTENSIONS = {
  markdown: 'md',
  latex: 'tex',
  exam: 'tex',
  html: 'html',
  pdf: 'pdf',
  moodle: 'xml',
  form: 'txt',
};

const WRITERS = {
  latex,
  exam: (sheets: readonly Worksheet[], style: SheetStyle) =>
    examQuestions(itemAt(sheets, 0), style),
  html,
  moodle,
  form: (sheets: readonly Worksheet[], style: SheetStyle) =>
    sheets.map((it) => wholeForm(it, style)).join('\n'),
};

/** Renders worksheets as one document. */
export function documentOf(
  sheets: readonly Worksheet[],
  style: SheetStyle,
  form: { readonly format: SheetFormat; readonly output: string },
): Reply {
  const { format, output } = form;
  if (format === 'pdf') return { outcome: 'holds', form, page: html(sheets, style) };
  if (format !== 'markdown')
    return { outcome: 'holds', form, document: WRITERS[format](sheets, style) };

  const { text, pictures } = markdownFiles(sheets, style, output);
  return { outcome: 'holds', form, document: text, figureFiles: pictures };
}

/** Notes on the characters that LaTeX documents could not keep, once for all documents. */
export function latexNotes(documents: readonly Reply[]): readonly string[] {
  const sources = documents.map(({ document }) => (typeof document === 'string' ? document : ''));
  return characterNotes(sources.join(''), 'worksheet').map((message) => `note: ${message}`);
}

/** Diagrams become SVG files next to the worksheet, or text on standard output. */
function markdownFiles(
  sheets: readonly Worksheet[],
  style: SheetStyle,
  output: string,
): { readonly text: string; readonly pictures: ReadonlyMap<string, string> } {
  const legend = sheets[0]!.texts.signs;
  const pictures = new Map<string, string>();
  const texts = sheets.map((sheet) =>
    markdown(sheet, style, (picture, exercise) => {
      if (output === '-') return fenced(render(picture, { format: 'text', legend }));
      const number = sheet.variant ? `${sheet.variant}-${exercise}` : exercise;
      const file = `${basename(output, extname(output))}-${number}.svg`;
      pictures.set(join(dirname(output), file), unpagedSvg(picture, sheet.texts, themeOf(style)));
      return `![exercise ${exercise}](${encodeURI(file)})`;
    }),
  );
  return { text: texts.join('\n'), pictures };
}
