/*
 * Parses values that a log prints as text. Each function passes through non-strings and text that
 * it does not understand, so that event validation can report the problem.
 */

import { jsonIn } from '../../../support/text/json.js';
import { isLargeInteger, withExactIntegers } from './large-integers.js';

/** Reads a field from an object, a JSON string, or text like `term=3 x="a b"` or `{Term:3}`. */
export function fieldIn(found: unknown, key: string): unknown {
  const whole = typeof found === 'string' ? exactJsonIn(found) : found;
  if (whole === undefined && typeof found === 'string') {
    const pair = pairIn(found, key);
    return pair && valueIn(found, pair.start, pair.end);
  }
  return typeof whole === 'object' && whole !== null && Object.hasOwn(whole, key)
    ? (whole as Readonly<Record<string, unknown>>)[key]
    : undefined;
}

/** How a mapping determines where an unquoted command ends. */
export interface CommandBounds {
  /** The keys that the mapping reads for this event. */
  readonly keys: ReadonlySet<string>;
  /** Called when any other key or word ends a command, because it could be part of the command. */
  readonly onDoubt: (cut: CommandCut) => void;
}

/** The end of a command that may go on. */
export interface CommandCut {
  /** The key or word before which it ends. */
  readonly key: string;
  /** The command if it went on up to the next key that the mapping reads. */
  readonly longest: string;
}

/**
 * Like `fieldIn`, for a command. Programs print commands without quotes, as in `cmd=put x 5`, so
 * the value extends to the next new key, or to the end of the text or of the enclosing brackets.
 */
export function commandFieldIn(found: unknown, key: string, bounds: CommandBounds): unknown {
  if (typeof found !== 'string' || exactJsonIn(found) !== undefined) return fieldIn(found, key);
  const pair = pairIn(found, key);
  if (pair === undefined) return undefined;
  const { separator, start } = pair;
  if (/^(["']).*\1,?$/s.test(found.slice(start, pair.end))) return valueIn(found, start, pair.end);
  const before = found.slice(0, start);
  const isEnclosed = before.split(/[([{]/).length > before.split(/[)\]}]/).length;
  const earlierKeys = new Set(before.match(/\b\w+(?=[=:])/g));
  const nextKey = /[\s,](\w[\w.-]*)([=:])/y;
  /** @param endsAt whether the command ends at a key that the mapping does not read */
  const commandUpTo = (endsAt: (name: string, at: number) => boolean): string => {
    const end = endOfValue(found, start, (at) => {
      if (')]}'.includes(found[at]!)) return isEnclosed || at === found.length - 1;
      nextKey.lastIndex = at;
      const [, name, operator] = nextKey.exec(found) ?? [];
      if (name === undefined || earlierKeys.has(name)) return false;
      return bounds.keys.has(name) || (operator === separator && endsAt(name, at));
    });
    return valueIn(found, start, end);
  };
  const doubtAt = (key: string): void => bounds.onDoubt({ key, longest: commandUpTo(() => false) });

  const whole = commandUpTo((name, at) => {
    if (!isComplete(valueIn(found, start, at))) doubtAt(name);
    return true;
  });
  const first = valueIn(found, start, pair.end);
  if (first === whole || !isComplete(first)) return whole;
  // In `cmd=7 from S0`, the words after the command differ between servers.
  doubtAt(/\S+/.exec(found.slice(pair.end))![0]);
  return first;
}

/** A number, a no-op or a closed bracket is a whole command, whereas a word may have arguments. */
function isComplete(command: string): boolean {
  return commandIn(command) === null || /^-?\d*$|[)\]}]$/.test(command);
}

/** Parses an integer or a boolean. */
export function scalarIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  if (found === 'true' || found === 'false') return found === 'true';
  return /^-?\d+$/.test(found) ? Number(found) : found || undefined;
}

/** Parses a ballot, and keeps its digits if a number would round them. */
export function ballotIn(found: unknown): unknown {
  const isLarge = typeof found === 'string' && found[0] !== '-' && isLargeInteger(found);
  return isLarge ? found.replace(/^0+/, '') : scalarIn(found);
}

