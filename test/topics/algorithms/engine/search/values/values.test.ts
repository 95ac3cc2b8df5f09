import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Opaque } from '../../../../../../src/topics/algorithms/engine/search/values/kind.js';
import { Values } from '../../../../../../src/topics/algorithms/engine/search/values/values.js';
import { premise, slowLaw } from '../../../../../law.js';

class Point {
  constructor(
    readonly x: unknown,
    readonly y: unknown,
  ) {}
}

class Bag extends Set<unknown> {}

/** It puts new elements first. */
class Stack extends Array<unknown> {
  override push(...items: unknown[]): number {
    return this.unshift(...items);
  }
}

/** Few different values, so that two are often alike. */
const { value: aValue } = fc.letrec<{ value: unknown; list: unknown[] }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.constantFrom<unknown>(0, -0, 1, Number.NaN, '', '1', '1,', true, null, undefined, 1n),
    tie('list'),
    tie('list').map(([x, y]) => ({ x, y })),
    tie('list').map(([x, y]) => ({ y, x })),
    tie('list').map(([x, y]) => new Point(x, y)),
    tie('list').map((list) => new Map(list.map((it, i) => [i, it]))),
    tie('list').map((list) => new Set(list)),
    tie('list').map((list) => new Bag(list)),
    tie('list').map((list) => Stack.from(list)),
    tie('list').map((list) => Object.freeze(list)),
    tie('list').map((list) => Object.seal(list)),
    tie('list').map((list) => Object.preventExtensions(list)),
    tie('list').map((list) => [list, list]),
    tie('list').map((list) => Object.assign([], { 1: list })),
    tie('list').map((list) => {
      list.push(list);
      return list;
    }),
    fc.constantFrom(0, 1).map((time) => new Date(time)),
    fc.constantFrom(0, 1).map((it) => Uint8Array.of(it)),
    fc.constantFrom(0, 1).map((it) => Float64Array.of(it)),
    fc.constantFrom(0, 1).map((it) => [Uint8Array.of(it, it), Uint8Array.of(it, it)]),
    fc.constantFrom(0, 1).map((it) => {
      const { buffer } = Uint8Array.of(it, it);
      return [new Uint8Array(buffer), new Uint8Array(buffer)];
    }),
  ),
  list: fc.array(tie('value'), { maxLength: 2 }),
}));

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** All that an object holds that is not a field. */
function inside(object: object): readonly unknown[] {
  if (object instanceof Map) return [...object].flat();
  if (object instanceof Set) return [...object];
  if (ArrayBuffer.isView(object)) return [object.buffer];
  if (object instanceof ArrayBuffer) return [new Uint8Array(object).join()];
  return object instanceof Date ? [object.getTime()] : [];
}

/** Is user code unable to tell the two apart? `pairs`: objects that were compared before. */
function isAlike(a: unknown, b: unknown, pairs = new Map<unknown, unknown>()): boolean {
  if (!isObject(a) || !isObject(b)) return Object.is(a, b);
  if (pairs.has(a) || [...pairs.values()].includes(b)) return pairs.get(a) === b;
  pairs.set(a, b);
  const [mine, its] = [a, b].map((it) => [
    Object.getPrototypeOf(it),
    Object.isExtensible(it),
    Object.isSealed(it),
    Object.isFrozen(it),
    Object.getOwnPropertyDescriptor(it, 'length')?.writable,
    ...Reflect.ownKeys(it),
  ]) as [unknown[], unknown[]];
  if (mine.length !== its.length || !mine.every((it, i) => it === its[i])) return false;
  const parts = (it: object) => [...inside(it), ...Object.values(it)];
  const [ours, theirs] = [parts(a), parts(b)];
  return ours.length === theirs.length && ours.every((it, i) => isAlike(it, theirs[i], pairs));
}

function objectsIn(value: unknown, met = new Set<object>()): Set<object> {
  if (!isObject(value) || met.has(value)) return met;
  met.add(value);
  for (const part of [...inside(value), ...Object.values(value)]) objectsIn(part, met);
  return met;
}

slowLaw([aValue, aValue], { numRuns: 2000 })(
  'two values are interned as one number if and only if user code cannot distinguish them',
  (a, b) => {
    const values = new Values();
    expect(values.numberOf(a) === values.numberOf(b)).toBe(premise(isAlike(a, b)));
  },
);

slowLaw([aValue], { numRuns: 500 })('a copy equals its original and shares no object', (value) => {
  const values = new Values();
  const number = values.numberOf(value);
  const [one, two] = [values.copyOf(number), values.copyOf(number)];
  expect([isAlike(one, value), isAlike(two, value), values.numberOf(one)]).toEqual([
    true,
    true,
    number,
  ]);
  const all = [value, one, two].map((it) => objectsIn(it));
  expect(new Set(all.flatMap((it) => [...it])).size).toBe(3 * all[0]!.size);
});

test('an object that two identical calls both return counts as global and is not copied', () => {
  const values = new Values();
  const status = { name: 'alone' };
  const number = values.numberOfAnswer({ status }, { status });
  expect((values.copyOf(number) as { status: object }).status).toBe(status);
  expect(values.numberOfAnswer({ status: { ...status } }, { status: { ...status } })).not.toBe(
    number,
  );
});

test.each<[string, () => unknown]>([
  ['a function', () => () => 0],
  ['a symbol', () => Symbol('new')],
  ['something random', () => [Math.random()]],
])('if two identical calls return different values, the error names %s', (reason, answer) => {
  expect(() => new Values().numberOfAnswer(answer(), answer())).toThrow(reason);
});

class Secretive {
  #secret = 0;
  get next(): number {
    return this.#secret++;
  }
}

test.each<[string, unknown]>([
  ['a weak map', new WeakMap()],
  ['a promise', Promise.resolve()],
  ['a regular expression', /a/g],
  ['private fields', new Secretive()],
  ['private fields of a class above', new (class extends Secretive {})()],
  [
    'an accessor',
    {
      get now() {
        return 0;
      },
    },
  ],
  ['a field named by a symbol', { [Symbol('s')]: 0 }],
  ['a field that is not enumerable', Object.defineProperty({}, 'a', { value: 0 })],
  [
    'a field that cannot be changed',
    Object.defineProperty({}, 'a', { value: 0, enumerable: true }),
  ],
  ['a named field of a list', Object.assign([0], { a: 0 })],
  ['a named field of a list with a hole', Object.assign([], { 1: 0, a: 0 })],
  ['a named field of a map', Object.assign(new Map(), { a: 0 })],
  ['a named field of a typed array', Object.assign(new Uint8Array(1), { a: 0 })],
])('values with hidden content are rejected: %s', (_, value) => {
  expect(() => new Values().numberOf([value])).toThrow(Opaque);
});
