import { describe, expect, test } from 'vitest';
import { instancesIn, outcomeOf } from './outcome.js';

const LOSS = 'n=2 f=2 rounds=3 failures=message-loss\n';
const C = 'C_k := 1^k 0^{n-k}\n';

describe('an execution', () => {
  test.each([
    ['', '1^2 0^{n-2}', '110'],
    ['', '1^0 0^n', '000'],
    ['', '0 1^f 0^r', '010'],
    ['n=10 f=1\n', '1^{10}', '1111111111'],
    ['', 'α^1 p_{n-1}@r', '100 p2@1'],
    ['n=4 f=1\n', '0000 p1@1:p_0..p_2', '0000 p1@1:p0,p2'],
    ['n=4 f=1\n', '0000 p3@1:p_0,…,p_1', '0000 p3@1:p0,p1'],
    ['n=4 f=1\n', '0000 p3@1:p_0,...,p_1', '0000 p3@1:p0,p1'],
    ['n=4 f=1\n', String.raw`0000 p3@1:p_0,\dots,p_1`, '0000 p3@1:p0,p1'],
    ['n=4 f=1\n', '0000 p3@1-p_1..p_{n-1}', '0000 p3@1:p0'],
    ['', '000 p1@1:p_0..p_{0-1}', '000 p1@1'],
    ['', '000 p1@1:p_n..p_{n-1}', '000 p1@1'],
    ['n=3 f=1 first=1\n', '1^1 0^2 p_n@1:p_1..p_0', '100 p3@1'],
    ['n=3 f=1 first=1\n', 'α_2^0', '000 p1@1'],
    [LOSS, '00 p0/2..r', '00 p0/2 p0/3'],
    [LOSS, '00 p0/{r+1}..r', '00'],
    ['n=3 f=1 rounds=2 failures=send-omission\n', '000 p0!1..r', '000 p0!1 p0!2'],
  ])('in %s%s is %s', async (model, pattern, plain) => {
    expect(await outcomeOf(`${model}X := ${pattern}\nX = ${plain}`)).toMatch(/^unfinished/);
  });

  test.each([
    ['n=10 f=1\nX := 1^10\nX ~ X', /line 2: .*(brace|\{10\})/],
    ['α^0 ~ 000 p0@1:p_2..p_0', /this range ends before it starts/],
    ['α^0 ~ 1^{n+1} 0^{0-1}', /negative length/],
    [`${C}C_0 ~ C_0 p3@1`, /execution.process-range on line 3/],
    [`${C}C_0 ~ C_0 p0@2`, /execution.round-range on line 3/],
    [`${C}C_0 ~ C_4`, /no execution C_4 with n=3/],
  ])('is rejected in %j', async (text, error) => {
    expect(await outcomeOf(text)).toMatch(error);
  });
});

describe('a definition', () => {
  test.each([
    ['defines a family', `${C}C_2 = 110`],
    ['reads C1 as C_1', 'C1 := 100\nC_1 = 100'],
    ['tells primes apart', "A := 000\nA' := 010\nA'' := 011\nA' = 010"],
    ['may have a Greek letter', 'γ_k := 1^k 0^{n-k}\nγ_1 = 100'],
    ['may be written with =', 'C_k = 1^k 0^{n-k}\nC_1 = 100'],
    ['may be inside a chain', '000 ~ 000 p0@1:p1 = X ~ 000 p0@1\nX = 000 p0@1:p1'],
    ['may hide α', 'α^i := 0^{n-i} 1^i\nα^1 = 001'],
    ['sees the α that it hides', 'α^i := α^{n-i}\nα^1 = 110'],
    ['may add to a family', 'X_0 := 000\nX_k := 111 for k > 0\nX_0 = 000\nX_2 = 111'],
    ['may follow its use', `C_1 ~ 100\n${C}`],
  ])('%s', async (_, text) => {
    expect(await outcomeOf(text)).toMatch(/^unfinished/);
  });

  test.each([
    [
      'hide an earlier one',
      `${C}C_1 := 010\nC_0 ~ C_0`,
      /line 3: C_1 is already defined on line 2/,
    ],
    ['overlap an earlier one', `C_1 := 010\n${C}C_0 ~ C_0`, /line 3: C_k is already defined/],
    ['redefine a name with =', `${C}C_1 = 010`, /execution.not-equal on line 3/],
    ['hide α with =', 'α^i = 0^{n-i} 1^i', /execution.not-equal on line 2/],
    ['use a later one', 'A := B\nB := 000\nA ~ A', /format.syntax on line 2/],
    ['use itself', 'A_k := A_{k-1}\nA_1 ~ A_1', /format.syntax on line 2/],
    ['have a free variable', 'A_k := α_j^k', /the variable j is not an index of A_k/],
    ['name a process', 'P1 := 000\nP1 ~ P1', /format.syntax on line 2/],
    ['have a sum as an index', 'A_{k+1} := α^k', /expected a name before :=/],
    ['give a member outside its clause', 'A_k := α^k for k < 2\nA_2 ~ A_2', /no execution A_2/],
    ['stand alone', C, /^rejected/],
  ])('cannot %s', async (_, text, error) => {
    expect(await outcomeOf(text)).toMatch(error);
  });
});

