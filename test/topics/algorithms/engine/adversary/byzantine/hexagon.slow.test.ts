import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { forgeriesIn } from '../../../../../../src/model/failures/adversary.js';
import {
  formatExecution,
  parseByzantineExecution,
} from '../../../../../../src/model/notation/notation.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { phaseKing3 } from '../../../../../../src/topics/algorithms/algorithm/bundled/byzantine/phase-king-3.js';
import type { Refuted } from '../../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import type { Request } from '../../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../../src/topics/algorithms/analyses/replay.js';
import { loadAlgorithm } from '../../../../../../src/topics/algorithms/isolation/load/load.js';
import { ROOT, sharedFolder } from '../../../../../folder.js';
import { draws, law } from '../../../../../law.js';
import { tool } from '../../../../../tool.js';
import { aDraw, asModule, drawn } from '../../../analyses/drawn.js';

const failures = 'byzantine';
const folder = sharedFolder();

/** Expects a counterexample that `replay` confirms from its notation. */
function confirmed(algorithm: Algorithm, request: Request, other = algorithm): Refuted {
  const refuted = refute(algorithm, { ...request, failures });
  if (refuted.kind !== 'refuted') return expect.fail(JSON.stringify(refuted));
  for (const found of [refuted.counterexample, refuted.shrunk.counterexample]) {
    const parsed = parseByzantineExecution(formatExecution(found.execution));
    if (!('execution' in parsed)) return expect.fail(JSON.stringify(parsed));
    const setting = { ...request, failures, coin: refuted.coin } as const;
    expect(replay(other, parsed.execution, setting)).toMatchObject({
      outcome: { decisions: found.decisions },
      violations: expect.arrayContaining([found.violation]),
    });
  }
  return refuted;
}

function hexagonOf({ found }: Refuted) {
  return found.method === 'proof' ? found.hexagon : undefined;
}

const SIZES = [2, 3, 4, 5, 6, 7, 8, 9].flatMap((n) =>
  Array.from({ length: n + 1 }, (_, f) => ({ n, f })).filter(({ f }) => n <= 3 * f),
);

law([aDraw, fc.nat(5), fc.boolean(), fc.constantFrom(2, 3)], { numRuns: draws(12) })(
  'a generated algorithm is refuted for every n ≤ 3f up to 9',
  (draw, rounds, early, values) => {
    const algorithm = { ...asModule(drawn(draw), rounds), early };
    for (const size of SIZES) {
      const { found } = confirmed(algorithm, {
        ...size,
        values,
        shrinkLimit: 3,
        assumeStateless: true,
      });
      expect(found.method).toBe('proof');
    }
  },
);

/** Follows one process, which can violate validity but never agreement in the middle window. */
function following(leader: number, rounds: number): Algorithm<number[], number> {
  return {
    name: 'follower',
    rounds: () => rounds,
    init: (p, _n, _f, input) => [p, input],
    send: ([, value]) => value,
    receive: ([p, value], _round, inbox) => [
      p!,
      inbox.find(({ from }) => from === leader)?.message ?? value!,
    ],
    decide: ([, value]) => value,
  };
}

test.each([
  [0, 0],
  [2, 1],
  [4, 2],
])(
  'an algorithm that adopts p%i’s value fails in scenario %i of the n ≤ 3f proof',
  (leader, violated) => {
    expect(hexagonOf(confirmed(following(leader, 4), { n: 6, f: 2 }))).toMatchObject({ violated });
  },
);

test('a counterexample lists only the messages that deviate from the algorithm', () => {
  const { counterexample } = confirmed(following(0, 4), { n: 3, f: 1 });
  expect(formatExecution(counterexample.execution)).toBe('100 p0*');
});

test('the n ≤ 3f proof gives a counterexample even if the Byzantine process’s code throws', () => {
  // The copy of p0 hears p1 with input 1, but the real p0 hears p1 with input 0.
  const base = following(0, 3);
  const algorithm: typeof base = {
    ...base,
    receive(state, round, inbox) {
      if (state[0] === 0 && round === 1 && inbox[0]?.message === 0) throw new Error('no');
      return base.receive(state, round, inbox);
    },
  };
  const { counterexample } = confirmed(algorithm, { n: 3, f: 1 });
  expect(formatExecution(counterexample.execution)).toBe('100 p0*2=1 p0*3=1');
});

test.each<Partial<Request>>([
  { method: { kind: 'exhaustive' } },
  { method: { kind: 'random', limit: 0 } },
  { method: { kind: 'proof' } },
  { properties: ['validity', 'uniform'] },
  { validity: 'proposed' },
])('the n ≤ 3f impossibility proof refutes an algorithm with the options %j', (request) => {
  const refuted = confirmed(phaseKing3, { n: 12, f: 4, shrinkLimit: 0, ...request });
  expect(hexagonOf(refuted)).toBeDefined();
});

