/* How `values.ts` takes apart and rebuilds each class of object that a state may contain. */

import { types } from 'node:util';

/** Thrown for an object that cannot be copied or compared by content. */
export class Opaque extends Error {}

/** How to read and create objects with a given prototype. */
export interface Kind {
  /** A unique identifier for this kind. */
  readonly number: number;
  /** Everything that the object holds, in order. */
  readonly read: (object: object, level: IntegrityLevel) => readonly unknown[];
  /** Creates an object of the same class from copies of the parts that its constructor needs. */
  readonly make: (content: Content) => object;
  /** Fills in copies of the remaining parts, which may refer to the object itself. */
  readonly fill?: (object: object, content: Content) => void;
  /** Set if the parts are ordinary properties: alternating names and values, or array elements. */
  readonly layout?: 'fields' | 'elements';
}

/** Copies of the parts that `read` returned. */
interface Content {
  readonly length: number;
  readonly copy: (i: number) => unknown;
}

/** An object's integrity level: extensible (0), non-extensible (1), sealed (2) or frozen (3). */
export type IntegrityLevel = 0 | 1 | 2 | 3;

export function integrityLevelOf(object: object): IntegrityLevel {
  if (Object.isExtensible(object)) return 0;
  // V8 calls an empty array frozen even if its length can be changed.
  if (Object.isFrozen(object) && !isLengthWritable(object)) return 3;
  return Object.isSealed(object) ? 2 : 1;
}

function isLengthWritable(object: object): boolean {
  return Object.getOwnPropertyDescriptor(object, 'length')?.writable === true;
}

export function withIntegrityLevel(object: object, level: IntegrityLevel): object {
  if (level === 0) return object;
  if (level === 1) return Object.preventExtensions(object);
  return level === 2 ? Object.seal(object) : Object.freeze(object);
}

const kinds = new Map<object | null, Kind>();

/** @throws Opaque if such objects may have hidden content */
export function kindOf(object: object): Kind {
  // A proxy's behaviour cannot be inspected.
  if (types.isProxy(object)) throw new Opaque('a proxy');
  const prototype: object | null = Object.getPrototypeOf(object);
  const known = kinds.get(prototype);
  if (known) return known;
  const kind = { number: kinds.size, ...kindWith(prototype) };
  kinds.set(prototype, kind);
  return kind;
}

/** @throws Opaque if the object has hidden content, or a built-in prototype without its content */
export function contentOf(object: object, kind: Kind, level: IntegrityLevel): readonly unknown[] {
  try {
    return kind.read(object, level);
  } catch (error) {
    // A built-in method rejects an object that only inherits from its class, or a detached buffer.
    throw error instanceof TypeError ? new Opaque('an unreadable built-in object') : error;
  }
}

type Access = Omit<Kind, 'number'>;

/** The kind of a built-in class or its subclass. */
function kindWith(prototype: object | null): Access {
  for (let base = prototype; base !== null; base = Object.getPrototypeOf(base)) {
    if (base === Object.prototype) break;
    const access = BUILT_IN.get(base);
    if (access && base === prototype) return access;
    if (access)
      return { ...access, make: (it) => Object.setPrototypeOf(access.make(it), prototype) };
    assertNoPrivateFields(base);
  }
  return { read: fields, make: () => Object.create(prototype), fill: fillFields, layout: 'fields' };
}

