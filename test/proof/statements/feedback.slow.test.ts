import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const OWN = `n=4 f=1 first=1
C_k := 1^k 0^{n-k}
A_{k,j} := C_{k-1} p_k@1:p_1..p_j
B_{k,j} := C_k p_k@1:p_1..p_j
A_{k,j} ~ A_{k,j+1}
B_{k,j} ~ B_{k,j+1}
C_{k-1} ~ A_{k,n} ≈ A_{k,0} ~ B_{k,0} ≈ B_{k,n} ~ C_k`;

const check = (options: string, stdin: string) => sameview(`check - ${options}`, { stdin });

async function wordsOf(options: string, stdin: string): Promise<string> {
  const { stdout, stderr } = await check(options, stdin);
  return (stdout + stderr).replace(/\s+/g, ' ');
}

describe('the reading of a statement', () => {
  test('gives its values with --why, and says why others are skipped', async () => {
    const words = await wordsOf('--why', OWN);
    expect(words).toContain('line 5 has 16 instances, with k = 1…4, j = 0…3.');
    expect(words).toMatch(/k=1, j=4 is skipped, because A_\{1,5\} does not exist \(there is no p5/);
  });

  test('is in the JSON, also for a rejected file', async () => {
    const { stdout } = await check('-n 3 -f 1 --json', 'α^i ~ α^{i+1} for i ≠ 1');
    const { verdict, statements } = JSON.parse(stdout);
    expect(verdict).toBe('rejected');
    expect(statements).toMatchObject([{ line: 1, instances: 2, values: { i: [0, 2] } }]);
    const hole = { values: { i: 1 }, reason: 'the clause excludes it' };
    expect(statements[0].skipped).toContainEqual(hole);
  });

  test.each([
    ['-n 3 -f 1', 'A_k := 000\nA_k ~ A_k', 'so only those up to 4 were checked'],
    ['-n 4 -f 2', 'X^r := 0000 p0@r\nX^r ~ X^r', 'r is the number of rounds'],
  ])('with %s, %j gets a note', async (options, text, note) => {
    expect(await wordsOf(options, text)).toContain(note);
  });

  test('needs no note on r with one round', async () => {
    const words = await wordsOf('-n 4 -f 1', 'X^r := 0000 p0@r\nX^r ~ X^r');
    expect(words).toMatch(/^unfinished/);
    expect(words).not.toContain('number of');
  });
});

test('true lemmas that form no chain are reported as statements that hold', async () => {
  const words = await wordsOf('', OWN.replace(/\nC_\{k-1\}.*/, ''));
  expect(words).toMatch(/^unfinished: every statement holds/);
});

test('the missing link has the indices of the lemma that would give it', async () => {
  const words = await wordsOf('', OWN.replace(' ~ B_{k,0}', '\nB_{k,0}'));
  expect(words).toContain('no statement gives A_{1,0} ~ B_{1,0}');
});

test.each([
  ['own names', OWN],
  ['two crashes', readFileSync('examples/slides/two-crashes.chain', 'utf8')],
])('without any one statement of the proof with %s, check names a link of it', async (_, proof) => {
  const lines = proof.split('\n');
  const statements = lines.filter((it) => /^[^#]*~/.test(it));
  for (const deleted of statements) {
    const rest = lines.filter((it) => it !== deleted).join('\n');
    const words = await wordsOf('', rest);
    const [, from, to] =
      /no statements? gives? (.+?) [~≈] (.+?)(?:, which|\.)(?: |$)/.exec(words) ?? [];
    // With only the links of the deleted line, nothing else can establish the ellipsis.
    const links = deleted.split(' ≈ ').filter((it) => it.includes('~'));
    const own = [...lines.filter((it) => !statements.includes(it)), ...links];
    const { stdout } = await check('', [...own, `${from} ~ … ~ ${to}`].join('\n\n'));
    expect(stdout, `${deleted}: ${words}`).toMatch(/^unfinished: every statement holds/);
  }
});

test('a variable without an upper bound reaches past the numbers in the definitions', async () => {
  const text = 'n=3 f=1\nA_k := 000 for k < 9\nA_k := 111 for k ≥ 9\nA_k ~ A_{k+1}\n';
  const { exit, stdout, stderr } = await check('', text);
  expect(exit).toBe(1);
  expect(stdout + stderr).toContain('k=8');
});
