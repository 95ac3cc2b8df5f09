import { expect, onTestFinished, test, vi } from 'vitest';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { phaseKing } from '../../../../../src/topics/algorithms/algorithm/bundled/byzantine/phase-king.js';
import { eig } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/eig.js';
import { floodmin } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodmin.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../src/topics/algorithms/analyses/replay.js';
import { guarded } from '../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { refuteIsolated } from '../../../../../src/topics/algorithms/isolation/isolate.js';
import { loadAlgorithm } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { sharedFolder, writerIn } from '../../../../folder.js';
import { IS_THOROUGH } from '../../../../law.js';
import { x } from '../../../../notation.js';
import { exhaustive } from '../../analyses/request.js';
import { HIDDEN_STORES, loadedFrom } from '../runtime/module-state/stateful.js';

const folder = sharedFolder();
const write = writerIn(folder);
let files = 0;

async function loaded(source: string): Promise<Algorithm> {
  const it = await loadAlgorithm(write(`case${files++}.mjs`, source), folder);
  return it.kind === 'loaded' ? it.algorithm : expect.fail(JSON.stringify(it));
}

/** A module with FloodMin, some of whose functions are replaced. */
const floodMinSource = (declarations: string, functions: string) => `${declarations}
export default {
  name: 'min', rounds: (n, f) => f + 1, init: (p, n, f, v) => v, send: (v) => v, decide: (v) => v,
  receive: (v, round, inbox) => Math.min(v, ...inbox.map((it) => it.message)),
  ${functions}
};`;
const floodMin = (declarations: string, functions: string) =>
  loaded(floodMinSource(declarations, functions));

/** An algorithm whose further instances are not the one that is searched. */
const posing = (searched: Algorithm, real: Algorithm) =>
  guarded({ ...searched }, () => ({ ...real }));

test('a proof is cross-checked on all executions if they are few, or else on a sample', () => {
  expect(refute(floodset, exhaustive(3, 1))).toMatchObject({
    assumptions: [],
    plainRuns: { executions: 152, isAll: true },
  });
  expect(refute(floodset, exhaustive(6, 3))).toMatchObject({ plainRuns: { isAll: false } });
});

test('a search result is discarded if a direct run of the code sends a different message', () => {
  const louder = {
    ...floodset,
    send: (seen: number) => seen | 4,
    decide: (seen: number) => floodset.decide(seen & 3),
  };
  expect(refute(posing(floodset, louder), exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    coverage: { kind: 'each', executions: 152 },
    sideEffects: { discarded: { difference: { message: { round: 1 }, plain: 'sends 6' } } },
  });
});

test('there is no proof if direct runs contradict the search and cannot cover everything', () => {
  const louder = {
    ...floodmin,
    send: (v: number) => v + 0.125,
    decide: (v: number) => Math.floor(v),
  };
  const [n, f, limit] = IS_THOROUGH ? ([7, 3, 2000] as const) : ([5, 2, 500] as const);
  const request = { n, f, method: { kind: 'exhaustive', limit } } as const;
  expect(refute(posing(floodmin, louder), request)).toMatchObject({
    kind: 'not-found',
    sideEffects: {
      discarded: { reason: expect.stringContaining('sends 0.125 to p1 in round 1') },
    },
  });
});

test('a proof for Byzantine failures is cross-checked by running the algorithm directly', () => {
  const request = { ...exhaustive(5, 1), failures: 'byzantine' } as const;
  expect(refute(posing(phaseKing, phaseKing), request).kind).toBe('proven');
  expect(refute(posing(phaseKing, { ...phaseKing, decide: () => 0 }), request).kind).toBe(
    'refuted',
  );
});

test.each<[string, Partial<Algorithm<number, number>>]>([
  ['a counterexample', { decide: () => 0 }],
  ['an exception', { send: () => JSON.parse('') }],
])(
  '%s from the search is discarded if running the algorithm directly does not reproduce it',
  (_, own) => {
    expect(refute(posing({ ...floodset, ...own }, floodset), { n: 3, f: 1 }).kind).toBe('proven');
  },
);

test.each(Object.keys(HIDDEN_STORES))('a bug that hides in %s is found', async (store) => {
  const receive = 'if (round === 2 && inbox.length < 2) set(s, 1)';
  const parts = { store, place: 'inline', receive } as const;
  const wrong = await loadedFrom(folder, { ...parts, decision: 'get(s) ? 1 : least' });
  expect(refute(wrong, { n: 3, f: 1 }).kind).toBe('refuted');
  const own = { init: 'set(s, v)', decision: 'Math.min(get(s), least)', receive: '' };
  expect(refute(await loadedFrom(folder, { ...parts, ...own }), { n: 3, f: 1 }).kind).toBe(
    'proven',
  );
});

