import { doubled, Sequences } from '../../../../../support/collections/rows.js';
import { isObject } from '../../../algorithm/message.js';
import { COST } from '../../runtime/work-meter.js';
import {
  contentOf,
  type IntegrityLevel,
  integrityLevelOf,
  type Kind,
  kindOf,
  Opaque,
  withIntegrityLevel,
} from './kind.js';

/**
 * Lets `DeadFields` put a proxy in front of each copied object that has a hidden part. A part is
 * hidden if it stands for a field that is presumed unused, and the proxy notices if it is read.
 */
export interface CopyGuard {
  isHidden(number: number): boolean;
  wrap(object: object): object;
  unwrap(object: object): object;
}

/** Objects are read recursively, so deeper ones would overflow the stack. */
const MAX_DEPTH = 2000;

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
 * Undefined is number 0. Number 2i is `#items[i]`, and 2i + 1 is entry i of `#objects`. Among an
 * object's parts, −1 − i refers back to the i-th object visited in the same value, which captures
 * aliasing and cycles.
 */
export class Values {
  /** Primitive values, functions, and objects that belong to the module. */
  readonly #kept = new Map<unknown, number>();
  readonly #items: unknown[] = [];
  #hasConstants = false;
  /** The number of functions and symbols so far. A new one may have been created by the call. */
  #identities = 0;
  /**
   * Each object is stored as a header (4 · kind + integrity level) and the numbers of its parts.
   */
  readonly #objects = new Sequences();
  readonly #kinds: Kind[] = [];
  /** The objects in the value being numbered, in the order visited. */
  #visited = new Map<object, number>();
  /** A stack holding the parts of the objects that are still being numbered. */
  #parts = new Int32Array(1 << 10);
  #end = 0;

  /** The number of parts and characters in the value being numbered. */
  #size = 0;
  /** The numbers of objects and parts read so far, as a measure of the time spent here. */
  objectsRead = 0;
  partsRead = 0;
  /** The work since `takeCost` was last called. */
  #cost = 0;
  guard: CopyGuard | undefined;
  /** Set if a whole state is a function, whose variables can be neither compared nor copied. */
  hasFunctionAsState = false;

  /** @param maxParts a value with more parts and characters is rejected */
  constructor(readonly maxParts = Number.POSITIVE_INFINITY) {
    this.numberOf(undefined);
  }

  /** @throws Opaque if the value contains something unreadable, such as a private field */
  numberOf(value: unknown): number {
    this.#size = 0;
    if (!isObject(value)) return this.#numberOfKept(value);
    this.#visited = new Map();
    this.#end = 0;
    return this.#numberOfObject(value, 0);
  }

  /**
   * Numbers a result of the module. `repeated` is the result of the same call on copied arguments.
   * @throws Opaque if the results differ or cannot be numbered
   */
  numberOfAnswer(answer: unknown, repeated: unknown): number {
    const number = this.numberOf(answer);
    const objects = this.#visited;
    if (isObject(answer) && objects.size === 1 && !this.guard && isShallowCopy(answer, repeated))
      return number;
    const other = this.numberOf(repeated);
    const constants = isObject(answer)
      ? [...this.#visited.keys()].filter((it) => objects.has(it))
      : [];
    // Objects in both results belong to the module. That changes the numbers, so start again.
    if (constants.length > 0) {
      for (const it of constants) this.numberOfConstant(it);
      return this.numberOfAnswer(answer, repeated);
    }
    if (number === other) return number;
    // The results differ. Most likely, each call creates a new function or symbol.
    const last = typeof this.#items.at(-1);
    throw new Opaque(last === 'function' || last === 'symbol' ? `a ${last}` : 'something random');
  }

  /**
   * Numbers a result that consists only of the objects of an earlier copy, as when a call changes
   * its state in place. None of these can belong to the module, so no second call is needed.
   * Returns undefined for any other result.
   * @param copied the objects that `copyOf` has listed
   */
  numberIfInPlace(answer: object, copied: readonly object[]): number | undefined {
    if (answer !== copied[0]) return undefined;
    const identities = this.#identities;
    const number = this.numberOf(answer);
    let i = 0;
    for (const object of this.#visited.keys()) {
      const copy = copied[i++];
      if (copy === undefined || object !== (this.guard?.unwrap(copy) ?? copy)) return undefined;
    }
    return identities === this.#identities ? number : undefined;
  }

  /** Numbers a new object by its identity, so that it is never copied. */
  numberOfConstant(object: object): number {
    this.#hasConstants = true;
    return this.#keep(object);
  }

  /** The work of reading and copying since the last call, in the units of a `WorkMeter`. */
  takeCost(): number {
    const cost = this.#cost;
    this.#cost = 0;
    return cost;
  }

  /** Whether a part is stored as it is. Symbols do not count, because one marks array holes. */
  isLeaf(number: number): boolean {
    return number >= 0 && number % 2 === 0 && typeof this.#items[number / 2] !== 'symbol';
  }

  /**
   * The number of an object or array after replacing the value of each property. Other values are
   * returned unchanged.
   * @param replace gets an index or the number of a name, and the number of the value
   */
  withFields(number: number, replace: (key: number, value: number) => number): number {
    if (number < 0 || number % 2 === 0) return number;
    const parts = this.#objects.list(number >> 1).slice();
    const { layout } = this.#kinds[parts[0]! >> 2]!;
    if (layout === undefined) return number;
    const stride = layout === 'fields' ? 2 : 1;
    for (let i = stride; i < parts.length; i += stride)
      parts[i] = replace(layout === 'fields' ? parts[i - 1]! : i, parts[i]!);
    this.#cost += COST.object + COST.part * parts.length;
    return 2 * this.#objects.intern(parts, 0, parts.length) + 1;
  }

  #count(parts: number): void {
    this.#size += parts;
    if (this.#size > this.maxParts) throw new Opaque('too many parts');
  }

  #numberOfKept(value: unknown): number {
    if (typeof value === 'string') {
      this.#count(value.length);
      this.#cost += COST.character * value.length;
    }
    // A Map treats −0 as 0, but an algorithm can distinguish them.
    const key = Object.is(value, -0) ? MINUS_ZERO : value;
    return this.#kept.get(key) ?? this.#keep(value, key);
  }

