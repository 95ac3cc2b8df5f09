/** A line of text without its comment and the blanks at its end. It is not empty. */
export interface TextLine {
  readonly text: string;
  /** How many blanks stand at its beginning. */
  readonly indent: number;
  readonly number: number;
  /** What stands after `#`. */
  readonly comment?: string | undefined;
}

/** Removes the comment, from `#` on; undefined if nothing else is in the line. */
export function textLine(whole: string, number: number): TextLine | undefined {
  const hash = whole.indexOf('#');
  const text = (hash < 0 ? whole : whole.slice(0, hash)).trimEnd();
  if (text === '') return undefined;
  const comment = hash < 0 ? undefined : whole.slice(hash + 1);
  return { text, indent: text.length - text.trimStart().length, number, comment };
}
