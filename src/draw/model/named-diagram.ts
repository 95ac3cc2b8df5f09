import { type Names, processName } from '../../support/text/names.js';
import { eventValueName } from './describe.js';
import type { Diagram, Row } from './diagram.js';

/** Labels a diagram's rows, inputs and decisions. */
export function namedDiagram(diagram: Diagram, names: Names): Diagram {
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
