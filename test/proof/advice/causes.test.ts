import { expect, test } from 'vitest';
import { CHECK_RESULT } from '../../../src/commands/check/result.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { LEMMAS, PROOFS } from '../fix/drafts.js';

async function hintFor(line: string, stdin = ''): Promise<string> {
  const { stdout } = await sameview(`check ${line} --reporter json`, { stdin });
  return JSON.parse(stdout).diagnostics[0].hint;
}

test.each([
  ["'100 p0@1 ~ 100 p0@1 p2@1:p1' -n 3 -f 1", 'p0 was not restored'],
  ["'α^i ~ α^{i+1}' -n 4 -f 1", 'silence p0 first'],
  ["'α_{n+2}^i ~ β_n^i' -n 5 -f 1", 'from 0 to n−1 = 4'],
  ["'α_j^i ~p0 α_{j+1}^i' -n 4 -f 1 --require-witnesses", 'the witness may depend on them'],
  ["'000 ~p3 000 p1@1-p2' -n 3 -f 1", 'add --first 1'],
  ["'000 p1@1 ~p2 100 p1@1 ~p3 100 p1@1:p2' -n 3 -f 1", 'add --first 1'],
  ["'dec(α^0) = dec(α^1)' -n 4 -f 1", 'write "α ≈ β"'],
  ["'α^0|p1 = α_1^0|p1' -n 4 -f 1", 'write the link'],
  ["'α^0 ≁ α^1' -n 4 -f 1", 'sameview similar'],
  ["'α^0 \\sim α_1^0' -n 4 -f 1 --strict", '--strict forbids lenient syntax'],
  ["'α^i ~ α_1^i' -n 4 -f 2", "p0's round-2 messages"],
  ["'α_3^i ~ 0001 p_i@1' -n 4 -f 1", 'inputs start with p0 on the left'],
  ["'α_3^i ~ 0010 p_i@1' -n 4 -f 1", 'the input of p2 changes, but it is p0 that fails'],
  ["'00 ~ 11' -n 2 -f 1", 'more links cannot help'],
  ["'00 ~ 11' -n 2 -f 1 --problem broadcast", 'more links cannot help'],
  ["'00 ~ 11' -n 2 -f 1 --problem uniform-consensus", 'more links cannot help'],
])('check %s names its cause', async (line, words) => {
  expect(await hintFor(line)).toContain(words);
});

slowTest('a definition with the index r is named as the cause', async () => {
  const text = PROOFS['own names'].join('\n').replaceAll('k', 'r');
  expect(await hintFor('- --claim bound', text)).toContain('r is the number of rounds');
});

slowTest('pieces that all hold are told which link they lack', async () => {
  expect(await hintFor('-', PROOFS.pieces.toSpliced(6, 1).join('\n'))).toMatch(
    /no statement gives 100 p1@1\S* ~ 110 p1@1/,
  );
});

test.each([
  ['n=4 f=1 failures=one-per-round', '-n 5'],
  ['n=4 f=1 values=3', '-f 1'],
  ['n=4 f=1', '--rounds 0'],
  ['n=4 f=1', '-f 2'],
])('for %s, the hint names %s, and its option gets the file accepted', async (model, typed) => {
  const stdin = `sameview/chain 3\n${model}\n${PROOFS['one line'][1]}`;
  const hint = await hintFor(`- ${typed}`, stdin);
  expect(hint.startsWith(typed)).toBe(true);
  const [, verb, option] = /; (use|add) (\S+ \S+)/.exec(hint)!;
  expect((await sameview(`check - ${verb === 'add' ? typed : ''} ${option}`, { stdin })).exit).toBe(
    0,
  );
});

test.each([
  ['n=4 f=2 rounds=1', '-f 2', 'add'],
  ['n=4 f=1', '--rounds 2', 'use'],
])('%s has too few rounds for %s, and the hint gets it accepted', async (model, typed, verb) => {
  const stdin = `sameview/chain 3\n${model}\n${PROOFS['one line'][1]}`;
  const { stdout } = await sameview(`check - ${typed}`, { stdin });
  expect(stdout).toMatch(new RegExp(`^unfinished: .*claim.few-rounds.*${verb} -r 1`, 's'));
  expect((await sameview(`check - ${verb === 'add' ? typed : ''} -r 1`, { stdin })).exit).toBe(0);
});

