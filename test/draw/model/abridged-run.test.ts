import fc from 'fast-check';
import { expect, test } from 'vitest';
import { abridgedRun } from '../../../src/draw/model/abridged-run.js';
import { MAX_MESSAGES } from '../../../src/draw/model/diagram.js';
import { type Picture, single } from '../../../src/draw/model/picture.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { unfold } from '../../../src/model/events/unfold.js';
import { anExecution } from '../../arbitraries.js';
import { draws, slowLaw } from '../../law.js';
import { x } from '../../notation.js';

const models: fc.Arbitrary<Model> = fc.record({
  n: fc.constantFrom(10, 21),
  f: fc.constantFrom(1, 3, 10),
  rounds: fc.constantFrom(5, 18),
  failures: fc.constantFrom('crash', 'general-omission', 'message-loss'),
});

const drawings = models.chain((model) =>
  fc.record({
    model: fc.constant(model),
    execution: anExecution(model),
    options: fc.record({
      highlight: fc.option(fc.nat(model.n - 1), { nil: undefined, freq: 2 }),
      lost: fc.constantFrom('show', 'hide'),
      messages: fc.constantFrom('all', 'silenced'),
      blank: fc.constantFrom(false, false, false, true),
    }),
  }),
);

/** Message numbers differ, but are not drawn. */
function asDrawn(picture: Picture): string {
  return JSON.stringify(picture, (key, value) => (key === 'message' ? undefined : value));
}

slowLaw([drawings], { numRuns: draws(240) })(
  'an abridged run has the same picture as the whole run',
  ({ model, execution, options }) => {
    const { blank } = options;
    const abridged = single({ ...abridgedRun(model, execution, options), blank }, options);
    const whole = single({ run: unfold(execution, model.rounds), blank }, options);
    expect(asDrawn(abridged)).toBe(asDrawn(whole));
  },
);

test('the messages that a crowded diagram leaves out are not built', () => {
  const model = { n: 40, f: 38, rounds: 38 };
  const { run } = abridgedRun(model, x(`${'0'.repeat(40)} p1@1-p39`), { highlight: 0 });
  expect(run.messages.length).toBeLessThan(MAX_MESSAGES + 2 * model.n);
});
