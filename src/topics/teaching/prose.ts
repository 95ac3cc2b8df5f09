import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';

/** A paragraph in which file syntax is kept apart from the words around it. */
export type Prose = readonly ProseSpan[];

interface ProseSpan {
  readonly text: string;
  /** True for text that students type or find in files. It is set verbatim, in monospace. */
  readonly isCode: boolean;
  /** True for the instructor's own words, which no format has escaped yet. */
  readonly isTyped?: boolean;
}

/** A worksheet text. One that mentions processes or values is built from their names. */
export type Wording = string | ((names: Names) => string);

export function worded(wording: Wording, names: Names): string {
  return typeof wording === 'string' ? wording : wording(names);
}

/** Stands for a backtick in a custom name. Names cannot contain control characters. */
const ESCAPED_BACKTICK = '\0';

/**
 * Builds a worksheet text and splits it at its backticks, which enclose code as they do in
 * Markdown. A backtick in a custom name does not start a code span.
 */
export function prose(wording: Wording, names: Names = DEFAULT_NAMES): Prose {
  const escaped = escapeNames(names, (name) => name.replaceAll('`', ESCAPED_BACKTICK));
  return worded(wording, escaped)
    .split('`')
    .map((it, i) => ({ text: it.replaceAll(ESCAPED_BACKTICK, '`'), isCode: i % 2 === 1 }))
    .filter((it) => it.text !== '');
}

/** Code is short and in ASCII, because it is set verbatim and is never wrapped. */
const TYPED_CODE = /`([ -_a-~]{1,60})`/;

/** The instructor's own text as one paragraph. Only the backticks around code are markup. */
export function typedProse(text: string): Prose {
  return text
    .replace(/\s+/g, ' ')
    .trim()
    .split(TYPED_CODE)
    .map((fragment, i) => ({ text: fragment, isCode: i % 2 === 1, isTyped: true }))
    .filter((span) => span.text !== '');
}

/** Escapes custom names for use in a text with markup. */
export function escapeNames(names: Names, escaped: (name: string) => string): Names {
  return { ...names, processes: names.processes?.map(escaped), values: names.values?.map(escaped) };
}

/** Formats a paragraph, given how to format its words and its code. */
export function formatProse(
  spans: Prose,
  words: (text: string) => string,
  code: (text: string) => string,
): string {
  return spans.map(({ text, isCode }) => (isCode ? code(text) : words(text))).join('');
}
