import type { Diagram } from '../../draw/model/diagram.js';
import type { Picture } from '../../draw/model/picture.js';
import { quotedExecution } from '../../lower-bound/chain/notation.js';
import { forgeriesIn, hasSignatures } from '../../lower-bound/failures/adversary.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { valueNamesOf } from '../../lower-bound/problem/describe.js';
import { namedValueText } from '../../refute/algorithm/decided-value.js';
import type { Outcome } from '../../refute/algorithm/outcome.js';
import type { Violation } from '../../refute/algorithm/property.js';
import { explainViolation } from '../../refute/explanation.js';
import type { Judgement } from '../../refute/plan/refutation.js';
import { list } from '../../text/list.js';
import type { Names } from '../../text/names.js';
import { renameProcesses } from '../pictures/naming.js';
import { describeByzantineSends } from './byzantine-sends.js';
import { coinText, problemWords, violatedName } from './judgement.js';
import { type FigureStyle, type MarkedOutcome, markedPicture } from './marked-picture.js';

/*
 * Processes count from 0 in data, but text may count them from 0 or 1. `first` is the number that
 * the figure shows for the first process. The exception is `DrawnOutcome.first`, which applies to
 * sentences that were written earlier.
 */

/** What an algorithm did in one execution. */
export interface DrawnOutcome extends MarkedOutcome {
  readonly algorithm: string;
  readonly problem: Judgement['problem'];
  /** The value of the common coin, in [0, 1), if the algorithm is randomised. */
  readonly coin?: number;
  /** Sentences that explain what led to the violation. */
  readonly causes?: readonly string[];
  /** The number by which `causes` refer to the first process. Default: 0. */
  readonly first?: number | undefined;
  /** Why the algorithm was bound to fail in this model, if that is known. It names n and f. */
  readonly remark?: string | undefined;
}

/**
 * The figure of an algorithm's execution. A counterexample can be read without the report: the
 * title states the violation, the caption gives its cause, and a note names the model.
 */
export function executionFigure(drawn: DrawnOutcome, options: FigureStyle = {}): Picture {
  const { algorithm, problem, outcome, violation } = drawn;
  const naming = { ...options.naming, values: options.naming?.values ?? valueNamesOf(drawn.model) };
  const { first = 0 } = naming;
  const picture = markedPicture(drawn, { ...options, naming });
  const cell = picture.cells[0]!;
  if (violation === undefined) {
    const name = `${algorithm} in ${quotedExecution(outcome.execution, first)}${coinText(drawn)}`;
    return { ...picture, title: name, cells: [{ ...cell, name }] };
  }
  const how = withFigureNames(violationText(outcome, violation, naming), first, naming);
  return {
    ...picture,
    title: `${algorithm} violates ${violatedName(violation, problem)}: ${how}`,
    showsTitle: true,
    caption: captionText(drawn, cell.diagram, naming) || undefined,
    notes: [...picture.notes, withFigureNames(settingText(drawn), 0, naming)],
  };
}

/**
 * The caption, which explains the violation. It lists the forged Byzantine messages only if the
 * diagram does not show them all, or if no cause is known.
 */
function captionText(drawn: DrawnOutcome, { arrows }: Diagram, naming: Names): string {
  const { outcome, sent, causes = [] } = drawn;
  const { first = 0 } = naming;
  const shown = arrows.filter((it) => it.tampered === 'withheld' || (it.tampered && it.label));
  const tampered = forgeriesIn(outcome.execution).flatMap(({ peers }) => peers);
  const isShown = shown.length === tampered.length && causes.length > 0;
  const byzantineSends = isShown ? [] : describeByzantineSends(outcome.execution, sent, first);
  // With forged messages, the first cause is enough to show their effect.
  const effects = tampered.length > 0 ? causes.slice(0, 1) : causes;
  return [
    ...byzantineSends.map((sentence) => withFigureNames(sentence, first, naming)),
    ...effects.map((cause) => withFigureNames(cause, drawn.first ?? 0, naming)),
  ].join(' ');
}

/**
 * Gives the processes in a text their names in the figure. Renaming would also change a "p1" inside
 * a quoted message of the user's, so it is skipped if the text already has the right names.
 * @param firstInText the number that `text` uses for the first process
 */
function withFigureNames(text: string, firstInText: number, naming: Names): string {
  if (naming.processes === undefined && firstInText === (naming.first ?? 0)) return text;
  return renameProcesses(renameProcesses(text, { first: -firstInText }), naming);
}

/**
 * Describes the violation for the title. For agreement it omits the usual "both are correct", which
 * could be misread as saying that the decisions are correct.
 */
function violationText(
  outcome: Outcome,
  violation: Violation,
  { first = 0, values }: Names,
): string {
  if (violation.property !== 'agreement')
    return explainViolation({ ...outcome, violation }, first, values);
  return list(
    violation.processes.map(
      (p) => `p${p + first} decides ${namedValueText(outcome.decisions[p]?.value, values)}`,
    ),
  );
}

/** What a reader must know about the model, apart from the rounds and processes that are drawn. */
function settingText({ model, problem, remark, coin, sent = [] }: DrawnOutcome): string {
  const isSigned = hasSignatures(model) && sent.some(({ text }) => text?.includes('⟨'));
  return [
    ...problemWords({ model, problem }),
    remark ?? `The model allows ${failuresOf(model).budget(model.f)}.`,
    ...(coin === undefined ? [] : [`The coin is ${coin}.`]),
    ...(problem.validity === 'sender' ? ['p0 broadcasts its input.'] : []),
    ...(isSigned ? ['⟨v⟩₀ is v signed by p0.'] : []),
  ].join(' ');
}
