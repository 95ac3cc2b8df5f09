import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { draws, law } from '../../law.js';
import { judged } from '../../oracle/statements.js';
import { mutated, mutation, PROOFS } from './proofs.js';

const mutations = (minLength: number) => fc.noBias(fc.array(mutation, { minLength, maxLength: 3 }));
const isDefinition = (line: string) => line.includes(':=');

describe.each(PROOFS)('a proof with $title', (proof) => {
  const { n, f, rounds, first, failures, runs } = proof;
  const header = `n=${n} f=${f} rounds=${rounds} failures=${failures} first=${first}`;
  const statusOf = async (lines: readonly string[]) => {
    const text = [header, ...lines].join('\n\n');
    return (await checkChain(text, { requirements: {}, gaps: 'decide' })).status;
  };
  const options = { numRuns: draws(runs) };
  const definitions = proof.lines.filter(isDefinition);
  const statements = proof.lines.filter((it) => !isDefinition(it));

  test('is finished', async () => {
    expect(judged(proof, proof.lines)).toBe('proof');
    expect(await statusOf(proof.lines)).toBe('proof');
  });

  law([mutations(1)], options)(
    'stays finished after mutations exactly if the oracle says so',
    async (changes) => {
      const lines = changes.reduce(mutated, proof.lines);
      const status = await statusOf(lines);
      const expected = judged(proof, lines) === 'proof';
      expect(status === 'proof', [status, ...lines].join('\n')).toBe(expected);
    },
  );

  const ranks = fc.array(fc.nat(), { minLength: statements.length, maxLength: statements.length });

  law([mutations(0), ranks], options)(
    'is finished in every order of its statements or in none, also after mutations',
    async (changes, rank) => {
      const lines = changes.reduce(mutated, statements);
      const order = lines.map((_, i) => i).sort((a, b) => rank[a]! - rank[b]!);
      const shuffled = order.map((i) => lines[i]!);
      const one = await statusOf([...definitions, ...lines]);
      const other = await statusOf([...definitions, ...shuffled]);
      expect(other === 'proof', [one, other, ...shuffled].join('\n')).toBe(one === 'proof');
    },
  );

  law([fc.constantFrom(...statements), mutations(0), fc.nat(proof.lines.length)], options)(
    'stays finished with another true statement, and is rejected with a false one',
    async (statement, changes, place) => {
      const added = changes.reduce(mutated, [statement])[0]!;
      const judgement = judged(proof, [...definitions, added]);
      const status = await statusOf(proof.lines.toSpliced(place, 0, added));
      const holds = judgement === 'true' || judgement === 'proof';
      expect(status, `${judgement}: ${added}`).toBe(holds ? 'proof' : 'rejected');
    },
  );
});

test('with two crashes, the checker and the oracle both know that a ≈ can be false', async () => {
  const proof = PROOFS.find(({ title }) => title === 'two crashes')!;
  const lines = [...proof.lines, 'E_{m,k,j} p_{j}@{2} ≈ E_{m,k,j+1} p_{j}@{x}'];
  const text = ['n=4 f=2', ...lines].join('\n\n');
  expect((await checkChain(text, { requirements: {}, gaps: 'decide' })).status).toBe('rejected');
  expect(judged(proof, lines)).toBe('false');
});
