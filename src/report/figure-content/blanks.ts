import type { Excerpt } from '../../similarity/chain/excerpt.js';
import {
  hasFailure,
  indexedNames,
  isGeneratedComment,
  ownName,
  rowNames,
  textbookTitle,
} from './step-titles.js';

/** The parts of a row of executions that are left for a student to fill in. */
export interface Blanks {
  /** The executions' indices in the chain. */
  readonly blankIndices?: ReadonlySet<bigint> | undefined;
  readonly blankWitnesses?: boolean | undefined;
}

export function hasBlanks({ blankIndices, blankWitnesses }: Blanks): boolean {
  return blankIndices !== undefined || blankWitnesses === true;
}

/** Whether the reader is to judge the links, so that no arrow may depend on whether they hold. */
export function isQuestion(options: Blanks & { readonly marks?: boolean | undefined }): boolean {
  return hasBlanks(options) || options.marks === false;
}

/** Whether the blanks ask if two executions are similar at all, and not only for a witness. */
export function asksSimilarity(
  { steps }: Excerpt,
  { blankIndices, blankWitnesses }: Blanks,
): boolean {
  return steps.length === 2 && blankWitnesses === true && blankIndices === undefined;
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
  const indexed = indexedNames(excerpt);
  const areAllNamed = !titles.includes(undefined);
  return excerpt.steps.map((step, i, all) => {
    const { index, execution, isNotation } = step;
    const title = titles[i];
    const isName = title !== undefined && !isGeneratedComment(title);
    if (blankIndices.has(index)) {
      const isKept = isName && !isNotation && !hasFailure(title) && (areAllNamed || ownName(step));
      return isKept ? title : indexed(index);
    }
    // Any other title says what has changed since the previous execution.
    if (isName || i === 0 || !blankIndices.has(all[i - 1]!.index)) return undefined;
    return textbookTitle(excerpt, execution) ?? indexed(index);
  });
}
