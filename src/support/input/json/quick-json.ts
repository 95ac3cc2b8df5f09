import { jsonIn } from '../../text/json.js';
import { textOf } from '../bytes.js';
import { COLON } from './scanner.js';
import { sizeOf } from './size.js';

/**
 * Parses JSON with `JSON.parse`, which is fast but gives no positions and accepts duplicate keys.
 * Returns undefined if the input may be invalid or has too many values, so that the caller can
 * fall back to `locateJson`. Passing the number of `colons` outside strings saves two passes.
 */
export function parseQuickly(bytes: Uint8Array, maxValues: number, colons?: number): unknown {
  const isTooLarge = bytes.length > maxValues && sizeOf(bytes).values > maxValues;
  const text = isTooLarge ? undefined : textOf(bytes);
  if (text === undefined) return undefined;
  const value = jsonIn(text);
  if (value === undefined) return undefined;
  const keys = keysIn(value, text.includes('\\'));
  if (keys === undefined) return undefined;
  return keys !== colons && hasDuplicateKey(bytes, keys) ? undefined : value;
}

/**
 * Every key is followed by a colon, so a duplicate key leaves the text with more colons outside
 * strings than the parsed value has keys.
 */
function hasDuplicateKey(bytes: Uint8Array, keys: number): boolean {
  return colonsIn(bytes) !== keys && sizeOf(bytes).keys !== keys;
}

/**
 * Counts the keys in a value, including nested ones. Returns undefined if a key has a backslash,
 * because `JSON.parse` in Node 24.16 can return such a key in place of an escaped one.
 */
function keysIn(value: unknown, hasEscapes: boolean): number | undefined {
  let count = 0;
  const rest = [value];
  while (rest.length > 0) {
    const next = rest.pop();
    if (typeof next !== 'object') continue;
    if (hasEscapes && hasBackslashKey(next)) return undefined;
    if (Array.isArray(next)) takeItems(next, rest);
    else count += takeFields(next as Readonly<Record<string, unknown>>, rest);
  }
  return count;
}

function hasBackslashKey(value: object | null): boolean {
  return !Array.isArray(value) && Object.keys(value ?? {}).some((key) => key.includes('\\'));
}

/** Queues the items that may contain keys. */
function takeItems(items: readonly unknown[], rest: unknown[]): void {
  for (const item of items) if (typeof item === 'object') rest.push(item);
}

/** Queues the fields that may contain keys themselves, and returns the number of fields. */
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
