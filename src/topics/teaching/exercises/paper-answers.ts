import { fitsBox, type TableCell } from '../../../draw/table/table.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { crashRound } from '../../../model/failures/delivery.js';
import { formatNumbered } from '../../../model/notation/notation.js';
import { withGivenFrames } from '../../../report/figure-content/table/table-row.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import type { ExerciseSource, ExerciseSteps, PaperCopy, PaperTask } from '../exercise.js';
import type { Wording } from '../prose.js';
import { witnesses } from './chain-steps.js';
import { cellsAcross, type StepsLook, sheetTable, stepCells } from './step-tables.js';

/* The boxes and empty cells in which students answer with a pen, and what the key puts in them. */

export type PaperSource = Pick<ExerciseSource, 'model' | 'texts'>;

/** The key lists the other right executions only if they have at most this many crashes in all. */
const MAX_LISTED_CRASHES = 8;

interface PaperBlanks extends Pick<StepsLook, 'isSilenceBare'> {
  /** The positions of the executions that students draw. */
  readonly drawn: readonly number[];
  /** The positions of all empty cells, if some are only for notes. */
  readonly blank?: readonly number[];
  /** Whether the first and the last execution are only named, and have no frames. */
  readonly hasNamedEnds?: boolean;
}

/** A chain with a box for each witness. If a line has room left, it gets a spare cell. */
export function answerRow(
  source: PaperSource,
  steps: ExerciseSteps,
  { drawn, blank = drawn, hasNamedEnds = false, ...look }: PaperBlanks,
  { isSolved, names }: PaperCopy,
): Pick<PaperTask, 'picture' | 'key' | 'solution'> {
  const { model, texts } = source;
  const question = stepCells(model, steps, { ...look, links: 'asked', blank, names });
  const shown = isSolved
    ? withGivenFrames(stepCells(model, steps, { ...look, links: 'asked', names }), question)
    : question;
  const cells = shown.map((cell, i): TableCell => {
    const isNameOnly = hasNamedEnds && (i === 0 || i === steps.length - 1);
    return { ...cell, isAnswer: drawn.includes(i), isNameOnly };
  });
  if (!isSolved) {
    const hasRoom = cells.length < cellsAcross(model, cells.length);
    const spare = drawn.slice(0, hasRoom ? 1 : 0).map((i) => ({
      ...cells[i]!,
      name: texts.paper.spare,
      relation: undefined,
      isAnswer: false,
    }));
    return { picture: sheetTable(model, [...cells, ...spare]) };
  }
  const executions = steps.map((it) => it.execution);
  const answers = witnessLists(source, executions, names);
  const filled = cells.map((cell, i): TableCell => {
    const answer = answers[i - 1];
    if (answer === undefined) return cell;
    return {
      ...cell,
      relation: { kind: 'asked', answer: fitsBox(answer) ? answer : `(${i})` },
    };
  });
  const footnotes = (inText: Names): string =>
    witnessLists(source, executions, inText)
      .flatMap((it, i) => (fitsBox(answers[i]!) ? [] : `(${i + 1}) ${it}.`))
      .join(' ');
  const hasTwoDrawings = executions.some((it, i) => drawn.includes(i) && canMoveCrash(model, it));
  const key = hasTwoDrawings ? [footnotes, texts.paper.sameCrash] : [footnotes];
  return { picture: sheetTable(model, filled), key, solution: executions };
}

/**
 * Whether a crash falls between two rounds, so that it can be drawn in either: it reaches all
 * running processes in the earlier round, or none in the later one.
 */
function canMoveCrash({ rounds }: PaperSource['model'], execution: Execution): boolean {
  return execution.crashes.some(({ process, round, reaches }) => {
    const running = [...execution.inputs.keys()].filter(
      (p) => p !== process && crashRound(execution, p) > round,
    );
    const reached = running.filter((p) => reaches.includes(p));
    return (
      (round > 1 && reached.length === 0) || (round < rounds && reached.length === running.length)
    );
  });
}

/** All witnesses of each link. */
function witnessLists(
  { model }: PaperSource,
  executions: readonly Execution[],
  names: Names,
): readonly string[] {
  return executions.slice(1).map((execution, i) =>
    witnesses(model, executions[i]!, execution)
      .map((p) => processName(names, p))
      .join(', '),
  );
}

/** An execution in words. Only omissions, which a worksheet does not define, need the notation. */
function executionWords({ texts }: PaperSource, execution: Execution, names: Names): string {
  if (execution.omissions?.length) return `\`${formatNumbered(execution, names.first ?? 0)}\``;

  const { inputs, crash, noCrash } = texts.paper;
  const values = execution.inputs.map((it) => valueName(names, it)).join(names.values ? ', ' : '');
  const crashes = execution.crashes.map(({ process, round, reaches }) => {
    const running = reaches.filter((it) => crashRound(execution, it) > round).sort();
    return crash(
      processName(names, process),
      round,
      running.map((it) => processName(names, it)).join(', '),
    );
  });
  return [inputs(values), ...(crashes.length > 0 ? crashes : [noCrash])].join('; ');
}

/** The sentences that replace the diagrams of these steps. */
export function describedSteps(source: PaperSource, steps: ExerciseSteps, names: Names): string {
  return steps.map((it) => `${it.name}: ${executionWords(source, it.execution, names)}.`).join(' ');
}

/**
 * Returns the key's sentences about other correct answers.
 * @param others the other executions between these ends, or undefined if they are unknown
 */
export function alternativeWords(
  source: PaperSource,
  [first, last]: readonly [Execution, Execution],
  others: readonly Execution[] | undefined,
): readonly Wording[] {
  const words = source.texts.paper;
  if (others === undefined || others.flatMap((it) => it.crashes).length > MAX_LISTED_CRASHES)
    return [words.anyValid];
  const lines = others.map((execution) => (names: Names) => {
    const both = witnessLists(source, [first, execution, last], names).join(' / ');
    return `${executionWords(source, execution, names)}. ${words.witnesses}: ${both}.`;
  });
  return [others.length === 0 ? words.onlyAnswer : words.alsoRight, ...lines];
}
