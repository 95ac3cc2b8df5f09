import { namedCell } from '../../draw/model/named-cell.js';
import type { Picture } from '../../draw/model/picture.js';
import { type Names, processName } from '../../text/names.js';

/** Replaces p0, p1 … in a text with their custom names. */
export function renameProcesses(text: string, naming: Names): string {
  return text.replace(/(?<![\p{L}\p{N}])p(\d{1,4})(?![\p{L}\p{N}])/gu, (_, process) =>
    processName(naming, Number(process)),
  );
}

/** Applies custom names to a picture, including its title, caption and notes. */
export function renamePicture(picture: Picture, naming: Names): Picture {
  if (picture.names) return picture;
  const renamed = (text: string) => renameProcesses(text, naming);
  return {
    ...picture,
    title: renamed(picture.title),
    description: renamed(picture.description),
    caption: picture.caption === undefined ? undefined : renamed(picture.caption),
    notes: picture.notes.map(renamed),
    links: picture.links && (() => picture.links!().map((it) => renamePicture(it, naming))),
    cells: picture.cells.map((cell) => ({
      ...namedCell(cell, naming),
      name: cell.name && renamed(cell.name),
    })),
  };
}
