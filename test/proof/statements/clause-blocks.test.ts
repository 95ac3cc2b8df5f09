import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { wordsOf } from '../../../src/proof/statements/examples.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowLaw, slowTest } from '../../law.js';
import { instancesIn, outcomeOf } from './outcome.js';

type Values = Readonly<Record<string, number>>;

/** The variable or the number at each end is included. */
interface Loop {
  readonly variable: string;
  readonly from: string;
  readonly to: string;
  readonly body: readonly Item[];
}

/** A statement is given by its variables. */
type Item = Loop | string;

/** A loop's bounds may use the outer variables, and its body uses its own variable. */
function loopWithin(outer: readonly string[], depth: number): fc.Arbitrary<Loop> {
  return fc.constantFrom('i', 'j', 'k').chain((variable) => {
    const others = outer.filter((other) => other !== variable);
    const bound = [variable, ...others];
    const statement = fc.subarray(bound).map((used) => used.join(''));
    const item = depth > 1 ? fc.oneof(statement, loopWithin(bound, depth - 1)) : statement;
    return fc.record({
      variable: fc.constant(variable),
      from: fc.constantFrom('0', '0', '1', ...others),
      to: fc.constantFrom('0', '1', '2', '2', ...others),
      body: fc
        .array(item, { maxLength: 2 })
        .chain((items) =>
          fc.shuffledSubarray([variable, ...items], { minLength: items.length + 1 }),
        ),
    });
  });
}

const style = fc.record({
  indent: fc.constantFrom(' ', '  ', '    ', '\t'),
  heading: fc.constantFrom('for V = A to B:', 'for A ≤ V ≤ B', 'For V = A..B,', '∀ A ≤ V ≤ B:'),
  separator: fc.constantFrom('\n', '\n', '\n\n', '\n# Next\n'),
});

function linesOf(item: Item, heading: string, indent: string): readonly string[] {
  if (typeof item === 'string') {
    const [i = '0', j = '0', k = '0'] = item;
    return [`X_{${i},${j},${k}} ~ X_{${i},${j},${k}} p0@1-p1`];
  }
  // A list such as `i to 0` is rejected, because its author may mean it to count down.
  const form = /\d/.test(item.from) ? heading : 'for A ≤ V ≤ B:';
  const clause = form.replace('V', item.variable).replace('A', item.from).replace('B', item.to);
  const body = item.body.flatMap((inner) => linesOf(inner, heading, indent));
  return [clause, ...body.map((line) => indent + line)];
}

function keyOf(values: Values | undefined, variables: Iterable<string>): string {
  return [...variables]
    .toSorted()
    .map((variable) => `${variable}=${values?.[variable]}`)
    .join();
}

/** Runs the loops, and returns the values with which each statement is reached. */
function runLoops(item: Item, runs: readonly Values[]): readonly Reached[] {
  if (typeof item === 'string') {
    return [{ variables: item, keys: new Set(runs.map((values) => keyOf(values, item))) }];
  }
  const inner: Values[] = [];
  for (const values of runs) {
    const last = values[item.to] ?? Number(item.to);
    for (let value = values[item.from] ?? Number(item.from); value <= last; value++) {
      // A loop over an outer variable only selects among its values.
      if ((values[item.variable] ?? value) === value) {
        inner.push({ ...values, [item.variable]: value });
      }
    }
  }
  return item.body.flatMap((next) => runLoops(next, inner));
}

interface Reached {
  readonly variables: string;
  readonly keys: ReadonlySet<string>;
}

slowLaw([fc.array(loopWithin([], 3), { minLength: 1, maxLength: 2 }), style], {
  numRuns: draws(300),
})(
  'nested clauses give each statement the values that plain loops give it',
  async (loops, { heading, indent, separator }) => {
    const lines = loops.flatMap((loop) => linesOf(loop, heading, indent));
    const text = ['n=3 f=1', 'X_{a,b,c} := 000', ...lines].join(separator);
    const expected = loops.flatMap((loop) => runLoops(loop, [{}]));
    if (expected.some(({ keys }) => keys.size === 0)) {
      expect(await outcomeOf(text), text).toMatch('no instance');
      return;
    }

    const { statements } = await checkChain(text, { requirements: {}, gaps: 'decide' });
    const actual = statements?.file?.lines.map(({ instances }, index) => {
      const variables = expected[index]?.variables ?? '';
      return { variables, keys: new Set(instances.map((it) => keyOf(it.variables, variables))) };
    });
    expect(actual ?? (await outcomeOf(text)), text).toEqual(expected);
  },
);

