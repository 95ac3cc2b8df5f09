import type { DrawnStep } from '../../draw/model/picture.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { hasFailure, isGeneratedComment, ownName, rowNames, textbookTitle } from './step-titles.js';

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
  const titles = askedTitles(excerpt, { blankIndices });
  // The decisions stop at an invalid link, so they would show which blank has no witness.
  const hidesDecisions = blankWitnesses && steps.some((it) => it.relation?.kind === 'different');
  const shown = hidesDecisions ? steps.map((it) => ({ ...it, decision: undefined })) : steps;
  return shown.map((step, i): DrawnStep => {
    const hasWitness = step.relation && step.relation.kind !== 'connected';
    const relation = blankWitnesses && hasWitness ? { kind: 'asked' as const } : step.relation;
    const name = titles[i] ?? step.name;
    return isBlank(i)
      ? { run: step.run, name, blank: true, relation }
      : { ...step, name, relation };
  });
}

/**
 * The titles that replace those which would reveal a blank execution. A blank keeps a name that its
 * author gave it, or a textbook name if all executions have names, because that is the question.
 */
export function askedTitles(
  excerpt: Excerpt,
  { blankIndices }: Blanks,
): readonly (string | undefined)[] {
  if (blankIndices === undefined) return [];
  const titles = rowNames(excerpt);
  const areAllNamed = !titles.includes(undefined);
  return excerpt.steps.map((step, i, all) => {
    const { index, execution, isNotation } = step;
    const title = titles[i];
    const isName = title !== undefined && !isGeneratedComment(title);
    if (blankIndices.has(index)) {
      const isKept = isName && !isNotation && !hasFailure(title) && (areAllNamed || ownName(step));
      return isKept ? title : `${index}: ?`;
    }
    // Any other title says what has changed since the previous execution.
    if (isName || i === 0 || !blankIndices.has(all[i - 1]!.index)) return undefined;
    return textbookTitle(excerpt, execution) ?? String(index);
  });
}
