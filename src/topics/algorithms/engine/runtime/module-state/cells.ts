import { types } from 'node:util';
import type { Inspector } from '../inspector.js';
import { isIndex, isIndexed, isLongArray, keyLister } from './field-keys.js';

/**
 * One place outside the processes' states that an algorithm could write to: a variable, or the
 * direct content of an object. A cell remembers what it held when it was created.
 */
export interface StateCell {
  /** How the user's code refers to it, as in `memo` or `Node.count`. */
  readonly name: string;
  /** The object that holds the cell or, for a variable, a function that uses it. */
  readonly owner: object;
  /** A complete comparison with the initial content. */
  hasChanged(): boolean;
  /** A cheaper comparison to run after every step, with its cost in values compared. */
  readonly quick?: { readonly cost: number; hasChanged(): boolean } | undefined;
  /** Missing if the content cannot be replaced from outside, as for a closure variable. */
  readonly access?: CellAccess | undefined;
  /** Set for a built-in object, whose content is never swapped because our own code uses it. */
  readonly reset?: () => void;
}

export interface CellAccess {
  readonly initial: Content;
  read(): Content;
  write(content: Content): void;
}

/** A shallow copy as a flat list, such as an array's elements or a map's keys and values. */
type Content = readonly unknown[];

/** The cells of an object itself, without those of the objects that it refers to. */
export function cellsOf(object: object, name: string, inspector: Inspector): readonly StateCell[] {
  const access = collectionAccess(object);
  const content = access ? [comparedCell(object, name, access)] : [];
  if (!isIndexed(object) && Object.isFrozen(object)) return content;
  return [...content, fieldsCell(object, name, keyLister(object, inspector))];
}

/** A cell whose quick comparison is also its complete comparison. */
export function comparedCell(
  owner: object,
  name: string,
  access: Pick<CellAccess, 'read'> & Partial<Pick<CellAccess, 'write'>>,
): StateCell {
  const { read, write } = access;
  const initial = read();
  // An array is compared in place, which saves a copy.
  const current = Array.isArray(owner) ? () => owner : read;
  const hasChanged = (): boolean => !isSameContent(current(), initial);
  const quick = { cost: initial.length + 1, hasChanged };
  return { name, owner, hasChanged, quick, ...(write && { access: { initial, read, write } }) };
}

function isSameContent(a: Content, b: Content): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++)
    if (!Object.is(a[i], b[i]) || (a[i] === undefined && i in a !== i in b)) return false;
  return true;
}

/**
 * Reads and writes the content of an array, map, set, date, regular expression or buffer. Undefined
 * for other objects. Subclasses may override methods, so the built-in ones are called directly.
 */
export function collectionAccess(object: object): Omit<CellAccess, 'initial'> | undefined {
  if (Array.isArray(object))
    return {
      // The copy keeps the holes of a sparse array.
      read() {
        const content = new Array(object.length);
        for (let i = 0; i < object.length; i++) if (i in object) content[i] = object[i];
        return content;
      },
      write(content) {
        if (isSameContent(object, content)) return;
        object.length = 0;
        Object.assign(object, content).length = content.length;
      },
    };
  if (types.isMap(object)) return mapAccess(object);
  if (types.isSet(object))
    return {
      read: () => [...Set.prototype.values.call(object)],
      write(content) {
        Set.prototype.clear.call(object);
        for (const element of content) Set.prototype.add.call(object, element);
      },
    };
  if (types.isDate(object))
    return {
      read: () => [Date.prototype.getTime.call(object)],
      write: ([time]) => Date.prototype.setTime.call(object, time as number),
    };
  if (types.isRegExp(object))
    return {
      read: () => [object.lastIndex],
      write: ([index]) => Reflect.set(object, 'lastIndex', index),
    };
  if (!types.isAnyArrayBuffer(object)) return undefined;
  const bytes = new Uint8Array(object);
  return { read: () => [...bytes], write: (content) => bytes.set(content as number[]) };
}

function mapAccess(map: Map<unknown, unknown>): Omit<CellAccess, 'initial'> {
  return {
    read() {
      const content: unknown[] = [];
      Map.prototype.forEach.call(map, (value, key) => content.push(key, value));
      return content;
    },
    write(content) {
      Map.prototype.clear.call(map);
      for (let i = 0; i < content.length; i += 2)
        Map.prototype.set.call(map, content[i], content[i + 1]);
    },
  };
}

type Fields = ReadonlyMap<PropertyKey, PropertyDescriptor>;