describe('a statement', () => {
  test.each([
    ['starts with a sign', 'α^i ~ α_1^i\n~ α_2^i', [3]],
    ['follows a trailing sign', 'α^i ~\nα_1^i ~\nα_2^i', [3]],
    ['repeats the last execution', 'α^i ~ α_1^i\nα_1^i ~ α_2^i', [3]],
    ['spells the last name differently', 'α^i ≈ β_0^i\nα^{i+1} ≈ α^n', [3]],
    ['writes the last name out', 'β_1^i ≈ α_1^0\n000 p0@1:p1 ≈ α^{i+1}', [3]],
    ['spells the last execution differently', 'β^i ≈ 000 p0@1:p1\n000 p0@1-p2 ≈ α^{i+1}', [3]],
    ['is a clause', 'α^i ~ α_1^i\nfor i < 2', [2]],
  ])('continues on a line that %s', async (_, text, counts) => {
    expect(await instancesIn(text)).toEqual(counts);
  });

  test.each([
    ['if joining would lose an instance', 'α_1^i ≈ α^i\nα^i ≈ α_1^{i-1}', [3, 3]],
    ['and a clause covers the lines above', 'α^i ~ α_1^i\nα_1^i ~ α_2^i for i < 2', [2]],
    ['but not those below', 'α^i ~ α_1^i for i < 2\nα_1^i ~ α_2^i', [2, 3]],
    ['nor those above a blank line', 'α^i ~ α_1^i\n\nα_1^i ~ α_2^i for i < 2', [3, 2]],
    ['nor those above a comment', 'α^i ~ α_1^i\n# Next\nα_1^i ~ α_2^i for i < 2', [3, 2]],
    ['nor those above a title', 'α^i ~ α_1^i\nLemma 2: α_1^i ~ α_2^i for i < 2', [3, 2]],
    ['nor one that lacks a value', 'α_1^i ≈ α^i\nα^i ≈ α^0 for i > 1', [3, 2]],
  ])('ends before a line that repeats its last execution, %s', async (_, text, counts) => {
    expect(await instancesIn(text)).toEqual(counts);
  });

  test('ends before any other line, and its clause covers all of it', async () => {
    expect(await instancesIn('α^i ~ α_1^i for i < 2\n~ α_2^i\nβ^i ~ β_1^i')).toEqual([2, 3]);
  });

  test.each([
    ['α^i ~ α_1^i\nα_2^i', /line 3: a single execution is no statement/],
    ['α^0 ~ α_1^0\nβ_1^0 ~ β_2^0', /^rejected format.syntax on line 3/],
    ['α_j^i ~ α_{j+1}^i ~ …', /an ellipsis needs a link/],
  ])('is rejected in %j', async (text, error) => {
    expect(await outcomeOf(text)).toMatch(error);
  });
});

