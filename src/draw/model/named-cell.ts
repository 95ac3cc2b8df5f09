import { type Names, processName, valueName } from '../../text/names.js';
import type { Diagram, Row } from './diagram.js';
import type { DrawnRelation, PictureCell } from './picture.js';

/** Labels a cell's rows, inputs, decisions and witness. Its title is left as it is. */
export function namedCell(cell: PictureCell, names: Names): PictureCell {
  const { diagram, relation, solution } = cell;
  return {
    ...cell,
    ...(solution && { solution: namedCell(solution, names) }),
    diagram: namedDiagram(diagram, names),
    relation: relation && namedRelation(relation, names),
  };
}

export function namedRelation(relation: DrawnRelation, names: Names): DrawnRelation {
  if (relation.kind === 'asked' || relation.witness === undefined) return relation;
  return { ...relation, name: processName(names, relation.witness) };
}

/** Events hold their values as text, in which a single digit is one of the model's values. */
export function eventValueName(names: Names, value: string): string {
  return valueName(names, /^\d$/.test(value) ? Number(value) : value);
}

function namedDiagram(diagram: Diagram, names: Names): Diagram {
  return {
    ...diagram,
    roundWord: names.round,
    rows: diagram.rows.map(
      (row): Row => ({
        ...row,
        dots: names.dots?.includes(row.process),
        name: row.name ?? processName(names, row.process),
        value: row.value === undefined ? undefined : eventValueName(names, row.value),
      }),
    ),
    marks: diagram.marks.map((mark) =>
      mark.kind === 'decide' && mark.text !== undefined
        ? { ...mark, text: eventValueName(names, mark.text) }
        : mark,
    ),
  };
}
