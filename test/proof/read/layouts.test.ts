import fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgeChain } from '../../../src/proof/check/library.js';
import { MAX_MARKUP_LENGTH } from '../../../src/proof/read/markup/markup-sections.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, sampled, slowTest } from '../../law.js';
import { LAYOUTS, linksOf } from './layouts.js';

const HEADER = 'sameview/chain 1\nn=4 f=2\n';

const FEW_LINKS = linksOf((await sameview('generate -n 3 -f 1')).stdout);

/** These 148 links need row numbers of three digits, and lines longer than a markup section. */
const LINKS = linksOf((await sameview('generate -n 4 -f 2')).stdout);

const textOf = (layout: string, links = LINKS): string =>
  `${HEADER}${LAYOUTS[layout]!(links).join('\n')}\n`;

test.each(Object.keys(LAYOUTS))('a chain is read in this layout: %s', async (layout) => {
  const result = await judgeChain(
    ['sameview/chain 1', 'n=3 f=1', ...LAYOUTS[layout]!(FEW_LINKS)].join('\n'),
    { claim: 'bound' },
  );
  expect(result).toMatchObject({ kind: 'accepted', verdict: { links: FEW_LINKS.length } });
});

slowTest.each(sampled(Object.keys(LAYOUTS)))('so is a long chain: %s', async (layout) => {
  expect((await judgeChain(textOf(layout), { claim: 'bound' })).kind).toBe('accepted');
});

const layoutWithWitnesses = fc
  .constantFrom(...Object.keys(LAYOUTS))
  .filter((layout) => !layout.includes('ties') && layout !== 'pieces');

law([layoutWithWitnesses, fc.nat(LINKS.length - 1), fc.integer({ min: 16, max: 4000 })], {
  numRuns: draws(64),
})('a wrong witness is reported where it was typed, in any layout', async (layout, link, size) => {
  const text = textOf(layout, LINKS.with(link, { ...LINKS[link]!, witness: '7' }));
  const result = await judgeChain(text.match(new RegExp(`.{1,${size}}`, 'gs'))!, {});

  const typedLines = text.split('\n');
  const line = typedLines.findIndex((it) => /p_?7/.test(it)) + 1;
  const typedAt = typedLines[line - 1]!.search(/p_?7/);
  const isNearWitness = (column: number): boolean => Math.abs(column - typedAt) <= 10;
  expect(result).toMatchObject({
    faults: [{ at: { line, column: expect.toSatisfy(isNearWitness) } }],
  });
});

test('a row number that looks like inputs continues the numbering', async () => {
  const rows = Array.from({ length: 120 }, (_, i) => `| ${i + 1} | ~p1 | 000 |`);
  const judged = (lines: readonly string[]) =>
    judgeChain(['sameview/chain 1', 'n=3 f=1', ...lines].join('\n'), {});

  expect(await judged(['000', ...rows])).toMatchObject({ kind: 'accepted' });
  expect(await judged(['| 100 | ~p1 | 100 |'])).toEqual(await judged(['100 ~p1 100']));
});

test('a comment after a sign labels the execution before the sign', async () => {
  const drawn = async (body: string) =>
    (await sameview('draw - --format text', { stdin: `sameview/chain 1\nn=3 f=1\n${body}` }))
      .stdout;

  const figure = await drawn('000 ~p1 # start\n\n000 p0@1-p2 ~p2 # middle\n000 p0@1 # end\n');
  expect(figure).toContain('middle');
  expect(figure).toBe(await drawn('000 # start\n~p1 000 p0@1-p2 # middle\n~p2 000 p0@1 # end\n'));
});

test('one execution may take any number of lines', async () => {
  const failures = Array.from({ length: 50 }, (_, i) => `p${i}@1`);
  const text = `sameview/chain 1\nn=52 f=50 rounds=1\n0^n\n${failures.join('\n')}\n`;
  expect((await judgeChain(text, {})).kind).toBe('accepted');
});

test.each([
  ['0000 ~\n\n', '3:7: format.syntax'],
  ['0000 ~ # why\n~p1 0000', '3:7: format.syntax'],
  [`$0000${'\\ '.repeat(MAX_MARKUP_LENGTH)}p0@1$`, 'at most 2,000 characters'],
  ['C_{10000} := 0000', '3:4: format.syntax: a number in an index can have at most 4 digits'],
  ['α^{1+1-1+1-1+1}', '3:4: format.syntax: a sum can have at most 5 terms'],
  ['α^i ~ α^i for i < 10000', 'at most 4 digits'],
])('an unfinished step or a limit is named in the error (%#)', async (body, error) => {
  const { exit, stdout } = await sameview('check - --hints few', { stdin: HEADER + body });
  expect([exit, stdout]).toEqual([2, expect.stringContaining(error)]);
});

test('the model line may have any spacing', async () => {
  const gap = ' '.repeat(12);
  const text = `sameview/chain 1\nn${gap}=${gap}3, f = 1\n000\n`;
  expect((await judgeChain(text, {})).kind).toBe('accepted');
});

slowTest('a chain with too many steps for pieces is told so', async () => {
  const stdin = `${HEADER}0000 ~p1 0000\n1111 ~p1 1111\n${'~p1 1111\n'.repeat(10_000)}`;
  const { exit, stderr } = await sameview('check -', { stdin });
  expect([exit, stderr]).toEqual([2, expect.stringContaining('limited to 10,000 steps and 4 MiB')]);
});