test('termination alone is checked by the search, not by the n ≤ 3f impossibility proof', () => {
  const request = { n: 3, f: 1, failures, properties: ['termination'] } as const;
  expect(refute(following(0, 2), request).kind).toBe('proven');
});

test('too few rounds give a counterexample with crashes only', () => {
  for (const n of [6, 7]) {
    const { found, shrunk } = confirmed(bundled.get('floodset')!, { n, f: 2, rounds: 2 });
    expect(found).toHaveProperty('tipping.witness');
    expect(forgeriesIn(shrunk.counterexample.execution)).toEqual([]);
  }
});

test('refuting n=30, f=10 simulates the n ≤ 3f proof once and confirms only one execution', () => {
  let steps = 0;
  const receive: typeof phaseKing3.receive = (...given) => {
    steps++;
    return phaseKing3.receive(...given);
  };
  const request = { n: 30, f: 10, failures, assumeStateless: true } as const;
  const { kind } = refute({ ...phaseKing3, receive }, request);
  // The simulator runs an algorithm that was not checked for side effects twice.
  expect([kind, steps]).toEqual(['refuted', (40 + 10 + 2 * 30) * 33]);
});

test('all process copies in the n ≤ 3f proof get the same common coin', () => {
  const algorithm: Algorithm<number> = {
    name: 'coin',
    rounds: () => 3,
    init: (_p, _n, _f, _input, coin) => Number(coin! < 0.6),
    send: (value) => value,
    receive: (value) => value,
    decide: (value) => value,
  };
  expect(confirmed(algorithm, { n: 3, f: 1 })).toMatchObject({ coin: 0.5 });
});

test.each([
  ['algorithm.threw', { decide: (it: number[]) => (it[0] === 2 ? JSON.parse('') : 0) }],
  ['algorithm.message', { send: (it: number[], r: number) => (it[0] && r > 1 ? new Map() : 0) }],
  ['algorithm.inbox-changed', { receive: (it: number[], _: number, m: []) => m.splice(0) && it }],
])(
  'the error %s during the hexagon argument is reported with an execution of only n processes',
  (code, change) => {
    const algorithm = { ...following(1, 3), ...change } as Algorithm;
    expect(refute(algorithm, { n: 3, f: 1, failures })).toMatchObject({
      fault: { code, execution: { inputs: { length: 3 } } },
    });
  },
);

test('an impossible decision on the hexagon is a counterexample with only n processes', () => {
  const algorithm = { ...following(1, 3), decide: () => 7 } as Algorithm;
  expect(refute(algorithm, { n: 3, f: 1, failures })).toMatchObject({
    counterexample: {
      violation: { property: 'validity', value: 7, isOutOfRange: true },
      execution: { inputs: { length: 3 } },
    },
  });
});

test('an algorithm gets no verdict if a replay of its counterexample decides differently', () => {
  let calls = 0;
  // The four doubles decide 0, and every later call decides 1.
  const algorithm = { ...following(1, 3), decide: () => (++calls <= 4 ? 0 : 1) };
  expect(refute(algorithm, { n: 3, f: 1, failures, assumeStateless: true })).toMatchObject({
    fault: { code: 'algorithm.not-deterministic' },
  });
});

async function loaded(reference: string, directory: string): Promise<Algorithm> {
  const it = await loadAlgorithm(reference, directory);
  return it.kind === 'loaded' ? it.algorithm : expect.fail(JSON.stringify(it));
}

test.each([
  ['variable', 'let value; const get = () => value, set = (it) => { value = it; };'],
  [
    'private',
    `const box = new (class { #it; get() { return this.#it; } set(it) { this.#it = it; } })();
     const get = () => box.get(), set = (it) => box.set(it);`,
  ],
])(
  'two copies of a process in the n ≤ 3f proof do not share module state (%s)',
  async (name, store) => {
    const source = `${store} export default { name: 'stateful', rounds: () => 2,
    init(p, n, f, input) { set(input); return p; }, send: () => get(), decide: () => get(),
    receive(p, round, inbox) {
      set(inbox.find((it) => it.from === 1)?.message ?? get());
      return p;
    },
  };`;
    writeFileSync(join(folder, `${name}.mjs`), source);
    const refuted = confirmed(await loaded(`./${name}.mjs`, folder), { n: 3, f: 1 });
    expect(refuted.sideEffects?.changes).toBeDefined();
    expect(hexagonOf(refuted)).toEqual(hexagonOf(confirmed(following(1, 2), { n: 3, f: 1 })));
  },
);

test('a Python algorithm is refuted, and a new interpreter confirms it', async (context) => {
  tool('Python', context);
  const load = () => loaded('test/topics/algorithms/isolation/python/flooding.py#FloodSet', ROOT);
  expect(hexagonOf(confirmed(await load(), { n: 6, f: 2 }, await load()))).toBeDefined();
});
