import {
  NO_MESSAGE,
  QUOTED,
  withPlainCharacters,
} from '../../../model/notation/forgery-notation.js';
import { quote } from '../../../support/text/json.js';
import { MAX_DEPTH } from './message.js';

/*
 * Plain data as text. This is JSON in which simple strings need no quotes, because quotes are
 * awkward in every shell: `{kind:vote,values:[0,1]}`.
 */

const CONSTANTS = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['null', null],
  ['undefined', undefined],
  ['NaN', Number.NaN],
  ['Infinity', Number.POSITIVE_INFINITY],
  ['-Infinity', Number.NEGATIVE_INFINITY],
]);

export function writeData(data: unknown): string {
  if (typeof data === 'string') {
    const isBare = /^[a-z_]\w*$/i.test(data) && !CONSTANTS.has(data) && data !== NO_MESSAGE;
    return isBare ? data : quoteString(data);
  }
  if (typeof data === 'bigint') return `${data}n`;
  if (typeof data !== 'object' || data === null) return Object.is(data, -0) ? '-0' : String(data);
  if (Array.isArray(data)) return writeArray(data);
  const keyOf = (key: string) => (/^\w+$/.test(key) ? key : quoteString(key));
  return `{${Object.entries(data).map(([key, part]) => `${keyOf(key)}:${writeData(part)}`)}}`;
}

/** As in JavaScript, a hole is an extra comma: `[1,,0]`, or `[1,,]` at the end. */
function writeArray(data: readonly unknown[]): string {
  const endsWithHole = data.length > 0 && !(data.length - 1 in data);
  const texts = Array.from(data, (part, i) => (i in data ? writeData(part) : ''));
  return `[${texts}${endsWithHole ? ',' : ''}]`;
}

const TOKEN = new RegExp(String.raw`${QUOTED}|[^\s"'[\]{},:]+|\S`, 'gs');

/** @throws SyntaxError */
export function readData(text: string): unknown {
  const tokens: string[] = (withPlainCharacters(text).match(TOKEN) ?? []).reverse();
  const unexpected = (token = tokens.at(-1)) =>
    new SyntaxError(token === undefined ? 'it ends too early' : `unexpected ${quote(token)}`);
  const skip = (token: string) => tokens.at(-1) === token && tokens.pop() !== undefined;
  const word = (): string => {
    if (!/^(?:[^"'[\]{},:]|["'].)/s.test(tokens.at(-1) ?? '')) throw unexpected();
    return tokens.pop()!;
  };
  const items = <T>(close: string, item: () => T): T[] => {
    const all: T[] = [];
    while (!skip(close)) {
      if (all.length - 1 in all && !skip(',')) throw unexpected();
      if (close === ']' && skip(',')) all.length++;
      else all.push(item());
    }
    return all;
  };
  const field = (depth: number): [string, unknown] => {
    const key = unquoteString(word());
    if (!skip(':')) throw unexpected();
    return [key, value(depth)];
  };
  const value = (depth: number): unknown => {
    if (depth > MAX_DEPTH) throw new SyntaxError('it is nested too deeply');
    if (skip('[')) return items(']', () => value(depth + 1));
    return skip('{')
      ? Object.fromEntries(items('}', () => field(depth + 1)))
      : parsePrimitive(word());
  };
  const data = value(0);
  if (tokens.length > 0) throw unexpected();
  return data;
}

function parsePrimitive(word: string): unknown {
  if (CONSTANTS.has(word)) return CONSTANTS.get(word);
  if (/^-?\d+n$/.test(word)) return BigInt(word.slice(0, -1));
  return /^-?\d+(\.\d+)?(e[-+]?\d+)?$/.test(word) ? Number(word) : unquoteString(word);
}

/**
 * Writes a string in single quotes. It escapes the characters that cmd or PowerShell would change
 * even in a quoted argument, and those that are invisible.
 */
function quoteString(text: string): string {
  const code = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const escaped = text
    .replace(/['\\]/g, '\\$&')
    .replace(/["%“”„\p{C}\p{Zl}\p{Zp}]/gu, (it) => it.split('').map(code).join(''));
  return `'${escaped}'`;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

function unquoteString(word: string): string {
  if (/^["']/.test(word))
    return word
      .slice(1, -1)
      .replace(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, code: string | undefined, it: string) =>
        code ? String.fromCharCode(Number.parseInt(code, 16)) : (ESCAPES[it] ?? it),
      );
  // Such a word is more likely a slip, as in "p1=0;p2=1", than a string.
  const badCharacter = /[=;*()]/.exec(word);
  if (badCharacter) throw new SyntaxError(`unexpected ${quote(badCharacter[0])} outside quotes`);
  return word;
}
