import type { Diagram } from '../../../../draw/model/diagram.js';
import type { Picture } from '../../../../draw/model/picture.js';
import { forgeriesIn, hasSignatures } from '../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { namesFor } from '../../../../model/problem/describe.js';
import { executionTitle } from '../../../../similarity/link/execution-summary.js';
import { list } from '../../../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../../support/text/names.js';
import { namedValueText } from '../../algorithm/decided-value.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { type Phrase, phraseText } from '../../algorithm/phrase.js';
import type { Violation } from '../../algorithm/property.js';
import { violationClause } from '../../analyses/explanation.js';
import type { Judgement } from '../../analyses/plan/refutation.js';
import { describeByzantineSends } from './byzantine-sends.js';
import { coinText, problemWords, violatedName } from './judgement.js';
import { type FigureStyle, type MarkedOutcome, markedPicture } from './marked-picture.js';

/** What an algorithm did in one execution. */
export interface DrawnOutcome extends MarkedOutcome {
  readonly algorithm: string;
  readonly problem: Judgement['problem'];
  /** The value of the common coin, in [0, 1), if the algorithm is randomised. */
  readonly coin?: number;
  /** Sentences that explain what led to the violation. */
  readonly causePhrases?: readonly Phrase[];
  /** Why the algorithm was bound to fail in this model, if that is known. It names n and f. */
  readonly remark?: string | undefined;
}

/**
 * The figure of an algorithm's execution. A counterexample can be read without the report: the
 * title states the violation, the caption gives its cause, and a note names the model.
 */
export function executionFigure(drawn: DrawnOutcome, options: FigureStyle = {}): Picture {
  const { algorithm, problem, outcome, violation } = drawn;
  const names = namesFor(drawn.model, options.names ?? DEFAULT_NAMES);
  const picture = markedPicture(drawn, { ...options, names });
  const cell = picture.cells[0]!;
  if (violation === undefined) {
    const name = `${algorithm} in ${executionTitle(outcome.execution, names)}${coinText(drawn)}`;
    return { ...picture, title: name, cells: [{ ...cell, name }] };
  }
  const how = violationText(outcome, violation, names);
  return {
    ...picture,
    title: `${algorithm} violates ${violatedName(violation, problem)}: ${how}`,
    showsTitle: true,
    caption: captionText(drawn, cell.diagram, names) || undefined,
    notes: [...picture.notes, settingText(drawn, names)],
  };
}

/**
 * The caption, which explains the violation. It lists the forged Byzantine messages only if the
 * diagram does not show them all, or if no cause is known.
 */
function captionText(drawn: DrawnOutcome, { arrows }: Diagram, names: Names): string {
  const { outcome, sent, causePhrases: causes = [] } = drawn;
  const shown = arrows.filter((it) => it.tampered === 'withheld' || (it.tampered && it.label));
  const tampered = forgeriesIn(outcome.execution).flatMap(({ peers }) => peers);
  const isShown = shown.length === tampered.length && causes.length > 0;
  const byzantineSends = isShown ? [] : describeByzantineSends(outcome.execution, sent, names);
  // With forged messages, the first cause is enough to show their effect.
  const effects = tampered.length > 0 ? causes.slice(0, 1) : causes;
  return [...byzantineSends, ...effects.map((it) => phraseText(it, names))].join(' ');
}

/**
 * Describes the violation for the title. For agreement it omits the usual "both are correct", which
 * could be misread as saying that the decisions are correct.
 */
function violationText(outcome: Outcome, violation: Violation, names: Names): string {
  if (violation.property !== 'agreement') return violationClause({ ...outcome, violation }, names);
  const decision = (p: number) => namedValueText(outcome.decisions[p]?.value, names.values);
  return list(violation.processes.map((p) => `${processName(names, p)} decides ${decision(p)}`));
}

/** What a reader must know about the model, apart from the rounds and processes that are drawn. */
function settingText(
  { model, problem, remark, coin, sent = [] }: DrawnOutcome,
  names: Names,
): string {
  const isSigned = hasSignatures(model) && sent.some(({ text }) => text?.includes('⟨'));
  return [
    ...problemWords({ model, problem }),
    remark ?? `The model allows ${failuresOf(model).budget(model.f)}.`,
    ...(coin === undefined ? [] : [`The coin is ${coin}.`]),
    ...(problem.validity === 'sender' ? [`${processName(names, 0)} broadcasts its input.`] : []),
    ...(isSigned ? [`⟨v⟩₀ is v signed by ${processName(names, 0)}.`] : []),
  ].join(' ');
}
