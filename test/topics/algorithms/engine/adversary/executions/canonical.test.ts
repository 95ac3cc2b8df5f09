import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../../../src/kernel/model/execution.js';
import { formatExecution } from '../../../../../../src/model/notation/notation.js';
import {
  CONSENSUS,
  STANDARD_PROPERTIES,
} from '../../../../../../src/topics/algorithms/algorithm/property.js';
import {
  canonicalExecutions,
  countCanonical,
} from '../../../../../../src/topics/algorithms/engine/adversary/executions/canonical.js';
import { draws, largest, slowLaw } from '../../../../../law.js';
import { everyExecution } from '../../../../../oracle/enumerate.js';
import { isBroken, run } from '../../../../../oracle/run.js';
import { aDraw, asModule, drawn } from '../../../analyses/drawn.js';

test.each([
  { n: 1, f: 1, rounds: 2 },
  { n: 2, f: 1, rounds: 1 },
  { n: 3, f: 1, rounds: 2 },
  { n: 3, f: 2, rounds: 2 },
  { n: 3, f: 3, rounds: 2 },
  { n: 4, f: 2, rounds: 1 },
  ...largest({ n: 4, f: 2, rounds: 3 }),
])('canonical executions are counted exactly and listed once each, for %o', (model) => {
  const all = [...canonicalExecutions(model)].map(formatExecution);
  expect(BigInt(all.length)).toBe(countCanonical(model));
  expect(new Set(all).size).toBe(all.length);
});

test('canonical executions with the fewest crashes come first', () => {
  const crashes = [...canonicalExecutions({ n: 3, f: 2, rounds: 2 })].map(
    (it) => it.crashes.length,
  );
  expect(crashes).toEqual([...crashes].sort((a, b) => a - b));
});

const aModel = fc.constantFrom(
  { n: 2, f: 1, rounds: 2 },
  { n: 2, f: 2, rounds: 2 },
  { n: 3, f: 1, rounds: 2 },
  ...largest({ n: 3, f: 2, rounds: 2 }, { n: 3, f: 3, rounds: 1 }),
);

slowLaw([aDraw, aModel, fc.boolean(), fc.constantFrom(...STANDARD_PROPERTIES)], {
  numRuns: draws(150),
})(
  'an algorithm that breaks a property in any execution at all breaks it in a canonical one',
  (draw, model, early, property) => {
    const algorithm = { ...asModule(drawn(draw), model.rounds), early };
    const problem = { ...CONSENSUS, properties: [property] };
    const breaks = (it: Execution) => isBroken(it, run(algorithm, it, model), problem);
    expect([...canonicalExecutions(model)].some(breaks)).toBe(everyExecution(model).some(breaks));
  },
);
