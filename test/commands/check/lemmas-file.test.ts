import { expect, test } from 'vitest';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const PROOF = textbookProof({ n: 4, f: 2, rounds: 2 });
const TALKATIVE = PROOF.replaceAll(/.*silence\(q\).*\n/g, '');
const check = (stdin: string, options = '') => sameview(`check - ${options}`, { stdin });

slowTest.each([
  [
    'no base case',
    PROOF.replace('k ≤ rounds', 'k > 0'),
    /there is no round.*stop after the last round/s,
  ],
  ['an early base case', PROOF.replace('k ≤', 'k <'), /does nothing for k=2.*≤ instead of </s],
  ['no undo', PROOF.replace(/.*undo silence\(p\).*/, ''), /:20:5: .* p0 has not been restored/],
  ['a receiver that tells', TALKATIVE, /receiver p3 can still tell.*second {2}0000 p0@1-p3/s],
  ['a wrong end', PROOF.replace(/remove p.*/, ''), /reached +0000 p0@2\n +required +0000 p0@1\n/],
  [
    'a copied slip',
    PROOF.replaceAll('(q) from round k+1', '(q) from round k'),
    /on line 13, and undo .* on line 15/,
  ],
  ['r for rounds', PROOF.replace('≤ rounds', '≤ r'), /did you mean rounds instead of r/],
])('the error of a proof with %s names its cause', async (_, text, cause) => {
  expect((await check(text)).stdout).toMatch(cause);
});

test('--hints few shows neither executions, nor the cause, nor a hint', async () => {
  for (const text of [TALKATIVE, PROOF.replace(/.*undo silence\(p\).*/, '')]) {
    const { exit, stdout } = await check(text, '--hints few');
    expect(exit).toBe(1);
    expect(stdout).not.toMatch(/000|restored|still tell|hint/);
  }
});

test('a range of f says which n it has assumed for a chain', async () => {
  const { stdout: chain } = await sameview('generate -n 4 -f 1');
  expect((await check(chain, '-f 1..1')).stderr).toContain('implies n=f+2');
  expect(await check(chain, '-f 1..1 -n 4')).toMatchObject({ exit: 0, stderr: '' });
  for (const text of ['', (await sameview('generate -n 3 -f 1')).stdout])
    expect((await check(text, '-f 1..1')).stderr).not.toContain('implies');
});

test.each(['mod', 'hw-mod-3'])('the missing file %s is not read as a chain', async (name) => {
  expect((await sameview(`check ${name}`)).stderr).toContain('file.unreadable');
});

slowTest('an instance is found in a chain that is far too long to walk', async () => {
  const deep = PROOF.replace('k ≤ rounds', 'k < rounds');
  const { instance } = JSON.parse((await check(deep, '-n 40 -f 38 --json')).stdout);
  expect(instance.calls.map((it: { round: number }) => it.round)).toEqual(
    Array.from({ length: 38 }, (_, i) => i + 1),
  );
});

slowTest('an instance numbers processes as the file does', async () => {
  const { stdout } = await check(TALKATIVE.replace('rounds=2', 'first=1'));
  expect(stdout).toContain('with p=p1, q=p4, k=1');
  expect(stdout).not.toContain('p0');
});

test.each([
  ['-f 1..3', '3,1 4,2 5,3', 'each f from 1 to 3 and n=f+2'],
  ['-f 0..2 -n 5', '5,0 5,1 5,2', 'each f from 0 to 2 and n=5'],
  ['-f 1..2 -n 2..4', '3,1 4,1 4,2', 'each f from 1 to 2 and each n ≥ f+2 from 3 to 4'],
])('check %s checks %s, with or without a file', async (options, sizes, claimed) => {
  for (const run of [(it: string) => check(PROOF, it), (it: string) => sameview(`check ${it}`)]) {
    const { files } = JSON.parse((await run(`${options} --json`)).stdout);
    const expected = sizes.split(' ').map((it) => it.split(',').map(Number));
    expect(files).toMatchObject(expected.map(([n, f]) => ({ model: { n, f, rounds: f } })));
    expect((await run(options)).stdout).toContain(`a proof for ${claimed},`);
  }
});

test.each([
  ['-f 3..5 -n 4', 2, 'no size in this range'],
  ['-f 1..90 -n 3..100', 2, 'the limit is 1000'],
  ['-f 1..2 --shard 1/2', 2, 'only one number'],
  ['-f 1..5 -n 4', 2, 'f=3 would not be checked'],
])('check %s says what it does not check', async (options, exit, message) => {
  expect(await check(PROOF, options)).toMatchObject({
    exit,
    stderr: expect.stringContaining(message),
  });
});

slowTest('the starter is a proof for one crash, and asks for the inductive step once', async () => {
  const { stdout, exit } = await check((await sameview('new proof')).stdout, '-f 1..4');
  expect(exit).toBe(1);
  expect(stdout).toMatch(/^accepted: .*f=1/);
  expect(stdout.match(/add the inductive step/g)).toHaveLength(1);
});
