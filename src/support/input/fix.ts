import { visible } from '../text/escape.js';
import type { Diagnostic, Fix, FixEdit } from './diagnostic.js';

/** Applies edits to the lines of a text. An edited line may then contain line feeds. */
export function editedLines(
  lines: readonly string[],
  edits: readonly FixEdit[],
): readonly string[] {
  const edited = [...lines];
  for (const { line, column, length, text } of edits.toReversed()) {
    const old = edited[line - 1]!;
    edited[line - 1] = old.slice(0, column - 1) + text + old.slice(column - 1 + length);
  }
  return edited;
}

export function fixOf(lines: readonly string[], edits: readonly FixEdit[]): Fix {
  const all = editedLines(lines, edits).flatMap((edited, i) =>
    edited.split('\n').map((text) => ({ text, isNew: text !== lines[i] })),
  );
  return {
    edits,
    lines: all.flatMap(({ text, isNew }, i) => (isNew ? { line: i + 1, text } : [])),
  };
}

/** A message with its hint and the lines of its fix, for a report that quotes no source. */
export function messageWithAdvice({ message, hint, fix }: Omit<Diagnostic, 'code' | 'at'>): string {
  return [hint === undefined ? message : `${message} (${hint})`, ...fixLines(fix)].join('\n');
}

export function fixLines(fix: Fix | undefined): readonly string[] {
  return (fix?.lines ?? []).map(({ line, text }) => `line ${line}: ${visible(text)}`);
}

/** Whether a fix's edits give its new lines in this text. */
export function fitsText({ edits, lines }: Fix, text: string): boolean {
  const old = text.split('\n');
  if (edits.some((it) => it.line > old.length)) return false;
  const edited = editedLines(old, edits).join('\n').split('\n');
  return lines.every((it) => edited[it.line - 1] === it.text);
}
