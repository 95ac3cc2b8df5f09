import { describeTable } from '../../../draw/table/describe-table.js';
import type { ProofTable } from '../../../draw/table/table.js';
import type { Execution } from '../../../kernel/index.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { hasBlanks } from '../hidden-parts.js';
import { highlightedWitness } from '../shown-links.js';
import { hasFailure, indexedNames, type NameScope, nameDefinitions } from '../step-titles.js';
import { otherAnswers, taskOf } from './instructions.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';
import { undrawnNotes } from './undrawn-notes.js';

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
  const built = rows.map((it) => tableRow({ ...it, steps: it.steps.map(titled) }, model, options));
  // The notes are above the rows, so a question needs the same ones as its key.
  const diagrams = built.flatMap((row) => row.cells.map((it) => (it.solution ?? it).diagram));
  const instructions = options.solution
    ? { otherAnswers: otherAnswers(steps.map(titled), scope, options) }
    : { task: taskOf(built, model, options) };
  const table = {
    ...words,
    lead: [...words.lead, ...nameDefinitions(scope, steps, names)],
    ...(hasBlanks(options) && instructions),
    notes: undrawnNotes(diagrams, options),
    rows: built,
  };
  return { ...table, description: describeTable(table) };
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
