import { textOf } from './bytes.js';

const [QUOTE, BACKSLASH, COLON] = [0x22, 0x5c, 0x3a];

/**
 * Parses JSON with the engine's own parser. That is quick, but it knows no places, and accepts a
 * key that is given twice. So this returns undefined wherever something is, or may be, wrong, and
 * for more than `limit` bytes: `parseLocated` then says more. A caller that has counted the
 * `colons` outside of strings saves two passes over the bytes.
 */
export function parseQuickly(bytes: Uint8Array, limit: number, colons?: number): unknown {
  const text = bytes.length > limit ? undefined : textOf(bytes);
  if (text === undefined) return undefined;
  try {
    const value: unknown = JSON.parse(text);
    const keys = keysIn(value);
    return keys !== colons && hasKeyTwice(bytes, keys) ? undefined : value;
  } catch {
    return undefined;
  }
}

/**
 * Each key has a colon behind it. If a key is given twice, the text has more colons outside of
 * strings than the value has keys.
 */
function hasKeyTwice(bytes: Uint8Array, keys: number): boolean {
  return colonsIn(bytes) !== keys && colonsOutsideOfStrings(bytes) !== keys;
}

/** null has none, though it is called an object. */
function keysIn(value: unknown): number {
  let count = 0;
  const rest = [value];
  while (rest.length > 0) {
    const next = rest.pop();
    if (typeof next !== 'object') continue;
    if (Array.isArray(next)) for (const item of next) rest.push(item);
    else count += takeFields(next as Readonly<Record<string, unknown>>, rest);
  }
  return count;
}

/**
 * Adds the fields of an object that may have keys themselves, and returns how many fields it has.
 */
function takeFields(fields: Readonly<Record<string, unknown>>, rest: unknown[]): number {
  let count = 0;
  for (const key in fields) {
    const field = fields[key];
    if (typeof field === 'object') rest.push(field);
    count++;
  }
  return count;
}

function colonsIn(bytes: Uint8Array): number {
  let count = 0;
  for (let i = 0; i < bytes.length; i++) if (bytes[i] === COLON) count++;
  return count;
}

function colonsOutsideOfStrings(bytes: Uint8Array): number {
  let [count, inString] = [0, false];
  for (let i = 0; i < bytes.length; i++) {
    if (bytes[i] === QUOTE) inString = !inString;
    else if (inString) i += bytes[i] === BACKSLASH ? 1 : 0;
    else if (bytes[i] === COLON) count++;
  }
  return count;
}
