import { type DrawnStep, type Picture, strip } from '../draw/picture.js';
import { similarity } from '../kernel/chain/similarity.js';
import type { ProcessComparison } from '../kernel/chain/standing.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import type { ChainDemands } from '../lower-bound/chain/demands.js';
import type { NumberedStep } from '../lower-bound/chain/excerpt.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import { modelText } from '../lower-bound/chain/variant.js';
import { shownSteps } from '../present/pictures/chain-picture.js';
import { processChoices, type Question } from './question.js';

/** The steps of an exercise, with names that do not give the answer away. */
export function renamed(steps: readonly NumberedStep[]): readonly NumberedStep[] {
  return steps.map((step, i) => ({
    ...step,
    witness: i === 0 ? undefined : step.witness,
    name: `γ_${i + 1}`,
  }));
}

export function shown(model: Model, steps: readonly NumberedStep[]): readonly DrawnStep[] {
  return shownSteps({ model, steps }, 'strip');
}

/** The executions in their notation, on one line. */
export function executionsOf(steps: readonly NumberedStep[]): string {
  return steps.map((it) => formatExecution(it.execution)).join(' ~ ');
}

/** The steps with a question mark for each witness; those numbered `blank` are to be drawn. */
export function question(steps: readonly DrawnStep[], ...blank: readonly number[]): Picture {
  const asked = { kind: 'asked' } as const;
  return strip(
    steps.map((step, i) => ({
      ...step,
      blank: blank.includes(i),
      relation: step.relation && asked,
    })),
  );
}

/** A chain in its text format. The writer for long chains takes 64 KiB for each. */
export function chainFile(
  model: Model,
  steps: readonly Pick<NumberedStep, 'execution' | 'witness'>[],
): string {
  const lines = steps.map(({ execution, witness }, i) => {
    const link = i === 0 ? '' : `~${witness === undefined ? '' : `p${witness}`} `;
    return `${link}${formatExecution(execution)}\n`;
  });
  return `sameview/chain 1\n${modelText(model)}\n\n${lines.join('')}`;
}

/** What every task asks: a chain between the ends of these steps, with a witness for each link. */
export function sameEnds(model: Model, steps: readonly NumberedStep[]): ChainDemands {
  return { model, from: steps[0]?.execution, to: steps.at(-1)?.execution, witnesses: true };
}

/** What each process makes of two executions. */
export function comparisons(
  model: Model,
  first: Execution,
  second: Execution,
): readonly ProcessComparison[] {
  const result = similarity(model, first, second);
  if (result.kind === 'invalid')
    throw new Error(`a generated chain has an execution that is not valid: ${result.fault.code}`);
  return result.standings;
}

/** All processes that cannot tell two executions apart. */
export function witnesses(model: Model, first: Execution, second: Execution): readonly number[] {
  return comparisons(model, first, second).flatMap((it) => (it.witness ? [it.process] : []));
}

/** Asks for one of them. */
export function witnessQuestion(
  text: string,
  model: Model,
  first: Execution,
  second: Execution,
): Question {
  const answers = witnesses(model, first, second).map((p) => `p${p}`);
  return { text, choices: processChoices(model.n), answers };
}
