import { expect, test } from 'vitest';
import { missingAccents, missingCharacters, tex } from '../../../src/draw/render/tex.js';
import { NAME_LETTER } from '../../../src/model/notation/letters.js';
import { SUBSCRIPTS, SUPERSCRIPTS } from '../../../src/model/notation/math-alphabets.js';
import { CLAUSE_SPELLINGS, SPELLINGS } from '../../../src/model/notation/signs.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const spelled = (table: Readonly<Record<string, readonly string[]>>): readonly string[] =>
  Object.entries(table).flat(2);

test('every character of a sign, a name or an index in the notation is typeset', () => {
  const isRead = new RegExp(`^(?:${NAME_LETTER}|[${SUBSCRIPTS}${SUPERSCRIPTS}])$`, 'u');
  const codes = [...Array(0x2200).keys(), ...Array.from({ length: 0x400 }, (_, i) => 0x1d400 + i)];
  const letters = codes
    .map((it) => String.fromCodePoint(it))
    .filter((it) => isRead.test(it) && /\p{Assigned}/u.test(it));
  expect(letters.length).toBeGreaterThan(300);
  const all = [...spelled(SPELLINGS), ...spelled(CLAUSE_SPELLINGS), ...letters];
  const labels = [...all, ...letters.map((it) => `${it}_1`)];
  expect(labels.filter((it) => /U\+|undefined/.test(tex(it)))).toEqual([]);
});

slowTest('no visible character vanishes', () => {
  const characters = Array.from({ length: 0x3000 }, (_, code) => String.fromCodePoint(code));
  const visible = characters.filter((it) => /[\p{L}\p{N}\p{P}\p{S}]/u.test(it));
  expect(visible.length).toBeGreaterThan(9000);
  expect(visible.filter((it) => tex(it).trim() === '')).toEqual([]);
});

/** For each sign, a statement or definition with a place for its spelling. */
const STATEMENTS: Record<keyof typeof SPELLINGS | keyof typeof CLAUSE_SPELLINGS, string> = {
  '~': 'α_j^i ? α_{j+1}^i',
  '≈': 'α_0^i ? α_2^i',
  ':=': 'C_k ? α^k',
  '…': 'α_j^i ~ α_{j+1}^i for j = 0, ? , 1',
  for: 'α_j^i ~ α_{j+1}^i ? i, j',
  '≤': 'α_j^i ~ α_{j+1}^i for j ? 1',
  '≥': 'α_j^i ~ α_{j+1}^i for j ? 0',
  '≠': 'α_j^i ~ α_{j+1}^i for j ? 2',
  '<': 'α_j^i ~ α_{j+1}^i for j ? 2',
  '>': 'α_j^i ~ α_{j+1}^i for 2 ? j',
  '=': 'α_j^i ~ α_{j+1}^i for j ? \\{0, 1\\}',
};

const PROOF = ['α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j+1}^i'];

slowTest.each(Object.entries({ ...SPELLINGS, ...CLAUSE_SPELLINGS }))(
  'a statement is typeset with each spelling of %s',
  async (sign, spellings) => {
    const lines = spellings.map((it) => STATEMENTS[sign as '~'].replace('?', it));
    const unique = lines.map((it, i) => it.replace('C_k', `${'ABCDEFGHIJKLM'[i]}_k`));
    const stdin = ['sameview/chain 1', 'n=3 f=1', ...PROOF, ...unique, ''].join('\n\n');
    const { exit, stdout } = await sameview('draw - --levels --format tikz', { stdin });
    expect(exit).toBe(0);
    const texts = stdout.match(/^\\node.*/gm)!;
    const untypeset = /U\+|textbackslash|(?<![\\a-z])(?:forall|approx|tilde|dots|eq)\b|(?:!|\{\})=/;
    expect(texts.filter((it) => untypeset.test(it))).toEqual([]);
  },
);

test.each([
  ['∀x ⇒ ∃y', '$\\forall$x $\\Rightarrow$ $\\exists$y'],
  ['$S \\subseteq T$', '$S$ $\\subseteq$ $T$'],
  ['2ⁿ 1½', `2\${}^{n}$ 1$\\frac{1}{2}$`],
  ['∉ ⊈ ≮', '$\\notin$ $\\not\\subseteq$ $\\not<$'],
])('%s keeps its meaning in TeX', (label, expected) => {
  expect(tex(label)).toBe(expected);
});

test('a label that spells out a code point lacks no character', () => {
  expect(missingCharacters(tex('\\texttt{U+6F22}'))).toEqual([]);
});

test.each(['tikz', 'beamer'])(
  'as %s, a note names the characters that are left',
  async (format) => {
    const noteFor = async (title: string) =>
      (await sameview(['draw', '000', '--format', format, '--title', title])).stderr;
    expect(await noteFor('漢 ⇒ 字 漢')).toContain('cannot typeset 漢 (U+6F22) and 字 (U+5B57) in');
    expect(await noteFor('a ⇒ b')).toBe('');
  },
);

test('an accent is either typeset or reported', () => {
  const accented = Array.from({ length: 0x2000 }, (_, code) => String.fromCodePoint(code)).filter(
    (it) => /^\p{L}\p{M}+$/u.test(it.normalize('NFD')),
  );
  expect(accented.length).toBeGreaterThan(700);
  const silent = [...accented, 'q\u0301'].filter((letter) => {
    const source = tex(`x${letter}`);
    const kept = source.normalize('NFD').match(/\p{M}|\\(?:acute|grave|ddot|hat|bar|tilde)/gu);
    const isReported = [...missingAccents(source), ...missingCharacters(source)].length > 0;
    return !isReported && kept?.length !== letter.normalize('NFD').length - 1;
  });
  expect(silent).toEqual([]);
});

test.each([
  ['Μία εκτέλεση', /^$/],
  ['Wałęsa', /cannot typeset ę \(U\+0119\) in LaTeX, so the figure leaves out an accent/],
])('the title %s gets a note only if it loses an accent', async (title, note) => {
  expect((await sameview(['draw', '000', '--format', 'tikz', '--title', title])).stderr).toMatch(
    note,
  );
});

test('a figure for \\columnwidth suggests a width at which it is legible', async () => {
  const notesFor = async (width: string) =>
    (await sameview(['draw', 'α_j^1', '-n', '4', '--format', 'tikz', '--width', width])).stderr;
  const [, width] = /below 7 pt.*--width (\d+pt)/s.exec(await notesFor('\\columnwidth'))!;
  expect(await notesFor(width!)).toBe('');
});