const proofFor = (processes: string, messages = 'j = 0 to n-2'): string =>
  [
    'n=4 f=1',
    `for i = ${processes}:`,
    '  α^i = α_0^i',
    `  for ${messages}:`,
    '    α_j^i ~ α_{j+1}^i',
    '    β_j^i ~ β_{j+1}^i',
    '  α_{n-1}^i ~ β_{n-1}^i',
  ].join('\n');

slowTest('verify accepts nested clauses only if they treat every process', async () => {
  const whole = await sameview('verify -', { stdin: proofFor('0 to n-1') });
  expect(whole.stdout).toMatch(/^accepted: a valid chain of 28 links/);

  const part = await sameview('verify -', { stdin: proofFor('0 to 0') });
  expect(part.stdout).toContain('because the clause on line 2 excludes it');
  expect(part.stdout).toContain('not verified');
});

slowTest('a fix may correct a heading', async () => {
  const { stdout } = await sameview('check -', { stdin: proofFor('0 to n-1', '0 ≤ j < n') });
  expect(stdout).toMatch(/did you mean .* on line 4\?/);
});

test('a statement is quoted with the headings that restrict it', async () => {
  const { statements } = await checkChain(proofFor('0 to 1'), { requirements: {}, gaps: 'decide' });
  expect(statements?.file?.lines.slice(-2).map(({ statement }) => wordsOf(statement).text)).toEqual(
    ['β_j^i ~ β_{j+1}^i for i = 0 to 1 for j = 0 to n-2', 'α_{n-1}^i ~ β_{n-1}^i for i = 0 to 1'],
  );
});

const ALPHA = 'α_j^i ~ α_{j+1}^i';
const BETA = 'β_j^i ~ β_{j+1}^i';

test.each([
  ['a trailing clause uses an outer variable', 'for i = 1:\n  α_j^0 ~ α_{j+1}^0 for j < i', [1]],
  ['aligned clauses share a block', `for i = 0\nfor j = 0\n  ${ALPHA}\n  ${BETA}`, [1, 1]],
  ['aligned clauses may have colons', `for i = 0:\nfor j = 0:\n  ${ALPHA}\n  ${BETA}`, [1, 1]],
  ['a heading leaves the statement above alone', `${ALPHA}\nfor i = 0\n  ${BETA}`, [6, 2]],
  ['a block ends between repeating lines', 'for i = 0:\n  α^i ~ α_1^i\nα_1^i ~ α_2^i', [1, 3]],
  ['a continued line ends no block', `for i = 0:\n  α^i ~ α_1^i\n~ α_2^i\n  ${BETA}`, [1, 2]],
  ['a heading restricts definitions', 'for i < 2:\n  A_i := α^i\n  B_i := α_1^i\nB_i ≈ α^i', [2]],
  ['tabs are followed by spaces', `for i = 0:\n\tfor j = 0:\n\t  ${ALPHA}\n\t${BETA}`, [1, 2]],
  [
    'an indented formula is no block',
    `\\[\n  ${ALPHA}\n\\]\nfor i = 0\n\\[\n  ${BETA}\n\\]`,
    [2, 6],
  ],
  ['an unindented clause covers one statement', `for i = 0:\n${ALPHA}\n${BETA}`, [2, 6]],
])('%s', async (_, text, instances) => {
  expect(await instancesIn(text)).toEqual(instances);
});

test.each([
  [`for i = 0:\n    for j = 0:\n\t${ALPHA}`, /line 4: .* on line 3 .* the width of a tab/],
  [`for i = 0:\nfor j = 0:\n${ALPHA}`, /line 2: this clause has no statement/],
  [`for k = 0:\n  ${ALPHA}\n  ${BETA}`, /line 2: the variable k does not occur in any statement/],
  [
    'for i = 0:\n  for j ≤ i:\n    A_j := α_j^0\nA_j ~ A_{j+1}',
    /line 4: .* not one of its indices/,
  ],
])('%j is an error', async (text, message) => {
  expect(await outcomeOf(text)).toMatch(message);
});
