import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { defaultZoom, viewportOf } from '../../../src/draw/model/viewport.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { law, slowLaw } from '../../law.js';

describe('the part of two executions that is drawn', () => {
  slowLaw([
    pairs(smallVariant),
    fc.integer({ min: 2, max: 4 }),
    fc.integer({ min: 1, max: 3 }),
    fc.option(fc.nat(5), { nil: undefined }),
  ])(
    'has as many processes and rounds as the zoom allows, including any pinned process',
    ({ model, a, b }, size, rounds, centre) => {
      const zoom = { processes: size, rounds, centre, pinned: [model.n - 1] };
      const { processes, from, to } = viewportOf(compare(model, a, b), zoom);
      expect(processes).toHaveLength(Math.min(size, model.n));
      expect(to - from + 1).toBe(Math.min(rounds, model.rounds));
      expect(processes).toContain(model.n - 1);
      expect(processes).toEqual([...new Set(processes)].sort((x, y) => x - y));
      if (model.rounds > 0) expect([from >= 1, to <= model.rounds]).toEqual([true, true]);
    },
  );

  law([pairs(smallVariant)])('covers all of a small model', ({ model, a, b }) => {
    const { processes, from, to } = viewportOf(compare(model, a, b), defaultZoom(model));
    expect([processes.length, from, to]).toEqual([model.n, 1, model.rounds]);
  });
});
