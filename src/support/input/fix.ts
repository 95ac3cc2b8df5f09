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

/**
 * Returns the fix that these edits make.
 * @param lineEnd the text's line ending, which replaces the line feeds in the edits
 */
export function fixOf(lines: readonly string[], edits: readonly FixEdit[], lineEnd: string): Fix {
  const replacements = editedLines(lines, edits).map((edited) => edited.split('\n'));
  const all = replacements.flatMap((texts, i) =>
    texts.map((text, k) => ({ text, isNew: k !== texts.indexOf(lines[i]!) })),
  );
  return {
    edits: edits.map((edit) => ({ ...edit, text: edit.text.replaceAll('\n', lineEnd) })),
    lines: all.flatMap(({ text, isNew }, i) => (isNew ? { line: i + 1, text } : [])),
    removed: lines.flatMap((text, i) =>
      replacements[i]!.includes(text) ? [] : { line: i + 1, text },
    ),
  };
}

interface DiffLine {
  readonly mark: '-' | '+';
  readonly line: number;
  readonly text: string;
}

/** A fix as a diff: the lines that it removes, and then those that it adds. */
export function diffOf({ lines, removed = [] }: Fix): readonly DiffLine[] {
  return [
    ...removed.map((line) => ({ ...line, mark: '-' }) as const),
    ...lines.map((line) => ({ ...line, mark: '+' }) as const),
  ];
}

/** A message with its hint, its fix and any later errors, for a report that quotes no source. */
export function messageWithAdvice(diagnostic: Omit<Diagnostic, 'code' | 'at'>): string {
  const { message, hint, fix, others = [] } = diagnostic;
  return [
    hint === undefined ? message : `${message} (${hint})`,
    ...fixLines(fix),
    ...others.map((other) => `line ${other.at?.line}: ${other.message}`),
  ].join('\n');
}

export function fixLines(fix: Fix | undefined): readonly string[] {
  const diff = fix ? diffOf(fix) : [];
  return diff.map(
    ({ mark, line, text }) => `${mark} line ${line}: ${visible(text.replaceAll('\t', '    '))}`,
  );
}

/** Whether a fix's edits give its new lines in this text. */
export function fitsText({ edits, lines }: Fix, text: string): boolean {
  const old = text.split('\n');
  if (edits.some((it) => it.line > old.length)) return false;
  const edited = editedLines(old, edits)
    .join('\n')
    .split(/\r\n?|\n/);
  return lines.every((it) => edited[it.line - 1] === it.text);
}
