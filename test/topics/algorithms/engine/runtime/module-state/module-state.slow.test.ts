import importedAssert from 'node:assert';
import * as fs from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { always } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { floodset } from '../../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../../src/topics/algorithms/analyses/replay.js';
import { guarded } from '../../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { freeVariablesOf } from '../../../../../../src/topics/algorithms/engine/runtime/module-state/free-variables.js';
import { expectCorrect } from '../../../../../../src/topics/algorithms/library/expect-correct.js';
import { x } from '../../../../../notation.js';
import { exhaustive, random } from '../../../analyses/request.js';

/** On a tie the value that arrived first wins, but the memo's key leaves out the order. */
function firstHeard(): Algorithm<number[], number[]> {
  const memo = new Map<string, number>();
  return {
    name: 'first heard',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, input) => [input],
    send: (values) => values,
    receive: (values, _, inbox) => [...new Set([...values, ...inbox.flatMap((it) => it.message)])],
    decide(values) {
      const key = values.toSorted().join();
      if (!memo.has(key)) memo.set(key, values[0]!);
      return memo.get(key);
    },
  };
}

function cached(cache = new Map<number, number | undefined>()): Algorithm<number, number> {
  return {
    ...floodset,
    decide: (seen) => cache.get(seen) ?? cache.set(seen, floodset.decide(seen)).get(seen),
  };
}

test('a cache that processes share hides no bug from any search, even a repeated one', async () => {
  const algorithm = firstHeard();
  for (const request of [random(3, 1, 1, 100), exhaustive(3, 1), exhaustive(3, 1)])
    expect(refute(algorithm, request)).toMatchObject({
      kind: 'refuted',
      sideEffects: { changes: 'memo' },
    });
  expect(replay(algorithm, x('011'), { f: 1 })).toMatchObject({ violations: [{}] });
  await expect(expectCorrect(algorithm, { n: 3, f: 1 })).rejects.toThrow('changes memo');
});

test('private data in a WeakMap does not hide a bug that needs three crashes', () => {
  type State = { readonly input: number; least: number; peers: number };
  const late = new WeakSet<State>();
  const estimate = (state: State) => (late.has(state) ? state.input : state.least);
  const algorithm: Algorithm<State, number> = {
    name: 'gives up after two late crashes',
    rounds: (_n, f) => f + 1,
    init: (_p, n, _f, input) => ({ input, least: input, peers: n - 1 }),
    send: estimate,
    receive(state, round, inbox) {
      const least = Math.min(state.least, ...inbox.map((it) => it.message));
      if (least < state.least && round > 1 && state.peers > inbox.length + 1) late.add(state);
      return Object.assign(state, { least, peers: inbox.length });
    },
    decide: estimate,
  };
  expect(refute(algorithm, { n: 5, f: 3 }).kind).toBe('refuted');
  expect(Object.getOwnPropertyNames(late)).toEqual([]);
});

describe.each([
  ['a short array', () => [0]],
  ['a long array', () => new Array(2000).fill(0)],
  ['a short typed array', () => new Uint8Array(4)],
  ['a long typed array', () => new Uint8Array(2000)],
  ['a DataView', () => new DataView(new ArrayBuffer(4))],
])('a named property of %s outside the state', (_, create) => {
  const sideEffectsWith = (onReceive: () => void, onDecide = () => {}) => {
    const algorithm: Algorithm<number, number> = {
      ...floodset,
      receive(state, round, inbox) {
        onReceive();
        return floodset.receive(state, round, inbox);
      },
      decide(state) {
        onDecide();
        return floodset.decide(state);
      },
    };
    const result = refute(algorithm, exhaustive(2, 0));
    return 'sideEffects' in result && result.sideEffects;
  };

  test('is noticed when it is added', () => {
    const table = create();
    const add = () => Object.assign(table, { note: 1 });
    expect(sideEffectsWith(add)).toMatchObject({ changes: 'table.note' });
  });

  test('is noticed when it changes, even if a later step resets it', () => {
    const table = Object.assign(create(), { note: 0 });
    const setTo = (note: number) => () => void Object.assign(table, { note });
    expect(sideEffectsWith(setTo(1), setTo(0))).toMatchObject({ changes: 'table.note' });
  });

  test('is noticed when the object that it holds changes', () => {
    const table = Object.assign(create(), { note: new Set() });
    expect(sideEffectsWith(() => table.note.add(1))).toMatchObject({ changes: 'table.note' });
  });
});

