import { count } from '../../text/count.js';
import type { Item } from '../layout/figure.js';
import { box, line, text } from '../layout/items.js';
import { type LegendEntry, legendOf, MIDDLE } from '../layout/legend.js';
import { moved } from '../layout/plane.js';
import { arrow, contradiction, equality } from '../layout/signs.js';
import type { Arrow, Diagram, Emphasis, Mark, Row } from '../model/diagram.js';
import { comparedRows } from '../model/execution-diagram.js';
import {
  type Board,
  boardMessages,
  handleName,
  lineEnd,
  type MessageHandle,
  spotsOf,
} from './board.js';
import type { BoardLayout } from './board-layout.js';

/** The diagram of a board's execution. A lost message still passes through its bead. */
export function boardDiagram(board: Board, layout: BoardLayout): Diagram {
  const { comparison, viewer, round: now } = board;
  const { second, witnesses } = comparison;
  const { diagram } = layout.geometry;
  const marks = second.execution.crashes.map(({ process, round }): Mark => {
    const at = { row: process, column: round - 1, side: 'start' } as const;
    return { kind: 'crash', at, text: undefined, emphasis: 'plain', changed: false };
  });
  const lines = board.marks === 'none' ? diagram.rows : comparedRows(diagram, comparison);
  const rows = lines.map(
    (row, p): Row => ({
      ...row,
      value: String(second.execution.inputs[p]),
      changed: row.notices === 'before',
      emphasis:
        board.marks === 'step' && witnesses.includes(p) && (viewer ?? p) === p ? 'lit' : 'plain',
      crash: marks.find(({ at }) => at.row === p)?.at,
      sign: lineEnd(board, p).sign || undefined,
    }),
  );
  const cut =
    now === undefined
      ? undefined
      : rows.map((_, row) => ({ row, column: now - 1, side: 'end' as const }));
  return { ...diagram, rows, arrows: boardArrows(board, layout), marks, cut };
}

/** A violation's path is orange, or blue if orange is needed for forged and withheld messages. */
function boardArrows(board: Board, layout: BoardLayout): readonly Arrow[] {
  const { handles = [], round: now, tampering, violation } = board;
  const messages = boardMessages(board);
  const beads = new Set(handles.map(handleName));
  const isTampered = messages.some((it) => tampering?.(it)?.tampered);
  const isOnPath = (it: MessageHandle): boolean => violation?.isOnPath(it) ?? false;
  const hasPath = messages.some(isOnPath);
  const emphasisOf = (it: MessageHandle): Emphasis => {
    if (!hasPath) return it.round > (now ?? it.round) ? 'muted' : 'plain';
    if (tampering?.(it)?.tampered) return 'plain';
    if (!isOnPath(it)) return 'muted';
    return isTampered ? 'lit' : 'plain';
  };
  return messages.map((it, message): Arrow => {
    return {
      ...spotsOf(it),
      message,
      fate: it.arrives ? 'received' : 'lost',
      reach: beads.has(handleName(it)) ? layout.share(it) : undefined,
      changed: it.isNews || (isOnPath(it) && !isTampered),
      control: false,
      emphasis: emphasisOf(it),
      label: undefined,
      cut: undefined,
      tampered: tampering?.(it)?.tampered,
    };
  });
}

/** A board's legend also counts the crashes, and explains beads and decisions. */
export function boardLegend(board: Board, diagram: Diagram): readonly LegendEntry[] {
  const { comparison, handles, wrong, decisions, tampering, violation } = board;
  const { arrows, marks } = diagram;
  const hasPath = boardMessages(board).some((it) => violation?.isOnPath(it));
  const faint = hasPath ? 'other message' : 'not sent yet';
  const faded = arrows.some((it) => it.emphasis === 'muted') ? faint : '';
  const news = board.marks === 'zero' ? 'first brings the 0' : 'differs from before';
  const signs = legendOf([diagram], {
    input: '',
    message: hasPath || arrows.some(({ fate }) => fate === 'lost') ? '' : 'message',
    crash: `${marks.length} of ${count(comparison.model.f, 'crash', 'crashes')}`,
    cut: 'now',
    unchanged: faded,
    outside: faded,
    changed: hasPath ? ON_PATH : news,
  });
  if (violation) signs.push(...violationLegend(violation.processes, arrows));
  if (handles?.some(({ kind }) => kind === 'message'))
    signs.unshift({
      items: tampering
        ? beadKey(0, [])
        : [...beadKey(-6.5, [MINUS]), ...beadKey(6.5, [MINUS, UPRIGHT])],
      words: `tap to ${tampering ? 'change' : 'drop or restore'}`,
    });
  if (wrong) signs.push({ items: equality(MIDDLE, '≠', 5), words: `must be ${wrong.demanded}` });
  if (decisions.includes('?'))
    signs.push({ items: [text(MIDDLE, 'middle', '?', 16, 'bold')], words: 'unknown' });
  return signs;
}

function violationLegend(processes: readonly number[], arrows: readonly Arrow[]): LegendEntry[] {
  const path = { items: [arrow(moved(MIDDLE, -11), moved(MIDDLE, 10), 'lit')], words: ON_PATH };
  const words = processes.length > 1 ? 'conflicting decisions' : 'violation';
  return [
    ...(arrows.some((it) => it.emphasis === 'lit') ? [path] : []),
    ...(processes.length > 0
      ? [{ items: [contradiction({ at: MIDDLE, width: 14, height: 14 })], words }]
      : []),
  ];
}

const ON_PATH = 'led to the violation';

const [MINUS, UPRIGHT] = [
  [3, 0],
  [0, 3],
] as const;

function beadKey(shift: number, strokes: readonly (readonly [number, number])[]): readonly Item[] {
  const at = moved(MIDDLE, shift);
  const signs = strokes.map(([x, y]) => line(moved(at, -x, -y), moved(at, x, y), 'blank'));
  return [box(at, 10, 10, 0, 'blank'), ...signs];
}
