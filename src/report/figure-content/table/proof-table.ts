import { describeTable } from '../../../draw/table/describe-table.js';
import type { ProofTable } from '../../../draw/table/table.js';
import type { Execution, Model } from '../../../kernel/index.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { unusedLetters } from '../asked-titles.js';
import { hasBlanks, hides, isBlank } from '../hidden-parts.js';
import { highlightedWitness } from '../shown-links.js';
import { hasFailure, type NameScope, nameDefinitions } from '../step-titles.js';
import { isWordless } from '../wordless.js';
import { withGivenInputs } from './given-inputs.js';
import { otherAnswers, taskOf } from './instructions.js';
import type { PlannedRow, PlannedStep, TableOptions } from './planned-row.js';
import { settingFor, sizesUnderCaption } from './question-setting.js';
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
  /** The words of a question, which has neither the argument nor its conclusion. */
  readonly asked: { readonly title: string; readonly reading: string };
}

/** Builds the table for selected steps of a proof, and defines the textbook's names in it. */
export function proofTable(
  { model, rows: planned, asked, ...words }: PlannedProof,
  style: ProofTableOptions,
): ProofTable {
  const { names = DEFAULT_NAMES, definitions } = style;
  const scope = { model, definitions };
  const blankIndices = blanksAmong(stepsIn(planned), scope, style);
  const options = { ...style, blank: false, blankIndices };
  const isQuestion = hides(options, 'argument');
  const isPrintedKey = hasBlanks(options) && options.solution && !options.isForReading;
  const listsWitnesses = isPrintedKey && options.blankWitnesses;

  const prepared = withPreparedBlanks(planned, scope, options);
  const rows = isQuestion ? withoutArgument(prepared) : prepared;
  const steps = stepsIn(rows);
  const built = rows.map((row) =>
    tableRow(listsWitnesses ? withAllWitnesses(row, model, options) : row, model, options),
  );

  const setting = [words.sketchNote, settingFor(built, model, options), asked.reading];
  const shownWords = isQuestion
    ? {
        ...words,
        title: asked.title,
        claim: undefined,
        cellNote: undefined,
        mentionsRelay: false,
        lead: [setting.filter(Boolean).join(' ')],
        contradiction: undefined,
        caption: undefined,
      }
    : words;
  const blankWitnesses = options.blankWitnesses && !listsWitnesses;
  const instructions = options.solution
    ? { otherAnswers: otherAnswers(steps, scope, { ...options, blankWitnesses }) }
    : { task: taskOf(built, steps, scope, options) };

  // A caption replaces the lead, but a question still has to define its names.
  const sizes = sizesUnderCaption(model, options);
  const textbookNames = nameDefinitions(scope, steps, names);
  const allDefinitions = [...textbookNames, ...(words.definitions ?? [])];
  const opening = sizes
    ? { sizes, definitions: isWordless(options) ? [] : allDefinitions }
    : { lead: [...shownWords.lead, ...textbookNames] };

  // The notes are above the rows, so a question needs the same ones as its key.
  const diagrams = built.flatMap((row) => row.cells.map((it) => (it.solution ?? it).diagram));
  const table = {
    ...shownWords,
    ...opening,
    ...(hasBlanks(options) && instructions),
    ...(isPrintedKey && { claim: `Solution. ${words.claim ?? ''}`.trim() }),
    notes: undrawnNotes(diagrams, options),
    rows: built,
  };
  return { ...table, description: describeTable(table) };
}

function stepsIn(rows: readonly PlannedRow[]): readonly PlannedStep[] {
  return rows.flatMap((row) => row.steps);
}

/** Gives each blank execution the inputs that it shows, and a letter unless it has a name. */
function withPreparedBlanks(
  rows: readonly PlannedRow[],
  scope: NameScope,
  options: TableOptions,
): readonly PlannedRow[] {
  const steps = stepsIn(rows);
  const titles = steps.map(({ name }) => name);
  const nextLetter = unusedLetters(titles, scope);
  const letters = new Map<bigint, string>();
  const titled = steps.map((step) => {
    const { index, name } = step;
    if (!isBlank(index, options) || (name && !hasFailure(name))) {
      return step;
    }
    const letter = letters.get(index) ?? nextLetter();
    letters.set(index, letter);
    return { ...step, name: letter };
  });

  const remaining = [...withGivenInputs(titled, scope, options)];
  return rows.map((row) => ({ ...row, steps: remaining.splice(0, row.steps.length) }));
}

/** Leaves out the words that argue, and each row that only explains why a step is not a link. */
function withoutArgument(rows: readonly PlannedRow[]): readonly PlannedRow[] {
  return rows
    .filter(({ steps }) => steps.every(({ marks }) => marks !== 'news'))
    .map((row) => ({
      ...row,
      label: row.askedLabel,
      cost: undefined,
      explanation: undefined,
      remark: undefined,
    }));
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
  const isChosen = ({ execution }: PlannedStep): boolean =>
    blanks.some((it) => isSame(it.execution, execution, scope.model.rounds));
  return new Set(steps.filter(isChosen).map((it) => it.index));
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
