import type { FirstDifference, ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { heard } from '../../kernel/model/view.js';
import { upToRound } from '../../model/failures/omissions.js';
import { type RoundOfView, viewOf } from '../../model/view.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import { missText } from './process-view.js';

/** What a process sees in both executions, round by round, with the first difference marked. */
export function viewTable(
  { process, difference }: ProcessComparison,
  model: Model,
  executions: readonly [Execution, Execution],
  names: readonly string[],
  style: Style,
  first: number,
): string {
  const [left, right] = executions.map((it) => viewRows(model, it, process, first));
  const rows = left!.map(([when, what], round): Cell[] => {
    const remark = round === difference?.round ? remarkOn(difference, first) : '';
    return [when, what, right![round]![1], remark];
  });
  const at = difference?.round ?? 0;
  const news =
    difference?.cause.kind === 'told' ? newsRows(model, executions, process, at, first) : [];
  const shown = rowsAround(rows, at).flatMap((row) => (row === rows[at] ? [row, ...news] : [row]));
  return columns([['', ...names, ''], ...shown], style);
}

/** A few differences are enough to show that two views are not the same. */
const MAX_NEWS = 3;

/** What process `p` learns in a round in only one of the executions. */
function newsRows(
  model: Model,
  executions: readonly [Execution, Execution],
  p: number,
  round: number,
  first: number,
): readonly Cell[][] {
  const views = executions.map((it) =>
    viewOf({ ...model, rounds: round }, upToRound(it, round), p),
  );
  const facts = views.map((it) => new Set(factsIn(it.rounds.at(-1)!, first)));
  const own = facts.map((all, side) => [...all].filter((it) => !facts[1 - side]!.has(it)));
  const length = Math.min(MAX_NEWS + 1, Math.max(...own.map((it) => it.length)));
  return Array.from({ length }, (_, i) => [
    '',
    ...own.map((it) => (i === MAX_NEWS && it.length > length ? '…' : (it[i] ?? ''))),
    '',
  ]);
}

function* factsIn({ inputs, learns }: RoundOfView, first: number): Generator<string> {
  for (const { process, input } of inputs) yield `learns p${process + first}=${input}`;
  for (const { round, processes, missed } of learns)
    for (const q of processes)
      for (const sender of missed)
        yield missText({ round, processes: [q], missed: [sender] }, first);
}

/** Shortens a long table to its first row and the rows around `at`. */
function rowsAround(rows: readonly Cell[][], at: number): readonly Cell[][] {
  if (rows.length <= 12) return rows;
  const [from, to] = [Math.max(1, at - 2), Math.min(rows.length - 1, at + 2)];
  const skipped = (rowCount: number): Cell[][] =>
    rowCount > 0 ? [['…', `${rowCount} more`, '', '']] : [];
  return [
    rows[0]!,
    ...skipped(from - 1),
    ...rows.slice(from, to + 1),
    ...skipped(rows.length - 1 - to),
  ];
}

/** `told` means that a message arrives in both executions, but its sender's views differ. */
function remarkOn({ cause }: FirstDifference, first: number): Cell {
  const contentNote = cause.kind === 'told' ? `: in p${cause.sender + first}'s message` : '';
  return { words: `← first difference${contentNote}`, meaning: 'warning' };
}

/** The input of process `p`, and the processes that it hears in each round. */
function viewRows(
  model: Model,
  execution: Execution,
  p: number,
  first: number,
): readonly (readonly [when: string, what: string])[] {
  const rounds = heard(model, execution, p).map(
    (senders, i) => [`round ${i + 1}`, sendersText(senders, first)] as const,
  );
  return [[`p${p + first}`, `input ${execution.inputs[p]}`], ...rounds];
}

function sendersText(senders: readonly number[] | undefined, first: number): string {
  if (senders === undefined) return 'crashed';
  return senders.length === 0
    ? 'hears no process'
    : `hears ${senders.map((q) => `p${q + first}`).join(' ')}`;
}