/** The own properties of an object that `keys` lists. No getter is called. */
export function fieldsCell(
  owner: object,
  name: string,
  keys: () => readonly PropertyKey[],
): StateCell {
  const read = (): Fields =>
    new Map(keys().map((key) => [key, Reflect.getOwnPropertyDescriptor(owner, key)!]));
  const initial = read();
  const prototype: unknown = Object.getPrototypeOf(owner);
  let firstChangedKey: PropertyKey | undefined;
  const hasChanged = (): boolean => {
    const now = read();
    const key = [...now.keys(), ...initial.keys()].find(
      (it) => !isSameField(now.get(it), initial.get(it)),
    );
    firstChangedKey ??= key;
    return key !== undefined || Object.getPrototypeOf(owner) !== prototype;
  };
  const write = ([fields]: Content): void => {
    for (const key of keys()) if (!(fields as Fields).has(key)) Reflect.deleteProperty(owner, key);
    for (const [key, field] of fields as Fields) Reflect.defineProperty(owner, key, field);
  };
  return {
    get name() {
      return memberName(name, firstChangedKey);
    },
    owner,
    hasChanged,
    quick: isIndexed(owner)
      ? quickNamedFields(owner, initial, hasChanged)
      : quickFields(owner, hasChanged),
    // Swapping lists the keys at every call, which for a long array is slower than a new instance.
    access: isLongArray(owner) ? undefined : { initial: [initial], read: () => [read()], write },
  };
}

function isSameField(
  a: PropertyDescriptor | undefined,
  b: PropertyDescriptor | undefined,
): boolean {
  if (a === undefined || b === undefined) return a === b;
  return Object.is(a.value, b.value) && a.get === b.get && a.set === b.set;
}

/**
 * Compares the enumerable properties without allocating, and calls `confirm` if they differ.
 * Returns undefined if the object is not worth comparing after every step.
 */
function quickFields(owner: object, confirm: () => boolean): StateCell['quick'] {
  const object = owner as Readonly<Record<string, unknown>>;
  const keys: string[] = [];
  for (const key in object) keys.push(key);
  // Functions, classes and prototypes are numerous and rarely have enumerable data properties.
  const isData = keys.map((key) => 'value' in (Object.getOwnPropertyDescriptor(owner, key) ?? {}));
  const isCode = typeof owner === 'function' || Object.hasOwn(owner, 'constructor');
  if (!isData.includes(true) && (isCode || keys.length > 0)) return undefined;
  const values = keys.map((key, i) => isData[i] && object[key]);
  const hasChanged = (): boolean => {
    let i = 0;
    for (const key in object) {
      if (key !== keys[i] || (isData[i] && !Object.is(object[key], values[i]))) return confirm();
      i++;
    }
    return i !== keys.length && confirm();
  };
  // V8 keeps an object with many properties as a hash table, which is far slower to enumerate.
  return { cost: (keys.length > 50 ? 20 : 2) * (keys.length + 1), hasChanged };
}

/**
 * Like `quickFields`, but for an array, whose keys are slow to enumerate. It only compares the
 * named properties that the array had at first, and leaves new ones to the complete comparison.
 */
function quickNamedFields(
  owner: object,
  initial: Fields,
  confirm: () => boolean,
): StateCell['quick'] {
  const named = [...initial].filter(([key, field]) => field.enumerable && !isIndex(key));
  if (named.length === 0) return undefined;
  const isSame = (): boolean =>
    named.every(([key, field]) => isSameField(Reflect.getOwnPropertyDescriptor(owner, key), field));
  return { cost: 2 * named.length, hasChanged: () => !isSame() && confirm() };
}

/** `object.key`, or just `object` if the key is an index or the name is long enough already. */
export function memberName(object: string, key: PropertyKey | undefined): string {
  const isShown = typeof key === 'string' && /^#?[a-z_$][\w$]*$/i.test(key);
  return isShown && key !== 'prototype' && !object.includes('.') ? `${object}.${key}` : object;
}

/** The names of methods that modify an object's unlistable content. */
export function hiddenMutators(object: object): readonly string[] {
  if (types.isWeakMap(object)) return ['set', 'delete'];
  return types.isWeakSet(object) ? ['add', 'delete'] : [];
}

/**
 * Reports each call of an object's mutators with its first argument. Comparing would not work: a
 * WeakMap entry disappears together with the state that is its key. Returns the undo function.
 */
export function interceptCalls(
  object: object,
  methods: readonly string[],
  onCall: (argument: unknown) => void,
): () => void {
  const undo = methods.map((name) => {
    const descriptor = Object.getOwnPropertyDescriptor(object, name);
    const original = Reflect.get(object, name) as (...all: unknown[]) => unknown;
    const value = function (this: unknown, ...all: unknown[]): unknown {
      onCall(all[0]);
      return original.apply(this, all);
    };
    Object.defineProperty(object, name, { value, configurable: true, writable: true });
    return () =>
      descriptor
        ? Reflect.defineProperty(object, name, descriptor)
        : Reflect.deleteProperty(object, name);
  });
  return () => undo.forEach((it) => void it());
}
