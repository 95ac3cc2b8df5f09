import { parseXml, XmlElement, XmlText } from '@rgrove/parse-xml';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOutPicture } from '../../src/draw/layout/lay-out-picture.js';
import { labelParts, plainLabel } from '../../src/draw/model/label-parts.js';
import { single } from '../../src/draw/model/picture.js';
import { ASCII } from '../../src/draw/render/glyphs.js';
import { mermaid } from '../../src/draw/render/mermaid.js';
import { svg } from '../../src/draw/render/svg.js';
import { tex } from '../../src/draw/render/tex.js';
import { text } from '../../src/draw/render/text.js';
import { unicodeText } from '../any-text.js';
import { draws, law, slowLaw } from '../law.js';

import { HOSTILE, run } from './examples.js';

const TEX_FRAGMENTS = String.raw`$ C 1 ' _ ^ { } , % < \ _{i,1} ^{p_1} \alpha \hat \sim \input`;

const nearlyTex = fc
  .tuple(fc.array(fc.constantFrom(' ', ...TEX_FRAGMENTS.split(' '))), fc.constantFrom('', '$'))
  .map(([fragments, delimiter]) => delimiter + fragments.join('') + delimiter);

/** Names that try to break out of a format. */
const anyName = fc.oneof(
  unicodeText(),
  nearlyTex,
  fc
    .array(
      fc.constantFrom(
        ...HOSTILE.split(' '),
        ...['p', 'α', '_{', '^{', '_i', 'n-1}'],
        '</text>',
        '<!--',
        ']]>',
        '\u2028',
        '\r\n',
        '\ud800',
        '%%{',
        '```',
        ' ',
      ),
    )
    .map((parts) => parts.join('')),
);

/** The commands that a name in TeX may contain: they all help to set one character. */
const HARMLESS = new Set(
  (
    'textbackslash textasciicircum textasciitilde textless textgreater textbar texttt mathdollar ' +
    'dots cdots to sim not approx cdot times ll gg circ pm le ge ne ' +
    'acute grave ddot iffalse fi ' +
    'in bot langle rangle hat tilde bar mathcal emptyset ' +
    'lfloor rfloor lceil rceil vdots forall exists neg wedge vee top vdash models ' +
    'leftarrow leftrightarrow mapsto uparrow downarrow Rightarrow Leftarrow Leftrightarrow ' +
    'longrightarrow Longrightarrow Longleftarrow Longleftrightarrow ' +
    'notin ni subset subseteq supset supseteq cup cap setminus ' +
    'equiv simeq cong prec succ preceq succeq mid parallel ' +
    'sum prod surd div ast bullet oplus otimes diamondsuit partial nabla infty ell ' +
    'triangleright triangle mathrel stackrel mathrm mathbf prime frac ' +
    'alpha beta gamma delta epsilon zeta eta theta iota ' +
    'kappa lambda mu nu xi pi rho varsigma sigma tau upsilon phi chi psi omega ' +
    'Gamma Delta Theta Lambda Xi Pi Sigma Upsilon Phi Psi Omega'
  ).split(' '),
);

const named = (name: string) => single({ run: run('000', 1), name });

function elements(element: XmlElement): readonly XmlElement[] {
  return [
    element,
    ...element.children.flatMap((child) => (child instanceof XmlElement ? elements(child) : [])),
  ];
}

law([anyName], { numRuns: draws(100) })(
  'a user-supplied name appears as text in an SVG, and cannot inject an element',
  (name) => {
    const root = parseXml(svg(layOutPicture(named(name)))).root!;
    const all = elements(root);
    const title = all.find((element) => element.name === 'title')!;
    expect(title.text).toBe(plainLabel(name));
    expect(title.children.every((child) => child instanceof XmlText)).toBe(true);
    const known = /^(svg|title|desc|style|defs|g|use|rect|path|circle|text|tspan)$/;
    expect(all.filter((element) => !known.test(element.name))).toEqual([]);
    const drawn = all
      .filter((element) => element.attributes['class'] === 'sv-name')
      .map((element) => element.text);
    const parts = labelParts(name).map((part) =>
      part.kind === 'plain' ? part.text : part.base + part.below + part.above,
    );
    // Arial lacks three signs, which are drawn with others.
    const signs = { ' ': '', '∼': '~', '≁': '~/', '⋯': '…' };
    const expected = parts.join('').replace(/[ ∼≁⋯]/g, (it) => signs[it as keyof typeof signs]);
    expect(drawn.join(' ').replaceAll(' ', '')).toBe(expected);
  },
);

