import { expect, test } from 'vitest';
import { inCurrentSpelling } from '../../src/scenario/format/old-spellings.js';
import { ALL_CODES } from '../known-code.js';

const current = (run: string): string => inCurrentSpelling({ run, expect: {} }, ALL_CODES).run;

test.each(['grade 7 in', 'grade -n 3 --salt=tea 7 in', 'grade --partial 7 in', 'grade -n3 7 in'])(
  'the stored command "%s" gets edition 2',
  (run) => {
    expect(current(run)).toBe(`${run} --edition 2`);
  },
);

test.each([
  'grade 7 in --edition 3',
  'grade 7 in --edition=1',
  'grade hw.json 2026',
  'grade --points 3 hw.json in',
])('the stored command "%s" stays as it is', (run) => {
  expect(current(run)).toBe(run);
});
