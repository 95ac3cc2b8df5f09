import fc from 'fast-check';
import { expect } from 'vitest';
import { noticingText } from '../../../src/explorer/views/level-reasons.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import { anExecution, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';

const pairs = smallVariant.chain((it) =>
  fc.tuple(fc.constant(it), anExecution(it), anExecution(it)),
);

law([pairs], { numRuns: draws(1600) })(
  'the words for an invalid link never argue that its change stays hidden',
  (pair) => {
    const reason = linkReason(compare(...pair));
    const text = noticingText(reason, {});
    if (reason.informed.some((it) => it.since > 0)) expect(text).toMatch(/\.$/);
    expect(text).not.toMatch(/Only|, but/);
  },
);