describe('a clause', () => {
  test.each([
    ['', 16],
    ['for all i', 16],
    ['for all i and j', 16],
    ['∀ i, j', 16],
    ['for 0 ≤ i < n', 12],
    ['for 0 <= i <= n-2', 8],
    ['for n > i ≥ 1', 8],
    ['for i = 1, …, n', 12],
    ['for i = 0, 1, ..., n-1', 12],
    ['for i = n-1, n-2, …, 0', 12],
    ['for i = 1, 2, …, j', 6],
    ['for i = 1..2', 8],
    ['for i = 1 to n', 12],
    ['for i = 0, 2', 8],
    ['for i ∈ {1, …, n}', 12],
    ['for i ≠ j', 12],
    ['for i != 0, 1', 8],
    ['for i < j', 6],
    ['for i, j < 2', 4],
    ['for 1 ≤ i, j ≤ 2', 4],
    ['for 0 ≤ i < n, j > 1', 6],
    ['for i = 0, 1, j = 2', 2],
    ['for i = 1 and j ≥ f', 3],
    ['for all i with i + j = n.', 4],
    ['for all i, j with i ≠ j', 12],
    ['for all i, j, i < j', 6],
    ['for all i where j < 2', 8],
    ['for all i, 1 ≤ j', 12],
    ['for all i for j = 0', 4],
    ['for i < 2 for j < 3', 6],
    [String.raw`\quad \forall i \in \{1, \dots, n\}`, 12],
    [String.raw`\text{ for } 0 \le i \lt n`, 12],
  ])('%j leaves %i instances', async (clause, count) => {
    expect(await instancesIn(`α^i ≈ α^j ${clause}`)).toEqual([count]);
  });

  test.each([
    ['for n = 3', /expected a variable/],
    ['for all f', /expected a variable/],
    ['for k < 2', /the variable k does not occur/],
    ['for i = 0, 2, …, n', /steps of one/],
    ['for i = n-1, …, 0', /the list from n-1 to 0 ends before it starts/],
    ['for i ∈ {0, 1', /closing brace/],
    ['for i <', /a variable or a number/],
    ['for i even', /a comparison/],
    ['for i < 0', /no instance with n=3/],
    ['for 0 ≤ i ≤ n', /no execution α_1\^\w with n=3/],
    ['for 0 ≤ i ≤ 9', /no execution α_1\^\w with n=3/],
  ])('%j is an error', async (clause, error) => {
    expect(await outcomeOf(`α^i ~ α_1^i ${clause}`)).toMatch(error);
  });
});

describe('an instance', () => {
  test.each([
    ['a process outside the model', '000 p_k@1 ≈ 000', 3],
    ['a round outside the model', 'n=4 f=2\n0000 p0@k ≈ 0000', 2],
    ['a run of negative length', '1^{k-1} 0^{n-k+1} ≈ 000', 4],
    ['a range of negative length', '000 p0@1:p_2..p_j ≈ 000', 2],
    ['a member outside its family', 'A_k := α^k for k ≠ 1\nA_k ≈ 000', 3],
    ['a witness outside the model', 'α^i ~p_i α^i', 3],
    ['a process that reaches itself', '000 p0@1:p_q ≈ 000', 2],
    ['two crashes of one process', 'n=4 f=2\nA := 0000 p0@1\nA p_q@2 ≈ A', 3],
  ])('does not exist if it has %s', async (_, text, count) => {
    expect(await instancesIn(text)).toEqual([count]);
  });

  test.each([
    ['too many failures', '000 p0@1 p_q@1 ≈ 000', /^rejected execution.too-many/],
    ['a wrong number of inputs', '1^k 0^2 ≈ 000', /^rejected execution.inputs-length/],
    ['a wrong witness', '000 ~p_k 000 p0@1:p1', /^rejected link./],
    ['a constant witness outside the model', 'α^i ~p_n α^i', /^rejected link./],
  ])('with %s is an error', async (_, text, error) => {
    expect(await outcomeOf(text)).toMatch(error);
  });

  test('must exist', async () => {
    expect(await outcomeOf('α_n^i ~ α^i')).toMatch(/this statement has no instance with n=3/);
  });
});
