import { renameProcesses } from '../report/pictures/naming.js';
import type { Names } from '../text/names.js';

/** A paragraph in which file syntax is kept apart from the words around it. */
export type Prose = readonly ProseSpan[];

interface ProseSpan {
  readonly text: string;
  /** True for text that students type or find in files. It is set verbatim, in monospace. */
  readonly isCode: boolean;
}

/**
 * Splits a worksheet text at its backticks, which enclose code as they do in Markdown. Processes
 * are renamed afterwards and only outside code, so a custom name can neither start a code span nor
 * end up in file syntax.
 */
export function prose(text: string, naming: Names = {}): Prose {
  const inAnswers = { first: firstInAnswers(naming) };
  const span = (it: string, i: number): ProseSpan =>
    i % 2 === 0
      ? { text: renameProcesses(it, naming), isCode: false }
      : { text: CHECKPOINT.test(it) ? renameProcesses(it, inAnswers) : it, isCode: true };
  return text
    .split('`')
    .map(span)
    .filter((it) => it.text !== '');
}

/** A checkpoint such as `p1.2` is a short answer, so it follows the worksheet's numbering. */
const CHECKPOINT = /^p\d+\.\d+$/;

/** The number of the first process in short answers. Chains always count from 0. */
export function firstInAnswers({ processes, first = 0 }: Names = {}): number {
  return processes ? 0 : first;
}

/** Formats a paragraph, given how to format its words and its code. */
export function formatProse(
  spans: Prose,
  words: (text: string) => string,
  code: (text: string) => string,
): string {
  return spans.map(({ text, isCode }) => (isCode ? code(text) : words(text))).join('');
}
