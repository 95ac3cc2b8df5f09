import { inspect } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type {
  Algorithm,
  Received,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { CONSENSUS } from '../../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { canonicalExecutions } from '../../../../../src/topics/algorithms/engine/adversary/executions/canonical.js';
import { Opaque } from '../../../../../src/topics/algorithms/engine/search/values/kind.js';
import { draws, IS_THOROUGH, law } from '../../../../law.js';
import { isBroken, run } from '../../../../oracle/run.js';
import { exhaustive } from '../../analyses/request.js';
import { exhaust, searchBy } from './by-tables.js';

/** Two things that look alike, and how a module tells the second one apart. */
interface Mark {
  readonly usual: () => unknown;
  readonly rare: () => unknown;
  readonly isRare: (mark: never) => boolean;
}

function mark<T>(usual: () => T, rare: () => T, isRare: (mark: T) => boolean): Mark {
  return { usual, rare, isRare };
}

const [CALM, ALONE] = [{ name: 'status' }, { name: 'status' }];
const [BYTES, OTHER_BYTES] = [new ArrayBuffer(1), new ArrayBuffer(1)];
const [ONE, TWO] = [Symbol('status'), Symbol('status')];
const handlers = { one: () => 0, two: () => 0 };
class Status {}
class Rare {}
class SortedSet extends Set<number> {
  override [Symbol.iterator]() {
    return [...this.values()].sort().values();
  }
}
class OnlyFirst extends Map<number, number> {
  override [Symbol.iterator]() {
    return [...this.entries()].slice(0, 1).values();
  }
}
class Day extends Date {
  override getTime(): number {
    return Math.floor(super.getTime() / 86_400_000);
  }
}
class Register extends Uint8Array {
  override get buffer(): ArrayBuffer {
    return BYTES;
  }
}
const cached: { alone?: object } = {};
const defined = (value: PropertyDescriptor) => () =>
  Object.defineProperty([0], 0, { configurable: true, enumerable: true, ...value });

const MARKS: Readonly<Record<string, Mark>> = {
  'one of two constants': mark(
    () => CALM,
    () => ALONE,
    (it) => it === ALONE,
  ),
  'a constant among new objects': mark(
    () => ({ name: 'status' }),
    () => ALONE,
    (it) => it === ALONE,
  ),
  'a constant deep inside': mark(
    () => [{ of: { name: 'status' } }],
    () => [{ of: ALONE }],
    ([it]) => it!.of === ALONE,
  ),
  'an object that is made when it is first needed': mark<object>(
    () => ({}),
    () => {
      cached.alone ??= {};
      return cached.alone;
    },
    (it) => it === cached.alone,
  ),
  'a constant function': mark(
    () => handlers.one,
    () => handlers.two,
    (it) => it === handlers.two,
  ),
  'a constant symbol': mark(
    () => ONE,
    () => TWO,
    (it) => it === TWO,
  ),
  'one object in two places': mark<[object, object]>(
    () => [{}, {}],
    () => {
      const it = {};
      return [it, it];
    },
    ([a, b]) => a === b,
  ),
  'two views of one buffer': mark(
    () => [new Uint8Array(1), new Uint8Array(1)],
    () => {
      const { buffer } = new Uint8Array(1);
      return [new Uint8Array(buffer), new Uint8Array(buffer)];
    },
    ([a, b]) => {
      a![0] = 1;
      const isShared = b![0] === 1;
      a![0] = 0;
      return isShared;
    },
  ),
  'a view of a constant buffer': mark(
    () => new Uint8Array(BYTES),
    () => new Uint8Array(OTHER_BYTES),
    (it) => it.buffer === OTHER_BYTES,
  ),
  'a place in a buffer': mark(
    () => new Uint8Array(new ArrayBuffer(2), 0, 1),
    () => new Uint8Array(new ArrayBuffer(2), 1, 1),
    (it) => it.byteOffset === 1,
  ),
  'an object that takes no new fields': mark(
    () => ({ a: 1 }),
    () => Object.preventExtensions({ a: 1 }),
    (it) => !Object.isExtensible(it),
  ),
  'a sealed object': mark(
    () => Object.preventExtensions({ a: 1 }),
    () => Object.seal({ a: 1 }),
    (it) => Object.isSealed(it),
  ),
  'a frozen list': mark<object>(
    () => Object.seal([0]),
    () => Object.freeze([0]),
    (it) => Object.isFrozen(it),
  ),
  'an element that cannot be changed': mark(
    defined({ value: 0, writable: true }),
    defined({ value: 0, writable: false }),
    (it) => !Object.getOwnPropertyDescriptor(it, 0)!.writable,
  ),
  'an element that is computed': mark(
    defined({ value: 0, writable: true }),
    defined({ get: () => 0 }),
    (it) => Object.getOwnPropertyDescriptor(it, 0)!.get !== undefined,
  ),
  'a field named by a symbol': mark(
    () => ({}),
    () => ({ [ONE]: 0 }),
    (it) => ONE in it,
  ),
  'a field of a list that is not listed': mark<object>(
    () => [],
    () => Object.defineProperty([], 'alone', { value: 1 }),
    (it) => 'alone' in it,
  ),
  'another class': mark<object>(
    () => new Status(),
    () => new Rare(),
    (it) => it instanceof Rare,
  ),
  'what a proxy answers': mark<Record<string, number>>(
    () => ({}),
    () => new Proxy({}, { get: () => 1 }),
    (it) => it['anything'] === 1,
  ),
  'how far an iterator is': mark(
    () => [1, 2].values(),
    () => {
      const it = [1, 2].values();
      it.next();
      return it;
    },
    (it) => it.next().value === 2,
  ),
  'minus zero': mark(
    () => [0],
    () => [-0],
    ([it]) => Object.is(it, -0),
  ),
  'an element that is not there': mark<unknown[]>(
    () => [undefined],
    () => new Array(1),
    (it) => !(0 in it),
  ),
  'the order of fields': mark<object>(
    () => ({ a: 1, b: 1 }),
    () => ({ b: 1, a: 1 }),
    (it) => Object.keys(it)[0] === 'b',
  ),
  'a length that cannot be changed': mark(
    () => [0],
    () => Object.defineProperty([0], 'length', { writable: false }),
    (it) => !Object.getOwnPropertyDescriptor(it, 'length')!.writable,
  ),
  'an object that is only like a list': mark<object>(
    () => [],
    () => Object.create(Array.prototype),
    (it) => !Array.isArray(it),
  ),
  'a field of a typed array that is not listed': mark<object>(
    () => new Uint8Array(1),
    () => Object.defineProperty(new Uint8Array(1), 'alone', { value: 1 }),
    (it) => 'alone' in it,
  ),
  'the order in a set that lists itself in another one': mark(
    () => new SortedSet([1, 2]),
    () => new SortedSet([2, 1]),
    (it) => it.values().next().value === 2,
  ),
  'an entry that a map does not list': mark(
    () => new OnlyFirst([[0, 0]]),
    () => new OnlyFirst(Object.entries([0, 0]).map(([key, value]) => [Number(key), value])),
    (it) => it.size === 2,
  ),
  'the hour of a date that tells the day': mark(
    () => new Day(0),
    () => new Day(3_600_000),
    (it) => it.valueOf() > 0,
  ),
  'the bytes of an array that shows others': mark(
    () => new Register([0]),
    () => new Register([1]),
    (it) => it[0] === 1,
  ),
};

/** When the rare thing happens: a process hears only these, having heard of these values. */
interface Occasion {
  readonly process: number;
  readonly round: number;
  readonly heard: number;
  readonly seen: number;
}

interface State {
  readonly process: number;
  readonly seen: number;
  readonly mark: unknown;
}

/** FloodSet, but on that occasion a process gets the rare mark, and decides the largest value. */
function noticing({ usual, rare, isRare }: Mark, when: Occasion): Algorithm<State, number> {
  return {
    name: 'notices a rare state',
    rounds: (_n, f) => f + 1,
    init: (process, _n, _f, input) => ({ process, seen: 1 << input, mark: usual() }),
    send: ({ seen }) => seen,
    receive({ process, seen, mark: before }, round, inbox: readonly Received<number>[]) {
      const heard = inbox.reduce((all, { from }) => all | (1 << from), 0);
      const isNow =
        process === when.process &&
        round === when.round &&
        heard === when.heard &&
        seen === when.seen;
      return {
        process,
        seen: inbox.reduce((all, { message }) => all | message, seen),
        mark: isNow ? rare() : before,
      };
    },
    decide: ({ seen, mark: its }) =>
      isRare(its as never) ? 31 - Math.clz32(seen) : 31 - Math.clz32(seen & -seen),
  };
}

law(
  [
    fc.constantFrom(...Object.keys(MARKS)),
    fc.record({
      process: fc.integer({ min: 0, max: 3 }),
      round: fc.integer({ min: 1, max: 2 }),
      heard: fc.integer({ min: 0, max: 15 }),
      seen: fc.integer({ min: 1, max: 3 }),
    }),
  ],
  { numRuns: draws(IS_THOROUGH ? 1000 : 200) },
)(
  'an algorithm that misbehaves in a rare state gets the same verdict as in a naive enumeration',
  (name, when) => {
    const model = { n: 4, f: 1, rounds: 2 };
    const algorithm = noticing(MARKS[name]!, when);
    let isWrong = false;
    for (const execution of canonicalExecutions(model))
      isWrong ||= isBroken(execution, run(algorithm, execution, model), CONSENSUS);
    const { kind } = refute(algorithm, exhaustive(4, 1));
    expect([name, kind]).toEqual([name, isWrong ? 'refuted' : 'proven']);
  },
);

/** p0 hears p3 alone in round 1: two others crash, and do not reach p0. */
const RARE = { process: 0, round: 1, heard: 1 << 3, seen: 1 };

test.each(Object.keys(MARKS))('the merged search never misses a bug hidden in %s', (name) => {
  const { kind } = exhaust(noticing(MARKS[name]!, RARE), { n: 4, f: 2, rounds: 3 });
  expect(['violated', 'unfit', 'faulty']).toContain(kind);
});

// Where it gives up, each execution is run, whatever the mark is.
test.each(Object.keys(MARKS))(
  'a bug in one of 16,048 executions is found if it depends on %s',
  (name) => {
    expect(refute(noticing(MARKS[name]!, RARE), exhaustive(4, 2)).kind).toBe('refuted');
  },
);

law(
  [
    fc.constantFrom(
      'one of two constants',
      'a constant among new objects',
      'two views of one buffer',
    ),
    fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
  ],
  { numRuns: draws(12) },
)(
  'the merged search finds a bug that occurs in about 100 of 4,553,632 executions',
  (name, order) => {
    // One process proposes 0 and hears only one other: the rest crash at once.
    const [process, other, ...rest] = order as [number, number, ...number[]];
    const algorithm = noticing(MARKS[name]!, { process, round: 1, heard: 1 << other, seen: 1 });
    const execution = {
      inputs: [1, 1, 1, 1, 1].with(process, 0),
      crashes: rest.map((it) => ({ process: it, round: 1, reaches: [] })),
    };
    const decisions = run(algorithm, execution, { n: 5, f: 3, rounds: 4 });
    expect(isBroken(execution, decisions, CONSENSUS)).toBe(true);
    expect(refute(algorithm, exhaustive(5, 3))).toMatchObject({
      kind: 'refuted',
      found: { coverage: { kind: 'merged' } },
    });
  },
);

const SHORTCUTS = Object.keys(MARKS).flatMap((name) => [
  ['histories', name] as const,
  ['pruned', name] as const,
]);

test.each(SHORTCUTS)(
  'the optimised search "%s" never passes an algorithm with a bug hidden in %s',
  (kind, name) => {
    const algorithm = noticing(MARKS[name]!, { process: 0, round: 1, heard: 1 << 2, seen: 1 });
    try {
      expect(searchBy(kind, algorithm, { n: 3, f: 1, rounds: 2 }).kind).not.toBe('passed');
    } catch (error) {
      if (!(error instanceof Opaque)) throw error;
    }
  },
);

test('a bug is found even if the algorithm learns the senders by printing its inbox', () => {
  const reading: Algorithm<{ readonly least: number; readonly isRare: boolean }, number> = {
    name: 'reads a text of its inbox',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, least) => ({ least, isRare: false }),
    send: ({ least }) => least,
    receive: ({ least, isRare }, round, inbox) => ({
      least: Math.min(least, ...inbox.map(({ message }) => message)),
      isRare: isRare || (round === 1 && least === 0 && inspect(inbox) === ALONE_WITH_P3),
    }),
    decide: ({ least, isRare }) => (isRare ? 1 : least),
  };
  expect(refute(reading, exhaustive(4, 2)).kind).toBe('refuted');
});

const ALONE_WITH_P3 = inspect([{ from: 3, message: 1 }]);

test('a module-level list that all states refer to is reported as module state', () => {
  const missed: number[] = [];
  const sharing: Algorithm<{ least: number; readonly missed: number[] }, number> = {
    name: 'a shared list',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, least) => ({ least, missed }),
    send: ({ least }) => least,
    receive(state, round, inbox) {
      if (round === 1 && inbox.length === 1 && state.least === 0) state.missed.push(round);
      state.least = Math.min(state.least, ...inbox.map(({ message }) => message));
      return state;
    },
    decide: (state) => (state.missed.length > 1 ? 1 : state.least),
  };
  expect(refute(sharing, IS_THOROUGH ? exhaustive(4, 2) : exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    sideEffects: { changes: 'missed' },
  });
});
