import { expect, test } from 'vitest';
import { readProof } from '../../../../src/proof/lemmas/format/kernel-proof.js';
import type { Diagnostic } from '../../../../src/support/input/diagnostic.js';
import { everything, proofOf } from '../read.js';

/** The first of the lines is line 3. */
const theorem = (...lines: readonly string[]): string =>
  ['sameview/proof 1', 'theorem:', ...lines.map((line) => `  ${line}`)].join('\n');

async function errorsIn(text: string): Promise<readonly Diagnostic[]> {
  const read = await readProof([Buffer.from(text)]);
  return read.kind === 'invalid' ? [read.diagnostic, ...(read.diagnostic.others ?? [])] : [];
}

async function unreadableLines(text: string): Promise<readonly (number | undefined)[]> {
  return (await errorsIn(text)).map(({ at }) => at?.line);
}

test('unreadable lines are listed in order, also if one has an unknown character', async () => {
  const text = theorem('a(p', 'p proposes 1', 'p @ q', 'flip p');
  expect(await unreadableLines(text)).toEqual([3, 5, 6]);
});

test.each(['flip p', 'p @ q'])('at most ten more lines like "%s" are listed', async (line) => {
  expect(await errorsIn(theorem(...Array<string>(30).fill(line)))).toHaveLength(11);
});

test.each([
  ['a block and an "else"', ['if k @ 1:', '  do nothing', 'else:', '  do nothing']],
  ['the rest of a wrapped line', ['a(p,', 'q) from round 1']],
])('%s after an unreadable line are not listed', async (_, lines) => {
  expect(await unreadableLines(theorem(...lines))).toEqual([3]);
});

test('no valid kind of line is listed', async () => {
  expect(await errorsIn(everything.replace(/^lemma /m, 'lemma 1 '))).toHaveLength(1);
});

test('a loop without an order takes the lowest process first', async () => {
  const { written } = await proofOf(theorem('for each other q:', '  q proposes 1'));
  expect(written.theorem).toMatchObject([{ kind: 'for', first: 'lowest' }]);
});
