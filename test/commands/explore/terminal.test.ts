import { expect, test } from 'vitest';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { sameview } from '../../app/cli/sameview.js';

const PROOF = textbookProof({ n: 4, f: 2, rounds: 2 });
const chain = (body: string) => `sameview/chain 1\nn=3 f=1\n${body}\n`;

test.each([
  ['a proof with lemmas', PROOF, /links 1\.\.148 of 148 \| uses 2 crashes \| accepted/],
  ['a false lemma', PROOF.replaceAll(/.*silence\(q\).*\n/g, ''), /≁.*can\sstill\stell/s],
  ['a sketch', chain('α^0 ≈ α^3'), /\| unfinished.*had\sto\sfill\s1\sgap/s],
  ['a single execution', chain('000'), /no link yet/],
  ['a wrong link', chain('000 ~ 000 p0@1-p2 ~p1 100 p0@1-p2'), /link 2 of 2.*≁p1/s],
  ['a witness that does not exist', chain('000 ~p7 000 p0@1-p2'), /There\sis\sno\sp7/],
  ['a wrong link after a gap', chain('000 ≈ 100\n~ 110'), /≁.*link\.no-witness/s],
  ['an invalid execution', chain('000 ~ 000 p0@1-p2 ~ 000 p0@1 p1@1'), /too-many-crashes/],
])('%s on standard input gives one screen and a note', async (_, stdin, screen) => {
  const { stdout, stderr } = await sameview('explore - --terminal', { stdin });
  expect(stdout).toMatch(screen);
  expect(stderr).toContain('came from standard input');
});

test.each([
  ['--terminal --step 149', 'the links run from 1 to 148'],
  ['--terminal --step 5..7', 'part of --step 4..8'],
  ['--step 5', 'requires --terminal'],
  ['--terminal --algorithm floodset', 'shows only a chain'],
  ['--terminal --failures byzantine', 'shows only a chain'],
  ['--format text', '--terminal"'],
])('explore %s is an error that says what to do', async (options, words) => {
  const stderr = expect.stringContaining(words);
  expect(await sameview(`explore -n 4 -f 2 ${options}`)).toMatchObject({ exit: 2, stderr });
});

test('draw --link has the terminal’s pair and notation, and --at the notation', async () => {
  const lines = async (command: string) =>
    (await sameview(`${command} -n 4 -f 2`)).stdout.split('\n').filter((it) => / = |│/.test(it));
  const pair = await lines('explore --terminal --step 5');
  expect(pair).toHaveLength(6);
  // The terminal numbers its executions as its keys do, and those titles need a wider gap.
  const narrowed = (all: string[]) =>
    all.map((it) => it.replace('execution ', 'γ_').replace(/([ ═])\1+/g, '$1'));
  expect(narrowed(await lines('draw --link 5'))).toEqual(narrowed(pair));
  expect(await lines('draw --at 5')).toContain('(execution 5 = 0000 p0@2 p3@2)');
  expect(await lines('draw --at 5 --blank')).toEqual([]);
});
