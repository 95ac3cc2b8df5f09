/** Marks the meaning of words. A terminal shows it as a colour, a page perhaps in another way. */
export interface Style {
  readonly good: Mark;
  readonly bad: Mark;
  /** Something is open or deserves a look. */
  readonly warning: Mark;
  readonly hint: Mark;
  readonly strong: Mark;
  readonly faint: Mark;
}

type Mark = (words: string) => string;

/** One of the meanings that a style can mark. */
export type Meaning = keyof Style;

const asItIs: Mark = (words) => words;

/** Leaves all words as they are. */
export const PLAIN: Style = {
  good: asItIs,
  bad: asItIs,
  warning: asItIs,
  hint: asItIs,
  strong: asItIs,
  faint: asItIs,
};
