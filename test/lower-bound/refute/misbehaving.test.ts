import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Algorithm } from '../../../src/lower-bound/refute/algorithm.js';
import { refuteIsolated } from '../../../src/lower-bound/refute/isolate.js';
import { CONSENSUS } from '../../../src/lower-bound/refute/property.js';
import type { Refutation } from '../../../src/lower-bound/refute/refutation.js';
import { type Method, refute } from '../../../src/lower-bound/refute/refute.js';
import { replay } from '../../../src/lower-bound/refute/replay.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { isBroken, run } from '../../oracle/run.js';
import { loaderOf, MISBEHAVING, type Misbehaving, sourceOf } from './misbehaving.js';
import { exhaustive } from './request.js';

const METHODS: readonly Method[] = [
  { kind: 'exhaustive' },
  { kind: 'random', limit: 300, seed: 1 },
  { kind: 'proof' },
];

/**
 * What the refuter answers. As in confirm.ts, a counterexample counts only if the module does the
 * same in it when it is loaded anew.
 */
function answerTo(load: () => Algorithm, method: Method): Refutation {
  const refutation = refute(load(), { n: 3, f: 1, method });
  if (refutation.kind !== 'refuted') return refutation;
  for (const { execution, decisions } of [
    refutation.counterexample,
    refutation.shrunk.counterexample,
  ]) {
    const again = replay(load(), execution, { f: 1 });
    if (again.kind === 'faulty') return again;
    if (again.kind !== 'replayed') throw new Error(again.kind);
    const fault = { code: 'algorithm.not-deterministic', execution, other: execution } as const;
    if (JSON.stringify(again.outcome.decisions) !== JSON.stringify(decisions))
      return { kind: 'faulty', fault: { ...fault, process: 0, decisions: ['', ''] } };
  }
  return refutation;
}

function nameOf(answer: Refutation): string {
  return answer.kind === 'faulty' ? answer.fault.code : answer.kind;
}

test.each(MISBEHAVING)('no wrong verdict on an algorithm with $name', (it) => {
  const load = loaderOf(it) as () => Algorithm;
  const model = { n: 3, f: 1, rounds: load().rounds(3, 1) };
  /** Each execution in fresh state: this shares no code with the refuter. */
  const breaks = (execution: Parameters<typeof run>[1]) =>
    isBroken(execution, run(load(), execution, model), CONSENSUS);
  const answers = METHODS.map((method) => answerTo(load, method));
  for (const answer of answers) {
    if (answer.kind === 'proven')
      expect([model.rounds, everyExecution(model).filter(breaks)]).toEqual([2, []]);
    if (answer.kind === 'refuted')
      expect(
        [answer.counterexample, answer.shrunk.counterexample].map((its) => breaks(its.execution)),
      ).toEqual([true, true]);
  }
  expect(nameOf(answers[0]!)).toBe(it.answer);
});

let directory: string;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'sameview-'));
});
afterAll(() => rm(directory, { recursive: true }));

test.each([
  ['one default set for all', 'mjs'],
  ['one state for all processes', 'js'],
  ['a cache by process', 'cjs'],
  ['a counter that counts to 1000', 'ts'],
  ['a board of inputs, cleared by p0', 'cts'],
  ['a message that is adopted as the state', 'cjs'],
  ['an inbox that is sorted in place', 'js'],
  ['whom it could send to', 'ts'],
  ['messages told apart by identity', 'mjs'],
  ['private fields', 'cts'],
])('nor where it is loaded from a file: %s, as .%s', async (name, ending) => {
  const it = MISBEHAVING.find((other) => other.name === name) as Misbehaving;
  const reference = `./${name.replaceAll(/\W/g, '-')}.${ending}`;
  await writeFile(join(directory, reference), sourceOf(it, ending));
  const limits = { timeout: 60_000, memory: 512 };
  const answer = await refuteIsolated(reference, directory, exhaustive(3, 1), limits);
  expect(nameOf(answer)).toBe(it.answer);
});
