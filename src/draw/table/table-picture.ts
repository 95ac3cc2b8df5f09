import type { Row } from '../model/diagram.js';
import type { Picture, PictureCell } from '../model/picture.js';
import { allNotesOf, type ChainTable, openingOf, type Table, type TableCell } from './table.js';

/**
 * A table's cells as a plain sequence of diagrams. It serves Mermaid, and executions that are so
 * wide that they must be split into panels.
 */
export function tablePicture(table: Table & Pick<ChainTable, 'question'>): Picture {
  const { title, description, rows, caption } = table;
  const words = [...openingOf(table), ...rows.map((it) => it.remark?.shown), caption];
  return {
    kind: 'diagrams',
    title,
    description,
    cells: rows.flatMap(({ cells }) => cells.map((cell, i) => withViews(cell, cells[i + 1]))),
    caption: words.filter(Boolean).join(' ') || undefined,
    notes: allNotesOf(table),
    isChain: true,
  };
}

/** Moves the bands and signs, which a table draws between its cells, into the diagram. */
export function withViews(cell: TableCell, next: TableCell | undefined): PictureCell {
  const rows = cell.diagram.rows.map((row, y): Row => {
    const isWitness = [cell.band === y, next?.band === y] as const;
    return {
      ...row,
      isWitness: isWitness.includes(true) ? isWitness : undefined,
      sign: next?.differ?.includes(y) ? '≠' : undefined,
    };
  });
  return { ...cell, diagram: { ...cell.diagram, rows } };
}
