import type { DrawnStep } from '../../draw/model/picture.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { hasFailure, isGeneratedComment, rowNames } from './step-titles.js';

/** The parts of a row of executions that are left for a student to fill in. */
export interface Blanks {
  /** The executions' indices in the chain. */
  readonly blankIndices?: ReadonlySet<bigint> | undefined;
  readonly blankWitnesses?: boolean | undefined;
}

export function hasBlanks({ blankIndices, blankWitnesses }: Blanks): boolean {
  return blankIndices !== undefined || blankWitnesses === true;
}

/** Whether the blanks ask if two executions are similar at all, and not only for a witness. */
export function asksSimilarity(
  { steps }: Excerpt,
  { blankIndices, blankWitnesses }: Blanks,
): boolean {
  return steps.length === 2 && blankWitnesses === true && blankIndices === undefined;
}

/** The steps of a solution, without the blank parts and without anything that reveals them. */
export function withBlanks(
  steps: readonly DrawnStep[],
  excerpt: Excerpt,
  { blankIndices, blankWitnesses }: Blanks,
): readonly DrawnStep[] {
  const isBlank = (i: number): boolean =>
    blankIndices?.has(excerpt.steps[i]?.index ?? -1n) ?? false;
  const titles = rowNames(excerpt);
  // The decisions stop at an invalid link, so they would show which blank has no witness.
  const hidesDecisions = blankWitnesses && steps.some((it) => it.relation?.kind === 'different');
  const shown = hidesDecisions ? steps.map((it) => ({ ...it, decision: undefined })) : steps;
  return shown.map((step, i): DrawnStep => {
    const hasWitness = step.relation && step.relation.kind !== 'connected';
    const relation = blankWitnesses && hasWitness ? { kind: 'asked' as const } : step.relation;
    const { index, isNotation } = excerpt.steps[i]!;
    const title = titles[i];
    const isName = title !== undefined && !isGeneratedComment(title);
    if (isBlank(i)) {
      const isKept = isName && !isNotation && !hasFailure(title);
      return { run: step.run, name: isKept ? title : `${index}: ?`, blank: true, relation };
    }
    // Any other title says what has changed since the previous execution.
    return isBlank(i - 1) && !isName
      ? { ...step, relation, name: String(index) }
      : { ...step, relation };
  });
}
