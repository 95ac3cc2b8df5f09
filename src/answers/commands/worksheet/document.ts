import { html } from '../../../exercises/html.js';
import { latex } from '../../../exercises/latex.js';
import { moodle } from '../../../exercises/moodle.js';
import { wholeForm } from '../../../exercises/sheet-part.js';
import type { SheetStyle } from '../../../exercises/sheet-text.js';
import type { Worksheet } from '../../../exercises/worksheet.js';
import type { Files } from '../../files.js';
import type { Reply } from '../../question.js';
import { markdownFiles } from './markdown-files.js';

export const FORMATS = ['markdown', 'latex', 'html', 'pdf', 'moodle', 'form'] as const;
export type SheetFormat = (typeof FORMATS)[number];

export const ENDINGS = {
  markdown: 'md',
  latex: 'tex',
  html: 'html',
  pdf: 'pdf',
  moodle: 'xml',
  form: 'txt',
};

const WRITERS = {
  latex,
  html,
  moodle,
  form: (sheets: readonly Worksheet[], style: SheetStyle) =>
    sheets.map((it) => wholeForm(it, style)).join('\n'),
};

/** Some sheets as one document for `output`. The pictures of Markdown are written at once. */
export async function documentOf(
  files: Files,
  sheets: readonly Worksheet[],
  style: SheetStyle,
  form: { readonly format: SheetFormat; readonly output: string },
): Promise<Reply> {
  const { format, output } = form;
  if (format === 'pdf') return { outcome: 'holds', form, page: html(sheets, style) };
  if (format !== 'markdown')
    return { outcome: 'holds', form, document: WRITERS[format](sheets, style) };
  const { text, pictures } = markdownFiles(sheets, style, output);
  for (const [path, svg] of pictures) await files.write(path, (sink) => sink.write(svg));
  return { outcome: 'holds', form, document: text };
}
