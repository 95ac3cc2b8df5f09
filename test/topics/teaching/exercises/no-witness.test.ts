import fc from 'fast-check';
import { expect } from 'vitest';
import { comparisons } from '../../../../src/topics/teaching/exercises/chain-steps.js';
import { en } from '../../../../src/topics/teaching/texts/en.js';
import { draws, law } from '../../../law.js';
import { isCorrect, isDelivered, nestedView } from '../../../oracle/views.js';

const MODEL = { n: 4, f: 1, rounds: 3 };
const PROCESSES = [0, 1, 2, 3];

const executions = fc
  .record({
    input: fc.nat(1),
    process: fc.nat(1),
    round: fc.integer({ min: 1, max: MODEL.rounds }),
    reaches: fc.subarray(PROCESSES),
  })
  .map(({ input, process, round, reaches }) => ({
    inputs: [input, 0, 0, 0],
    crashes: [{ process, round, reaches: reaches.filter((p) => p !== process) }],
  }));

law([executions, executions, fc.nat(3)], { numRuns: draws(2000) })(
  'each clause of a key’s reason why a process is no witness agrees with the views',
  (a, b, viewer) => {
    fc.pre(isCorrect(a, viewer) && isCorrect(b, viewer));
    const differs = (p: number, round: number) =>
      nestedView(a, p, round) !== nestedView(b, p, round);

    for (const clause of en.noWitness(viewer, comparisons(MODEL, a, b), {}).split(' because ')) {
      const [p = -1, sender = -1] = (clause.match(/(?<=\bp)\d/g) ?? []).map(Number);
      const round = Number(/round-(\d)/.exec(clause)?.[1]);
      const arrivals = () => [a, b].map((execution) => isDelivered(execution, sender, p, round));

      if (clause.includes('the same view')) {
        expect(differs(p, MODEL.rounds), clause).toBe(false);
      } else if (clause.includes('a different input')) {
        expect(differs(p, 0), clause).toBe(true);
      } else if (clause.includes('only in')) {
        expect(arrivals(), clause).toEqual([clause.includes('first'), clause.includes('second')]);
      } else {
        expect(arrivals(), clause).toEqual([true, true]);
        expect(differs(sender, round - 1), clause).toBe(true);
      }
    }
  },
);
