import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../../../src/app/cli/run.js';
import { check } from '../../../src/app/library/check.js';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { testIo } from '../../io.js';
import { posixTest, slowTest } from '../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const PROOF = await generated('-n 3 -f 1');
const WRONG = 'sameview/chain 1\nn=3 f=1\n000 ~ 111\n';
const SLIDES = 'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}\n';

async function report(line: string | readonly string[], stdin = '') {
  const words = typeof line === 'string' ? `${line} --json` : [...line, '--json'];
  const { exit, stdout, stderr } = await sameview(words, { stdin });
  return { exit, stderr, ...JSON.parse(stdout) };
}

test.each([
  ['too few rounds', '-n 4 -f 2 -r 1', '-n 4 -f 2', 'claim.few-rounds'],
  ['too few rounds, even if -r asks for them', '-n 4 -f 2 -r 1', '-r 1', 'claim.few-rounds'],
  ['lemmas with too few rounds', '-n 4 -f 2 --format proof', '-r 1', 'claim.few-rounds'],
  ['simplices with too few rounds', '-n 5 -f 2 --agreement 2 -r 0', '', 'claim.few-rounds'],
  ['a smaller size', '-n 2 -f 0', '-n 3 -f 1', 'claim.model'],
  ['other failures', '-n 3 -f 1 --failures send-omission', '-n 3 -f 1', 'claim.model'],
  ['windows for crashes', '-n 3 -f 1 --failures byzantine', '-n 3 -f 1', 'claim.model'],
  ['a chain for n ≤ 3f', '-n 3 -f 1', '-n 3 -f 1 --failures byzantine', 'claim.few-rounds'],
  ['a shard', '-n 3 -f 1 --shard 1/2', '', 'claim.end'],
  ['a warning', '-n 3 -f 1 --deadline 1,2', '--deadline 1,2', 'claim.late-deadline'],
])('verify fails %s', async (_, options, asked, code) => {
  const verdict = code === 'claim.model' ? 'rejected' : 'unfinished';
  expect(await report(`verify - ${asked}`, await generated(options))).toMatchObject({
    exit: 1,
    verified: false,
    files: [{ verdict, diagnostics: [{ code }] }],
  });
});

test.each([
  ['', '-n 3 -f 2'],
  ['n=3 f=2\n', ''],
  ['f=2\n', '-n 3'],
])('with the model line %j and %j, the rounds default to the whole bound', async (line, size) => {
  const { exit, files } = await report(`verify - ${size}`, line + SLIDES);
  expect([exit, files[0].model]).toEqual([0, { n: 3, f: 2, rounds: 1 }]);
});

test('each size of a range gets its own rounds, and one size that fails is enough', async () => {
  const { exit, files, proofs } = await report('verify - -n 3..4 -f 2 --hints few', SLIDES);
  expect([exit, proofs]).toEqual([1, 1]);
  expect(files).toMatchObject([
    { verified: true, model: { n: 3, rounds: 1 } },
    { verified: false, model: { n: 4, rounds: 2 } },
  ]);
});

test('a verdict on a wrong proof names its size, and has the fix that check has', async () => {
  const stdin = PROOF.replace('~p1 000 p0@1-p2', '~p2 000 p0@1-p2');
  const { stdout } = await sameview('verify -', { stdin });
  expect(stdout).toContain('rejected: n=3, f=1: link 1 is invalid');

  const { diagnostics } = await report('check -', stdin);
  expect(diagnostics[0].fix).toBeDefined();
  expect((await report('verify -', stdin)).files[0].diagnostics).toEqual(diagnostics);
});

test('the verdict is the last line on the screen, even if there are notes', async () => {
  const io = testIo({ stdin: `My proof\n${PROOF}` });
  await run(['verify', '-'], { ...io, stderr: io.stdout });
  expect(io.written.stdout).toMatch(/note: ignored the text(?:.|\n)*\nverified: 1 proof\n$/);
});

test('a pipe is only verified if it is named', async () => {
  expect(await sameview('verify -n 3 -f 1', { stdin: WRONG })).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('- for standard input'),
  });
});

test.each(['--claim similar', '--allow-gaps', '--from 000', '--shard 1/2'])(
  'verify does not take %s, which would weaken it',
  async (option) => {
    expect((await sameview(`verify - ${option}`, { stdin: PROOF })).exit).toBe(2);
  },
);

test('a hint never names an option that verify lacks', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1\n000 ≈ 111\n';
  const { exit, stdout } = await sameview('verify - --strict', { stdin });
  expect([exit, stdout]).toEqual([1, expect.not.stringMatching(/--allow-gaps|--claim/)]);
});

