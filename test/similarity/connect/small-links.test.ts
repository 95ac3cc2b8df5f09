import fc from 'fast-check';
import { expect } from 'vitest';
import type { Execution, Model } from '../../../src/kernel/index.js';
import { isSame } from '../../../src/model/notation/same-execution.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { smallLinks } from '../../../src/similarity/connect/small-links.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { draws, law } from '../../law.js';
import { isCorrect, isDelivered, isUp, nestedView } from '../../oracle/views.js';

const MODELS: readonly Model[] = [
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 3, f: 2, rounds: 2, failures: 'message-loss' },
];

function changesBetween({ rounds }: Model, a: Execution, b: Execution): number {
  const all = [...a.inputs.keys()];
  let changes = all.filter((p) => a.inputs[p] !== b.inputs[p]).length;
  for (let round = 1; round <= rounds; round++)
    for (const to of all.filter((p) => isUp(a, p, round) && isUp(b, p, round)))
      changes += all.filter(
        (p) => isDelivered(a, p, to, round) !== isDelivered(b, p, to, round),
      ).length;
  return changes;
}

law([fc.constantFrom(...MODELS), fc.nat(), fc.integer({ min: 2, max: 6 })], {
  numRuns: draws(400),
})(
  'up to six links of the textbook chain are replaced by at most as many, with one change each',
  (model, place, links) => {
    const chain = textbook(model);
    const from = BigInt(place) % (length(chain.derivation) - 5n);
    const { steps } = excerpt(chain, from, from + BigInt(links));
    const ends = [steps[0]!.execution, steps.at(-1)!.execution] as const;
    const path = runToEnd(smallLinks(model, ends, 6))!;
    expect(path.length).toBeLessThanOrEqual(links + 1);
    expect(ends.every((it, i) => isSame(it, path.at(-i)!, model.rounds))).toBe(true);
    for (const [i, b] of path.slice(1).entries()) {
      const a = path[i]!;
      const isWitness = (p: number) =>
        isCorrect(a, p) &&
        isCorrect(b, p) &&
        nestedView(a, p, model.rounds) === nestedView(b, p, model.rounds);
      expect([...a.inputs.keys()].some(isWitness)).toBe(true);
      expect(changesBetween(model, a, b)).toBeLessThanOrEqual(1);
    }
  },
);