test.each([
  ['generate a^0 a^1 -n 3 -f 1', /^000.*^~p\d 100 /ms],
  ['draw -n 3 -f 1 --link 2..3', /α_1\^0 +~p2 +α_2\^0 +~p1 +β_2\^0$/m],
  ['draw -n 3 -f 1 --hide witnesses', /~p_/],
])('the command that is suggested for %s does what was meant', async (line, output) => {
  const [, suggested] = /did you mean "sameview (.*)"/.exec((await sameview(line)).stderr)!;
  expect((await sameview(suggested!)).stdout).toMatch(output);
});

test.each([
  ['α^0 ≈ α^1', true],
  ['α^0 \\sim α_1^0', true],
  ['α^0 ~ nonsense', false],
])('the error for %s names --strict only if that causes it', async (line, isNamed) => {
  const hint = await hintFor('- --strict', `sameview/chain 3\nn=4 f=1\n${line}`);
  expect(hint.includes('--strict')).toBe(isNamed);
});

test('a scenario has the error that is reported for the pieces', async () => {
  const stdin = PROOFS.pieces.with(6, '100 p1@1 ~p1 110 p1@1').join('\n');
  const data = JSON.parse((await sameview('check - --reporter json', { stdin })).stdout);
  expect(data.diagnostics).toMatchObject([{ code: 'link.witness-faulty', at: { line: 7 } }]);
  expect(CHECK_RESULT({ outcome: 'fails', data })).toEqual({
    verdict: 'rejected',
    model: { n: 3, f: 1, rounds: 1 },
    diagnostics: [{ code: 'link.witness-faulty', at: { line: 7 } }],
  });
});

test.each([
  ['00000 ≈ 00000 p0@1-p4 p4@2 ≈ 00000 p0@1-p4 p4@2 p3@2', 2, /^p4 was not restored/],
  ['00000 ≈ 00000 p0@2 ≈ 00000 p0@2 p4@2 ≈ 00000 p0@2 p4@2 p3@2', 2, /^p4 was not restored/],
  ['00000 ≈ 00000 p4@2 ≈ 00000 p0@2 p4@2 ≈ 00000 p0@2 p4@2 p3@2', 2, /^p0 was not restored/],
  ['00000 ≈ 00000 p0@1-p4 ≈ 00000 p0@1-p4 p3@1', 1, /^p3 cannot fail yet.*once p0 is silent/],
  ['00000 ≈ 10000 p0@1 ≈ 10000 p0@1 p3@1', 1, /^p0 was not restored/],
])(
  'in %s, the process that is being silenced is not offered for restoring',
  async (chain, f, hint) => {
    expect(await hintFor('-', `n=5 f=${f}\n${chain}`)).toMatch(hint);
  },
);

slowTest.each([
  `${PROOFS['one line'][1]}\n~ 2`,
  `${PROOFS['one line'][1]}\n~ 01010`,
  '00 ~ 00 p0@1',
])('the hint for %j states no other model than that of the file', async (chain) => {
  const hint = await hintFor('-', `n=3 f=1\n${chain}`);
  expect(hint).toMatch(/write (one digit|3 inputs)/);
  expect(hint).not.toMatch(/n=[^3]/);
});

slowTest('a statement without instances is rejected only at a size that has no proof', async () => {
  const tooSmall = await sameview('check - -n 2', { stdin: PROOFS['one line'].join('\n') });
  const empty = await sameview('check -', { stdin: 'n=3 f=1\nα_n^i ~ α^i' });

  expect(tooSmall.stdout).toMatch(/^rejected: .*no chain can prove the bound/m);
  expect(empty.stdout).toMatch(/^invalid: /m);

  const oneRoundFewer = await sameview('check -', { stdin: 'n=3 f=2\nα_n^i ~ α^i' });
  expect(oneRoundFewer.stdout).toMatch(/^invalid: /m);
});

test.each([
  ['chains', `sameview/chain 1\n${PROOFS.plain.join('\n')}`],
  ['chains without a header', PROOFS['one line'].join('\n')],
  ['proofs with lemmas', LEMMAS],
])('two %s in one file are reported as a second proof', async (_, proof) => {
  const { stdout } = await sameview('check -', { stdin: `${proof}\n${proof}` });

  expect(stdout).toContain(`:${proof.split('\n').length + 1}:1: format.syntax: a second proof`);
});