slowLaw([anyName])('in TeX, a name has balanced braces and runs no command', (name) => {
  const output = tex(name);
  expect(output).toMatch(/^[ -~¡¿À-țẞ‘’“”]*$/u);
  const commands = output.match(/\\[a-zA-Z]+/g) ?? [];
  expect(commands.filter((command) => !HARMLESS.has(command.slice(1)))).toEqual([]);
  const unescaped = output.replace(/\\./g, '');
  expect(unescaped).not.toMatch(/[%#&]|\^\^/);
  expect(unescaped.replace(/\$[^$]+\$/g, '')).not.toMatch(/[$_^]/);
  let depth = 0;
  for (const token of output.match(/\\.|[{}]/gsu) ?? []) {
    depth += token === '{' ? 1 : token === '}' ? -1 : 0;
    expect(depth).toBeGreaterThanOrEqual(0);
  }
  expect(depth).toBe(0);
});

slowLaw([anyName])(
  'in Mermaid, a name does not end a line, a statement, a comment or a code fence',
  (name) => {
    const lines = mermaid(named(name)).split('\n');
    expect(lines.length).toBe(
      mermaid(named('x')).split('\n').length - (plainLabel(name).trim() === '' ? 1 : 0),
    );
    const after = (start: string) => lines.find((it) => it.startsWith(start))?.slice(start.length);
    const title = after('  accTitle: ')!;
    const shown = plainLabel(name).trim();
    expect(title).not.toMatch(/[#`<>%&]/);
    expect(title.normalize('NFKD')).toBe((shown || 'Diagram').normalize('NFKD'));
    if (shown === '') return;
    const note = after('  Note over p0,p2:')!.replace(/^(?:wrap:)? /, '');
    expect(note.replace(/#\d+;/g, '')).not.toMatch(/[;#`"'<>%&{}[\]|\\:]/);
    const read = note.replace(/#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
    expect(read).toBe(shown);
  },
);

law([anyName], { numRuns: draws(100) })(
  'in a terminal, a name does not move the cursor or reorder the text',
  (name) => {
    expect(text(named(name))).not.toMatch(
      /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/,
    );
    expect(text(named(name), { ascii: true })).toMatch(/^[\n -~]*$/);
  },
);

test('textbook names such as α_1^0 and p2 are typeset as mathematics', () => {
  expect(labelParts('α_1^0 ~p2 β^12')).toEqual([
    { kind: 'symbol', base: 'α', below: '1', above: '0' },
    { kind: 'plain', text: ' ' },
    { kind: 'symbol', base: '∼', below: 'p2', above: '' },
    { kind: 'plain', text: ' ' },
    { kind: 'symbol', base: 'β', below: '', above: '12' },
  ]);
  expect(tex('α_1^0 ~p2 β^12')).toBe('$\\alpha_{1}^{0}$ $\\sim_{p_{2}}$ $\\beta^{12}$');
  expect(tex('silence p2 from round 1 · lose p2→p5 in round 1')).toBe(
    'silence $p_{2}$ from round 1 $\\cdot$ lose $p_{2}$$\\to$$p_{5}$ in round 1',
  );
});

test('TeX output keeps accented text, and replaces only characters that common fonts lack', () => {
  expect(tex('p0’s message to Jörg, “Łukasz” and Şükrü')).toBe(
    '$p_{0}$’s message to Jörg, “Łukasz” and Şükrü',
  );
  expect(tex('Jo\u0308rg')).toBe('Jörg');
  expect(tex('„Wałęsa“ Nguyễn Đỗ').replace(/\{\\iffalse[\w ]+\\fi\}/g, '')).toBe(
    ',,Wałesa“ Nguyên Dô',
  );
  expect(tex('Ωμέγα')).toBe('$\\Omega$$\\mu$$\\acute{\\epsilon}$$\\gamma$$\\alpha$');
  expect(tex('漢')).toBe('\\texttt{U+6F22}');
});

test('a word that merely contains p2 or Greek letters is not typeset as mathematics', () => {
  expect(labelParts('map2 p2p αβγ p2x')).toEqual([{ kind: 'plain', text: 'map2 p2p αβγ p2x' }]);
});

test('in ASCII, Greek letters become their names', () => {
  expect(ASCII.text('α_1^0 Ω → 漢')).toBe('alpha_1^0 Omega -> <U+6F22>');
});

test.each([
  ['C_{i,1}', '$C_{i,1}$', 'C_{i,1}'],
  ['$\\alpha_1$', '$\\alpha_{1}$', 'alpha_1'],
  ['\\alpha_2', '$\\alpha_{2}$', 'alpha_2'],
  ["C'_1^2", "$C_{1}'^{2}$", "C'_1^2"],
  ["α_1''", "$\\alpha_{1}''$", "alpha_1''"],
  ['\\hat{C}_{i, 1}', '$\\hat{C}_{i,1}$', 'hat(C)_{i, 1}'],
  ['$\\bar\\beta \\sim_{p_1} v$', '$\\bar{\\beta}$ $\\sim_{p{}_1}$ $v$', 'bar(beta) ~_{p_1} v'],
  ['$x_{\\pi i}$', '$x_{\\pi i}$', 'x_{pi i}'],
])('the label %s is mathematics', (label, inTex, inAscii) => {
  expect([tex(label), ASCII.text(label)]).toEqual([inTex, inAscii]);
});

test.each([
  '$5 or $6',
  'C:\\alpha',
  "'plan B'",
  "I'm",
  '\\alphabet',
  '$\\alpha\\input{x}$',
  '\\hat',
])('the label %s stays text', (label) => {
  expect(labelParts(label).filter(({ kind }) => kind !== 'plain')).toEqual([]);
  expect(plainLabel(label)).toBe(label);
});
