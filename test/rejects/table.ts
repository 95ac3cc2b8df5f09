import type { KnownCode } from '../known-code.js';

/**
 * A file, and what `sameview check` must say of it. `rejected` (exit 1): it is a chain, or the
 * beginning of one, and is false or answers another question; `unfinished` (exit 1): it only has
 * other ends than it should; `invalid` (exit 2): it is no chain, so nothing was checked; `accepted`
 * (exit 0): it is one, so many links long, however odd it looks.
 */
export type Case = Refused | Accepted;

interface File {
  /** Why a person or a program would write this. */
  readonly title: string;
  readonly bytes: Buffer;
}

interface Refused extends File {
  readonly kind: 'rejected' | 'unfinished' | 'invalid';
  readonly code: KnownCode;
  /** `line:column`, and for JSON also `#pointer` (`#` alone: the whole value). */
  readonly at: string;
  readonly options: readonly string[];
}

interface Accepted extends File {
  readonly kind: 'accepted';
  readonly links: number;
}

/** On a line of its own: the first three lines of most files. Executions begin on line 4. */
export const PAGE = 'sameview/chain 1\nn=3 f=1 rounds=1\n';

/** How most JSON begins, up to the end of the model. */
export const HEADER = '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}';

/** Takes the text of the file as a template. */
type Text<T> = (strings: TemplateStringsArray, ...values: readonly Value[]) => T;

/** What stands in a template besides plain text. A number is a byte. */
type Value = string | number | Uint8Array;

export function invalid(code: KnownCode, at: string, title: string): Text<Refused> {
  return (...text) => ({ kind: 'invalid', code, at, title, options: [], bytes: bytesOf(text) });
}

/** The options are those of `check`. */
export function rejected(
  code: KnownCode,
  at: string,
  title: string,
  ...options: readonly string[]
): Text<Refused> {
  return (...text) => ({ kind: 'rejected', code, at, title, options, bytes: bytesOf(text) });
}

export function unfinished(...row: Parameters<typeof rejected>): Text<Refused> {
  return (...text) => ({ ...rejected(...row)(...text), kind: 'unfinished' });
}

export function accepted(links: number, title: string): Text<Accepted> {
  return (...text) => ({ kind: 'accepted', links, title, bytes: bytesOf(text) });
}

/**
 * Texts stand four blanks from the margin, and six where a backslash continues a long line. One
 * that begins on the line of its code may go without.
 */
function bytesOf([strings, ...values]: Parameters<Text<unknown>>): Buffer {
  const parts = strings.map((string) => string.replaceAll('\n    ', '\n').replaceAll('      ', ''));
  parts[0] = parts[0]!.replace(/^\n/, '');
  parts.push(parts.pop()!.replace(/\n {2}$/, '\n'));
  return Buffer.concat(parts.flatMap((part, i) => [Buffer.from(part), encoded(values[i] ?? '')]));
}

function encoded(value: Value): Uint8Array {
  if (typeof value === 'string') return Buffer.from(value);
  return typeof value === 'number' ? Uint8Array.of(value) : value;
}
