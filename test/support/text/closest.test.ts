import { expect, test } from 'vitest';
import { closest } from '../../../src/support/text/closest.js';

test.each([
  ['floodet', 'floodset'],
  ['flodset', 'floodset'],
  ['eeg', 'eig'],
  ['floodset', 'floodset'],
  ['paxos', undefined],
  ['', undefined],
])('the spelling suggestion for "%s" is %s', (meant, word) => {
  expect(closest(meant, ['floodset', 'eig', 'early-floodset'])).toBe(word);
});

test('two swapped letters count as one mistake', () => {
  expect(closest('fromat', ['from', 'format'])).toBe('format');
});
