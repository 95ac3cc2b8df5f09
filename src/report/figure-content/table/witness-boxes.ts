import { fitsBox, type TableCell, type TableRow } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { compare } from '../../../similarity/link/comparison.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { relationTo } from '../chain-links.js';
import type { PlannedStep, TableOptions } from './planned-row.js';

/** The boxes in which students write the witnesses with a pen, and what a key writes into them. */
export interface WitnessBoxes {
  /** Adds the boxes to the rows of a chain. Each row starts with the last cell of the one above. */
  readonly addTo: (rows: readonly TableRow[]) => readonly TableRow[];
  /** The lists of witnesses that do not fit a box, which refers to them by number. */
  readonly longAnswers: readonly string[];
}

/** Prepares the boxes of an excerpt. Those of a key name every witness of their link. */
export function* witnessBoxes(excerpt: Excerpt, options: TableOptions): Work<WitnessBoxes> {
  const answers: string[] = [];
  const references = new Map<string, string>();
  const solvedLinks = options.solution && options.blankWitnesses ? excerpt.steps.length - 1 : 0;

  for (let link = 1; link <= solvedLinks; link++) {
    const isAsked = relationTo(excerpt, link).kind !== 'connected';
    const [before, after] = [itemAt(excerpt.steps, link - 1), itemAt(excerpt.steps, link)];
    const witnesses = isAsked ? witnessNames(excerpt.model, before, after, options).join(', ') : '';
    if (!fitsTwoLines(witnesses) && !references.has(witnesses)) {
      references.set(witnesses, `(${references.size + 1})`);
    }
    answers[link] = references.get(witnesses) ?? witnesses;
    yield link;
  }

  return {
    addTo: (rows) => withBoxes(rows, answers),
    longAnswers: [...references].map(([witnesses, reference]) => `${reference} ${witnesses}`),
  };
}

/** @param answers what the box of each link says, if anything. Links count from 1. */
function withBoxes(rows: readonly TableRow[], answers: readonly string[]): readonly TableRow[] {
  const boxed: TableRow[] = [];
  let start = 0;
  for (const row of rows) {
    boxed.push({ ...row, cells: row.cells.map((cell, i) => withBox(cell, answers[start + i])) });
    start += row.cells.length - 1;
  }
  return boxed;
}

function withBox(cell: TableCell, answer: string | undefined): TableCell {
  if (cell.relation?.kind !== 'asked') {
    return cell;
  }
  return { ...cell, relation: { kind: 'asked', ...(answer && { answer }) } };
}

/** A box has room for one line of a few short names, or for two lines of two. */
function fitsTwoLines(witnesses: string): boolean {
  const names = witnesses.split(', ');
  return fitsBox(witnesses) || (names.length <= 4 && names.every((name) => name.length <= 2));
}

/** Names every witness of a link, or says "none". */
export function witnessNames(
  model: Model,
  before: Pick<PlannedStep, 'execution'>,
  after: Pick<PlannedStep, 'execution'>,
  { names = DEFAULT_NAMES }: TableOptions,
): readonly string[] {
  const { witnesses } = compare(model, before.execution, after.execution);
  const named = witnesses.map((process) => processName(names, process));
  return named.length > 0 ? named : ['none'];
}
