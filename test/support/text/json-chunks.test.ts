import fc from 'fast-check';
import { expect, test } from 'vitest';
import { jsonDocument } from '../../../src/support/text/json.js';
import { jsonChunks } from '../../../src/support/text/json-chunks.js';
import { draws, slowTest } from '../../law.js';

const item = fc.oneof(fc.jsonValue({ stringUnit: 'binary' }), fc.bigInt(), fc.constant(undefined));

test('a streamed document equals the one written at once, wherever its lazy list is', () => {
  const key = fc.string({ unit: 'binary' });
  fc.assert(
    fc.property(fc.array(item), key, item, (items, name, other) => {
      const around = (list: unknown) => ({ other, [name]: { list, other }, last: 1 });
      expect([...jsonChunks(around(items.values()))].join('')).toBe(jsonDocument(around(items)));
    }),
    { numRuns: draws(2000) },
  );
});

slowTest('no chunk holds more than one item of a long array', () => {
  const steps = Array.from({ length: 20_000 }, (_, index) => ({ index }));
  const data = { verdict: 'domino', garbage: { steps } };
  const chunks = [...jsonChunks(data)];
  expect(chunks.join('')).toBe(jsonDocument(data));
  expect(chunks.filter((chunk) => chunk.length > 50)).toEqual([]);
});
