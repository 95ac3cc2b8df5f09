import { normalizeLine } from '../../../support/text/lookalike.js';

/** A process name that can be written without a number, as in `Pi:` and `a!Pi`. */
export const PROCESS_NAME = /[\p{L}\p{N}][\p{L}\p{M}\p{N}_.-]*/u;

/** Whether a name is a process number in some spelling, such as `p1`, `P1` or `p₁`. */
export function isProcessNumber(name: string): boolean {
  return /^p\d+$/.test(normalizeLine(name, () => undefined));
}

/** A name without the punctuation that a log puts around it, as in `[bank]` or `bank:`. */
export function bareName(written: string): string {
  return written.replace(/^\[(.+)\][:,;]?$/, '$1').replace(/(?<=.)[:,;]$/, '');
}

/** The start of a process's line. `number` is undefined if the line has only a name. */
export interface LinePrefix {
  readonly number: number | undefined;
  readonly name: string;
  readonly length: number;
}

/** Parses the start of a line, such as `p0:`, `p0 bank:` or `bank:`. */
export function prefixOf(text: string): LinePrefix | undefined {
  return numberedPrefix(text) ?? namedPrefix(text);
}

/** The colon after a name must be followed by whitespace, so that a name may contain a port. */
function numberedPrefix(text: string): LinePrefix | undefined {
  const match = /^\s*p(\d{1,15})[ \t]*(:?)/.exec(text);
  if (match === null) return undefined;
  const [start, digits, colon] = match;
  const number = Number(digits);
  if (colon !== '') return { number, name: `p${number}`, length: start.length };
  const end = text.slice(start.length).search(/:(?:\s|$)/);
  if (end < 0 || !/[ \t]$/.test(start)) return undefined;
  const name = text.slice(start.length, start.length + end).trimEnd();
  return { number, name, length: start.length + end + 1 };
}

const NAMED_PREFIX = new RegExp(String.raw`^\s*(${PROCESS_NAME.source})[ \t]*:`, 'u');

function namedPrefix(text: string): LinePrefix | undefined {
  const [start = '', name] = NAMED_PREFIX.exec(text) ?? [];
  if (name === undefined || isProcessNumber(name)) return undefined;
  return { number: undefined, name, length: start.length };
}
