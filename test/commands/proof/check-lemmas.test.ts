import { describe, expect, test, vi } from 'vitest';
import { ProofChecker } from '../../../src/kernel/proof/checker.js';
import type { ReadProof } from '../../../src/proof/lemmas/format/kernel-proof.js';
import { readProof } from '../../../src/proof/lemmas/format/kernel-proof.js';
import { sameview } from '../../app/cli/sameview.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

describe('the rounds of a proof with lemmas', () => {
  test.each([
    { stated: 3, options: '-n 4', rounds: 2, verdict: 'accepted', isNoted: true },
    { stated: 1, options: '-n 6', rounds: 2, verdict: 'accepted', isNoted: true },
    { stated: 2, options: '-f 3', rounds: 3, verdict: 'accepted', isNoted: false },
    { stated: 1, options: '-f 2', rounds: 2, verdict: 'accepted', isNoted: true },
    { stated: 3, options: '-f 3 -r 1', rounds: 1, verdict: 'accepted', isNoted: false },
  ])('f=2 rounds=$stated with $options is $verdict for $rounds rounds', async (row) => {
    const proof = await generated('-n 5 -f 2 --format proof');
    const stdin = proof.replace('rounds=2', `rounds=${row.stated}`);
    const { stdout, stderr } = await sameview(`check - ${row.options} --claim bound --json`, {
      stdin,
    });
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: row.verdict,
      model: { rounds: row.rounds },
    });
    expect(stderr.includes(`-r ${row.stated}`)).toBe(row.isNoted);
  });
});

test.each([
  ['-n 5', 2],
  ['-f 2', 0],
  ['-n 5 -f 2', 0],
])('a proof without a model, checked with %s, exits with %i', async (options, expected) => {
  const stdin = (await generated('-n 4 -f 1 --format proof')).replace(/^n=.*\n/m, '');
  const { exit, stderr } = await sameview(`check - ${options}`, { stdin });
  expect([exit, stderr.includes('proof.no-model')]).toEqual([expected, expected === 2]);
});

test('a proof that exceeds the step limit is neither accepted nor rejected', async () => {
  const stdin = await generated('-n 3 -f 1 --format proof');
  const { proof } = (await readProof([Buffer.from(stdin)])) as ReadProof;
  // Reaching the real limit would take far too long.
  const tooLong = new ProofChecker(proof, { n: 3, f: 1, rounds: 1 }, 'bound', 1).advance();
  const advance = vi.spyOn(ProofChecker.prototype, 'advance').mockReturnValue(tooLong);
  const checking = sameview('check - --json', { stdin });
  const { exit, stdout } = await checking.finally(() => advance.mockRestore());
  expect([exit, JSON.parse(stdout).verdict]).toEqual([3, 'incomplete']);
});