test.each([
  ['an arrow function', 'get', 'an arrow function that uses "this"'],
  ['a bound generator', 'next', 'a bound function'],
  ['WebAssembly', 'read', 'a native function'],
  ['a proxy', 'box', 'a proxy'],
])('"proven" has a caveat if the code could hide state in %s', async (store, subject, detail) => {
  const algorithm = await loadedFrom(folder, {
    store,
    place: 'inline',
    decision: 'least + get(s)',
  });
  expect(refute(algorithm, IS_THOROUGH ? { n: 5, f: 2 } : { n: 3, f: 1 })).toMatchObject({
    kind: 'proven',
    assumptions: expect.arrayContaining([{ kind: 'opaque', subject, detail }]),
  });
});

test('a package’s variable adds a caveat, and is per process in a replay', async () => {
  const parts = { store: 'kept', place: 'package', decision: 'get(s) ? 1 : least' } as const;
  const unused = await loadedFrom(folder, { ...parts, init: 'if (v > 1) set(s, 1)' });
  expect(refute(unused, { n: 3, f: 1 })).toMatchObject({
    assumptions: [{ kind: 'library', subject: expect.stringMatching(/^the package stateful/) }],
  });
  const used = await loadedFrom(folder, { ...parts, init: 'if (p === 0) set(s, 1)' });
  expect(replay(used, x('000'), { f: 1 })).toMatchObject({
    outcome: { decisions: [{ value: 1 }, { value: 0 }, { value: 0 }] },
  });
});

test('a closure as the state adds a caveat, and a bug in it is still found', async () => {
  const source = (isWrong: string) => `
    const start = (input) => {
      const heard = new Set();
      const at = (v, quits) => (round, inbox) => {
        if (!inbox) return quits ? input : v;
        const isNew = !heard.has(inbox.length);
        heard.add(inbox.length);
        return at(Math.min(v, ...inbox.map((it) => it.message)), isNew && ${isWrong});
      };
      return at(input, false);
    };`;
  const functions =
    'init: (p, n, f, v) => start(v), send: (s) => s(), decide: (s) => s(), ' +
    'receive: (s, round, inbox) => s(round, inbox)';
  expect(refute(await floodMin(source('false'), functions), { n: 3, f: 1 })).toMatchObject({
    assumptions: [{ subject: 'the state', detail: 'a function' }],
  });
  const wrong = await floodMin(source('round === 3 && inbox.length === 1'), functions);
  expect(refute(wrong, { n: 4, f: 2 }).kind).toBe('refuted');
});

test.each([
  'init(p, n, f, v) { N = n; return v; }',
  'init: (p, n, f, v) => ((N = Math.max(n, f + 1)), v)',
  'init(p, n, f, v) { const all = new Set([v]), size = n; [N] = [size]; return [...all][0]; }',
])(
  'the module variable that "%s" sets counts as a constant, so the proof needs no assumption',
  async (init) => {
    const algorithm = await floodMin('let N;', `${init}, decide: (v) => (N === 5 ? v : 0)`);
    const result = refute(algorithm, { n: 5, f: 3 });
    expect(result).toMatchObject({ kind: 'proven', coverage: { kind: 'merged' }, assumptions: [] });
  },
);

test.each([
  ['n', { kind: 'proven', coverage: { kind: 'merged' }, assumptions: [] }],
  ['p', { sideEffects: { changes: 'globalThis.undeclared' } }],
])(
  'a global that sloppy code sets to %s in init is like a module variable',
  async (value, expected) => {
    onTestFinished(() => void Reflect.deleteProperty(globalThis, 'undeclared'));
    const source = floodMinSource('', `init(p, n, f, v) { undeclared = ${value}; return v; }`);
    const file = write(`sloppy-${value}.cjs`, source.replace('export default', 'module.exports ='));
    const result = await loadAlgorithm(file, folder);
    const algorithm = result.kind === 'loaded' ? result.algorithm : expect.fail(result.kind);
    expect(refute(algorithm, { n: 3, f: 1 })).toMatchObject(expected);
  },
);

