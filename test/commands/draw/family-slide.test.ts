import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const FILE = `sameview/chain 1
n=3 f=1
C_k := 1^k 0^{n-k}
A_{k,j} := C_k p_k@1:p_0..p_{j-1}
C_0 ≈ C_n
`;

/** Draws a slide for 4:3. */
async function slideOf(line: string, stdin = FILE): Promise<string> {
  const { exit, stdout } = await sameview(`draw ${line} --format beamer --width 307pt`, { stdin });
  expect(exit).toBe(0);
  return stdout;
}

/** Returns the texts with a role, without TeX's markup. */
function textsOf(source: string, role: string): readonly string[] {
  const pattern = new RegExp(String.raw`\\sameviewtext.*?\}\{(.*)\}% sv ${role}`, 'g');
  return Array.from(source.matchAll(pattern), ([, text = '']) =>
    text.replace(/[${}\\]/g, '').replace(/ +/g, ' '),
  );
}

async function sentencesOf(line: string, stdin = FILE): Promise<string> {
  return textsOf(await slideOf(line, stdin), 'caption').join(' ');
}

test('a family is one frame, in which each overlay adds a member', async () => {
  const slide = await slideOf('alpha_j^1 -n 4');
  const layers = slide.split('\\only<').slice(1);

  expect(slide.match(/\\begin\{frame\}/g)).toHaveLength(1);
  expect(slide).toContain('\\frametitle{The executions $\\alpha_{j}^{1}$');
  expect(layers.map((layer) => [layer.split('|')[0], ...textsOf(layer, 'name')])).toEqual([
    ['1-4', 'alpha_0^1 = alpha^1'],
    ['2-4', 'alpha_1^1'],
    ['3-4', 'alpha_2^1'],
    ['4', 'alpha_3^1'],
  ]);
});

test.each([
  ['alpha^i -n 4', 'the first i inputs are 1, and the rest are 0'],
  ['alpha^i -n 4 --problem commit', 'the first i inputs are commit, and the rest are abort'],
  ['alpha_j^1 -n 4', 'p_1 crashes, and the j highest-numbered other processes miss its message'],
  ['alpha_j^1 -n 4 --first 1', 'but p_2 crashes'],
  ['alpha_j^1 -n 4 -f 2', 'miss its round-1 message'],
  ['alpha_j^1 -n 3 -f 2 -r 1 --failures message-loss', 'but the j highest-numbered other'],
  ['alpha_j^1 -n 3 --process-names c,b,a', 'b crashes, and the last j other processes'],
  ['alpha_1^i -n 4', 'p_i crashes, and the highest-numbered other process misses'],
  ['beta_j^1 -n 4 --value-names no,yes', 'beta_j^1 is alpha_j^1 with input yes for p_1'],
  ['- A_{1,j}', 'Let C_k = 1^k 0^n-k and A_k,j = C_k'],
])('the definition of %s says "%s"', async (line, words) => {
  expect(await sentencesOf(line)).toContain(words);
});

test('a definition does not rest on a name that the file has redefined', async () => {
  const file = 'sameview/chain 1\nn=3 f=1\nα^i := 0^{n-i} 1^i\nα^0 ≈ α^n\n';
  expect(await sentencesOf('- α^i', file)).toContain('Let alpha^i = 0^n-i 1^i');
  expect(await sentencesOf('- α_j^1', file)).toContain('Let alpha_0^1 = 100');
});

test.each([
  ['alpha_j^1 -n 4', 3],
  ['alpha_j^1 -n 4 -f 2', 0],
  ['alpha^i -n 4', 0],
  ['alpha^i -n 3 -r 0', 3],
])('the family %s has %i links between neighbours', async (line, links) => {
  const signs = textsOf(await slideOf(line), 'relation');
  expect(signs.filter((sign) => sign.includes('sim'))).toHaveLength(links);
});

test('only the ends of α^i show what validity requires', async () => {
  const texts = textsOf(await slideOf('alpha^i -n 4'), 'name');
  expect(texts.filter((text) => text.includes('decides'))).toEqual([
    'alpha^0 decides 0 by validity',
    'alpha^4 decides 1 by validity',
  ]);
});

test('a large family keeps its first and last members around an ellipsis', async () => {
  const slide = await slideOf('alpha_j^1 -n 7');
  const signs = textsOf(slide, 'relation').filter((sign) => /sim|dots/.test(sign));

  expect(textsOf(slide, 'name').join(', ')).toBe(
    'alpha_0^1 = alpha^1, alpha_1^1, alpha_5^1, alpha_6^1',
  );
  expect(signs.map((sign) => (sign.includes('sim') ? '~' : '…'))).toEqual(['~', '…', '~']);
});

test.each(['alpha^i', 'alpha_j^1'])('with --no-text, %s has no English words', async (family) => {
  const slide = await slideOf(`${family} -n 4 --no-text`);
  expect(slide).toContain('\\frametitle{}');
  expect(textsOf(slide, '(?:caption|note)')).toEqual([]);
  expect(slide).not.toContain('decides');
});

test('a question about a family, and a strip, show the links one by one', async () => {
  expect(await slideOf('alpha_j^1 -n 4 --blank-witnesses')).toContain('Link 3');
  expect(await slideOf('-n 4 -f 1 --strip alpha^1..alpha_3^1')).toMatch(/Link \d/);
});
