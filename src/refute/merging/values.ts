import { doubled, Sequences } from '../../collections/rows.js';
import { type Kind, kindOf, type Lock, locked, lockOf, Opaque } from './kind.js';

/**
 * Numbers an algorithm's states and messages so that two get the same number only if no function in
 * its module can distinguish them. This is what makes merging executions sound.
 *
 * The number reflects everything that code can observe: an object's content and its order,
 * aliasing, shared memory, its class and its integrity level. Code can also recognise an object
 * that the module keeps, such as `const ALONE = {}`, but not one that a call has just created. To
 * tell these apart, the module is called twice with disjoint copies. An object that appears in both
 * results belongs to the module, so it is numbered by identity and never copied.
 *
 * Unreadable values (private fields, proxies) are rejected. `module-state` checks that the module's
 * own objects never change.
 *
 * Values stored as they are get even numbers, and objects stored by their parts get odd numbers.
 * Undefined is number 0.
 */
export class Values {
  /** Primitive values, functions, and objects that belong to the module. */
  readonly #kept = new Map<unknown, number>();
  readonly #items: unknown[] = [];
  #hasConstants = false;
  /** Each object is stored as its kind, its integrity level and the numbers of its parts. */
  readonly #objects = new Sequences();
  readonly #kinds: Kind[] = [];
  /** The objects in the value being numbered, in the order visited. */
  #met = new Map<object, number>();
  /** A stack holding the parts of the objects that are still being numbered. */
  #parts = new Int32Array(1 << 10);
  #end = 0;

  /** The number of parts and characters in the value being numbered. */
  #size = 0;
  /** The numbers of objects and parts read so far, as a measure of the time spent here. */
  objectsRead = 0;
  partsRead = 0;

  /** @param mostParts a value with more parts and characters is rejected */
  constructor(readonly mostParts = Number.POSITIVE_INFINITY) {
    this.numberOf(undefined);
  }

  /** @throws Opaque if the value contains something unreadable, such as a private field */
  numberOf(value: unknown): number {
    this.#size = 0;
    if (!isObject(value)) return this.#numberOfKept(value);
    this.#met = new Map();
    this.#end = 0;
    return this.#numberOfObject(value);
  }

  /**
   * Numbers a result of the module. `again` is the result of the same call on copied arguments.
   * @throws Opaque if the results differ or cannot be numbered
   */
  numberOfAnswer(answer: unknown, again: unknown): number {
    const number = this.numberOf(answer);
    const objects = this.#met;
    if (isObject(answer) && objects.size === 1 && isShallowCopy(answer, again)) return number;
    const other = this.numberOf(again);
    const constants = isObject(answer) ? [...this.#met.keys()].filter((it) => objects.has(it)) : [];
    if (constants.length > 0) {
      this.#hasConstants = true;
      for (const it of constants) this.#keep(it);
      return this.numberOfAnswer(answer, again);
    }
    if (number === other) return number;
    const last = typeof this.#items.at(-1);
    throw new Opaque(last === 'function' || last === 'symbol' ? `a ${last}` : 'something random');
  }

  #count(parts: number): void {
    this.#size += parts;
    if (this.#size > this.mostParts) throw new Opaque('too many parts');
  }

  #numberOfKept(value: unknown): number {
    if (typeof value === 'string') this.#count(value.length);
    // A Map treats −0 as 0, but an algorithm can distinguish them.
    const key = Object.is(value, -0) ? MINUS_ZERO : value;
    return this.#kept.get(key) ?? this.#keep(value, key);
  }

  #keep(value: unknown, key = value): number {
    const number = 2 * this.#items.length;
    this.#items.push(value);
    this.#kept.set(key, number);
    return number;
  }

  #numberOfObject(object: object): number {
    const constant = this.#hasConstants ? this.#kept.get(object) : undefined;
    if (constant !== undefined) return constant;
    const before = this.#met.get(object);
    if (before !== undefined) return -1 - before;
    this.#met.set(object, this.#met.size);
    const kind = kindOf(object);
    this.#kinds[kind.number] = kind;
    const lock = lockOf(object);
    const content = kind.read(object, lock);
    this.#count(content.length);
    this.objectsRead++;
    this.partsRead += content.length;
    const start = this.#end;
    const end = start + 1 + content.length;
    while (end > this.#parts.length) this.#parts = doubled(this.#parts);
    this.#end = end;
    this.#parts[start] = 4 * kind.number + lock;
    for (let i = 0; i < content.length; i++) {
      const part = content[i];
      const number = isObject(part) ? this.#numberOfObject(part) : this.#numberOfKept(part);
      this.#parts[start + 1 + i] = number;
    }
    this.#end = start;
    return 2 * this.#objects.intern(this.#parts, start, end) + 1;
  }

  /** The value itself, or a fresh copy if it is an object that a call created. */
  copyOf(number: number): unknown {
    return number % 2 === 0 ? this.#items[number / 2] : this.#copy(number, []);
  }

  /** @param met copies of the objects already visited in the same value */
  #copy(number: number, met: object[]): object {
    if (number < 0) return met[-1 - number]!;
    const objects = this.#objects;
    const head = objects.cell(number >> 1, 0);
    const kind = this.#kinds[head >> 2]!;
    const content = {
      length: objects.lengthOf(number >> 1) - 1,
      copy: (i: number) => {
        const part = objects.cell(number >> 1, i + 1);
        return part >= 0 && part % 2 === 0 ? this.#items[part / 2] : this.#copy(part, met);
      },
    };
    const place = met.push(UNFINISHED) - 1;
    const object = kind.make(content);
    met[place] = object;
    kind.fill?.(object, content);
    return locked(object, (head & 3) as Lock);
  }
}

const MINUS_ZERO = Symbol('-0');
const UNFINISHED = {};

/** Whether `copy` is another plain object with identical fields. This is cheaper than numbering. */
function isShallowCopy(object: object, copy: unknown): boolean {
  if (copy === object || !isObject(copy)) return false;
  const plain = Object.prototype;
  if (Object.getPrototypeOf(object) !== plain || Object.getPrototypeOf(copy) !== plain)
    return false;
  const [keys, others] = [Object.keys(object), Object.keys(copy)];
  const [a, b] = [object as Record<string, unknown>, copy as Record<string, unknown>];
  return (
    keys.length === others.length &&
    keys.every((key, i) => key === others[i] && Object.is(a[key], b[key]))
  );
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
