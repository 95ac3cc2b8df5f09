import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  formatValue,
  parseValue,
  type SlotValue,
} from '../../../../src/topics/replication/protocol/command.js';
import { law } from '../../../law.js';

const key = fc.stringMatching(/^[a-z_][a-z0-9_]{0,5}$/);
const operation = fc.oneof(
  fc.record({
    kind: fc.constantFrom('put' as const, 'add' as const),
    key,
    value: fc.integer({ min: -999, max: 999 }),
  }),
  fc.record({ kind: fc.constant('get' as const), key }),
);
const anyValue: fc.Arbitrary<SlotValue> = fc.oneof(
  fc.constant('no-op' as const),
  fc.record({
    client: fc.stringMatching(/^[a-z]{1,4}$/),
    request: fc.integer({ min: 1, max: 99 }),
    operation,
  }),
);

describe('the notation of a command', () => {
  law([anyValue])('round-trips through formatting and parsing', (value) => {
    expect(parseValue(formatValue(value))).toEqual(value);
  });

  test.each([
    '',
    'x=1',
    'a1',
    'a0 x=1',
    'a1  x=1',
    'a1 x=',
    'a1 x=1.5',
    'a1 x',
    '1 x=1',
    'a1 1=x',
    'No-op',
    'a1 x?1',
  ])('rejects %j', (text) => {
    expect(parseValue(text)).toBeUndefined();
  });
});
