import { Misbehaviour, ThrownWhileReading } from './misbehaviour.js';

/** Thrown for a value that cannot be sent. The error message gives the reason. */
export class NotPlainData extends Misbehaviour {
  constructor(
    reason: string,
    readonly hint?: string,
  ) {
    super(reason);
  }
}

export const MAX_DEPTH = 1000;

/**
 * A frozen deep copy of a message. As on a network, it shares no object with anything that a
 * process already has, even if the message relays what its sender received.
 * @throws NotPlainData if it contains anything other than null, booleans, numbers, strings,
 * undefined, and arrays and plain objects of these
 */
export function copyMessage(message: unknown): unknown {
  try {
    return copyData(message, 0);
  } catch (error) {
    throw readingError(error);
  }
}

/** Reading a message runs its getters and traps, so other exceptions come from the algorithm. */
export function readingError(error: unknown): Misbehaviour {
  return error instanceof Misbehaviour ? error : new ThrownWhileReading(error);
}

function copyData(message: unknown, depth: number): unknown {
  if (typeof message === 'function' || typeof message === 'symbol')
    throw new NotPlainData(`a ${typeof message}`);
  if (typeof message !== 'object' || message === null) return message;
  if (depth > MAX_DEPTH)
    throw new NotPlainData('data that is circular or nested more than 1000 levels deep');
  return Object.freeze(copyParts(message, depth + 1));
}

function copyParts(message: object, depth: number): object {
  // This `map` creates an array in our own realm, whichever realm the message comes from.
  if (Array.isArray(message))
    return Array.prototype.map.call(message, (part) => copyData(part, depth));
  if (!isPlainObject(message)) throw new NotPlainData(nameOf(message));
  return Object.fromEntries(
    Object.entries(message).map(([key, part]) => [key, copyData(part, depth)]),
  );
}

/**
 * Whether an object has no class. It may come from another realm: under Jest, `structuredClone`
 * returns objects whose prototype is not this realm's `Object.prototype`.
 */
export function isPlainObject(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === Object.prototype || prototype === null) return true;
  const creator: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  return (
    typeof creator === 'function' &&
    creator.prototype === prototype &&
    sourceOf(creator) === sourceOf(Object)
  );
}

const sourceOf = (creator: unknown): string => Function.prototype.toString.call(creator);

function nameOf(message: object): string {
  const creator: unknown = message.constructor;
  return typeof creator === 'function' && creator !== Object && creator.name !== ''
    ? `a ${creator.name}`
    : 'an object with a prototype';
}

/** A mutable copy. */
export function mutableCopy(message: unknown): unknown {
  if (typeof message !== 'object' || message === null) return message;
  if (Array.isArray(message)) return message.map(mutableCopy);
  return Object.fromEntries(Object.entries(message).map(([key, part]) => [key, mutableCopy(part)]));
}

/** Whether the two values hold the same data. */
export function sameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || a === null || typeof b !== 'object' || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && sameItems(a, b);
  return !Array.isArray(b) && sameFields(a as Fields, b as Fields);
}

/** A hole differs from undefined, because `forEach` and similar methods skip it. */
function sameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++)
    if (!sameData(a[i], b[i]) || (a[i] === undefined && i in a !== i in b)) return false;
  return true;
}

type Fields = Readonly<Record<string, unknown>>;

function sameFields(a: Fields, b: Fields): boolean {
  const keys = Object.keys(a);
  const others = Object.keys(b);
  if (keys.length !== others.length) return false;
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!;
    if (key !== others[i] && !Object.hasOwn(b, key)) return false;
    if (!sameData(a[key], b[key])) return false;
  }
  return true;
}

/** Whether the two lists hold identical elements. */
export function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