  #keep(value: unknown, key = value): number {
    const number = 2 * this.#items.length;
    this.#items.push(value);
    this.#cost += COST.newValue;
    if (typeof value === 'function' || typeof value === 'symbol') this.#identities++;
    this.#kept.set(key, number);
    return number;
  }

  #numberOfObject(given: object, depth: number): number {
    if (depth > MAX_DEPTH) throw new Opaque('data that is nested too deeply');
    const object = this.guard?.unwrap(given) ?? given;
    const constant = this.#hasConstants ? this.#kept.get(object) : undefined;
    if (constant !== undefined) return constant;
    const before = this.#visited.get(object);
    if (before !== undefined) return -1 - before;
    this.#visited.set(object, this.#visited.size);
    const kind = kindOf(object);
    this.#kinds[kind.number] = kind;
    const level = integrityLevelOf(object);
    const content = contentOf(object, kind, level);
    this.#count(content.length);
    this.objectsRead++;
    this.partsRead += content.length;
    this.#cost += COST.object + COST.part * content.length;
    const start = this.#end;
    const end = start + 1 + content.length;
    while (end > this.#parts.length) this.#parts = doubled(this.#parts);
    this.#end = end;
    this.#parts[start] = 4 * kind.number + level;
    for (let i = 0; i < content.length; i++) {
      const part = content[i];
      const number = isObject(part)
        ? this.#numberOfObject(part, depth + 1)
        : this.#numberOfKept(part);
      this.#parts[start + 1 + i] = number;
    }
    this.#end = start;
    return 2 * this.#objects.intern(this.#parts, start, end) + 1;
  }

  /**
   * The value itself, or a fresh copy if it is an object that a call created.
   * @param copied receives the objects of the copy
   */
  copyOf(number: number, copied: object[] = []): unknown {
    return number % 2 === 0 ? this.#items[number / 2] : this.#copy(number, copied);
  }

  /** @param visited copies of the objects already visited in the same value */
  #copy(number: number, visited: object[]): object {
    if (number < 0) return visited[-1 - number]!;
    const objects = this.#objects;
    const header = objects.cell(number >> 1, 0);
    const kind = this.#kinds[header >> 2]!;
    const content = {
      length: objects.lengthOf(number >> 1) - 1,
      copy: (i: number) => {
        const part = objects.cell(number >> 1, i + 1);
        return part >= 0 && part % 2 === 0 ? this.#items[part / 2] : this.#copy(part, visited);
      },
    };
    const place = visited.push(UNFINISHED) - 1;
    const object = kind.make(content);
    const shown = this.#hasHiddenPart(number) ? this.guard!.wrap(object) : object;
    if (shown !== object) this.#cost += COST.proxy;
    visited[place] = shown;
    kind.fill?.(object, content);
    withIntegrityLevel(object, (header & 3) as IntegrityLevel);
    this.#cost += (COST.object + COST.part * content.length) / 2;
    return shown;
  }

  #hasHiddenPart(number: number): boolean {
    const [objects, guard] = [this.#objects, this.guard];
    for (let i = 1; guard && i < objects.lengthOf(number >> 1); i++)
      if (guard.isHidden(objects.cell(number >> 1, i))) return true;
    return false;
  }
}

const MINUS_ZERO = Symbol('-0');
/** Reserves an object's index in `visited`, because `make` may copy some of its parts first. */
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
