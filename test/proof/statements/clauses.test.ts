import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, slowTest } from '../../law.js';
import { instancesIn, outcomeOf } from './outcome.js';

/** This is false for k=2, and only for that value. */
const FALSE = 'α^0 ~ α_k^0';

const below = fc.constantFrom(
  'α_k^0',
  'α_k^0 ≈ α_j^0',
  'α_k^0 ≈ α_j^0\nα_j^0 ~ α_{j+1}^0 for k ≤ 1',
  'α_k^0 ≈ α_j^0\nα_j^0\nα_j^0 ~ α_{j+1}^0 for k ≤ 1, j ≤ 1',
  'α_k^0 ~ α_{k+1}^0 for k ≤ 1\nα_{k+1}^0',
  '\\forall k \\le 1\nα_k^0 ~ α_{k+1}^0',
  '\\[ \\forall k \\le 1 \\]\nβ_k^0 ~ β_{k+1}^0',
  'for k ≤ 1\nβ_k^0 ~ β_{k+1}^0',
  'for k ≤ 1\nfor i < 2\nβ_k^i ~ β_{k+1}^i',
);
const apart = fc.constantFrom('\n\n', '\n# Lemma 2\n', '\n\n# Lemma 2\n');

law([fc.constantFrom('', ' for k ≥ 1'), apart, below], { numRuns: draws(100) })(
  'nothing in a later paragraph hides a false instance',
  async (clause, separator, text) => {
    expect(await outcomeOf(FALSE + clause + separator + text)).toMatch(/^rejected link\..* k=2/);
  },
);

test.each([
  `${FALSE}\n\nfor k < 2`,
  `$$\n${FALSE}\n$$\nfor $k < 2$\nβ_k^0 ~ β_{k+1}^0`,
  `${FALSE}\n# Only some.\nfor k < 2\nα_2^i ~ β_2^i`,
  `${FALSE}\n\nfor all k < 2.\nβ_k^0 ~ β_{k+1}^0`,
])('the clause in %j ends the statement above it', async (text) => {
  expect(await outcomeOf(text)).toMatch(/^unfinished/);
});

test('a condition on another line’s variable narrows that line, and joins no lines', async () => {
  const lines = ['α_j^k ≈ α_2^k', 'α_2^k ≈ α^k', 'α^k ≈ α^{k-1}'];
  expect(await instancesIn(`${lines.join('\n')} for j < 2`)).toEqual([6, 3]);
  expect(await instancesIn(`${lines[0]} for j < 2\n${lines[1]}\n${lines[2]}`)).toEqual([6, 3]);
});

test('a condition that relates two lines makes them one statement', async () => {
  expect(await instancesIn('α_j^0 ≈ α^0\nα^0 ≈ α_k^0 for j < k')).toEqual([3]);
});

test('a list down to 0 asks for its second term, even if it starts at a variable', async () => {
  const outcome = await outcomeOf('n=4 f=1\nα_0^i ~ α_{j+1}^i for i = 0, …, n-1, j = i-1, …, 0');
  expect(outcome).toContain('the list from i-1 to 0 ends before it starts');
});

/** The spellings of the numbers from 1 to j in which a reader finds no doubt. */
const LISTS = ['1,2,…,j', '1,…,j', 'j,j-1,…,1', 'j,…,2,1', '1..j,1'];

test.each([...LISTS, 'j,…,1'])('the processes %s are p_1..p_j', async (list) => {
  const processes = list.replace(/j(?:-1)?|\d/g, 'p_{$&}');
  const text = `n=5 f=1 first=1\n0^n p5@1:${processes} = 0^n p5@1:p_1..p_j for 1 ≤ j ≤ 4`;
  expect(await instancesIn(text)).toEqual([4]);
});

test.each(LISTS)('the values %s are those from 1 to j', async (list) => {
  expect(await instancesIn(`n=5 f=1\nα_j^0 ≈ α_k^0 for j = 4, k = ${list}`)).toEqual([4]);
});

test.each([
  ['α_j^0 ~ α_{j+1}^0 for j = 1, …, 3, 2, 0', 4],
  ['α_j^0 ~ α_{j+1}^0 for j = 0..3, 2', 4],
  ['00000 p0@1:p2,p1,…,p4 = 00000 p0@1:p_1..p_{n-1}', 1],
  ['00000 p0@1:p3,…,p2,p1 = 00000 p0@1-p_{n-1}', 1],
])('a redundant term in %s erases no range', async (text, instances) => {
  expect(await instancesIn(`n=5 f=1\nC := 0^n\n${text}`)).toEqual([instances]);
});

test('a name in another font keeps its meaning if that font is defined later', async () => {
  const text = 'C^k := 111\nD := \\mathcal{C}^0\n\\mathcal{C}^k := 111\nD ~ 000';
  expect(await outcomeOf(text)).toMatch(/^rejected link\./);
});

test('a name in another font gets a note, and no made-up members', async () => {
  const stdin = 'n=4 f=1\nC := 0000\n\\mathcal{C} ~ C p0@1-p3\n';
  const { stdout, stderr } = await sameview('check -', { stdin });
  expect(stderr).toContain('𝒞 is only defined in another font');
  expect(stdout).not.toContain('𝒞^');
});

test('a ρ that ends a wrapped line right after the sign is a witness', async () => {
  expect(await outcomeOf('000 ~ρ2\n000 p0@1-p1')).toMatch(/^unfinished/);
});

slowTest('a verdict does not say that an undecided statement holds', async () => {
  const stdin = 'n=7 f=3 rounds=4 failures=general-omission\nα^0 ≈ α^1\nα^i ~ α^i p0!r:p1\n';
  expect((await sameview('check -', { stdin })).stdout).toMatch(
    /^unfinished: no statement was found/,
  );
  expect((await sameview('check - --to α^n', { stdin })).stdout).toContain(
    'no statement was found',
  );
});

test.each([
  ['p_{n-1},…,p_{n-j} = 0^n p0@1-p_{n-j}..p_{n-1} for 0 ≤ j < n', 4],
  ['p_{n-1},…,p_j = 0^n p0@1-p_j..p_{n-1} for 1 ≤ j < n', 3],
  ['p_{j+1},…,p_2 = 0^n p0@1-p_{j+1}..p_2 for 0 ≤ j ≤ 2', 3],
  ['p3,…,p2 = 0^n p0@1-p2,p3', 1],
  ['p_j,…,p_{n-1} = 0^n p0@1-p_j..p_{n-1} for 1 ≤ j ≤ n', 4],
  ['p_j,…,p_3 = 0^n p0@1-p_j..p_3 for 1 ≤ j ≤ n', 4],
])('an ellipsis has the direction that it can have in %s', async (rest, instances) => {
  expect(await instancesIn(`n=4 f=1\nC := 0^n\n0^n p0@1-${rest}`)).toEqual([instances]);
});

test('an equation whose right side does not exist is not taken for a definition', async () => {
  const text = 'A := 000\nA = 111 p0@1-p_1..p_n\nA ~ A p0@1-p1';
  expect(await outcomeOf(text)).toMatch(/^rejected .* on line 3: .*there is no p3/);
});
