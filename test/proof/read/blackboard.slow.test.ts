import fc from 'fast-check';
import { expect } from 'vitest';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { readChain } from '../../../src/proof/check/library.js';
import { draws, law } from '../../law.js';

const MODEL = { n: 4, f: 1, rounds: 1 };

/** Each execution, followed by its other spellings. */
const EXECUTIONS = [
  ['0000', 'α^0', 'α⁰', '𝛼^0', 'alpha_0^0', '\\alpha^{0}', '\\texttt{0000}'],
  [
    '0000 p0@1-p3',
    'α_1^0',
    'α₁⁰',
    '𝛼₁⁰',
    'a₁⁰',
    '\\alpha^0_{n-3}',
    '0000 P0@1–P3',
    '0000 p₀@1:p_1,p_{2}',
  ],
  ['1000 p0@1', 'β_{n-1}^0', 'βₙ₋₁⁰', 'beta_(n−1)^0', '\\beta_{n - 1}^{0}', '𝛽_3^0'],
  ['1111', 'α^n', 'αⁿ', 'β_0^{n-1}', 'β₀ⁿ⁻¹'],
];

const SIGNS = [
  ['~', '∼', '\\sim', '&\\sim'],
  [
    '~p1',
    '∼p1',
    '∼ₚ₁',
    '~P1',
    '≈p1',
    '~_{p_1}',
    '\\sim_{p_1}',
    '\\overset{p_{1}}{\\sim}',
    '\\sim_{p_{n-3}}',
  ],
  ['≈', '\\approx', '&\\approx'],
  ['~ … ~', '∼ ... ∼', '\\sim \\cdots \\sim', '~ \\dots ~'],
];

const spelled = (table: readonly string[][]) =>
  fc.constantFrom(...table).chain((all) =>
    fc.record({
      plain: fc.constant(all[0]!),
      text: fc.constantFrom(...all),
      other: fc.option(fc.constantFrom(...all), { freq: 2 }),
    }),
  );

const aStep = fc.record({ sign: spelled(SIGNS), execution: spelled(EXECUTIONS) });
const aLine = fc.record({
  steps: fc.array(aStep, { minLength: 1, maxLength: 3 }),
  maths: fc.constantFrom('@', '$@$', '\\(@\\)', '@ \\\\'),
  item: fc.constantFrom(
    '@',
    '  @',
    '1. @',
    '(a) @',
    '- @',
    '\\item @',
    '| 2 | @ |',
    '> @',
    '> 1. @',
  ),
  space: fc.constantFrom(' ', '\u00a0'),
  end: fc.constantFrom('\n', '\r\n', ' # 5 % ≈ x\n', ' % a ~ b # c\n', '\n% a line\n'),
});

law([fc.array(aLine, { minLength: 1, maxLength: 3 })], { numRuns: draws(4000) })(
  'the forms of names, signs, mathematics, lists and comments combine',
  async (lines) => {
    const expected: string[] = [];
    const text = lines.map(({ steps, maths, item, space, end }) => {
      const words = steps.flatMap(({ sign, execution }) => {
        const isFirst = expected.length === 0;
        expected.push(`${isFirst ? '~' : sign.plain} ${execution.plain}`);
        return [
          ...(isFirst ? [] : [sign.text]),
          execution.text,
          ...(execution.other ? ['=', execution.other] : []),
        ];
      });
      return item.replace('@', () => maths.replace('@', () => words.join(space))) + end;
    });
    // Between two members of a family, an ellipsis stands for their links.
    const starts = expected.map((it) => / (\d{4})(?: |$)/.exec(it)![1]);
    fc.pre(!expected.some((it, i) => it.includes('…') && starts[i] === starts[i - 1]));
    const found: string[] = [];
    const result = await readChain(
      text.join(''),
      {
        model: () => undefined,
        execution(execution, witness, _, leap) {
          const link = witness === undefined ? '~' : `~p${witness}`;
          const sign = leap?.isEllipsis ? '~ … ~' : leap ? '≈' : link;
          return void found.push(`${sign} ${formatExecution(execution)}`);
        },
      },
      MODEL,
    );
    expect(result, text.join('')).toMatchObject({ kind: 'complete' });
    expect(found).toEqual(expected);
  },
);

const WORDS = [
  'α^0',
  'α^n',
  'α^i',
  'α^{i+1}',
  '1111',
  '0000 p9@1',
  '~',
  '~p1',
  '≈',
  '=',
  '…',
  '\n',
  '%',
  '$',
  '|',
];

law(
  [
    fc.constantFrom('α^0', 'α^i', ''),
    fc.array(fc.constantFrom(...WORDS), { maxLength: 7 }),
    fc.boolean(),
  ],
  { numRuns: draws(8000) },
)(
  'no arrangement of signs throws, or proves the bound without links',
  async (start, words, all) => {
    const { status } = await checkChain([start, ...words].join(' '), {
      requirements: { model: MODEL, claim: 'bound' },
      all,
      gaps: 'check',
    });
    expect(['rejected', 'sketch']).toContain(status);
  },
);
