import fc from 'fast-check';
import { expect } from 'vitest';
import type { Crash, Execution } from '../../../src/kernel/index.js';
import { executionKey } from '../../../src/model/notation/same-execution.js';
import { runToEnd } from '../../../src/support/work.js';
import { missingLinks } from '../../../src/topics/teaching/grading/missing-links.js';
import { draws, law } from '../../law.js';
import { isCorrect, Names, viewsOf } from '../../oracle/views.js';
import { worksheet } from './one-size.js';

const MODEL = { n: 4, f: 2, rounds: 2 };
const PROCESSES = [0, 1, 2, 3];

const [exercise] = worksheet(MODEL, 1, { names: ['detour'] }).exercises;
const shortest = exercise?.chain?.shortest ?? expect.fail('a detour has shortest chains');
const { from, to, between } = shortest;

const crashesOf = (process: number): Crash[] =>
  [1, 2].flatMap((round) =>
    Array.from({ length: 8 }, (_, set) => {
      const reaches = PROCESSES.filter((p) => p !== process).filter((_, i) => (set >> i) & 1);
      return { process, round, reaches };
    }),
  );
const single = PROCESSES.flatMap(crashesOf);
const pairs = single.flatMap((a) => single.filter((b) => a.process < b.process).map((b) => [a, b]));
const EVERY: readonly Execution[] = [[], ...single.map((crash) => [crash]), ...pairs].map(
  (crashes) => ({ inputs: from.inputs, crashes }),
);

const names = new Names();
const VIEWS = new Map(
  [...EVERY, from, to, ...between].map((execution) => {
    const views = viewsOf(execution, 2, names)[2] ?? [];
    const correct = PROCESSES.filter((p) => isCorrect(execution, p));
    return [execution, correct.map((p) => `${p}:${views[p]}`)] as const;
  }),
);
const viewsIn = (execution: Execution) => VIEWS.get(execution) ?? [];
const nameOf = (execution: Execution) => executionKey(execution, 2);
const areSimilar = (a: Execution, b: Execution) => viewsIn(a).some((it) => viewsIn(b).includes(it));

/** Searches all executions for the fewest links to add to the valid ones. */
function naiveMissing(valid: readonly (readonly Execution[])[]): number {
  let reached = [from];
  const has = (execution: Execution) => reached.some((it) => nameOf(it) === nameOf(execution));
  for (let added = 0; added < 3; added++) {
    for (const _ of valid) {
      reached = [...reached, ...valid.filter((link) => link.some(has)).flat()];
    }
    if (has(to)) return added;
    const known = new Set(reached.flatMap(viewsIn));
    reached = EVERY.filter((execution) => viewsIn(execution).some((view) => known.has(view)));
  }
  return 3;
}

const moves = fc.array(
  fc.record({ pick: fc.nat(), jumps: fc.boolean(), hasWitness: fc.nat(5).map(Boolean) }),
  { maxLength: 6 },
);

law([moves], { numRuns: draws(300) })('the count is that of a search of all executions', (walk) => {
  const steps = [{ execution: from, isLinked: false }];
  const valid: Execution[][] = [];
  let last = from;
  for (const { pick, jumps, hasWitness } of walk) {
    const choices = jumps ? [to, ...between] : EVERY.filter((it) => areSimilar(last, it));
    const execution = choices[pick % choices.length] ?? last;
    const isLinked = hasWitness && areSimilar(last, execution);
    if (isLinked) valid.push([last, execution]);
    steps.push({ execution, isLinked });
    last = execution;
  }
  expect(runToEnd(missingLinks(steps, MODEL, shortest))).toBe(naiveMissing(valid));
});
