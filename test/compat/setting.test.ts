import { expectTypeOf, test } from 'vitest';
import type { Failures, Model } from '../../src/kernel/model/model.js';
import type { Setting } from '../../src/topics/algorithms/analyses/index.js';

// Released programs rely on the first two facts, so a setting's failures cannot be a model's.
test('the Setting type allows more failure models than Model, and can be narrowed to it', () => {
  expectTypeOf<'byzantine' | 'clean-crash'>().toExtend<Setting['failures']>();
  expectTypeOf<Model['failures']>().toEqualTypeOf<Failures | undefined>();
  expectTypeOf<(Setting & Pick<Model, 'failures'>)['failures']>().toExtend<Model['failures']>();
});
