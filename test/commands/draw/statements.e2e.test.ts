import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const TWO_CRASHES = readFileSync('examples/slides/two-crashes.chain', 'utf8');
const LEMMAS = ['α_j^i ~ α_{j+1}^i', 'β_{j+1}^i ~ β_j^i'];
const STEP = 'α^i = α_0^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ β_0^i = α^{i+1}';
const file = (...lines: readonly string[]) => `sameview/chain 1\nn=4 f=1\n${lines.join('\n')}\n`;
const PROOF = file(...LEMMAS, STEP, 'α^0 ≈ α^n');

const drawn = (line: string, stdin: string) => sameview(`draw - ${line}`, { stdin });

/** The rows of `--levels` as text. Each has its words, and its steps as the lines of a chain. */
async function rowsOf(stdin: string) {
  const { stdout } = await drawn('--levels --width 500', stdin);
  const rows = stdout.split('\n\n').filter((it) => /^ {2}\S/m.test(it));
  return rows.map((row) => {
    const lines = row.trimEnd().split('\n');
    const steps = lines.filter((it) => /^ {2}.{3} \d{4}/.test(it));
    return { words: lines.filter((it) => !steps.includes(it)).join('\n'), steps };
  });
}

test('the theorem comes first, and then each statement as written, in its order', async () => {
  const headings = (await rowsOf(PROOF)).map(({ words }) => words.replace(/ \(.*/s, ''));
  expect(headings.map((it) => it.replaceAll('∼', '~'))).toEqual([
    'Theorem: α^0 ≈ α^n',
    ...[...LEMMAS, STEP].map((it, i) => `Statement ${i + 1}: ${it}`),
  ]);
});

test('a single step shows its whole run, in the direction of the statement', async () => {
  const [, up, down] = await rowsOf(PROOF);
  const names = (steps: readonly string[]) => steps.map((it) => /# ([^:]*)/.exec(it)![1]).join(' ');
  expect(names(up!.steps)).toBe('α_0^1 α_1^1 α_2^1 α_3^1');
  expect(names(down!.steps)).toBe('β_3^1 β_2^1 β_1^1 β_0^1');
  expect(down!.words).toContain('Shown for j=2…0 and i=1.');
});

test('every row is itself a true chain, with the witnesses that it shows', async () => {
  const rows = await rowsOf(TWO_CRASHES);
  expect(rows).toHaveLength(7);
  for (const { steps } of rows) {
    const stdin = `sameview/chain 3\nn=4 f=2 first=1\n${steps.join('\n')}\n`;
    expect((await sameview('check - --claim similar --allow-gaps', { stdin })).exit, stdin).toBe(0);
  }
});

test('a row has its title and comments, and the definitions come before the rows', async () => {
  const stdin = file(
    'C_k := α^k # nothing fails',
    '# One message at a time.',
    `Lemma 7: ${LEMMAS[0]} # really`,
    `${LEMMAS[1]} for j < n-1`,
    STEP,
  );
  const [theorem, lemma, other] = await rowsOf(stdin);
  expect(theorem!.words).toContain('Theorem: α^0 ≈ α^4');
  expect(lemma!.words).toMatch(/^Lemma 7: .*\nOne message at a time. really\. Shown for/);
  expect(other!.words).toContain('for j < n-1');
  expect((await drawn('--levels', stdin)).stdout).toContain('C_k := α^k (nothing fails)');
});

test('only the ≈ whose lemma is missing is a gap, and the figure is called a sketch', async () => {
  const sketch = file(LEMMAS[0]!, STEP, 'α^0 ≈ α^n');
  const gaps = (await rowsOf(sketch)).flatMap(({ steps }) => steps.filter((it) => /gap/.test(it)));
  expect(gaps).toEqual([expect.stringContaining('β_0^1 = α^2: gap')]);
  const { stdout } = await drawn('--levels --format svg', sketch);
  expect(stdout).toContain('This is a sketch');
  expect(stdout.match(/<rect class="sv-lost"/g)).toHaveLength(1);
});

test('the levels of a sketch open the part that has the author’s labels', async () => {
  const lines = ['0000 # Start', '≈ 0000 p0@1 # Muted', '~ 1000 p0@1 # Flipped', '≈ 1111 # Goal'];
  const { stdout } = await drawn('--levels', file(...lines));
  for (const label of ['Start', 'Muted', 'Flipped', 'Goal']) expect(stdout).toContain(label);
});

test('statements are drawn even if their chain has no link', async () => {
  const lemma = file('A_j := 0000 p0@1:p_0..p_{j-1}', 'A_j ~ A_{j+1}');
  expect((await drawn('--levels', lemma)).stdout).toContain('Statement 1');
});

test('an unfinished file has a result, and no theorem', async () => {
  const { stdout } = await drawn('--levels', file(LEMMAS[0]!, 'α^0 ≈ α_3^0'));
  expect(stdout).toContain('This chain is unfinished');
  expect(stdout).toContain('Result: α^0 ≈ α_3^0');
});

test.each([
  ['--link 7', 'β_1^0 ~p1 β_0^0:'],
  ['--link 8', 'α_0^1 ~p0 α_1^1:'],
  ['--strip alpha^1..alpha_2^1', '  α^1  '],
  ['--strip beta_0^0..alpha_2^1', '  β_0^0  '],
])('the titles of %s are the names in its statement or its option', async (line, words) => {
  expect((await drawn(line, PROOF)).stdout).toContain(words);
});

test.each([
  ["'E_{1,2}^0 p3@2 ~ E_{1,2}^0 p3@2:p1'", 'Only messages to crashed processes change'],
  ["'D_{2,0}^1 ~ E_{2,4}^1'", 'These are two names for the same execution.'],
])('the link %s, whose diagrams look the same, says what differs', async (line, words) => {
  expect((await drawn(`${line} --width 300`, TWO_CRASHES)).stdout).toContain(words);
});

test('a ≈ between two names points to --strip', async () => {
  expect((await drawn("'C_0 ≈ C_1'", TWO_CRASHES)).stderr).toContain('--strip "C_0..C_1"');
});

test('a strip marks the line of each witness, unless that is the question', async () => {
  const bands = async (options: string) => {
    const { stdout } = await sameview(`draw alpha_j^1 -n 4 --no-legend --format tikz ${options}`);
    return [...stdout.matchAll(/\\path\[sv witness box.*?\] \(.*?,(.*?)\)/g)].map((it) => it[1]);
  };
  // The witnesses are p0, p0 and p2.
  const rows = await bands('');
  const [first, last] = [rows[0], rows.at(-1)];
  expect(rows).toEqual([first, first, last]);
  expect(last).not.toBe(first);
  expect(await bands('--blank-witnesses')).toEqual([]);
});

test('a theorem that is written backwards has its own decisions at its ends', async () => {
  const [theorem] = await rowsOf(file(...LEMMAS, STEP, 'α^n ≈ α^0'));
  expect(theorem!.words).toContain('the decision 1 in the first execution and 0 in the last');
});

test('the levels of a labelled sketch have none of the textbook’s names', async () => {
  const sketch = file(
    '0000 # Start',
    '≈ 0000 p0@1 # Muted',
    '~ 1000 p0@1 # Flipped',
    '≈ 1000 # Back',
  );
  const { stdout } = await drawn('--levels', sketch);
  expect(stdout).toContain('# Muted: silence p0 from round 1');
  expect(stdout).not.toMatch(/[αβ]/);
});

test('a link without its second execution is not taken for a file', async () => {
  expect((await drawn("'α^0 ~'", PROOF)).stderr).toContain('expected an execution on each side');
});
