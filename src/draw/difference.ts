import type { Comparison } from '../lower-bound/link/comparison.js';
import type { Diagram, Row } from './diagram.js';
import type { Column } from './grid.js';

/**
 * The rows of a diagram of one of two executions, with what the kernel says about each process up
 * to the end of a round: since when it can tell them apart, and whether it is a witness.
 */
export function comparedRows(
  { rows, columns }: Diagram,
  { standings, model }: Comparison,
  until = model.rounds,
): readonly Row[] {
  return rows.map((it, row): Row => {
    // Such a line stands for several processes.
    if (it.name !== undefined) return it;
    const { difference, faulty } = standings[it.process]!;
    const sign = faulty || until < model.rounds ? undefined : difference ? '≠' : '=';
    if (difference === undefined || difference.round > until) return { ...it, sign };
    const column = columns.findIndex((column) => lastRoundOf(column) >= difference.round);
    return {
      ...it,
      sign,
      notices: difference.round === 0 ? 'before' : { row, column, side: 'end' },
    };
  });
}

export function lastRoundOf(column: Column): number {
  return column.kind === 'round' ? column.round : column.kind === 'gap' ? column.to : 0;
}
