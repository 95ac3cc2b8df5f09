import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { isGeneratedComment, textbookTitle } from './step-titles.js';

export interface WordOptions {
  readonly caption?: string | false | undefined;
  readonly legend?: boolean | undefined;
  readonly labels?: boolean | undefined;
}

/**
 * Whether a figure has neither our caption nor a legend, which also needs the labels. It then has
 * no headings either, so that a course in another language can use it.
 */
export function isWordless({ caption, legend, labels }: WordOptions): boolean {
  return caption !== undefined && (legend === false || labels === false);
}

/** Titles each execution by its author's label, its textbook name, or else its number. */
export function withWordlessTitles(excerpt: Excerpt): Excerpt {
  const steps = excerpt.steps.map((step) => {
    if (step.isLabel && step.name && !isGeneratedComment(step.name)) return step;
    const name = textbookTitle(excerpt, step.execution) ? undefined : `(${step.index})`;
    return { ...step, name };
  });
  return { ...excerpt, steps };
}
