import type { DrawnStep, PictureOptions } from '../../draw/model/picture.js';
import type { Excerpt } from '../../lower-bound/chain/excerpt.js';
import { stepTitle } from './step-titles.js';

/** The parts of a row of executions that are left for a student to fill in. */
export interface Blanks {
  /** The executions' indices in the chain. */
  readonly blankIndices?: ReadonlySet<bigint> | undefined;
  readonly blankWitnesses?: boolean | undefined;
}

export function hasBlanks({ blankIndices, blankWitnesses }: Blanks): boolean {
  return blankIndices !== undefined || blankWitnesses === true;
}

/** The steps of a solution, without the blank parts and without anything that reveals them. */
export function withBlanks(
  steps: readonly DrawnStep[],
  excerpt: Excerpt,
  { blankIndices, blankWitnesses, names }: Blanks & PictureOptions,
): readonly DrawnStep[] {
  const isBlank = (i: number): boolean =>
    blankIndices?.has(excerpt.steps[i]?.index ?? -1n) ?? false;
  return steps.map((step, i): DrawnStep => {
    const hasWitness = step.relation && step.relation.kind !== 'connected';
    const relation = blankWitnesses && hasWitness ? { kind: 'asked' as const } : step.relation;
    if (isBlank(i)) return { run: step.run, name: '?', blank: true, relation };
    const isAfterBlank = isBlank(i - 1) && !step.blank;
    return { ...step, relation, ...(isAfterBlank && { name: stepTitle(excerpt, i, names, true) }) };
  });
}
