import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { crashRound, lossAt } from '../../../src/model/failures/delivery.js';
import { faultyIn } from '../../../src/model/failures/omissions.js';
import { survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import { adversaryOf } from '../../../src/topics/algorithms/engine/adversary/adversaries.js';

/** Breadth-first search over all executions, with views as text. */
function naiveLinks(model: Model): number | undefined {
  const all = [...adversaryOf(model).all!.list()].map((execution) => {
    let views = execution.inputs.map((input, p) => `${p}=${input}`);
    for (let round = 1; round <= model.rounds; round++) {
      const hears = (to: number, from: number) =>
        from === to ||
        (round <= crashRound(execution, from) && !lossAt(execution, { from, to, round }));
      views = views.map((_, to) => `${to}(${views.filter((_, from) => hears(to, from))})`);
    }
    const faulty = faultyIn(execution);
    return { inputs: execution.inputs, views: views.filter((_, p) => !faulty.has(p)) };
  });
  let reached = all.filter(({ inputs }) => inputs.every((it) => it === 0));
  for (let links = 1, size = 0; reached.length > size; links++) {
    size = reached.length;
    const seen = new Set(reached.flatMap(({ views }) => views));
    reached = all.filter(({ views }) => views.some((it) => seen.has(it)));
    if (reached.some(({ inputs }) => inputs.every((it) => it === 1))) return links;
  }
  return undefined;
}

test.each<Model>([
  { n: 3, f: 1, rounds: 0 },
  { n: 3, f: 1, rounds: 1 },
  { n: 3, f: 2, rounds: 1 },
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 3, rounds: 1 },
  { n: 5, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 3, f: 1, rounds: 2 },
  { n: 3, f: 1, rounds: 1, values: 3 },
  { n: 4, f: 2, rounds: 2, failures: 'one-per-round' },
  { n: 3, f: 1, rounds: 1, failures: 'send-omission' },
  { n: 3, f: 2, rounds: 1, failures: 'general-omission' },
  { n: 3, f: 2, rounds: 1, failures: 'message-loss' },
  { n: 2, f: 2, rounds: 2, failures: 'message-loss' },
])('the shortest chain between unanimous executions matches a naive search: %j', (model) => {
  const links = naiveLinks(model);
  for (const options of [{}, { isRenamed: false, eccentricity: true }])
    expect(runToEnd(survey(model, options)).shortestUnanimous).toBe(links);
});

test.each([1, 2, 3, 4])(
  'for two generals and r=%i rounds, the shortest chain between unanimous inputs has length 3^r+1',
  (rounds) => {
    const found = runToEnd(survey({ n: 2, f: 1, rounds, failures: 'message-loss' }));
    expect(found.shortestUnanimous).toBe(3 ** rounds + 1);
  },
);