describe('an algorithm with a harmless cache', () => {
  test('is proven at a small size, and its cache is left unchanged', () => {
    const cache = new Map();
    expect(refute(cached(cache), exhaustive(3, 1))).toMatchObject({
      kind: 'proven',
      coverage: { kind: 'each', executions: 152 },
    });
    expect(cache.size).toBe(0);
  });

  test('is not proven at a large size, and the error suggests assumeStateless', async () => {
    await expect(expectCorrect(cached(), { n: 6, f: 3, limit: 100 })).rejects.toThrow(
      /^not refuted.*changes cache.*use assumeStateless: true/s,
    );
  });

  test('gets the merged search with assumeStateless, and the verdict says so', () => {
    expect(refute(cached(), { ...exhaustive(5, 2), assumeStateless: true })).toMatchObject({
      kind: 'proven',
      coverage: { kind: 'merged' },
      sideEffects: { unchecked: 'waived' },
    });
  });
});

test('an algorithm whose processes share a variable is not proven, even on a second try', () => {
  let first: number | undefined;
  const algorithm: Algorithm<number, number> = {
    ...floodset,
    decide(seen) {
      first ??= seen;
      return first > 0 ? floodset.decide(seen) : undefined;
    },
  };
  for (let i = 0; i < 2; i++)
    expect(refute(algorithm, exhaustive(3, 1))).toMatchObject({
      kind: 'not-found',
      sideEffects: { changes: 'first', isShared: true },
    });
});

test('a custom check sees each process’s own state, even if that is a module-level object', () => {
  const load = (): Algorithm<{ seen: number }, number> => {
    const own = { seen: 0 };
    return {
      name: 'one state in the module',
      rounds: floodset.rounds,
      init: (_p, _n, _f, input) => Object.assign(own, { seen: 1 << input }),
      send: ({ seen }) => seen,
      receive: (_, round, inbox) =>
        Object.assign(own, { seen: floodset.receive(own.seen, round, inbox) }),
      decide: ({ seen }) => floodset.decide(seen),
      checks: [
        always(({ states, inputs }) =>
          states.every((it, p) => !it || (it.seen >> inputs[p]!) % 2 === 1),
        ),
      ],
    };
  };
  expect(refute(guarded(load(), load), exhaustive(3, 1)).kind).toBe('proven');
});

test('a WeakMap that the processes share has no instrumentation left after the search', () => {
  const marks = new WeakMap<object, number>();
  const send = (seen: number) => marks.set(floodset, seen).get(floodset);
  for (let i = 0; i < 2; i++)
    expect(refute({ ...floodset, send }, exhaustive(3, 1))).toMatchObject({
      sideEffects: { changes: 'marks', isShared: true },
    });
  expect(Object.getOwnPropertyNames(marks)).toEqual([]);
});

const TABLE = Array.from({ length: 5000 }, (_, seen) => ({ least: seen & 1 ? 0 : 1 }));
const notes: unknown[] = [];
// Vite would reach an import through a proxy, which makes a proof conditional.
const assert: typeof importedAssert = importedAssert;

test.each<[string, Partial<Algorithm<number, number>>]>([
  ['a large constant table', { decide: (seen) => TABLE[seen]!.least }],
  ['assertions', { send: (seen) => assert.ok(seen > 0) ?? seen }],
  ['expectations', { send: (seen) => [expect(seen).toBeTruthy(), seen][1] as number }],
  ['a spy', { send: vi.fn(floodset.send) }],
  ['a pattern that it matches', { send: (seen) => Number(String(seen).replace(/x/g, '')) }],
  ['a check that takes notes', { checks: [always(({ round }) => notes.push(round) > 0)] }],
  [
    'a local variable with the name of an outer one',
    { send: (notes) => notes, checks: [always(() => notes.push(0) > 0)] },
  ],
])('an algorithm with %s has no side effects', (_, own) => {
  const result = refute({ ...floodset, ...own }, exhaustive(3, 1));
  expect(result).toMatchObject({ kind: 'proven', coverage: { kind: 'merged' } });
  expect(result).not.toHaveProperty('sideEffects');
});

