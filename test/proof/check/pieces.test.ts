import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, slowLaw } from '../../law.js';
import { gradeOf } from '../statements/guessed.js';
import { outcomeOf } from '../statements/outcome.js';

/** The 28 links of the textbook chain for n=4. A proof needs each of them. */
const LINKS = [0, 1, 2, 3].flatMap((i) => [
  ...['α', 'β'].flatMap((x) => [0, 1, 2].map((j) => [`${x}_${j}^${i}`, `${x}_${j + 1}^${i}`])),
  [`α_3^${i}`, `β_3^${i}`],
]);
const PIECES = ['n=4 f=1', ...LINKS.map((it) => it.join(' ~ '))].join('\n');
const HALVES = 'n=3 f=1\nα^2 ~ β_1^1 ~ β_2^1\nα^1 ~ α_1^1 ~ α_2^1\nα_2^1 ~ β_2^1';
const PROOF = 'proof from 0000 to 1111';

const pieces = fc
  .tuple(
    ...LINKS.map((link) =>
      fc
        .tuple(fc.constantFrom(link, link.toReversed()), fc.constantFrom(' ~ ', '\n~ '))
        .map(([ends, sign]) => ends.join(sign)),
    ),
  )
  .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }));
const options = { numRuns: draws(30) };

law([pieces], options)('the links of a proof are a proof in any order', async (lines) => {
  const chunks = ['n=4 f=1', ...lines].map((it) => Buffer.from(`${it}\n`));
  expect((await checkChain(chunks, { gaps: 'reject' })).status).toBe('proof');
});

slowLaw([pieces], options)('a conclusion does not replace a missing piece', async (lines) => {
  const text = ['n=4 f=1', ...lines.slice(1), '0000 ≈ 1111'].join('\n');
  expect(await outcomeOf(text)).toMatch(/^rejected claim\.gap .*no stated links connect/);
});

test.each(['0000 ~ 1111', '0000 = 1111', '0101', 'so it holds'])(
  'the error is on the line "%s" if that is among the pieces',
  async (line) => {
    expect(await outcomeOf(`${PIECES}\n${line}`)).toMatch(/^rejected \S+ on line 30/);
  },
);

test('pieces may take any number of lines', async () => {
  expect(await outcomeOf(`${PIECES}\n${'# comment\n'.repeat(1000)}`)).toBe(PROOF);
});

test('pieces that prove no bound are accepted only between two required ends', async () => {
  const from = { inputs: [1, 0, 0], crashes: [] };
  const to = { inputs: [1, 1, 0], crashes: [] };
  expect((await gradeOf(HALVES, { from, to })).status).toBe('right');
  for (const requirements of [{}, { to }, { claim: 'similar' }] as const)
    expect(await outcomeOf(HALVES, { requirements })).toMatch(/^rejected claim\./);
});

test.each(['check', 'expand', 'draw'])('%s reads a chain and its conclusion', async (command) => {
  const stdin = `${(await sameview('generate -n 3 -f 1')).stdout}000 ≈ 111\n`;
  const { exit, stderr } = await sameview(`${command} -`, { stdin });
  expect([exit, stderr]).toEqual([0, expect.stringContaining('separate statements')]);
});

test('strict reading does not try pieces as statements', async () => {
  const stdin = `${(await sameview('generate -n 3 -f 1')).stdout}000 ≈ 111\n`;
  expect((await sameview('check - --strict', { stdin })).exit).toBe(2);
});
