import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import type { Proof } from '../../../src/kernel/proof/proof.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { expand } from '../../../src/proof/lemmas/expand.js';
import { at, type Chain, stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { check as checkChain, expectLinksFrom } from '../../kernel/chain/judged.js';
import { largest } from '../../law.js';
import { unroll } from '../../oracle/unroll.js';
import { provable } from '../../similarity/chain/sizes.js';
import { mutants } from './mutants.js';
import { check, proofOf, resolvedOf, shipped } from './read.js';
import { proofWithLemma } from './with-lemma.js';

const proofs = await shipped();
const silentReceiver = await proofOf(
  readFileSync(new URL('./silent-receiver.proof', import.meta.url), 'utf8'),
);
/** The proofs, and every third of those that are one slip away from one of them. */
const candidates = [...proofs.map(({ read }) => read), silentReceiver].flatMap(({ written }) => [
  written,
  ...mutants(written).filter((_, i) => i % 3 === 0),
]);
const accepted = candidates.map((proof) => ({ proof, resolved: resolvedOf(proof) }));

function chainOf(proof: Proof<number>, model: Model): Chain {
  const verdict = check(proof, model);
  if (verdict.kind !== 'accepted') throw new Error(`not accepted for ${JSON.stringify(model)}`);
  return expand(proof, verdict);
}

const MODELS: readonly Model[] = [
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  ...largest({ n: 5, f: 3, rounds: 2 }),
];

test.each(MODELS)(
  'the kernel accepts the expanded chain of every accepted proof: n=$n f=$f rounds=$rounds',
  (model) => {
    let count = 0;
    for (const { proof, resolved } of accepted) {
      const verdict = resolved && check(resolved, model);
      if (resolved === undefined || verdict?.kind !== 'accepted') continue;
      const chain = expand(resolved, verdict);
      expect(length(chain.derivation)).toBe(verdict.links);
      const steps = [...chain];
      const executions = steps.map(({ execution }) => formatExecution(execution));
      expect(checkChain(model, steps)).toMatchObject({ kind: 'accepted', claim: verdict.claim });
      expect(formatExecution(verdict.end)).toBe(executions.at(-1));
      const unrolled = unroll(proof, model);
      if (unrolled.kind === 'chain')
        expect(executions).toEqual(unrolled.executions.map(formatExecution));
      count++;
    }
    expect(count).toBeGreaterThan(10);
  },
);

test('extracting any range of a chain into a lemma leaves the expanded chain unchanged', () => {
  const model = { n: 5, f: 3, rounds: 2 };
  const chain = [...stepsFrom(chainOf(silentReceiver.proof, model))];
  // The second half undoes the first one. It cannot be written message by message.
  const executions = chain.slice(0, 31).map(({ execution }) => execution);
  const place = fc.nat({ max: 30 });
  const stretch = fc
    .record({
      ends: fc.tuple(place, place),
      order: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
      but: fc.boolean(),
    })
    .map(({ ends, ...it }) => ({ first: Math.min(...ends), last: Math.max(...ends), ...it }));
  fc.assert(
    fc.property(stretch, (stretch) => {
      const proof = proofWithLemma(executions, model, stretch);
      expect(check(proof, model)).toMatchObject({ kind: 'accepted', links: 30n });
      const expanded = [...stepsFrom(chainOf(proof, model))];
      expect(expanded.map(({ execution }) => formatExecution(execution))).toEqual(
        executions.map(formatExecution),
      );
    }),
  );
});

describe.each(proofs)('the bundled proof $name', ({ read }) => {
  test('expands to a chain that proves the bound and has the reported length', () => {
    for (const model of provable(5)) {
      const verdict = check(read.proof, model);
      const walked = checkChain(model, stepsFrom(chainOf(read.proof, model)), 'bound');
      if (walked.kind !== 'accepted' || verdict.kind !== 'accepted')
        throw new Error(JSON.stringify(model));
      expect(BigInt(walked.links)).toBe(verdict.links);
    }
  });

  test('gives the same steps by index as by iteration', () => {
    const chain = chainOf(read.proof, { n: 4, f: 2, rounds: 2 });
    let i = 0n;
    for (const step of stepsFrom(chain)) expect(at(chain, i++)).toEqual(step);
  });

  test('has valid links at random positions for n=30, f=28', () => {
    const model = { n: 30, f: 28, rounds: 28 };
    const chain = chainOf(read.proof, model);
    fc.assert(
      fc.property(fc.bigInt(0n, length(chain.derivation) - 5n), (from) =>
        expectLinksFrom(chain, from, 5),
      ),
      { numRuns: 5 },
    );
  });
});

test(
  'the textbook proof expands to the textbook chain, with the same executions and the same ' +
    'witnesses',
  () => {
    const { read } = proofs.find(({ name }) => name === 'textbook')!;
    for (const model of provable(5)) {
      const [mine, its] = [chainOf(read.proof, model), textbook(model)].map((chain) => [
        ...stepsFrom(chain),
      ]);
      const show = (steps: typeof mine) =>
        steps?.map(({ execution, witness }) => `~${witness} ${formatExecution(execution)}`);
      expect(show(mine)).toEqual(show(its));
    }
  },
);

test('an execution’s name lists the nested lemmas that lead to it', () => {
  const { read } = proofs.find(({ name }) => name === 'textbook')!;
  const walk = new Walk(chainOf(read.proof, { n: 4, f: 2, rounds: 2 }));
  const names = Array.from({ length: 8 }, () => {
    const { name } = walk;
    walk.next();
    return name;
  });
  expect(names).toEqual([
    'α^0',
    'p0 proposes 1 · silence p0 from round 1 … 2 · lose p0→p3 in round 2',
    'p0 proposes 1 · silence p0 from round 1 … 2 · lose p0→p2 in round 2',
    'p0 proposes 1 · silence p0 from round 1 … 2 · lose p0→p1 in round 2',
    'p0 proposes 1 · silence p0 from round 1 · lose p0→p3 in round 1 · silence p3 from round 2 · ' +
      'lose p3→p2 in round 2',
    'p0 proposes 1 · silence p0 from round 1 · lose p0→p3 in round 1 · silence p3 from round 2 · ' +
      'lose p3→p1 in round 2',
    'p0 proposes 1 · silence p0 from round 1 · lose p0→p3 in round 1',
    'p0 proposes 1 · silence p0 from round 1 · lose p0→p3 in round 1 · undo silence p3 ' +
      'from round 2 · restore p3→p1 in round 2',
  ]);
});
