import { describe, expect, test } from 'vitest';
import {
  MAX_PROCESSES,
  MAX_ROUNDS,
  type Model,
  modelFault,
} from '../../../src/kernel/model/model.js';

describe('model validation', () => {
  test.each([
    ['n', 'model.processes', [0, 2.5, 1001, Number.NaN]],
    ['f', 'model.faulty', [-1, 4]],
    ['rounds', 'model.rounds', [-1, 1001, 1 / 0]],
    ['values', 'model.values', [1, 11]],
    ['failures', 'model.failures', ['byzantine']],
  ])('rejects an invalid field %s with the code %s, for the values %o', (key, code, values) => {
    for (const found of values)
      expect(modelFault({ n: 3, f: 0, rounds: 0, [key]: found })).toEqual({
        code,
        path: [key],
        found,
      });
  });

  test.each<Model>([
    { n: 1, f: 0, rounds: 0 },
    { n: 1, f: 1, rounds: 1 },
    { n: MAX_PROCESSES, f: MAX_PROCESSES, rounds: MAX_ROUNDS },
  ])('accepts $n processes, $f failures and $rounds rounds', (model) => {
    expect(modelFault(model)).toBeUndefined();
  });
});
