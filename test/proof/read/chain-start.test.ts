import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readChainStart } from '../../../src/proof/read/chain-start.js';
import { draws, law } from '../../law.js';

const above = fc.constantFrom('', '\n\n', '# My proof\n', '% My proof\n');
const modelLine = fc.constantFrom('n=3 f=1', 'N = 3, F = 1', 't=1 n=3', 'n=3 f=9');
const comment = fc.constantFrom('', '  # α^0', ' % the start', '\n# a line of its own');
const firstLine = fc.constantFrom(
  '000',
  '0000 p0@1-p2',
  '$\\alpha^0$',
  'α_j^i ~ α_{j+1}^i',
  '000 ~p1 what?',
  '\\begin{align*}\n\\alpha^0',
);
const below = fc.constantFrom('', '\n~p1 000 p0@1-p2\n', '\n@@ !\n', '\nsameview/run 1\n');
const lineEnd = fc.constantFrom('\n', '\r\n', '\r');

law([fc.tuple(above, modelLine, comment, firstLine, comment, below), lineEnd], {
  numRuns: draws(2000),
})('a model line and an execution start a chain, whatever follows them', (parts, end) => {
  const text = [...parts.slice(0, 3), '\n', ...parts.slice(3)].join('').replaceAll('\n', end);
  expect(readChainStart(text)).toEqual({ isQuoted: false });
});

test.each([
  ['a code fence', '# Title\n\n```\nn=3 f=1\n000\n```\n'],
  ['a quote marker', '> n=3 f=1\n> 000\n'],
])('a chain after %s is only quoted', (_, text) => {
  expect(readChainStart(text)).toEqual({ isQuoted: true });
});

test.each([
  ['nothing but a model line', 'n=3 f=1\n'],
  ['prose below a model line', 'n=3 f=1\nThese are the settings.\n'],
  ['prose above a chain', 'Complete this chain.\nn=3 f=1\n000\n'],
  ['a program', 'n = 3\nf = 1\nprint(n)\n'],
])('a text with %s does not start as a chain', (_, text) => {
  expect(readChainStart(text)).toBeUndefined();
});
