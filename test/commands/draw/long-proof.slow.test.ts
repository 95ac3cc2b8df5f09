import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder } from '../../folder.js';

const folder = sharedFolder();
const draw = (line: string, stdin = '') => sameview(`draw ${line}`, { stdin });
const generated = async (line: string) => (await sameview(`generate ${line}`)).stdout;

/** The rows of a figure in text, without the names of lemmas. */
async function rowsOf(line: string, stdin = '') {
  const { stdout } = await draw(`${line} --width 200`, stdin);
  return stdout.slice(stdout.indexOf('Step 1.')).replace(/ \(lemma \w+\)/g, '');
}

test.each([
  ['-n 4 -f 2', true],
  ['-n 5 -f 3', true],
  ['-n 7 -f 1', true],
  ['-n 4 -f 2 --failures send-omission', false],
  ['-n 5 -f 3 --failures one-per-round', false],
  ['-n 3 -f 2 --failures message-loss', false],
])('the proof for %s has the same rows wherever it comes from', async (size, hasLemmas) => {
  const rows = await rowsOf(size);
  expect(rows).toMatch(/^Step 1.*repeat for.*Contradiction/s);
  const saved = await generated(size);
  expect(await rowsOf('-', saved)).toBe(rows);
  expect(await rowsOf('-', saved.replace(/#.*/g, ''))).toBe(rows);
  if (hasLemmas) expect(await rowsOf('-', await generated(`${size} --format proof`))).toBe(rows);
});

test('only the textbook’s method gets its induction, and each lemma is named', async () => {
  const byHand = (await draw('examples/lemmas/by-hand.proof -n 4 -f 2')).stdout;
  expect(byHand).toMatch(/Step 1.*\(lemma quiet_at_last\).*Step 2.*\(lemma quiet\).*By induction/s);
  expect(await rowsOf('examples/lemmas/shorter.proof -n 4 -f 2')).not.toMatch(/induction|f\+2/);
});

test('a lemma’s calls are enough to check a repetition in a very long proof', async () => {
  expect(await rowsOf('examples/lemmas/shorter.proof -n 8 -f 6')).toMatch(
    /undo steps 1–6.*repeat for the other/,
  );
});

test('a long proof that undoes its lemma by another method is not said to undo it', async () => {
  const lemmas = readFileSync('examples/lemmas/by-hand.proof', 'utf8').replace(
    /undo quiet\(p\) from round 1/,
    'undo silence(p) from round 1',
  );
  const other = /lemma silence.*(?=theorem:)/s.exec(
    readFileSync('examples/lemmas/shorter.proof', 'utf8'),
  )![0];
  const rows = await rowsOf('- -n 6 -f 4', lemmas.replace('theorem:', `${other}theorem:`));
  expect(rows).toMatch(/Step 8\. Restore p5 from round 1/);
  expect(rows).not.toContain('undo steps 1–4');
});

test('a lemma about two processes has a row of its own', async () => {
  const lemmas = readFileSync('examples/lemmas/by-hand.proof', 'utf8').split('theorem:')[0];
  const rest = `lemma tell_only(p, c) from round k:
  from: nobody fails
  to: p reaches c in round k and c is silent from round k+1
  quiet(p) from round k+1
  for each other q, lowest first:
    quiet(q) from round k+1
    remove p→q in round k
    undo quiet(q) from round k+1
  quiet(c) from round k+1
theorem:
  for each other p, lowest first:
    let c be the lowest other
    tell_only(p, c) from round 1
    p proposes 1
    undo tell_only(p, c) from round 1
`;
  expect((await draw('- -n 6 -f 4 --width 200', lemmas + rest)).stdout).toMatch(
    /Lose p0→p2…p5 in round 1, and silence p1 from round 2 \(lemma tell_only\).*undo steps 1–4/s,
  );
});

test.each([
  '',
  'examples/lemmas/by-hand.proof',
  'examples/lemmas/shorter.proof',
  'test/compat/files/textbook.proof',
])('the figure of "%s" for two crashes fits a float with a caption', async (file) => {
  const { stdout, stderr } = await draw(`${file} -n 4 -f 2 --format tikz`);
  expect(0.75 * Number(/useasboundingbox.*,(.*)\)/.exec(stdout)![1])).toBeLessThan(525.1);
  expect(stderr).toMatch(/^note: .*folds.*--strip 0\.\.\d+\n$/);
});

test.each(['-n 4 -f 2 --width 8cm', '-n 5 -f 3', '-n 6 -f 4'])(
  '%s is too tall, and names a way out',
  async (line) => {
    expect((await draw(`${line} --format tikz`)).stderr).toContain('--outline');
  },
);

test('one statement gets the plan, with its author’s names and their definitions', async () => {
  const file = `sameview/chain 1
n=7 f=1
A_{i,j} := α_j^i # before the change
B_{i,j} := β_j^i
A_{i,0} ~ … ~ A_{i,n-1} ~ B_{i,n-1} ~ … ~ B_{i,0}
`;
  expect((await draw('-', file)).stdout).toMatch(
    /A_\{i,j\} := .*before the change.*Step 2.*A_\{0,6\} +~p1 +B_\{0,6\}/s,
  );
});

test('several statements get the rows of --levels', async () => {
  const file = 'examples/slides/two-crashes.chain';
  expect((await draw(file)).stdout).toBe((await draw(`${file} --levels`)).stdout);
});

const SAVED = (await generated('-n 4 -f 2')).replace(/ *#.*/g, '').replace(/\n+/g, '\n');
const WRONG = SAVED.replace(/.* 1000 p1@2:p0\n/, '');

test('a wrong chain gets its first wrong link, with its neighbours', async () => {
  const { stdout, stderr } = await draw('-', WRONG);
  expect(stdout).toMatch(/α\^1 +~p0 +γ_38 +≁p2 +γ_39 +~p0 +γ_40\n.*γ_38 decides 0/s);
  expect(stderr).toContain('shows only link 39 and its neighbours');
});

test('an unfinished chain keeps its table, and an irregular one its outline', async () => {
  expect((await draw('-', SAVED.split('\n').slice(0, 80).join('\n'))).stdout).toContain('γ_70');
  expect((await draw('-n 5 -f 3 --strategy short')).stderr).toContain('drawn as an outline');
});

test('blanks apply to the plan if it has their executions', async () => {
  const options = '--blank-executions 2,alpha_1^0 --blank-witnesses';
  expect((await draw(`- ${options}`, SAVED)).stdout).toBe(
    (await draw(`-n 4 -f 2 ${options}`)).stdout,
  );
});

test.each([
  ['--no-marks', SAVED],
  ['--no-marks', WRONG],
  ['--blank-executions 2,70', SAVED],
  ['--blank-executions 70', WRONG],
])(
  'with %s, a file keeps its table, and the note gives the key’s command (%#)',
  async (options, stdin) => {
    const { stdout, stderr } = await draw(`- ${options} --width 200`, stdin);
    const key = await sameview(/ {2}sameview (.*)/.exec(stderr)![1]!, { stdin });
    expect(key.stdout).toContain('╞');
    const titlesOf = (text: string) => text.match(/(?<= {2})(γ_\d+|[A-Z]+)(?= +[~≁]|$)/gm);
    expect(titlesOf(key.stdout)).toEqual(titlesOf(stdout));
    expect(titlesOf(stdout)).toContain(options === '--no-marks' ? 'γ_70' : 'BS');
  },
);

test('the key’s command keeps the question’s format, and writes another file', async () => {
  const { stderr } = await draw(`- --no-marks -o '${folder}/v1.2.tex'`, SAVED);
  await sameview(/ {2}sameview (.*)/.exec(stderr)![1]!, { stdin: SAVED });
  expect(readFileSync(`${folder}/v1.2-key.tex`, 'utf8')).toContain('tikzpicture');
});

test('the note does not suggest a whole strip in a format that may not hold it', async () => {
  const { stderr } = await draw('-n 5 -f 3 --format beamer');
  expect(stderr).toContain('write an SVG file with --strip 0..1805');
});

test('the plan in Mermaid ends in the contradiction', async () => {
  expect((await draw('-n 4 -f 2 --format mermaid')).stdout).toMatch(/Contradiction.*\n$/);
});

test('an outline titles a detour by the change that lasts', async () => {
  const { stdout } = await draw('examples/lemmas/shorter.proof -n 4 -f 2 --outline');
  expect(stdout).toMatch(/lose p0→p3 in round 1 +3\n.*lose p3→p1 in round 2 +1\n/);
});
