import type { DrawnStep, PictureOptions } from '../../draw/model/picture.js';
import type { Excerpt } from '../../lower-bound/chain/excerpt.js';
import { DEFAULT_NAMES } from '../../text/names.js';
import { isGeneratedComment, numberedTitle, rowNames } from './step-titles.js';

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
  { blankIndices, blankWitnesses, names = DEFAULT_NAMES }: Blanks & PictureOptions,
): readonly DrawnStep[] {
  const isBlank = (i: number): boolean =>
    blankIndices?.has(excerpt.steps[i]?.index ?? -1n) ?? false;
  const titles = rowNames(excerpt);
  return steps.map((step, i): DrawnStep => {
    const hasWitness = step.relation && step.relation.kind !== 'connected';
    const relation = blankWitnesses && hasWitness ? { kind: 'asked' as const } : step.relation;
    if (isBlank(i)) return { run: step.run, name: '?', blank: true, relation };
    const describesChange = titles[i] === undefined || isGeneratedComment(titles[i]);
    if (!isBlank(i - 1) || !describesChange) return { ...step, relation };
    const numbered = excerpt.steps[i]!;
    const name = step.blank
      ? String(numbered.index)
      : numberedTitle(excerpt.model, undefined, numbered, names);
    return { ...step, relation, name };
  });
}
