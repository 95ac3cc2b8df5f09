import { basename, dirname, extname, join } from 'node:path';
import { fenced, markdown } from '../../../exercises/markdown.js';
import { pictureWords, type SheetStyle } from '../../../exercises/sheet-text.js';
import type { Worksheet } from '../../../exercises/worksheet.js';
import { renderPicture } from '../../../present/pictures/render.js';

/** The pictures of a worksheet are files beside it; on standard output they are text. */
export function markdownFiles(
  sheets: readonly Worksheet[],
  style: SheetStyle,
  output: string,
): { readonly text: string; readonly pictures: ReadonlyMap<string, string> } {
  const inPictures = pictureWords(sheets[0]!, style);
  const pictures = new Map<string, string>();
  const texts = sheets.map((sheet) =>
    markdown(sheet, style, (picture, exercise) => {
      if (output === '-') return fenced(renderPicture(picture, { format: 'text', ...inPictures }));
      const number = sheet.variant ? `${sheet.variant}-${exercise}` : exercise;
      const file = `${basename(output, extname(output))}-${number}.svg`;
      pictures.set(
        join(dirname(output), file),
        renderPicture(picture, { format: 'svg', ...inPictures }),
      );
      return `![exercise ${exercise}](${encodeURI(file)})`;
    }),
  );
  return { text: texts.join('\n'), pictures };
}
