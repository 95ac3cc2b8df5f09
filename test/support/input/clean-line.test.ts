import { expect, test } from 'vitest';
import { cleanLine } from '../../../src/support/input/clean-line.js';

const TIME = '2024-03-28T10:00:00.123456789Z';

test.each([
  ['\u001b[1;32mgot it\u001b[0m', undefined],
  ['shop-1  | got it', 'shop-1'],
  ['\u001b[36mshop_1  |\u001b[0m got it', 'shop_1'],
  [`shop-1 | ${TIME} got it`, 'shop-1'],
  [`${TIME} stdout F got it`, undefined],
  ['[pod/shop-7c/app] got it', 'shop-7c'],
  [`{"log":"got it\\r\\n","stream":"stdout","time":"${TIME}"}`, undefined],
])('%j is stripped to the program’s own output, with its offset', (line, source) => {
  expect(cleanLine(line)).toEqual({ text: 'got it', source, offset: line.indexOf('got') });
});

test.each(['a|b', 'a || b', '[bank] hi', '{"log":"x"}', '{"log":"x', '2024-03-28T10:00:00Z a', ''])(
  'the line %j has no container prefix and is left unchanged',
  (line) => expect(cleanLine(line)).toEqual({ text: line, source: undefined, offset: 0 }),
);