/** Private fields cannot be read from outside, so they are detected in the class's source. */
function assertNoPrivateFields(prototype: object): void {
  const made: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  if (typeof made !== 'function') {
    // Generators and iterators have a hidden position and no class.
    const tag = Object.getOwnPropertyDescriptor(prototype, Symbol.toStringTag);
    if (tag) throw new Opaque(`a ${tag.value}`);
    return;
  }
  const source = Function.prototype.toString.call(made);
  if (source.includes('[native code]')) throw new Opaque(`a ${made.name}`);
  if (/[\s{;.(]#[\p{ID_Start}$_]/u.test(source))
    throw new Opaque(`a ${made.name} with private fields`);
}

/** Typed array classes. Several views may share one buffer. */
const VIEWS = [
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  BigInt64Array,
  BigUint64Array,
  Float32Array,
  Float64Array,
];

/**
 * How to read and create instances of built-in classes. A subclass may override methods, so the
 * instance's own methods are never called.
 */
const BUILT_IN = new Map<object, Access>(VIEWS.map((View) => [View.prototype, viewAccess(View)]))
  .set(Array.prototype, {
    read: (array, level) => elements(array as unknown[], level),
    make: () => [],
    fill: (array, content) => fillArray(array as unknown[], content),
    layout: 'elements',
  })
  .set(Map.prototype, {
    read: (map) => withoutFields(map, keysAndValues(map)),
    make: () => new Map(),
    fill: (map, { length, copy }) => {
      for (let i = 0; i < length; i += 2) Map.prototype.set.call(map, copy(i), copy(i + 1));
    },
  })
  .set(Set.prototype, {
    read: (set) => withoutFields(set, [...Set.prototype.values.call(set)]),
    make: () => new Set(),
    fill: (set, { length, copy }) => {
      for (let i = 0; i < length; i++) Set.prototype.add.call(set, copy(i));
    },
  })
  .set(Date.prototype, {
    read: (date) => withoutFields(date, [Date.prototype.getTime.call(date)]),
    make: ({ copy }) => new Date(copy(0) as number),
  })
  .set(ArrayBuffer.prototype, {
    read: (buffer) => withoutFields(buffer, [textOf(buffer as ArrayBuffer)]),
    make: ({ copy }) => bufferOf(copy(0) as string),
  });

function viewAccess(View: (typeof VIEWS)[number]): Access {
  return {
    read: (view) => viewRangeOf(view as Uint8Array),
    make: ({ copy }) => new View(copy(0) as ArrayBuffer, copy(1) as number, copy(2) as number),
  };
}

function keysAndValues(map: object): readonly unknown[] {
  const content: unknown[] = [];
  Map.prototype.forEach.call(map, (value, key) => content.push(key, value));
  return content;
}

function withoutFields(object: object, content: readonly unknown[]): readonly unknown[] {
  if (Reflect.ownKeys(object).length > 0)
    throw new Opaque(`a ${object.constructor.name} with extra properties`);
  return content;
}

/** Marks a hole in a sparse array. */
const HOLE = Symbol('an element that is not there');

function elements(array: readonly unknown[], level: IntegrityLevel): readonly unknown[] {
  if (!Array.isArray(array)) throw new Opaque('an array-like object');
  if (isLengthWritable(array) !== level < 3) throw new Opaque('an array with a read-only length');
  const content: unknown[] = new Array(array.length);
  let held = 0;
  for (let i = 0; i < array.length; i++) {
    const element = Object.getOwnPropertyDescriptor(array, i);
    if (element) held++;
    content[i] = element ? ordinaryValue(element, level) : HOLE;
  }
  // Its own keys are its elements and `length`.
  if (Reflect.ownKeys(array).length > held + 1) throw new Opaque('an array with extra properties');
  return content;
}

function fillArray(array: unknown[], { length, copy }: Content): void {
  for (let i = 0; i < length; i++) {
    const element = copy(i);
    if (element === HOLE) array.length++;
    else array[i] = element;
  }
}

/** Number of bytes to convert to text at a time. */
const CHUNK = 1 << 12;

function textOf(buffer: ArrayBuffer & { readonly resizable?: boolean }): string {
  if (buffer.resizable) throw new Opaque('a resizable buffer');
  const bytes = new Uint8Array(buffer);
  let text = '';
  for (let i = 0; i < bytes.length; i += CHUNK)
    text += String.fromCharCode(...bytes.subarray(i, i + CHUNK));
  return text;
}

function bufferOf(text: string): ArrayBuffer {
  return Uint8Array.from(text, (it) => it.charCodeAt(0)).buffer;
}

/** The prototype shared by all typed array classes. */
const VIEW: object = Object.getPrototypeOf(Uint8Array.prototype);

function viewRangeOf(view: Uint8Array): readonly unknown[] {
  const [buffer, start, length] = ['buffer', 'byteOffset', 'length'].map((name) =>
    Reflect.get(VIEW, name, view),
  );
  if (Reflect.ownKeys(view).length > length) throw new Opaque('an array with extra properties');
  return [buffer, start, length];
}

/** Objects that only have properties, read as alternating names and values. */
function fields(object: object, level: IntegrityLevel): readonly unknown[] {
  const content: unknown[] = [];
  for (const key of Reflect.ownKeys(object)) {
    if (typeof key === 'symbol') throw new Opaque('an object with a hidden field');
    content.push(key, ordinaryValue(Object.getOwnPropertyDescriptor(object, key)!, level));
  }
  return content;
}

/** The value of a property that has the usual attributes for this integrity level. */
function ordinaryValue(field: PropertyDescriptor, level: IntegrityLevel): unknown {
  if (!field.enumerable || field.get || field.set)
    throw new Opaque('an object with a hidden field');
  // A property is normally writable unless frozen (3), and configurable unless sealed (2) too.
  if (field.writable !== level < 3 || field.configurable !== level < 2)
    throw new Opaque('an object with a read-only field');
  return field.value;
}

function fillFields(object: object, { length, copy }: Content): void {
  const isPlain = Object.getPrototypeOf(object) === Object.prototype;
  for (let i = 0; i < length; i += 2) {
    const [key, value] = [copy(i) as string, copy(i + 1)];
    // An assignment may trigger a setter, but is much faster.
    if (isPlain && key !== '__proto__') (object as Record<string, unknown>)[key] = value;
    else Object.defineProperty(object, key, { ...FIELD, value });
  }
}

const FIELD = { enumerable: true, writable: true, configurable: true };
