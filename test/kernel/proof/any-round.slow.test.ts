import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import type { Proof, Statement } from '../../../src/kernel/proof/proof.js';
import type { ProofVerdict } from '../../../src/kernel/proof/verdict.js';
import { draws, law } from '../../law.js';
import { unroll } from '../../oracle/unroll.js';
import { mutants } from '../../proof/lemmas/mutants.js';
import { check, proofOf, resolvedOf, shipped } from '../../proof/lemmas/read.js';
import { SILENCE } from './silence.js';

const BEGINNING = `sameview/proof 1\n${SILENCE}`;

/** Lemmas whose cases look the same in several rounds, but are not. */
const NEARLY_ALIKE = [
  `lemma last(p, q) from round k:
  from: p reaches q in round k
  to: p is silent from round k
  remove p→q in round k
theorem:
  let p be the lowest other
  let q be the lowest other
  silence(p) from round 1
  silence(q) from round 2
  restore p→q in round 1
  undo silence(q) from round 2
  last(p, q) from round 1
  undo silence(p) from round 1
  remove p→others in round rounds
  last(p, q) from round rounds
`,
  ...[
    'if k = 2:\n    silence(p) from round k+1\n    undo silence(p) from round k+1',
    'for each q of the lowest k others, highest first:\n' +
      '    silence(q) from round k+1\n    undo silence(q) from round k+1',
    'silence(p) from round 2\n  undo silence(p) from round 2',
    'if k < 5:\n    back(p) from round k+k',
  ].map(
    (body) => `lemma back(p) from round k:
  from: nobody fails
  to: nobody fails
  ${body}
theorem:
  let p be the lowest other
  back(p) from round 3
  back(p) from round 2
  back(p) from round 1
`,
  ),
];

const known = await shipped();
const nearlyAlike = await Promise.all(NEARLY_ALIKE.map((it) => proofOf(BEGINNING + it)));
const written = [...known.map(({ read }) => read), ...nearlyAlike].map((it) => it.written);

/** Some rounds are far from the last one, so that cases there are the same. */
const MODELS: readonly Model[] = [
  { n: 6, f: 4, rounds: 4 },
  { n: 8, f: 6, rounds: 6 },
  { n: 8, f: 5, rounds: 6 },
  { n: 7, f: 6, rounds: 6 },
  { n: 12, f: 10, rounds: 10 },
];

const aMutantOf = (proofs: readonly Proof<string>[]): fc.Arbitrary<Proof<string>> =>
  fc.oneof(...proofs.map((proof) => fc.constantFrom(proof, ...mutants(proof))));

/** The same proof, but each lemma also takes its round as a number. So no two cases are alike. */
function withRounds({ lemmas, theorem }: Proof<string>): Proof<string> {
  const told = (statements: readonly Statement<string>[]): readonly Statement<string>[] =>
    statements.map((it) => {
      if (it.kind === 'use') return { ...it, numbers: [...it.numbers, it.round] };
      // biome-ignore lint/suspicious/noThenProperty: so it is called in a proof
      if (it.kind === 'if') return { ...it, then: told(it.then), otherwise: told(it.otherwise) };
      return 'body' in it ? { ...it, body: told(it.body) } : it;
    });
  return {
    lemmas: lemmas.map((it) => ({ ...it, numbers: [...it.numbers, 'when'], body: told(it.body) })),
    theorem: told(theorem),
  };
}

/** What a verdict says, but for the effort. */
function gist(verdict: ProofVerdict): readonly unknown[] {
  if (verdict.kind === 'accepted') return [verdict.links, verdict.end];
  if (verdict.kind === 'too-long') return [verdict.kind];
  const { code, case: at, processes, found } = verdict.fault;
  return [code, at.lemma?.name, at.round, at.alive, processes, found];
}

law([aMutantOf(written), fc.constantFrom(...MODELS)], { numRuns: draws(4000) })(
  'checking a lemma once for all rounds gives the same verdict as checking each round',
  (proof, model) => {
    const [one, each] = [resolvedOf(proof), resolvedOf(withRounds(proof))];
    fc.pre(one !== undefined && each !== undefined);
    expect(gist(check(one, model))).toEqual(gist(check(each, model)));
  },
);

test.each([...nearlyAlike.entries()])(
  'sample lemma %i gets the same verdict as when each round is checked separately',
  (_, { written }) => {
    for (const model of MODELS) {
      const [one, each] = [resolvedOf(written)!, resolvedOf(withRounds(written))!];
      expect(gist(check(one, model))).toEqual(gist(check(each, model)));
    }
  },
);

const silence = await proofOf(
  `${BEGINNING}theorem:\n  let p be the lowest other\n  silence(p) from round 1\n`,
);

law([aMutantOf([silence.written])], { numRuns: draws(40) })(
  'the verdict on a mutated four-round proof matches the verdict on its expanded chain',
  (proof) => {
    const [resolved, model] = [resolvedOf(proof), { n: 6, f: 4, rounds: 4 }];
    fc.pre(resolved !== undefined);
    const unrolled = unroll(proof, model);
    fc.pre(unrolled.kind !== 'too-long');
    const verdict = check(resolved, model);
    expect(verdict.kind).toBe(unrolled.kind === 'chain' ? 'accepted' : 'rejected');
    if (verdict.kind === 'accepted' && unrolled.kind === 'chain')
      expect(verdict.links).toBe(BigInt(unrolled.executions.length - 1));
  },
);

test('checking cost is quadratic: doubling n takes about four times as many steps', () => {
  const steps = [20, 40].map((n) => {
    const verdict = check(silence.proof, { n, f: n - 2, rounds: n - 2 });
    return verdict.kind === 'accepted' ? verdict.steps : Number.NaN;
  });
  expect(steps[1]! / steps[0]!).toBeLessThan(5);
});
