/*
 * Takes apart what a log has as text. Each function leaves alone what is not a text, and what it
 * does not understand: the check of the event then says what is wrong.
 */

/** A field of an object, of JSON in a text, or of a text like `term=3 x="a b"` or `{Term:3}`. */
export function fieldIn(found: unknown, key: string): unknown {
  const whole = typeof found === 'string' ? jsonIn(found) : found;
  if (whole === undefined && typeof found === 'string') {
    const pair = pairIn(found, key);
    return pair && valueIn(found, pair.start, pair.end);
  }
  return typeof whole === 'object' && whole !== null && Object.hasOwn(whole, key)
    ? (whole as Readonly<Record<string, unknown>>)[key]
    : undefined;
}

/** How a mapping tells the end of an unquoted command. */
export interface CommandBounds {
  /** The keys that the mapping reads for this event. */
  readonly keys: ReadonlySet<string>;
  /** Called with any other key or word that ends a command, because it could be part of it. */
  readonly onDoubt: (key: string) => void;
}

/**
 * Like `fieldIn`, for a command. Programs print commands without quotes, as in `cmd=put x 5`, so
 * the value extends to the next new key, or to the end of the text or of the enclosing brackets.
 */
export function commandFieldIn(found: unknown, key: string, bounds: CommandBounds): unknown {
  if (typeof found !== 'string' || jsonIn(found) !== undefined) return fieldIn(found, key);
  const pair = pairIn(found, key);
  if (pair === undefined) return undefined;
  const { separator, start } = pair;
  if (/^(["']).*\1,?$/s.test(found.slice(start, pair.end))) return valueIn(found, start, pair.end);
  const before = found.slice(0, start);
  const isEnclosed = before.split(/[([{]/).length > before.split(/[)\]}]/).length;
  const earlierKeys = new Set(before.match(/\b\w+(?=[=:])/g));
  const nextKey = /[\s,](\w[\w.-]*)([=:])/y;
  const end = endOfValue(found, start, (at) => {
    if (')]}'.includes(found[at]!)) return isEnclosed || at === found.length - 1;
    nextKey.lastIndex = at;
    const [, name, sign] = nextKey.exec(found) ?? [];
    if (name === undefined || earlierKeys.has(name)) return false;
    if (bounds.keys.has(name)) return true;
    if (sign !== separator) return false;
    if (!isComplete(valueIn(found, start, at))) bounds.onDoubt(name);
    return true;
  });
  const [first, whole] = [valueIn(found, start, pair.end), valueIn(found, start, end)];
  if (first === whole || !isComplete(first)) return whole;
  // In `cmd=7 from S0`, the words after the command differ between servers.
  bounds.onDoubt(/\S+/.exec(found.slice(pair.end))![0]);
  return first;
}

/** A number, a no-op or a closed bracket is a whole command, whereas a word may have arguments. */
function isComplete(command: string): boolean {
  return commandIn(command) === null || /^-?\d*$|[)\]}]$/.test(command);
}

/** A whole number, true or false. */
export function scalarIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  if (found === 'true' || found === 'false') return found === 'true';
  return /^-?\d+$/.test(found) ? Number(found) : found || undefined;
}

/** A no-op as languages print nothing, or a command. */
export function commandIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  if (/^(?:null|nil|<nil>|none|no-?op)$/i.test(found)) return null;
  return jsonIn(found) ?? found;
}

/** `a,b`, `[a b]`, `{'a', 'b'}`; or several lists, as in `[[a b] [b c]]`. */
export function listIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  const wordsIn = (text: string) => text.match(/[^\s,;'"()[\]{}]+/g) ?? [];
  const groups = found.match(GROUP) ?? [];
  return jsonIn(found) ?? (groups.length > 1 ? groups.map(wordsIn) : wordsIn(found));
}

/** What a promise reports: `(1, 2, x=5)` for slot, ballot and value, or `{slot:1 ballot:2 …}`. */
export function reportsIn(found: unknown): unknown {
  if (typeof found !== 'string') return found;
  const whole = commandIn(found);
  if (Array.isArray(whole)) return whole;
  if (whole === null || /^[\s()[\]{}]*$/.test(found)) return [];
  return (found.match(GROUP) ?? [`(${found})`]).map(
    (it) => /^.(\d+)[ ,]+([^ ,]+)[ ,]+(.*).$/s.exec(it)?.slice(1).map(unquoted) ?? it,
  );
}

/** Brackets with no others inside. */
const GROUP = /[([{][^()[\]{}]*[)\]}]/g;

function jsonIn(text: string): unknown {
  if (!/^(?:\{\s*"|\[|")/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Where the value of a key is in a text like `term=3 x="a b"` or `{Term:3}`. */
interface PairPlace {
  /** `=` or `:`. */
  readonly separator: string;
  readonly start: number;
  readonly end: number;
}

/** Of two pairs with one key the first counts: the second may be part of a command. */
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

/** The first space, closing bracket or comma before a key, outside of brackets and quotes. */
function endOfValue(text: string, start: number, isEnd: (at: number) => boolean): number {
  const sign = /\\.|["'()[\]{}\s]|,(?=\w+[=:])/g;
  let depth = 0;
  sign.lastIndex = start;
  for (let match = sign.exec(text); match; match = sign.exec(text)) {
    const { 0: it, index } = match;
    if (it.length > 1) continue;
    if (`"'`.includes(it)) sign.lastIndex = afterQuoted(text, index);
    else if ('([{'.includes(it)) depth++;
    else if (depth > 0) depth -= Number(')]}'.includes(it));
    else if (isEnd(index)) return index;
  }
  return text.length;
}

/** An apostrophe, as in `it's`, quotes nothing. Neither does a quote that is never closed. */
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