/** Parses a command. The ways that languages print null, such as `nil` or `None`, mean a no-op. */
export function commandIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  if (/^(?:null|nil|<nil>|none|no-?op)$/i.test(found)) return null;
  return exactJsonIn(found) ?? found;
}

/**
 * Parses a list such as `a,b`, `[a b]` or `{'a', 'b'}`, or nested lists such as `[[a b] [b c]]`.
 */
export function listIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  const wordsIn = (text: string) => text.match(/[^\s,;'"()[\]{}]+/g) ?? [];
  const groups = found.match(GROUP) ?? [];
  return exactJsonIn(found) ?? (groups.length > 1 ? groups.map(wordsIn) : wordsIn(found));
}

/** Parses a promise's reports: `(1, 2, x=5)` (slot, ballot, value) or `{slot:1 ballot:2 …}`. */
export function reportsIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  const whole = commandIn(found);
  if (Array.isArray(whole)) return whole;
  if (whole === null || /^[\s()[\]{}]*$/.test(found)) return [];
  return (found.match(GROUP) ?? [`(${found})`]).map(
    (it) => /^.(\d+)[ ,]+([^ ,]+)[ ,]+(.*).$/s.exec(it)?.slice(1).map(unquoted) ?? it,
  );
}

/** Matches an innermost bracketed group. */
const GROUP = /[([{][^()[\]{}]*[)\]}]/g;

function exactJsonIn(text: string): unknown {
  if (!/^(?:\{\s*"|\[|")/.test(text)) return undefined;
  const value = jsonIn(text);
  return value === undefined ? undefined : withExactIntegers(text, value);
}

/** The position of a key's value in text like `term=3 x="a b"` or `{Term:3}`. */
interface PairPlace {
  /** `=` or `:`. */
  readonly separator: string;
  readonly start: number;
  readonly end: number;
}

/** If a key appears twice, the first pair wins, because the second may be part of a command. */
function pairIn(text: string, wanted: string): PairPlace | undefined {
  const key = /\b(\w+)(?:=|: ?(?! |\w+=))/g;
  for (let match = key.exec(text); match; match = key.exec(text)) {
    const start = key.lastIndex;
    const end = endOfValue(text, start, () => true);
    if (match[1] === wanted) return { separator: match[0][wanted.length]!, start, end };
    key.lastIndex = end;
  }
  return undefined;
}

/** Finds the first space, closing bracket, or comma before a key, outside brackets and quotes. */
function endOfValue(text: string, start: number, isEnd: (at: number) => boolean): number {
  const delimiter = /\\.|["'()[\]{}\s]|,(?=\w+[=:])/g;
  let depth = 0;
  delimiter.lastIndex = start;
  for (let match = delimiter.exec(text); match; match = delimiter.exec(text)) {
    const { 0: it, index } = match;
    if (it.length > 1) continue;
    if (`"'`.includes(it)) delimiter.lastIndex = afterQuoted(text, index);
    else if ('([{'.includes(it)) depth++;
    else if (depth > 0) depth -= Number(')]}'.includes(it));
    else if (isEnd(index)) return index;
  }
  return text.length;
}

/** Skips a quoted string. An apostrophe, as in `it's`, or an unclosed quote does not start one. */
function afterQuoted(text: string, at: number): number {
  const isApostrophe = text[at] === "'" && /[\p{L}\d]/u.test(text[at - 1] ?? '');
  for (let i = at + 1; !isApostrophe && i < text.length; i += text[i] === '\\' ? 2 : 1)
    if (text[i] === text[at]) return i + 1;
  return at + 1;
}

function valueIn(text: string, start: number, end: number): string {
  return unquoted(text.slice(start, end).trimEnd().replace(/,$/, ''));
}

function unquoted(text: string): string {
  return /^(["']).*\1$/s.test(text) ? text.slice(1, -1) : text;
}
