import {
  type ChainTable,
  fitsBox,
  sentenceOf,
  type TableCell,
  type TableRow,
  tableWords,
} from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { compare } from '../../../similarity/link/comparison.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { isBlank } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { chainSteps } from './chain-steps.js';
import { chainTable, shownDecisions } from './chain-table.js';
import { columnsOf, excerptTable } from './excerpt-table.js';
import { exerciseTable } from './exercise-table.js';
import { otherExecutions, taskOf } from './instructions.js';
import type { PlannedRow, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

/** A longer chain keeps its small cells, because cells for a pen would take several pages. */
export const MAX_QUESTION_EXECUTIONS = 16;

const LINK_RULE =
  'Then each link ∼ preserves the decision, because its witness is correct and has the same view ' +
  'on both sides.';

/** Concludes a chain that stops short of the contradiction. */
const OUTLOOK =
  'Beyond this task: if further links lead to an execution in which validity requires another ' +
  'decision, then no such algorithm exists.';

/**
 * Builds a chain with blanks to fill in with a pen, or its solution. It has the cells of a paper
 * worksheet, without any marks or headings. Text and slides show the chain's usual table.
 */
export function* questionTable(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const asked = { ...options, solution: false };
  const usual = yield* chainTable(excerpt, asked);
  const decided = shownDecisions(excerpt, asked);
  const chain = yield* chainSteps(excerpt, decided, asked);

  const steps = chain.map((step, i) => {
    const isEnd = i === 0 || i === chain.length - 1;
    return { ...step, outcome: isEnd ? step.outcome : undefined };
  });
  const planned: PlannedRow = { role: 'segment', steps, columns: columnsOf(excerpt) };
  const unmarked = { ...asked, marks: false };
  const row = tableRow(planned, excerpt.model, unmarked);
  const cells = row.cells.map(
    (cell, i): TableCell => ({
      ...cell,
      isAnswer: isBlank(itemAt(steps, i).index, asked),
    }),
  );

  const last = itemAt(cells, -1);
  const isCarried = decided.decisions.at(-1)?.reason === 'link' && Boolean(last.outcome?.shown);
  const explained = isCarried ? cells.with(-1, withReason(last)) : cells;

  const question = { ...row, cells: explained, isQuestion: true };
  const shown = options.solution
    ? solved(question, excerpt, options)
    : { row: question, notes: [] };
  const argument = [...usual.lead, ...(isCarried ? [LINK_RULE] : [])].join(' ');
  const lead = [argument, taskOf([question], options)].filter(Boolean);
  const caption = isCarried ? (decided.conclusion ?? OUTLOOK) : undefined;
  const content = { title: usual.title, lead, caption, steps };
  const table = excerptTable(excerpt, { ...content, rows: [shown.row] }, unmarked);

  // A solution has the question's text above its cells, so that they stay in place.
  const rules = excerptTable(excerpt, { ...content, rows: [question] }, unmarked).notes;
  const solutionRules = table.notes.filter((note) => !rules.includes(note));

  const hasKeyWords = options.solution && !isWordless(options);
  const alternatives = hasKeyWords ? otherExecutions(chain, excerpt, options) : undefined;

  const elsewhere = yield* exerciseTable(excerpt, (shown) => chainTable(excerpt, shown), options);
  return {
    ...table,
    // Students must know which messages are left out before they draw.
    lead: [...table.lead, ...rules.map(sentenceOf)],
    notes: [
      ...solutionRules.map((rule) => `in this solution, ${rule}`),
      ...shown.notes,
      ...(alternatives ? [alternatives] : []),
    ],
    hasLargeCells: true,
    scenes: elsewhere.scenes,
    inText: () => elsewhere,
  };
}

/** Adds the reason to a decision that the links have carried. A contradiction has its own words. */
function withReason(cell: TableCell): TableCell {
  const { outcome } = cell;
  if (outcome === undefined || outcome.isContradiction) {
    return cell;
  }
  return { ...cell, outcome: { ...outcome, ...tableWords(`${outcome.solution} by the links`) } };
}

/** Fills in the blanks of a row. Witnesses that do not fit their box go into a note. */
function solved(
  question: TableRow,
  excerpt: Excerpt,
  options: TableOptions,
): { readonly row: TableRow; readonly notes: readonly string[] } {
  const notes: string[] = [];
  const cells = question.cells.map((cell, i): TableCell => {
    // A given cell also draws the senders that fail only in an answer.
    const { diagram } = cell.solution ?? cell;
    const filled = cell.isAnswer ? withExecution(cell) : { ...cell, diagram };
    if (cell.relation?.kind !== 'asked') {
      return filled;
    }

    const witnesses = witnessList(excerpt, i, options);
    if (fitsBox(witnesses)) {
      return { ...filled, relation: { kind: 'asked', answer: witnesses } };
    }
    notes.push(`(${i}) ${witnesses}`);
    return { ...filled, relation: { kind: 'asked', answer: `(${i})` } };
  });
  return { row: { ...question, cells }, notes };
}

function withExecution(cell: TableCell): TableCell {
  const { diagram, notation, summary } = cell.solution ?? cell;
  const outcome = cell.outcome && { ...cell.outcome, shown: cell.outcome.solution };
  return { ...cell, diagram, notation, summary, outcome };
}

/** Names every witness of a link. Links count from 1. */
function witnessList({ model, steps }: Excerpt, link: number, options: TableOptions): string {
  const { names = DEFAULT_NAMES } = options;
  const before = itemAt(steps, link - 1);
  const after = itemAt(steps, link);
  const { comparisons } = compare(model, before.execution, after.execution);
  const witnesses = comparisons.filter(({ witness }) => witness);
  return witnesses.map(({ process }) => processName(names, process)).join(', ') || 'none';
}
