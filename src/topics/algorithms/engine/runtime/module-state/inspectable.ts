import { types } from 'node:util';
import { once } from '../../../../../support/collections/lazy.js';
import { sourceOfFunction } from '../function-syntax.js';

/*
 * The kinds of things whose content a snapshot of the algorithm's module (`snapshot.ts`) can list
 * and compare: the user's own functions and objects, the standard library's functions, and
 * instances of the classes below.
 */

const TYPED_ARRAY: object = Object.getPrototypeOf(Uint8Array);

const INSPECTABLE_CLASSES: readonly unknown[] = [
  ...[Object, Function, Array, Map, Set, WeakMap, WeakSet, WeakRef, Date, RegExp, Error],
  ...[ArrayBuffer, DataView, TYPED_ARRAY],
];

/** Node's modules that neither keep data that a caller can read, nor do input. */
const HARMLESS_MODULES = [
  ...['assert', 'buffer', 'console', 'encoding', 'errors', 'events', 'path', 'util'],
  ...['per_context', 'structured_clone', 'worker/js_transferable'],
];
const HARMLESS_SCRIPT = new RegExp(`^node:(internal/)?(${HARMLESS_MODULES.join('|')})\\b`);

/** Describes an object whose content may change unseen. Undefined if it is understood. */
export function whyOpaque(object: object): string | undefined {
  if (types.isProxy(object)) return 'a proxy';
  if (object === globalThis || isStandard(object) || types.isModuleNamespaceObject(object))
    return undefined;
  if (typeof object === 'function') {
    if (!isNative(object)) return undefined;
    return String(object.name).startsWith('bound ') ? 'a bound function' : 'a native function';
  }
  const base = nativeBaseOf(object);
  if (base === undefined || isInspectable(classOf(base))) return undefined;
  const tag = Object.getOwnPropertyDescriptor(base, Symbol.toStringTag);
  return typeof tag?.value === 'string' ? `a built-in ${tag.value} object` : 'a built-in object';
}

/** The nearest built-in prototype. Those of iterators have no class, but a tag. */
function nativeBaseOf(object: object): object | undefined {
  // The prototype of a generator function's generators is not a generator itself.
  if (Object.getPrototypeOf(object) === GENERATOR && !types.isGeneratorObject(object))
    return undefined;
  let base: object | null = Object.getPrototypeOf(object);
  while (base && !isNative(classOf(base)) && !(isStandard(base) && !types.isProxy(base)))
    base = Object.getPrototypeOf(base);
  return base ?? undefined;
}

/** A class of another realm, such as Jest's, has the same source as ours. */
function isInspectable(made: unknown): boolean {
  if (typeof made !== 'function') return false;
  const parent: unknown = Object.getPrototypeOf(made);
  const sources = [made, parent].map(sourceOf);
  return INSPECTABLE_CLASSES.some((it) => sources.includes(sourceOf(it)));
}

function sourceOf(value: unknown): string | undefined {
  return typeof value === 'function' ? sourceOfFunction(value) : undefined;
}

function classOf(prototype: object): unknown {
  return Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
}

export function isNative(value: unknown): boolean {
  return /\{\s*\[native code]\s*}$/.test(sourceOf(value) ?? '');
}

export function isHarmlessNodeScript(script: string): boolean {
  return HARMLESS_SCRIPT.test(script);
}

/** Whether this is one of the language's own functions, prototypes or namespaces. */
export function isStandard(object: object): boolean {
  return standardObjects().has(object);
}

const GENERATOR: object = Object.getPrototypeOf(function* () {}).prototype;

/** Listed before the user's code is loaded, which may add globals of its own. */
const ROOTS: readonly unknown[] = [
  ...Object.entries(Object.getOwnPropertyDescriptors(globalThis))
    .filter(([name]) => name !== 'WebAssembly')
    .map(([, { value }]) => value)
    .filter(isNative),
  ...[Math, JSON, Reflect, Intl],
  ...[function* () {}, async () => {}, async function* () {}].map((it) => it.constructor),
  ...[[], new Map(), new Set(), ''].map((it) => Object.getPrototypeOf(it[Symbol.iterator]())),
];

const standardObjects = once((): ReadonlySet<unknown> => {
  const all = new Set<unknown>(ROOTS);
  // The loop also visits the objects that it adds.
  for (const object of all as Set<object>) for (const it of standardPartsOf(object)) all.add(it);
  return all;
});

function standardPartsOf(object: object): readonly unknown[] {
  const fields = Reflect.ownKeys(object).map(
    (key) => Reflect.getOwnPropertyDescriptor(object, key)!,
  );
  // The name of a WebAssembly function is its index.
  const functions = fields
    .flatMap(({ value, get, set }) => [value, get, set])
    .filter((it) => isNative(it) && !/^(bound |\d)/.test(it.name));
  const prototype: unknown = Object.getOwnPropertyDescriptor(object, 'prototype')?.value;
  return [...functions, Object.getPrototypeOf(object), prototype].filter((it) => it);
}
