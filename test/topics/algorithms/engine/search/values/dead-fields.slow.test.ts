import { inspect, isDeepStrictEqual, types } from 'node:util';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../../../src/support/work.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { CONSENSUS } from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { StageRunner } from '../../../../../../src/topics/algorithms/analyses/stages/runner.js';
import { guarded } from '../../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { algorithm as king } from '../../../../../../tools/bench/algorithms/king-votes.js';
import { isBroken, run } from '../../../../../oracle/run.js';
import { searchBy } from '../by-tables.js';

const MODEL = { n: 3, f: 1, rounds: 3 };

interface Notes {
  heard: number;
  list: number[];
}

interface State {
  least: number;
  notes: Notes;
}

/**
 * FloodSet that notes how many messages it got in round 1, and carries that through round 2. In
 * round 3 it goes wrong if `read` says that it got only one.
 */
function noting(read: (notes: Notes) => boolean): Algorithm<State, number> {
  return {
    name: 'takes notes',
    rounds: () => 3,
    init: (_p, _n, _f, least) => ({ least, notes: { heard: 0, list: [0] } }),
    send: ({ least }) => least,
    receive(state, round, inbox) {
      if (round === 1) state.notes.heard = state.notes.list[0] = inbox.length;
      state.least = Math.min(state.least, ...inbox.map((it) => it.message));
      if (round === 3 && read(state.notes)) state.least = 1;
      return state;
    },
    decide: ({ least }) => least,
  };
}

const READS: Readonly<Record<string, (notes: Notes) => boolean>> = {
  'a property access': (it) => it.heard === 1,
  'an array method': (it) => it.list.includes(1),
  destructuring: ({ list: [first] }) => first === 1,
  spreading: (it) => ({ ...it }).heard === 1,
  'a descriptor': (it) => Object.getOwnPropertyDescriptor(it, 'heard')!.value === 1,
  'a prototype': (it) => Object.create(it).heard === 1,
  JSON: (it) => JSON.stringify(it).includes('1'),
  printing: (it) => /heard: 1/.test(inspect(it)),
  'printing without custom functions': (it) =>
    /heard: 1/.test(inspect(it, { customInspect: false })),
  'a deep comparison': (it) => isDeepStrictEqual(it.list, [1]),
  'a redefinition that must not change the value': (it) =>
    Reflect.defineProperty(it, 'heard', { writable: false, configurable: false }) &&
    Reflect.defineProperty(it, 'heard', { value: 1 }),
  'code that catches every exception'(it) {
    try {
      return it.heard === 1;
    } catch {
      return false;
    }
  },
};

test.each(Object.keys(READS))(
  'the search does not drop a state field that is read two rounds later by %s',
  (name) => {
    const algorithm = noting(READS[name]!);
    const found = searchBy('pruned', algorithm, MODEL);
    if (found.kind !== 'violated') throw new Error(found.kind);
    expect(
      isBroken(
        found.counterexample.execution,
        run(algorithm, found.counterexample.execution, MODEL),
        CONSENSUS,
      ),
    ).toBe(true);
  },
);

test('states that differ only in fields that are never read are merged', () => {
  const statesOf = (kind: 'states' | 'pruned') => {
    const found = searchBy(
      kind,
      noting(() => false),
      { n: 4, f: 2, rounds: 3 },
    );
    return found.kind === 'passed' && found.extent?.kind === 'merged'
      ? found.extent.states
      : Number.NaN;
  };
  expect(statesOf('pruned')).toBeLessThan(0.6 * statesOf('states'));
});

test('unread state fields are not dropped if the code fails on the proxy that tracks reads', () => {
  const cloning = noting((it) => structuredClone(it).heard === 9);
  expect([
    searchBy('pruned', cloning, MODEL).kind,
    searchBy('states', cloning, MODEL).kind,
  ]).toEqual(['unfit', 'passed']);
});

test('unread state fields are not dropped if the code calls structuredClone inside "try"', () => {
  const cloning = noting((it) => {
    try {
      return structuredClone(it).heard === 1;
    } catch {
      return false;
    }
  });
  expect(searchBy('pruned', cloning, MODEL).kind).toBe('unfit');
});

test.each([
  ['nothing unusual', (it: Notes) => it.heard === 1, true],
  ['structuredClone', (it: Notes) => structuredClone(it).heard === 1, false],
  [
    'an alias of structuredClone',
    (
      (clone) => (it: Notes) =>
        clone(it).heard === 1
    )(structuredClone),
    false,
  ],
  [
    'a test for proxies',
    (
      (isProxy) => (it: Notes) =>
        isProxy(it)
    )(types.isProxy),
    false,
  ],
])(
  'unread state fields are dropped only if code cannot detect proxies: code with %s',
  (_, read, isPruned) => {
    const runner = new StageRunner(new Simulator(guarded(noting(read)), MODEL), MODEL);
    const { loaded } = runToEnd(runner.run({ kind: 'load', mode: 'watched', known: {} }));
    runner.close();
    expect(loaded!.shortcuts.includes('pruned')).toBe(isPruned);
  },
);

test('phase king that keeps old votes is proven for n=9, f=2 within the default limit', () => {
  expect(refute(king, { n: 9, f: 2, failures: 'byzantine' }).kind).toBe('proven');
});
