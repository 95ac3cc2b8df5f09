import { basename, dirname, extname, join } from 'node:path';
import { fenced, markdown } from '../../../exercises/markdown.js';
import type { SheetStyle } from '../../../exercises/sheet-text.js';
import type { Worksheet } from '../../../exercises/worksheet.js';
import { renderPicture } from '../../../present/pictures/render.js';

/** The pictures of a worksheet are files beside it; on standard output they are text. */
export function markdownFiles(
  sheet: Worksheet,
  style: SheetStyle,
  output: string,
): { readonly text: string; readonly pictures: ReadonlyMap<string, string> } {
  const { naming } = style;
  const pictures = new Map<string, string>();
  const text = markdown(sheet, style, (picture, exercise) => {
    if (output === '-') return fenced(renderPicture(picture, { format: 'text', naming }));
    const file = `${basename(output, extname(output))}-${exercise}.svg`;
    pictures.set(join(dirname(output), file), renderPicture(picture, { format: 'svg', naming }));
    return `![exercise ${exercise}](${encodeURI(file)})`;
  });
  return { text, pictures };
}
