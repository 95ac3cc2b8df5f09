import { isRecord, jsonDocument } from './json.js';

/** An array with more items than this is written item by item. */
const LONG_LIST = 10_000;

/**
 * Yields the text of `jsonDocument` in chunks, for data whose text may not fit in a string. A list
 * may be any iterable, so its items need not fit in memory either.
 */
export function* jsonChunks(data: object): Generator<string> {
  yield* chunksOf(data, '');
  yield '\n';
}

/** Whether a value is a long array or a lazy list, or has one in its fields at any depth. */
export function hasLongList(value: unknown): boolean {
  if (Array.isArray(value)) {
    return value.length > LONG_LIST;
  }
  return isList(value) || (isRecord(value) && Object.values(value).some(hasLongList));
}

function* chunksOf(value: unknown, indent: string): Generator<string> {
  if (!hasLongList(value)) {
    yield indented(value, indent);
  } else if (isList(value)) {
    yield* listChunks(value, indent);
  } else {
    yield* recordChunks(value as object, indent);
  }
}

function* listChunks(items: Iterable<unknown>, indent: string): Generator<string> {
  const inner = `${indent}  `;
  let opening = '[';
  for (const item of items) {
    yield `${opening}\n${inner}${indented(item ?? null, inner)}`;
    opening = ',';
  }
  yield opening === '[' ? '[]' : `\n${indent}]`;
}

function* recordChunks(record: object, indent: string): Generator<string> {
  const inner = `${indent}  `;
  const fields = Object.entries(record).filter(([, value]) => value !== undefined);
  for (const [index, [key, value]] of fields.entries()) {
    yield `${index === 0 ? '{' : ','}\n${inner}${indented(key, inner)}: `;
    yield* chunksOf(value, inner);
  }
  yield `\n${indent}}`;
}

/** A value's JSON, with `indent` before each line but the first. */
function indented(value: unknown, indent: string): string {
  return jsonDocument(value).trimEnd().replaceAll('\n', `\n${indent}`);
}

function isList(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}
