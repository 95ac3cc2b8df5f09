import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { instancesIn, outcomeOf } from './outcome.js';

const tex = String.raw;

/** A finished proof in which one family has this name. */
const proofWith = (name: string) => `${name}_{k,j} := α_j^k
${name}_{k,j} ~ ${name}_{k,j+1}
${name}_{k,n-1} ~ β_{n-1}^k
β_j^k ~ β_{j+1}^k`;

describe('a name', () => {
  const greek = [...'γδεζηθικλμνξπρστυφχψωΓΔΘΛΞΠΣΦΨΩ'];
  const commands = ['rho', 'varrho', 'varepsilon', 'Sigma', 'hat C', 'tilde{C}', 'mathsf{C}'];

  test.each([...greek, ...commands.map((it) => `\\${it}`), tex`\mathcal{E}`, 'Ĉ'])(
    'may be %s',
    async (name) => {
      expect(await outcomeOf(proofWith(name))).toBe('proof from 000 to 111');
    },
  );

  test.each([tex`\hat C`, tex`\bar{C}`, tex`\mathcal C`])('%s differs from C', async (name) => {
    expect(await outcomeOf(`C := 000\n${name} := 111\nC = ${name}`)).toMatch(/not-equal/);
  });

  test.each([tex`\mathsf{C}`, tex`\mathbf C`])('%s is C', async (name) => {
    expect(await outcomeOf(`C := 000\n${name} := 111\nC ~ C`)).toMatch(/already defined/);
  });

  test('leaves ρ a look-alike of p in failures and witnesses', async () => {
    expect(await outcomeOf('000 ~ρ1 000 ρ0@1:ρ1')).toBe('unfinished from 000 to 000 p0@1-p2');
  });
});

test.each([
  ['A_i ≝ α^i\nA_i ~ A_i', 4],
  ['A_i \\stackrel{\\text{def}}{=} α^i\nA_i ~ A_i', 4],
  ['A_i \\triangleq α^i\nA_i ~ A_i', 4],
  ['α^i ~~ α^{i+1}', 3],
  [tex`000 p0@1:\left\{p_1,\dots,p_j\right\} \approx 000`, 3],
  [tex`\forall i < 2: \alpha^i \sim \alpha_1^i`, 2],
  ['Lemma 1: α^i ~ α_1^i', 3],
  ['Claim 2 (one message). For 1 ≤ i < n, α^i ~ α_1^i', 2],
  [tex`\alpha^i \sim \alpha_1^i \qquad (0 \le i < 2)`, 2],
  ['α^i ~ α_1^i, i = 1, …, n-1', 2],
  ['α^i ~ α_1^i where i ≠ 0', 2],
  ['n=4 t=2 r=1\nα^i p_t@r ≈ α^i', 5],
])('%j has %i instances', async (text, count) => {
  expect(await instancesIn(text)).toEqual([count]);
});

test.each([
  [tex`\vec{C}_k := α^k`, /unknown LaTeX command \\vec/],
  [tex`α^i \equiv α_0^i`, /unknown LaTeX command \\equiv/],
  ['α^i ⇝ α_1^i', /⇝ \(U\+21DD\) is not a sign/],
  ['Ж_k := α^k', /Ж is a Cyrillic letter/],
  ['α^i ~ α_1^i\nHence α^0 ≈ α^n', /"Hence" is not part of the notation/],
  ['X_v := v^n\nX_0 ≈ X_1', /an input cannot be a variable/],
  ['X_v := v v v p0@1\nX_0 ≈ X_1', /an input cannot be a variable/],
  ['α^i ~ α_1^i, β^i ~ β_1^i', /a second statement/],
  ['n=3 f=1 first=1\nA_j := 000 p3@1:p_0..p_j\nA_j ~ A_j', /no p_0, .* numbered from 1/],
])('%j is rejected with its cause', async (text, cause) => {
  expect(await outcomeOf(text)).toMatch(cause);
});

describe('a proof with lemmas', () => {
  const body = 'theorem:\n  for each other i, lowest first:\n    i proposes 1';
  const expanded = (model: string) =>
    sameview('expand -', { stdin: `sameview/proof 1\n${model}\n${body}` });

  test('takes the model line of a chain, and numbers its output from first', async () => {
    const { stdout } = await expanded('n=2 t=0 first=1');
    expect(stdout).toMatch(/n=2 f=0 rounds=0 first=1.*~p2 10.*~p1 11/s);
  });

  test('refuses a model that it cannot be about', async () => {
    const { exit, stderr } = await expanded('n=2 f=0 failures=message-loss');
    expect([exit, stderr]).toEqual([2, expect.stringContaining('does not support failures=')]);
  });
});

test('figures set accented and calligraphic names as mathematics', async () => {
  const stdin = 'n=3 f=1\n\\bar\\rho_j := α_j^0\n\\mathcal E_j := β_j^0\nρ̄_2 ~ ℰ_2';
  const { stdout } = await sameview('draw - --format tikz', { stdin });
  expect(stdout).toContain(tex`$\bar{\rho}_{2}$`);
  expect(stdout).toContain(tex`$\mathcal{E}_{2}$`);
});

/** This is false for j=2, and only for that value. */
const FALSE = 'α_j^i ~ α_0^i';

test.each([
  `${FALSE}\nFor all j < 2,\nβ_j^i ~ β_{j+1}^i`,
  `${FALSE}\n\nfor j < 2,\nβ_j^i ~ β_{j+1}^i`,
  `${FALSE}\nLemma 2: for j < 2\nβ_j^i ~ β_{j+1}^i`,
  `${FALSE}\n\\textbf{Lemma 2:} α_0^i ~ α_j^i for j < 2`,
  `${FALSE}\n- Lemma 2: α_0^i ~ α_j^i for j < 2`,
  `${FALSE} for j = n-1, …, 1, 0`,
  'α_0^i ~p_i … ~ α_{n-1}^i',
  'α_0^0 ~ … ~p1 α_2^0',
  'α_0^0 ~p2 … ~ α_1^0',
])('the false link in %j is found', async (text) => {
  expect(await outcomeOf(text)).toMatch(/^rejected link\./);
});

test.each([
  `${FALSE}\nfor j < 2`,
  `For j < 2,\n${FALSE}`,
  '000 p0@1-p2,p1,…,p1 = 000 p0@1',
  '000 p0@1-p_{n-1},p_{n-2},…,p_{n-j} = α_j^0 for j > 0',
  '\\mathcal{C}_k := α_k^0\nC_k ~ C_{k+1}',
  '\\mathbf{\\hat{C}}_k := α_k^0\nĈ_0 ~ Ĉ_1',
  '000\n\\sim_{ρ_1} \\texttt{000 ρ0@1-ρ2}',
])('%j holds', async (text) => {
  expect(await outcomeOf(text)).toMatch(/^unfinished/);
});

test('the witnesses next to an ellipsis are those of its first and last link', async () => {
  const options = { requirements: { witnesses: true }, gaps: 'reject' } as const;
  expect(await outcomeOf('α_0^0 ~p1 … ~p2 α_2^0', options)).toMatch(/^unfinished/);
});

test('a name with far too many processes gets the limit', async () => {
  expect((await sameview('view α_1^0 -n 1000000')).stderr).toContain('the limit is 1000');
});
