import stringWidth from 'fast-string-width';
import type { Fix, Position } from '../support/input/diagnostic.js';
import { diffOf } from '../support/input/fix.js';
import { visible } from '../support/text/escape.js';
import type { Style } from './style.js';

/** Maximum width of the quoted text in terminal columns, not counting the ellipses. */
const WIDTH = 84;

/** How many columns to keep in front of the caret when a line is too wide. */
const CONTEXT_COLUMNS = 40;

/** A JSON string or a word. The caret underlines the token that starts at its column. */
const TOKEN = /^(?:"(?:[^"\\]|\\.)*"|[^\s,:;(){}[\]]+|.)/su;

/** A source line that is split at the token to mark. It is shortened, and safe to print. */
export interface SourceExcerpt {
  readonly line: number;
  /** The line before it, if that helps. */
  readonly previous: string | undefined;
  readonly before: string;
  /** Empty at the end of the line. */
  readonly token: string;
  readonly after: string;
}

/**
 * Quotes the line at `at`, and the line before it. Returns undefined if `lineAt` does not have the
 * line, or if both lines are blank.
 */
export function excerptAt(
  at: Position,
  lineAt: (line: number) => string | undefined,
): SourceExcerpt | undefined {
  const [previous = '', line] = [lineAt(at.line - 1), lineAt(at.line)];
  if (line === undefined || (previous + line).trim() === '') return undefined;

  const [head, tail] = windowOf(line, at.column - 1);
  const token = TOKEN.exec(tail)?.[0] ?? '';
  const hasContext = previous.trim() !== '' && line.startsWith(head);
  return {
    line: at.line,
    previous: hasContext ? expandTabs(clipped(previous, WIDTH)) : undefined,
    before: expandTabs(head),
    token: expandTabs(token),
    after: expandTabs(tail.slice(token.length)),
  };
}

/** Prints `excerptAt` with carets under the token. The result has no final line break. */
export function renderExcerpt(
  at: Position,
  lineAt: (line: number) => string | undefined,
  style: Style,
): string | undefined {
  const excerpt = excerptAt(at, lineAt);
  if (excerpt === undefined) return undefined;

  const { previous, before, token, after } = excerpt;
  const carets = '^'.repeat(Math.max(1, stringWidth(token)));
  const row = (label: number | '', text: string): string =>
    `  ${style.faint(`${String(label).padStart(String(at.line).length)} │`)} ${text}`.trimEnd();
  return [
    ...(previous === undefined ? [] : [row(at.line - 1, previous)]),
    row(at.line, before + token + after),
    row('', ' '.repeat(stringWidth(before)) + style.bad(carets)),
  ].join('\n');
}

/** A fix as a diff. Its lines are never shortened, so that they can be copied. */
export function renderFix(fix: Fix, style: Style): string {
  const diff = diffOf(fix);
  const digits = String(Math.max(...diff.map(({ line }) => line))).length;
  return diff
    .map(({ mark, line, text }) => {
      const colour = mark === '+' ? style.good : style.bad;
      const number = style.faint(String(line).padStart(digits));
      return `  ${number} ${colour(`${mark} ${expandTabs(text)}`)}`;
    })
    .join('\n');
}

/** Splits a line at an offset, and shortens both parts so that together they fit the width. */
function windowOf(line: string, offset: number): readonly [head: string, tail: string] {
  const [before, after] = [line.slice(0, offset), line.slice(offset).trimEnd()];
  const room = Math.max(CONTEXT_COLUMNS, WIDTH - widthOf(after.slice(0, WIDTH)));
  const kept = fittingPrefix([...before.slice(-4 * WIDTH)].reverse(), room).reverse();
  const head = kept.join('').length < before.length ? `…${kept.join('')}` : before;
  return [head, clipped(after, WIDTH - widthOf(kept.join('')))];
}

function clipped(text: string, width: number): string {
  const kept = fittingPrefix([...text.slice(0, 4 * WIDTH)], width).join('');
  return kept.length < text.length ? `${kept}…` : text;
}

/** The longest prefix of the characters that fits the width. */
function fittingPrefix(characters: readonly string[], width: number): string[] {
  let used = 0;
  return characters.filter((character) => {
    used += widthOf(character);
    return used <= width;
  });
}

function widthOf(text: string): number {
  return stringWidth(expandTabs(text));
}

/** Tabs get a fixed width, so the caret lines up whatever the terminal's tab stops are. */
function expandTabs(text: string): string {
  return visible(text.replaceAll('\t', '    '));
}