test.each([...bundled])('the bundled %s has no side effects', (_, algorithm) => {
  const n = (algorithm.supportsSize?.(3, 1) ?? true) === true ? 3 : 2;
  const result = refute({ ...algorithm }, exhaustive(n, 1));
  expect(result.kind).toMatch(/^(proven|refuted)$/);
  expect(result).not.toHaveProperty('sideEffects');
});

const { random: draw } = Math;
const { readFileSync } = fs;
const [Numbers, tools, epoch] = [Math, { math: Math }, new Date(0)];

test.each<[string, (seen: number) => number]>([
  ['Math.random', (seen) => (Math.random() < 0 ? 0 : seen)],
  ['draw', (seen) => (draw() < 0 ? 0 : seen)],
  [
    'Math.random',
    (seen) => {
      const { random } = Math;
      return random() < 0 ? 0 : seen;
    },
  ],
  ['Math.random', (seen) => (Numbers.random() < 0 ? 0 : seen)],
  ['Math.random', (seen) => (globalThis.Math.random() < 0 ? 0 : seen)],
  ['tools.math', (seen) => (tools.math.random() < 0 ? 0 : seen)],
  ['Date.now', (seen) => (Date.now() < 0 ? 0 : seen)],
  ['performance', (seen) => (performance.now() < 0 ? 0 : seen)],
  ['readFileSync', (seen) => (seen < 0 ? readFileSync('').length : seen)],
])('"proven" notes that the code uses %s, whose result can vary', (name, send) => {
  expect(refute({ ...floodset, send }, exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    sideEffects: { unrepeatable: expect.stringContaining(name) },
  });
});

test('the pure members of Math and Date leave a proof unconditional', () => {
  const send = (seen: number) => {
    const { min } = Math;
    return min(Numbers.abs(seen), 9) + epoch.getTime() + new Date(0).getTime();
  };
  expect(refute({ ...floodset, send }, exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    assumptions: [],
  });
});

test('using `this` in an arrow function is a caveat, or a side effect if a change is seen', () => {
  class Counting {
    readonly calls = [0];
    readonly send = (seen: number) => this.calls.push(0) && seen;
  }
  const instance = Object.assign(new Counting(), { ...floodset, send: new Counting().send });
  expect(refute({ ...instance }, exhaustive(3, 1))).toMatchObject({
    assumptions: [{ kind: 'opaque', subject: 'this.send' }],
  });
  const { send: _, ...rest } = floodset;
  expect(refute(Object.assign(new Counting(), rest), exhaustive(3, 1))).toMatchObject({
    sideEffects: { changes: 'this.calls' },
  });
});

test.each([
  ['(a) => a + b.c', { b: false }],
  ['function f() { f = g; }', { f: true, g: false }],
  ['get x() { [a, { b }] = super.y; for (c of d); }', { a: true, b: true, c: true, d: false }],
  ['async *#m(a = b) { let c; c++; d++; this.#e; }', { b: false, d: true }],
  ['class A extends B { x = c; m() { A.y = import.meta; } }', { B: false, c: false }],
])('the free variables of %s are found, and the assigned ones are marked', (source, expected) => {
  expect(Object.fromEntries(freeVariablesOf(source).variables)).toEqual(expected);
});

test('a correct algorithm that empties a long array outside its state is proven', () => {
  const pool = new Array(200).fill(0);
  const algorithm: Algorithm<number, number> = {
    ...floodset,
    decide(seen) {
      pool.length = 0;
      return floodset.decide(seen);
    },
  };
  expect(refute(algorithm, exhaustive(2, 0)).kind).toBe('proven');
});
