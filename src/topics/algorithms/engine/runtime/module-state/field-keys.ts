import type { Inspector } from '../inspector.js';

/** The elements of an array up to this length count as fields, so that getters are found too. */
const MAX_SHORT_LENGTH = 100;

/** Beyond this length, asking the inspector is quicker than listing every index. */
const MAX_LISTED_LENGTH = 1000;

/**
 * Returns a function that lists the own keys of an object to watch and follow. For a long array or
 * a typed array, these are only the named properties, as in `table.count`, because the elements are
 * compared separately. The choice is made once, so resizing an array does not change it.
 */
export function keyLister(object: object, inspector: Inspector): () => readonly PropertyKey[] {
  const skipsElements = ArrayBuffer.isView(object) || isLongArray(object);
  return () => (skipsElements ? namedKeys(object, inspector) : Reflect.ownKeys(object));
}

function namedKeys(object: object, inspector: Inspector): readonly PropertyKey[] {
  const keys =
    lengthOf(object) > MAX_LISTED_LENGTH
      ? [...inspector.namedKeys(object), ...Object.getOwnPropertySymbols(object)]
      : Reflect.ownKeys(object);
  // Indices are always listed first.
  return keys.slice(keys.findLastIndex(isIndex) + 1).filter((key) => key !== 'length');
}

/** Whether an object is an array or a view of a buffer. */
export function isIndexed(object: object): boolean {
  return Array.isArray(object) || ArrayBuffer.isView(object);
}

/** Whether an object is an array or typed array whose keys are slow to list. */
export function isLongArray(object: object): boolean {
  return isIndexed(object) && lengthOf(object) > MAX_SHORT_LENGTH;
}

function lengthOf({ length = 0 }: { readonly length?: number }): number {
  return length;
}

/** Whether a key is an array index, which is an integer from 0 to 2^32 − 2. */
export function isIndex(key: PropertyKey): boolean {
  return typeof key === 'string' && /^(?:0|[1-9]\d*)$/.test(key) && Number(key) < 2 ** 32 - 1;
}
