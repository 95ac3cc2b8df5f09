import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { VALIDITIES } from '../../src/kernel/model/model.js';
import { normalizeModel } from '../../src/model/variant.js';
import { isProvenInCoq } from '../../src/proof/write/coq.js';
import { stepsFrom } from '../../src/similarity/chain/chain.js';
import { constructedChain } from '../../src/similarity/generate/construction.js';
import { short } from '../../src/similarity/generate/short/short.js';
import { textbook } from '../../src/similarity/generate/textbook.js';
import type { Claimed } from '../arbitraries.js';
import { check } from '../kernel/chain/judged.js';
import { aMutation, mutate } from '../kernel/chain/mutation.js';
import { draws, IS_THOROUGH } from '../law.js';
import { lossMutants } from '../model/failures/loss-mutants.js';
import { read, written } from '../proof/read/reading.js';
import { CASES } from '../rejects/cases.js';
import { formal } from '../tool.js';

const SCENARIOS = fileURLToPath(new URL('../../scenarios/', import.meta.url));

/** Whether the checker that Coq has proven right accepts each of the chains. */
function judged(judge: string, chains: readonly Claimed[]): readonly boolean[] {
  const input = Buffer.concat(chains.map((chain) => written('ndjson', chain)));
  const { stdout } = spawnSync(judge, { input, maxBuffer: 2 ** 30 });
  const verdicts = stdout.toString().trimEnd().split('\n');
  expect(verdicts).toHaveLength(chains.length);
  return verdicts.map((it) => it === 'accepted');
}

/** Whether the kernel accepts each of the chains as a proof of the bound. */
function accepted(chains: readonly Claimed[]): readonly boolean[] {
  return chains.map(({ model, steps }) => check(model, steps, 'bound').kind === 'accepted');
}

const withoutProblem = ({ problem: _, ...model }: Claimed['model']) => model;

const VALID: readonly Claimed[] = [
  textbook({ n: 2, f: 1, rounds: 0 }),
  textbook({ n: 3, f: 1, rounds: 1 }),
  textbook({ n: 4, f: 3, rounds: 1 }),
  short({ n: 4, f: 2, rounds: 2 }),
  short({ n: 4, f: 2, rounds: 2, failures: 'general-omission' }),
  textbook({ n: 3, f: 2, rounds: 1, failures: 'send-omission' }),
  textbook({ n: 4, f: 2, rounds: 1, failures: 'receive-omission' }),
].map((chain) => ({ model: chain.model, steps: [...stepsFrom(chain)] }));

const aMutant = fc
  .tuple(fc.constantFrom(...VALID), fc.array(aMutation, { minLength: 1, maxLength: 2 }))
  .map(([{ model, steps }, mutations]) => ({
    model,
    steps: mutations.reduce(
      (chain, mutation) => (chain.length === 0 ? chain : mutate(model, chain, mutation)),
      steps,
    ),
  }));

test('the checker extracted from Coq agrees with the kernel on mutated chains', (context) => {
  const judge = formal('judge', context);
  const batches = IS_THOROUGH ? 100 : 10;
  let good = 0;
  for (let batch = 0; batch < batches; batch++) {
    const mutants = fc.sample(aMutant, 1000);
    const expected = accepted(mutants);
    expect(judged(judge, mutants)).toEqual(expected);
    good += expected.filter((it) => it).length;
  }
  expect(good).toBeGreaterThan(50 * batches);
  expect(good).toBeLessThan(950 * batches);
});

test('the Coq checker agrees with the kernel on every supported bundled chain', async (context) => {
  const judge = formal('judge', context);
  const files = readdirSync(SCENARIOS, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(chain|json|ndjson)$/.test(file))
    .map((file) => readFileSync(join(SCENARIOS, file)));
  const chains: Claimed[] = [];
  for (const bytes of [...CASES.map((it) => it.bytes), ...files]) {
    const { result, model, steps } = await read([bytes]);
    if (result.kind === 'complete' && model !== undefined && isProvenInCoq(withoutProblem(model)))
      chains.push({ model, steps });
  }
  expect(chains.length).toBeGreaterThan(50);
  expect(judged(judge, chains)).toEqual(accepted(chains));
});

test('the Coq checker agrees with the kernel on mutated message-loss chains', (context) => {
  const judge = formal('judge', context);
  const mutants = lossMutants(IS_THOROUGH ? 20_000 : 2000);
  const expected = accepted(mutants);
  expect(judged(judge, mutants)).toEqual(expected);
  expect(new Set(expected).size).toBe(2);
});

const FOR_PROBLEMS: readonly Claimed[] = VALIDITIES.flatMap((validity) =>
  (
    [
      { n: 3, f: 1, rounds: 1, problem: { validity, uniform: true } },
      { n: 4, f: 2, rounds: 2, problem: { validity, deadline: [1, 1] } },
      { n: 3, f: 2, rounds: 3, problem: { validity, uniform: true, deadline: [1] } },
      { n: 4, f: 3, rounds: 3, problem: { validity, uniform: true, deadline: [2, 2] } },
      { n: 3, f: 2, rounds: 2, failures: 'general-omission', problem: { validity, uniform: true } },
      { n: 2, f: 1, rounds: 1, failures: 'message-loss', problem: { validity, uniform: true } },
    ] as const
  ).map((model) => ({ model, steps: [...stepsFrom(constructedChain(model)!)] })),
);

/** A chain for a problem that is mutated, shortened, or checked for another problem. */
const aProblemMutant = fc
  .record({
    valid: fc.constantFrom(...FOR_PROBLEMS),
    mutations: fc.array(aMutation, { maxLength: 1 }),
    skipped: fc.nat(1),
    other: fc.record(
      { validity: fc.constantFrom(...VALIDITIES), uniform: fc.boolean() },
      { requiredKeys: [] },
    ),
  })
  .map(({ valid: { model, steps }, mutations, skipped, other }): Claimed => {
    const [first, ...rest] = steps.slice(skipped);
    const part: Claimed['steps'] = [{ ...first!, witness: undefined }, ...rest];
    return {
      model: normalizeModel({ ...model, problem: { ...model.problem!, ...other } }),
      steps: mutations.reduce((chain, mutation) => mutate(model, chain, mutation), part),
    };
  });

test('the Coq checker agrees with the kernel on chains for other problems', (context) => {
  const judge = formal('judge', context);
  expect(judged(judge, FOR_PROBLEMS)).toEqual(FOR_PROBLEMS.map(() => true));
  const mutants = fc.sample(aProblemMutant, draws(20_000));
  const expected = accepted(mutants);
  expect(judged(judge, mutants)).toEqual(expected);
  expect(new Set(expected).size).toBe(2);
});
