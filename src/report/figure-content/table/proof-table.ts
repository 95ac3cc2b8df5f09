import { describeTable } from '../../../draw/table/describe-table.js';
import type { ProofTable } from '../../../draw/table/table.js';
import type { Execution, Model } from '../../../kernel/index.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { hasBlanks } from '../hidden-parts.js';
import { highlightedWitness } from '../shown-links.js';
import { hasFailure, indexedNames, type NameScope, nameDefinitions } from '../step-titles.js';
import { otherAnswers, taskOf } from './instructions.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';
import { undrawnNotes } from './undrawn-notes.js';
import { witnessNames } from './witness-boxes.js';

export interface ProofTableOptions extends TableOptions, Pick<NameScope, 'definitions'> {
  /** Whether the author has named the witness of the link that leads to an execution. */
  readonly hasOwnWitness?: (execution: Execution) => boolean;
}

export interface PlannedProof
  extends Omit<ProofTable, 'rows' | 'description' | 'notes'>,
    Pick<NameScope, 'model'> {
  readonly rows: readonly PlannedRow[];
}

/** Builds the table for selected steps of a proof, and defines the textbook's names in it. */
export function proofTable(
  { model, rows, ...words }: PlannedProof,
  given: ProofTableOptions,
): ProofTable {
  const { names = DEFAULT_NAMES, definitions } = given;
  const scope = { model, definitions };
  const steps = rows.flatMap((it) => it.steps);
  const blankIndices = blanksAmong(steps, scope, given);
  const options = { ...given, blank: false, blankIndices };
  const indexed = indexedNames({ steps, definitions });
  const titled = (step: PlannedStep): PlannedStep => {
    const isNumbered = blankIndices?.has(step.index) && (!step.name || hasFailure(step.name));
    return isNumbered ? { ...step, askedName: indexed(step.index) } : step;
  };
  const isPrintedKey = hasBlanks(options) && options.solution && !options.isForReading;
  const listsWitnesses = isPrintedKey && options.blankWitnesses;
  const built = rows.map((row) => {
    const planned = listsWitnesses ? withAllWitnesses(row, model, options) : row;
    return tableRow({ ...planned, steps: row.steps.map(titled) }, model, options);
  });
  // The notes are above the rows, so a question needs the same ones as its key.
  const diagrams = built.flatMap((row) => row.cells.map((it) => (it.solution ?? it).diagram));
  const blankWitnesses = options.blankWitnesses && !listsWitnesses;
  const instructions = options.solution
    ? { otherAnswers: otherAnswers(steps.map(titled), scope, { ...options, blankWitnesses }) }
    : { task: taskOf(built, steps.map(titled), scope, options) };
  const table = {
    ...words,
    lead: [...words.lead, ...nameDefinitions(scope, steps, names)],
    ...(hasBlanks(options) && instructions),
    ...(isPrintedKey && { claim: `Solution. ${words.claim ?? ''}`.trim() }),
    notes: undrawnNotes(diagrams, options),
    rows: built,
  };
  return { ...table, description: describeTable(table) };
}

/** A sign has room for only one witness, so a key lists all of them below the row. */
function withAllWitnesses(row: PlannedRow, model: Model, options: TableOptions): PlannedRow {
  const lists = row.steps.flatMap((step, i) => {
    const before = row.steps[i - 1];
    const isLink = before !== undefined && step.relation?.kind === 'similar';
    return isLink ? list(witnessNames(model, before, step, options)) : [];
  });
  if (lists.length === 0) {
    return row;
  }
  const subject = lists.length === 1 ? 'the link' : 'each link, from left to right';
  const witnesses = `All witnesses of ${subject}: ${lists.join('; ')}.`;
  return { ...row, remark: [witnesses, row.remark].filter(Boolean).join(' ') };
}

/** An execution that is blank in one place is blank wherever it is drawn. */
function blanksAmong(
  steps: readonly PlannedStep[],
  scope: NameScope,
  { chooseBlanks }: ProofTableOptions,
): ReadonlySet<bigint> | undefined {
  if (chooseBlanks === undefined) return undefined;
  const inOrder = steps.toSorted((a, b) => Number(a.index - b.index));
  const chosen = chooseBlanks({
    ...scope,
    steps: inOrder.map((it) => ({ ...it, witness: undefined })),
  });
  const blanks = steps.filter((it) => chosen.has(it.index));
  const isBlank = ({ execution }: PlannedStep): boolean =>
    blanks.some((it) => isSame(it.execution, execution, scope.model.rounds));
  return new Set(steps.filter(isBlank).map((it) => it.index));
}

/** The sign for the consecutive parts from `first` to `last` of a valid chain. */
export function relationOf(
  first: ProofLevel,
  last: ProofLevel,
  options: ProofTableOptions,
): PlannedStep['relation'] {
  const { witness, chain } = last;
  if (first.from !== last.from || witness === undefined)
    return { kind: 'connected', witness: undefined };
  const highlight = options.hasOwnWitness?.(last.last) ? undefined : options.highlight;
  const highlighted = highlightedWitness(chain.model, [last.first, last.last], highlight);
  return { kind: 'similar', witness: highlighted ?? witness };
}
