/*
 * Equality as `node:assert` defines it. Small libraries compare the members of sets and the keys of
 * maps by identity, and have no loose mode.
 */

export type Equality = (a: unknown, b: unknown) => boolean;

export function isLooselyEqual(a: unknown, b: unknown): boolean {
  // biome-ignore lint/suspicious/noDoubleEquals: this is what assert.equal means
  return a == b || Object.is(a, b);
}

/** The loose mode compares primitives with `==`, and ignores prototypes and symbol keys. */
export function deepEquality(mode: 'strict' | 'loose'): Equality {
  const isStrict = mode === 'strict';
  const isSame = isStrict ? Object.is : isLooselyEqual;
  const keysOf = (value: object) => (isStrict ? Reflect.ownKeys({ ...value }) : Object.keys(value));

  function compare(a: unknown, b: unknown, ancestors: readonly (readonly object[])[]): boolean {
    if (!isObject(a) && !isObject(b)) return isSame(a, b);
    if (!isObject(a) || !isObject(b) || tagOf(a) !== tagOf(b)) return false;
    if (a === b || ancestors.some(([x, y]) => x === a && y === b)) return true;
    if (isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    const isEqual: Equality = (x, y) => compare(x, y, [...ancestors, [a, b]]);
    const [keys, others] = [keysOf(a), new Set(keysOf(b))];
    return (
      keys.length === others.size &&
      keys.every((key) => others.has(key) && isEqual(Reflect.get(a, key), Reflect.get(b, key))) &&
      canPair(contentsOf(a), contentsOf(b), isEqual)
    );
  }
  return (a, b) => compare(a, b, []);
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const tagOf = (value: object): string => Object.prototype.toString.call(value);
const WRAPPERS = [Date, Number, String, Boolean, BigInt, Symbol];

/** What an object holds besides its enumerable properties, in any order. */
function contentsOf(value: object): readonly unknown[] {
  if (Array.isArray(value)) return [value.length];
  if (value instanceof Set || value instanceof Map) return [...value];
  if (value instanceof Error) return [[value.name, value.message, value.cause]];
  if (value instanceof RegExp) return [[String(value), value.lastIndex]];
  if (value instanceof ArrayBuffer) return [new Uint8Array(value)];
  return WRAPPERS.some((type) => value instanceof type) ? [value.valueOf()] : [];
}

function canPair(left: readonly unknown[], right: readonly unknown[], isEqual: Equality): boolean {
  const unpaired = [...right];
  for (const member of left) {
    const index = unpaired.findIndex((it) => isEqual(member, it));
    if (index === -1) return false;
    unpaired.splice(index, 1);
  }
  return unpaired.length === 0;
}
