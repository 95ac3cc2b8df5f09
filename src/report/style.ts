/** Marks up text by meaning. A terminal shows each meaning as a colour. */
export interface Style {
  readonly good: Mark;
  readonly bad: Mark;
  /** For something that is undecided or needs attention. */
  readonly warning: Mark;
  readonly hint: Mark;
  readonly strong: Mark;
  readonly faint: Mark;
  /** Looks up a line of an input, counted from 1. If present, diagnostics quote their source. */
  readonly sourceLine?: (source: string, line: number) => string | undefined;
}

type Mark = (words: string) => string;

/** One of the meanings that a style can mark. */
export type Meaning = Exclude<keyof Style, 'sourceLine'>;

const unchanged: Mark = (words) => words;

/** The style that adds no markup. */
export const PLAIN: Style = {
  good: unchanged,
  bad: unchanged,
  warning: unchanged,
  hint: unchanged,
  strong: unchanged,
  faint: unchanged,
};
