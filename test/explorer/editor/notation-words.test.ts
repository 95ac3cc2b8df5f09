import { expect, test } from 'vitest';
import { notationWords } from '../../../src/explorer/editor/notation-words.js';

test.each([
  ['a.chain', '~p1 100 p0@1-p2', 5, 'The inputs, in process order, are 1, 0 and 0.'],
  [
    'a.chain',
    '~p1 100 p0@1-p2',
    9,
    'p0 crashes in round 1, and its message reaches everyone but p2.',
  ],
  [
    'a.chain',
    '0000 p0@2:p1,p3',
    9,
    'p0 crashes in round 2, and its message reaches only p1 and p3.',
  ],
  ['a.chain', '000 # 111', 7, undefined],
  ['a.chain', 'sameview/chain 1', 15, undefined],
  ['a.run', 'p0: a? []', 4, 'The process receives the message a.'],
  ['a.log', 'x', 0, undefined],
])('in %s, the tooltip for "%s" at column %d is: %s', (file, line, column, words) => {
  expect(notationWords(file, line, column)).toBe(words);
});
