import { type DrawnRelation, symbolOf } from '../model/picture.js';
import { headingOf, openingOf, type Table, type TableCell } from './chain-table.js';

/** In a larger table, only the rows with blanks have their cells described. */
const MAX_CELLS = 120;

/**
 * Tells a table's argument to readers who cannot see it. It uses only what the table shows, so it
 * reveals no blank.
 */
export function describeTable(table: Omit<Table, 'description'>): string {
  const { title, claim, rows, contradiction, caption } = table;
  const isSmall = rows.flatMap((it) => it.cells).length <= MAX_CELLS;
  const body = rows.flatMap((row) => {
    const isDetailed = isSmall || row.cells.some(isQuestion);
    const cells = row.cells.flatMap((it) => [
      isDetailed ? cellSentence(it) : undefined,
      it.outcome?.shown,
    ]);
    return [headingOf(row), row.explanation?.shown, ...cells, row.remark?.shown];
  });
  return [title, claim, ...openingOf(table), ...body, contradiction, caption]
    .flatMap((it) => (it ? it.replace(/(?<![.!?])$/, '.') : []))
    .join(' ');
}

function isQuestion({ summary, relation }: TableCell): boolean {
  return summary === undefined || relation?.kind === 'asked';
}

/** Describes an execution and the step that leads to it, without a final full stop. */
export function cellSentence({
  name,
  summary,
  relation,
  step,
}: Pick<TableCell, 'name' | 'summary' | 'relation' | 'step'>): string {
  const action = step?.shown ? ` (${step.shown})` : '';
  const lead = relation ? `${stepName(relation)}${action} leads to` : 'The row starts with';
  const subject = name ? `execution ${name.replace(/: \?$/, '')}` : 'an execution';
  return `${lead} ${subject}, ${summary ? `in which ${summary}` : 'which is left blank'}`;
}

function stepName(relation: DrawnRelation): string {
  switch (relation.kind) {
    case 'asked':
      return 'A link whose witness is left blank';
    case 'connected':
      return 'A chain of links';
    case 'different':
      return 'A step that is not a valid link';
    case 'similar':
      return `A link with the witness ${symbolOf(relation).witness}`;
  }
}