test.each([
  ['n=3 f=1', true],
  ['N = 3, F = 1', true],
  ['000 ~ 111', true],
  ['$\\alpha^0 \\approx \\alpha^n$', true],
  ['~p1 000 p0@1-p2', true],
  ['000 ~', true],
  ['000\n111', true],
  ['A_k ~ B_k for k < n', true],
  ['In JSON: {"format": "sameview/chain", "version": 1, "model": {}}', true],
  ['p0=1 hears p1=1 p2=0', true],
  ['theorem:\n  for each other p, lowest first:', true],
  ['theorem:\n  no algorithm is faster', false],
  ['JSON files have "format": "sameview/chain"', false],
  ['In JSON: {"format": "sameview/run", "version": 1, "model": {}}', false],
  ['I show α^0 ~ α^n', false],
  ['Homework 3, with n=3 f=1', false],
  ['f=1 homework', false],
  ['101', false],
  ['# 000 ~ 111', false],
])('whether the skipped text %j is another proof: %s', async (text, isProof) => {
  const stdin = `${text}\n${PROOF}`;
  const checked = await report('check -', stdin);
  expect([checked.exit, checked.verified]).toEqual([Number(isProof), !isProof]);
  const { notes = [] } = await report('check - --claim similar', stdin);
  expect(JSON.stringify(notes).includes('another proof')).toBe(isProof);

  const { exit, files } = await report('verify -', stdin);
  expect(exit).toBe(isProof ? 1 : 0);
  expect(files[0].diagnostics).toMatchObject(
    isProof ? [{ code: 'claim.skipped', at: { line: 1 } }] : [],
  );
});

test('a chain in the prose after a proof with lemmas is not skipped either', async () => {
  const proof = await generated('-n 3 -f 1 --format proof');
  const { exit, files } = await report('verify -', `\`\`\`\n${proof}\`\`\`\nMine:\n000 ~ 111\n`);
  expect([exit, files[0].diagnostics[0].code]).toEqual([1, 'claim.skipped']);
});

test('comments for scenarios are ignored, and verify says so', async () => {
  const path = write('a.chain', `# expect: rejected\n# options: -n 3\n${WRONG}`);
  const { exit, stdout, stderr } = await sameview(['verify', path]);
  expect(exit).toBe(1);
  expect(stdout).toMatch(/hint: .*sameview scenarios .*a\.chain'?\nnot verified/);
  expect(stderr).toMatch(/a\.chain:2:1: note: verify ignores "# options"/);
  expect((await sameview(['verify', path, '--reporter', 'github'])).stdout).toContain('scenarios');
});

slowTest('in a folder, a proof is found by its extension or its header', async () => {
  const proofs = {
    'a.CHAIN': 'no proof',
    'b.chain.txt': 'n=3 f=1\n000 ~ 111\n',
    'c.txt': `Ada's answer\n${WRONG}`,
    'd.json': await generated('-n 3 -f 1 --format json'),
    'e.md': WRONG,
    'f.tex': `# mine\n${WRONG}`,
    'g/h.windows': await generated('-n 3 -f 1 --failures byzantine'),
  };
  const others = {
    'README.md': `Write:\n\n\`\`\`\n${WRONG}\`\`\`\n`,
    'notes.txt': 'α^0 ~ α^n',
    'package.json': '{ "name": "sameview/chain" }',
    '.history/a.chain': WRONG,
    'node_modules/a.chain': WRONG,
  };
  for (const [path, text] of Object.entries({ ...proofs, ...others })) {
    write(path, text);
  }

  const { files, stderr, failed } = await report(['verify', folder]);
  const found = files.map(({ file }: { file: string }) => relative(folder, file));
  expect(found).toEqual(Object.keys(proofs).map((path) => join(path)));
  expect(failed).toBe(5);
  expect(stderr).toMatch(/README\.md \(quotes a proof/);
});

test('each path must hold a proof, and the others are still reported', async () => {
  const proof = write('a.chain', PROOF);
  write('empty/notes.txt', 'to do');
  const paths = [join(folder, 'missing.chain'), proof, join(folder, 'empty')];
  const { exit, stdout } = await sameview(['verify', ...paths]);
  expect(exit).toBe(2);
  expect(stdout).toMatch(/missing\.chain: file\.unreadable.*\naccepted: .*a\.chain/);
  expect(stdout).toMatch(
    /not verified: 1 of 2 proofs failed, and no proof was found in 1 folder\n$/,
  );
  expect((await sameview(['verify', proof, join(folder, 'empty')])).exit).toBe(2);
});

posixTest.each([
  ['b.chain', 2],
  ['.#a.chain', 0],
  ['._a.chain', 0],
  ['latest.log', 0],
])('a dangling link called %s gives the exit code %i', async (name, exit) => {
  write('a.chain', PROOF);
  symlinkSync(join(folder, 'gone'), join(folder, name));
  expect((await sameview(['verify', folder])).exit).toBe(exit);
});

test('the result of check says whether it is verified, for all files and for each', async () => {
  const paths = [write('a.chain', PROOF), write('b.chain', await generated('-n 4 -f 2 -r 1'))];
  expect(await report(['check', ...paths])).toMatchObject({
    exit: 1,
    verified: false,
    files: [{ verified: true }, { verified: false }],
  });
  expect((await report('check - --claim similar', PROOF)).verified).toBe(false);
  expect((await report('check - --shard 1/1', PROOF)).verified).toBe(false);
});

test('the library says whether a proof is verified', async () => {
  expect(await check(PROOF)).toMatchObject({ verified: true });
  expect(await check(SLIDES, { n: '3..5', f: 1 })).toMatchObject({ verified: true });
  expect(await check(SLIDES, { n: 4, f: 2, rounds: 1 })).toMatchObject({
    verdict: 'accepted',
    provesBound: false,
    verified: false,
  });
  expect(await check(PROOF, { n: -1 })).toMatchObject({ verdict: 'invalid', verified: false });
});