test.each([
  'init(p, n, f, v) { N = p; return v; }',
  'init(p, n, f, v) { if (p === 0) N = n; return v; }',
  'init(p, n, f, v) { const old = N; N = n; return v; }',
  'init(p, n, f, v) { const old = peek(); N = n; return v; }',
  'init(p, n, f, v) { N = n; if (v) N = f; return v; }',
  'init(p, n, f, v) { N = [n]; return v; }',
  'init(p, n, f, v) { N = n; return v; }, send(v) { N--; return v; }',
])('the module variable that "%s" sets is reported as a side effect', async (functions) => {
  const algorithm = await floodMin('let N; const peek = () => N;', functions);
  expect(refute(algorithm, { n: 3, f: 1 })).toMatchObject({ sideEffects: { changes: 'N' } });
});

test.each([
  ['adds a method to arrays', 'Array.prototype.least = function () { return Math.min(...this); };'],
  ['sets a global', 'globalThis.least = (all) => Math.min(...all);'],
])('a module that %s when it is loaded is proven', async (_, declarations) => {
  const decide = 'decide: (v) => [v].least?.() ?? globalThis.least?.([v]) ?? v';
  // The module reaches the global object, which in this thread has whatever other tests left there.
  const file = write(`case${files++}.mjs`, floodMinSource(declarations, decide));
  const limits = { timeout: 30_000, memory: 1024 };
  const result = await refuteIsolated(file, folder, { n: 4, f: 2 }, limits);
  expect(result).toMatchObject({ kind: 'proven', coverage: { kind: 'merged' }, assumptions: [] });
});

test('an exception in a replayed execution is reported with its original source line', async () => {
  const algorithm = await floodMin(
    "\nconst fail = () => null.x;\nimport 'node:path';",
    'send: fail',
  );
  expect(replay(algorithm, x('000'), { f: 1 })).toMatchObject({
    fault: { stack: [expect.stringMatching(/case\d+\.mjs:2\)$/)] },
  });
});

test('a proof reports how many transitions were re-checked by running the code directly', () => {
  const stepsOf = (algorithm: Algorithm, n: number, f: number) => {
    const result = refute(algorithm, exhaustive(n, f));
    return result.kind === 'proven' ? result.plainRuns!.steps! : expect.fail(result.kind);
  };
  const [few, many] = [stepsOf(floodset, 6, 3), stepsOf(eig, 4, 2)];
  expect(few.checked).toBe(few.total);
  expect(many.checked).toBeLessThan(many.total);
  expect(stepsOf(eig, 4, 2)).toEqual(many);
});

test('a proof is discarded if even one rare transition differs when the code runs directly', () => {
  // Only p4 can hear p0 and p2 alone in round 1, and only if two crashing processes miss it.
  const rare = (wrong: number): Algorithm<{ p: number; least: number }, number> => ({
    name: 'rare',
    rounds: (_n, f) => f + 1,
    init: (p, _n, _f, least) => ({ p, least }),
    send: ({ least }) => least,
    receive({ p, least }, round, inbox) {
      const heard = inbox.map(({ from, message }) => `${from}=${message}`).join();
      const isRare = p === 4 && round === 1 && least === 1 && heard === '0=1,2=0';
      return { p, least: isRare ? wrong : Math.min(least, ...inbox.map((it) => it.message)) };
    },
    decide: ({ least }) => least,
  });
  const request = { n: 5, f: 2, method: { kind: 'exhaustive', limit: 3000 } } as const;
  expect(refute(posing(rare(0), rare(0)), request).kind).toBe('proven');
  expect(refute(posing(rare(0), rare(1)), request)).toMatchObject({
    sideEffects: { discarded: { reason: expect.stringMatching(/^p4 sends 1 to p0 in round 2/) } },
  });
});

test('the result of refute does not depend on how much time the search takes', () => {
  const usual = refute(floodset, exhaustive(3, 1));
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
  try {
    expect(refute(floodset, exhaustive(3, 1))).toEqual(usual);
  } finally {
    clock.mockRestore();
  }
});

test('a value that is random at load time is reported if a result depends on it', async () => {
  const algorithm = await floodMin(
    'const KEY = Math.random();',
    `send: (v) => [v, KEY],
    receive: (v, round, inbox) =>
      Math.min(v, ...inbox.flatMap(({ message }) => (message[1] === KEY ? message[0] : [])))`,
  );
  const reason = expect.stringMatching(/KEY.* gets a new value each time the file is loaded/);
  expect(replay(algorithm, x('011'), { f: 1 })).toMatchObject({ fault: { reason } });
  expect(refute(algorithm, { n: 3, f: 1 })).toMatchObject({
    sideEffects: { discarded: { reason } },
  });
});
