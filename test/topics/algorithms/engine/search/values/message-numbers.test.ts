import { inspect } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  copyMessage,
  NotPlainData,
} from '../../../../../../src/topics/algorithms/algorithm/message.js';
import { MessageNumbers } from '../../../../../../src/topics/algorithms/engine/search/values/message-numbers.js';
import { Values } from '../../../../../../src/topics/algorithms/engine/search/values/values.js';
import { draws, law } from '../../../../../law.js';

const EDGES = [0, -0, -1, 0.5, 2 ** 29, -(2 ** 29), 2 ** 30, Number.NaN, '0', 0n, null, undefined];

const { data } = fc.letrec<{ data: unknown; list: unknown[] }>((tie) => ({
  data: fc.oneof(
    { depthSize: 'small' },
    fc.constantFrom<unknown>(...EDGES, {}),
    tie('list'),
    tie('list').map((list) => [list, list]),
    tie('list').map(([x, y]) => ({ x, y })),
    tie('list').map(([x, y]) => ({ y, x })),
    tie('list').map(([x, y]) => Object.entries({ x, y })),
    tie('list').map(([x]) => ({ ['__proto__']: x })),
  ),
  list: fc.array(tie('data'), { maxLength: 2 }),
}));

law([fc.array(data)], { numRuns: draws(200) })(
  'a message that the search stores by number and restores equals the one delivered',
  (all) => {
    const [messages, values] = [new MessageNumbers(), new Values()];
    for (const message of all) {
      const number = messages.numberOf(message);
      const copy = messages.copyOf(number);
      expect(values.numberOf(copy), inspect(copy)).toBe(values.numberOf(copyMessage(message)));
      expect(messages.numberOf(copy)).toBe(number);
      expect(number).toBeGreaterThanOrEqual(0);
    }
  },
);

test('a message that cannot be copied exactly is rejected', () => {
  const circle: unknown[] = [];
  circle.push(circle);
  for (const it of [new Array(1), new (class extends Array {})(), new Map(), () => 0, circle])
    expect(() => new MessageNumbers().numberOf({ it })).toThrow(NotPlainData);
});
