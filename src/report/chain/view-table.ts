import type { FirstDifference, ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { compare } from '../../similarity/link/comparison.js';
import { type ViewRow, viewRounds } from '../../similarity/link/view-rows.js';
import { MAX_WRITTEN_OUT } from '../../support/text/spans.js';
import type { Style } from '../style.js';
import { type Cell, columns } from '../table.js';
import { learnedPhrases, SIDES, sendersPhrase } from './view-words.js';

/** With more rounds, the table has only those that are `NEAR` the first difference. */
const MAX_ROUNDS = 11;
const NEAR = 2;

/** A few differences are enough to show that two views are not the same. */
const MAX_NEWS = 3;

/** With many processes, longer names go above the table, since they would widen every row. */
const MAX_TITLE_LENGTH = 60;

/** What a process sees in both executions, round by round, with the first difference marked. */
export function viewTable(
  { process, difference }: ProcessComparison,
  model: Model,
  executions: readonly [Execution, Execution],
  names: readonly string[],
  style: Style,
  first: number,
): string {
  const at = difference?.round ?? 0;
  const near = model.rounds > MAX_ROUNDS ? NEAR : model.rounds;
  const from = Math.max(1, at - near);
  const to = Math.min(model.rounds, at + near);
  const remark = (round: number): Cell =>
    round === difference?.round ? remarkOn(difference, first) : '';
  const rounds = viewRounds(compare(model, ...executions), process, to).slice(from - 1);
  const hasWideNames =
    model.n > MAX_WRITTEN_OUT && names.some((name) => name.length > MAX_TITLE_LENGTH);
  const rows = [
    ['', ...(hasWideNames ? SIDES : names), ''],
    [`p${process + first}`, ...executions.map((it) => `input ${it.inputs[process]}`), remark(0)],
    ...skipped(from - 1),
    ...rounds.flatMap((row) => [
      [`round ${row.from}`, ...SIDES.map((it) => sendersPhrase(row, it, first)), remark(row.from)],
      ...(row.from === at && difference?.cause.kind === 'told' ? newsRows(row, first) : []),
    ]),
    ...skipped(model.rounds - to),
  ];
  const legend = hasWideNames ? `  first   ${names[0]}\n  second  ${names[1]}\n\n` : '';
  return legend + columns(rows, style);
}

/** What the process learns in a round in only one of the executions. */
function newsRows(row: ViewRow, first: number): readonly Cell[][] {
  const learned = row.learned();
  const own = SIDES.map((side) => learnedPhrases(learned[side], { first }));
  const length = Math.min(MAX_NEWS + 1, Math.max(...own.map((it) => it.length)));
  return Array.from({ length }, (_, i) => [
    '',
    ...own.map((it) => (i === MAX_NEWS && it.length > length ? '…' : (it[i] ?? ''))),
    '',
  ]);
}

function skipped(rounds: number): readonly Cell[][] {
  return rounds > 0 ? [['…', `${rounds} more`, '', '']] : [];
}

/** `told` means that a message arrives in both executions, but its sender's views differ. */
function remarkOn({ cause }: FirstDifference, first: number): Cell {
  const contentNote = cause.kind === 'told' ? `: in p${cause.sender + first}'s message` : '';
  return { words: `← first difference${contentNote}`, meaning: 'warning' };
}
