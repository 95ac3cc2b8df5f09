import type { Board } from '../../../draw/board/board.js';
import { leavesRoomForRound } from '../../../draw/board/board-size.js';
import type { Diagram } from '../../../draw/model/diagram.js';

/**
 * Adapts a board to a frame's width, which is in the board's units. If the values' names leave no
 * room for a round, the discs show the values' numbers, and the legend gives their names.
 */
export function withValuesFitting(board: Board, width: number): Board {
  const { names, decisions, wrong, run } = board;
  const values = names?.values;
  if (values === undefined || leavesRoomForRound(board, width)) {
    return board;
  }

  // An algorithm may decide something that is none of the values.
  const numberOf = (text: string): string =>
    values.includes(text) ? String(values.indexOf(text)) : text;
  return {
    ...board,
    names: { ...names, values: undefined },
    valueLegend: values,
    decisions: decisions.map(numberOf),
    wrong: wrong && { ...wrong, demanded: numberOf(wrong.demanded) },
    run: run && withValues(run, numberOf),
  };
}

function withValues(diagram: Diagram, replace: (value: string) => string): Diagram {
  return {
    ...diagram,
    rows: diagram.rows.map((row) => ({ ...row, value: row.value && replace(row.value) })),
    marks: diagram.marks.map((mark) =>
      mark.kind === 'decide' ? { ...mark, text: mark.text && replace(mark.text) } : mark,
    ),
  };
}
