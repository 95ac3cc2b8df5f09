/*
 * Takes apart what a log has as text. Each function leaves alone what is not a text, and what it
 * does not understand: the check of the event then says what is wrong.
 */

/** A field of an object, of JSON in a text, or of a text like `term=3 x="a b"` or `{Term:3}`. */
export function fieldIn(found: unknown, key: string): unknown {
  const whole = typeof found === 'string' ? (jsonIn(found) ?? pairsIn(found)) : found;
  return typeof whole === 'object' && whole !== null && Object.hasOwn(whole, key)
    ? (whole as Readonly<Record<string, unknown>>)[key]
    : undefined;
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

/** Of two pairs with one key the first counts: the second may be part of a command. */
function pairsIn(text: string): object {
  const pairs: Record<string, string> = Object.create(null);
  const key = /\b(\w+)(?:=|: ?(?! |\w+=))/g;
  for (let match = key.exec(text); match; match = key.exec(text)) {
    const end = endOfValue(text, key.lastIndex);
    pairs[match[1]!] ??= unquoted(text.slice(key.lastIndex, end).replace(/,$/, ''));
    key.lastIndex = end;
  }
  return pairs;
}

/** A value ends at a space, a closing bracket or the next key, outside of brackets and quotes. */
function endOfValue(text: string, start: number): number {
  const sign = /\\.|["()[\]{}\s]|,(?=\w+[=:])/g;
  let [depth, isQuoted] = [0, false];
  sign.lastIndex = start;
  for (let match = sign.exec(text); match; match = sign.exec(text)) {
    const [it] = match;
    if (it === '"') isQuoted = !isQuoted;
    else if (isQuoted || it.length > 1) continue;
    else if ('([{'.includes(it)) depth++;
    else if (depth === 0) return match.index;
    else if (')]}'.includes(it)) depth--;
  }
  return text.length;
}

function unquoted(text: string): string {
  return /^(["']).*\1$/s.test(text) ? text.slice(1, -1) : text;
}
