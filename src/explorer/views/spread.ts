import type { Arrow, Diagram, Mark, Row } from '../../draw/diagram.js';
import { executionDiagram } from '../../draw/execution-diagram.js';
import type { Spot } from '../../draw/grid.js';
import type { Viewport } from '../../draw/viewport.js';
import { standingWords } from '../../lower-bound/chain/explain-standing.js';
import type { Comparison } from '../../lower-bound/link/comparison.js';
import { marksOf } from '../../lower-bound/link/link-marks.js';
import { silenceAfter } from '../../lower-bound/link/link-reason.js';
import { plural } from '../../words/count.js';
import { processNames } from '../../words/process-names.js';

/** The most reasons that are given for one round. */
const MOST_REASONS = 3;

/**
 * Whether a process can tell the executions apart at the end of a round; 0 is the beginning. After
 * its crash it still knows what it knew, but cannot spread it.
 */
function isInformed({ standings }: Comparison, process: number, round: number): boolean {
  const difference = standings[process]?.difference;
  return difference !== undefined && difference.round <= round;
}

/**
 * How a difference spreads until the end of a round (theory: D_k). What looks the same in both
 * executions is lit, and what carries the difference is muted: the style sheet of the page gives it
 * a colour of its own. Later rounds are empty.
 */
export function spreadDiagram(comparison: Comparison, round: number, viewport: Viewport): Diagram {
  const { model, second } = comparison;
  const marks = marksOf(comparison);
  const drawing = { model, shown: second, marks, past: undefined, viewport };
  const diagram = executionDiagram(drawing);
  const isNew = ({ row, column }: Spot, before: number): boolean =>
    isInformed(comparison, diagram.rows[row]!.process, roundAt(diagram, column) - before);
  return {
    ...diagram,
    rows: diagram.rows.map((_, row) => spreadRow(diagram, comparison, row, round)),
    arrows: diagram.arrows.map((arrow): Arrow => {
      const isNews = arrow.fate === 'received' && isNew(arrow.from, 1);
      const hidden = roundAt(diagram, arrow.from.column) > round;
      return { ...arrow, emphasis: isNews ? 'muted' : 'plain', hidden };
    }),
    marks: diagram.marks.map((mark): Mark => {
      const hidden = roundAt(diagram, mark.at.column) > round;
      return { ...mark, emphasis: isNew(mark.at, 0) ? 'muted' : 'lit', hidden };
    }),
  };
}

/** The line of a process is lit until the process can tell the executions apart. */
function spreadRow(diagram: Diagram, comparison: Comparison, index: number, until: number): Row {
  const row = diagram.rows[index]!;
  const since = comparison.standings[row.process]?.difference?.round;
  if (row.name !== undefined) return row;
  if (since === undefined || since > until) return { ...row, lit: 'end' };
  const column = diagram.columns.findIndex((_, i) => roundAt(diagram, i) === since);
  return column < 0
    ? { ...row, emphasis: 'muted', lit: undefined }
    : { ...row, lit: { row: index, column, side: 'end' } };
}

/** The round of a column; of a gap its last round. */
function roundAt({ columns }: Diagram, column: number): number {
  const found = columns[column];
  if (found?.kind === 'round') return found.round;
  return found?.kind === 'gap' ? found.to : 0;
}

/** Which processes can tell the executions apart after a round, why, and which fall silent. */
export function spreadWords(comparison: Comparison, round: number): string {
  const { processes, standings } = comparison;
  const known = processes.filter((p) => isInformed(comparison, p, round));
  const when = round === 0 ? 'At the start' : `After round ${round}`;
  if (known.length === 0) return `${when} nobody can tell the executions apart.`;
  const who = known.length === processes.length ? 'everybody' : processNames(known);
  const fresh = known.filter((p) => standings[p]?.difference?.round === round);
  return [
    `${when} ${who} can tell the executions apart.`,
    ...reasons(comparison, fresh),
    ...silenceWords(comparison, known, round),
  ].join(' ');
}

/** Those that hear of the difference from the same process share a sentence. */
function reasons({ standings }: Comparison, processes: readonly number[]): readonly string[] {
  const told = new Map<number, number[]>();
  const sentences: string[] = [];
  for (const process of processes) {
    const standing = standings[process]!;
    const cause = standing.difference?.cause;
    if (cause?.kind !== 'told')
      sentences.push(`p${process} ${standingWords({ ...standing, faulty: undefined })}.`);
    else told.set(cause.sender, [...(told.get(cause.sender) ?? []), process]);
  }
  for (const [sender, receivers] of told)
    sentences.push(
      `${processNames(receivers)} ${plural(receivers.length, 'hears', 'hear')} it from p${sender}.`,
    );
  return sentences.slice(0, MOST_REASONS);
}

/** The proof's idea: processes that know the difference are silent, so that it does not spread. */
function silenceWords(
  comparison: Comparison,
  known: readonly number[],
  round: number,
): readonly string[] {
  const silent = known.filter((p) => {
    const silence = silenceAfter(comparison.standings[p]!.difference!.round, p, comparison);
    return silence === 'crash' || silence === 'omission' || silence === 'lost';
  });
  if (silent.length === 0) return [];
  const isOver = comparison.standings.every(({ difference }) => (difference?.round ?? 0) <= round);
  const outcome = isOver && silent.length === known.length ? ', so nobody else hears of it' : '';
  return [
    `${processNames(silent)} ${plural(silent.length, 'is', 'are')} silent afterwards${outcome}.`,
  ];
}

/** Whether a difference stays hidden from a process that could be the witness, as a title. */
export function hidingWords({ witnesses }: Comparison): string {
  return witnesses.length === 0
    ? 'Here it does not stay hidden'
    : `This link: it stays hidden from p${witnesses[0]}`;
}

/** What is left when the rounds are over. */
export function endWords({ witnesses }: Comparison): string {
  return witnesses.length === 0
    ? 'Nobody who is correct in both sees the same: this is not a link.'
    : `The rounds are over, and p${witnesses[0]} still sees the same.`;
}
