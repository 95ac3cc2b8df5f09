import { expect, test } from 'vitest';
import { countLinks, FAILURES, failureModelOf, textbook } from '../../src/proof/index.js';

test.each(FAILURES)('the failure model %s builds its textbook chain, as in 1.3.0', (failures) => {
  const model = { n: 3, f: 2, rounds: 1, failures };
  const chain = failureModelOf(model).chain(model);
  const expected = textbook(model);
  expect(countLinks(chain.derivation)).toBe(countLinks(expected.derivation));
  expect(chain.start).toEqual(expected.start);
  expect(chain.spelling).toBe(expected.spelling);
});

test('models with the same kind of failures have the same failure model', () => {
  expect(failureModelOf({ n: 3 })).toBe(failureModelOf({ n: 4, failures: 'crash' }));
});
