import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parsePosition, positionText, shareBefore } from '../../src/explorer/position.js';
import { law } from '../law.js';

describe('the label of a position in the chain', () => {
  law([fc.bigInt({ min: 1n, max: 10n ** 300n })])(
    'is short and differs from the label of the previous position',
    (position) => {
      expect(positionText(position).length).toBeLessThan(42);
      expect(positionText(position)).not.toBe(positionText(position - 1n));
    },
  );

  test('shows only the first and last digits of a very long number', () => {
    expect(positionText(1234567n)).toBe('1,234,567');
    expect(positionText(10n ** 190n + 12n)).toBe('100000…000012');
  });
});

describe('a position that the user types', () => {
  const last = 10n ** 191n;
  const milestones = [
    { index: 0n, name: 'α^0' },
    { index: 5n, name: 'α^2' },
  ];

  test.each([
    [String(10n ** 190n), 10n ** 190n],
    ['1,000', 1000n],
    ['α^2', 5n],
    ['a2', 5n],
    [' α2 ', 5n],
    ['50%', last / 2n],
    ['12.5 %', last / 8n],
    ['', undefined],
    ['x', undefined],
    ['-1', undefined],
    ['101%', undefined],
    ['α^9', undefined],
    [String(last + 1n), undefined],
  ])('"%s" is parsed as a link index, or rejected if invalid', (text, expected) => {
    expect(parsePosition(text, { first: 0n, last }, milestones)).toBe(expected);
  });
});

law([fc.bigInt({ min: 1n, max: 10n ** 200n }), fc.integer({ min: 0, max: 100 })])(
  'the share of a range that lies before a position is accurate for ranges of any length',
  (unit, percent) => {
    const range = { first: 1n, last: 1n + 100n * unit };
    expect(shareBefore(1n + BigInt(percent) * unit, range)).toBeCloseTo(percent / 100, 5);
  },
);
