import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { similarity } from '../../src/kernel/chain/similarity.js';
import type { Execution } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';
import { FAILURES } from '../../src/model/failures/failure-kinds.js';
import { type RoundOfView, viewOf } from '../../src/model/view.js';
import { processView, renderProcessView } from '../../src/report/chain/process-view.js';
import { isSimilarFor } from '../../src/similarity/similar.js';
import { pairs, smallModel } from '../arbitraries.js';
import { law, premise, slowTest } from '../law.js';
import { everyExecution } from '../oracle/enumerate.js';
import { everyLoss } from '../oracle/every-loss.js';
import { isUp, Names, sendersTo, viewsOf } from '../oracle/views.js';

/** The oracle's number for the last view that a process has. */
const definedView = (model: Model, execution: Execution, p: number, names: Names) =>
  viewsOf(execution, model.rounds, names).findLast((it) => it[p] !== undefined)![p];

/**
 * The value, its text and its JSON, without what a report adds about the process's own failures.
 */
function formsOf(model: Model, execution: Execution, p: number) {
  const view = viewOf(model, execution, p);
  const report = processView(view, { inputs: execution.inputs, crashes: [] });
  return [view, renderProcessView(report, model), JSON.stringify(report)];
}

/** The facts in p's view after a round: its own, and those in the views that it has received. */
function knownFacts(execution: Execution, p: number, round: number): string[] {
  if (round === 0) return [`p${p} has input ${execution.inputs[p]}`];
  const heard = [p, ...sendersTo(execution, p, round)];
  const missed = [...execution.inputs.keys()].filter((q) => !heard.includes(q));
  return [
    ...new Set(heard.flatMap((q) => knownFacts(execution, q, round - 1))),
    ...(missed.length > 0 ? [`p${p} missed ${missed} in round ${round}`] : []),
  ];
}

function listedFacts(p: number, { round, misses, inputs, learns }: RoundOfView): string[] {
  const own = misses.length > 0 ? [{ round, processes: [p], missed: misses }] : [];
  return [
    ...inputs.map(({ process, input }) => `p${process} has input ${input}`),
    ...[...own, ...learns].flatMap(({ round, processes, missed }) =>
      processes.map((q) => `p${q} missed ${missed} in round ${round}`),
    ),
  ];
}

describe.each(FAILURES.filter((it) => it !== 'message-loss'))('with %s failures', (failures) => {
  const models = smallModel.map((it) => ({ ...it, failures }));

  law([pairs(models)])(
    'values, texts and JSON are equal exactly if the views are',
    ({ model, a, b }) => {
      const names = new Names();
      for (const p of a.inputs.keys()) {
        const isSame = definedView(model, a, p, names) === definedView(model, b, p, names);
        premise(isSame && !isDeepStrictEqual(a, b));
        const others = formsOf(model, b, p);
        expect(formsOf(model, a, p).map((it, i) => isDeepStrictEqual(it, others[i]))).toEqual([
          isSame,
          isSame,
          isSame,
        ]);
      }
    },
  );

  law([pairs(models)])('a view lists each fact once, when it first arrives', ({ model, a }) => {
    const all = Array.from({ length: model.rounds }, (_, i) => i + 1);
    for (const p of a.inputs.keys()) {
      const { rounds } = viewOf(model, a, p);
      expect(rounds.map((it) => it.round)).toEqual(all.filter((round) => isUp(a, p, round)));
      for (const listed of rounds) {
        const earlier = knownFacts(a, p, listed.round - 1);
        const news = knownFacts(a, p, listed.round).filter((it) => !earlier.includes(it));
        expect(listedFacts(p, listed).sort()).toEqual(news.sort());
        expect(listed.hears).toEqual(sendersTo(a, p, listed.round));
      }
    }
  });

  law([pairs(models)])('the definition of ~ gives the kernel’s witnesses', ({ model, a, b }) => {
    const witnesses = [...a.inputs.keys()].filter((p) => isSimilarFor(model, a, b, p));
    expect(similarity(model, a, b)).toMatchObject({ witnesses });
  });
});

const LOSSY: Model = { n: 3, f: 2, rounds: 2, failures: 'message-loss' };
const lossy = fc.constantFrom(...everyLoss(LOSSY).slice(0, 300));

law([lossy, lossy])(
  'with lost messages, the definition of ~ gives the kernel’s witnesses',
  (a, b) => {
    const witnesses = [0, 1, 2].filter((p) => isSimilarFor(LOSSY, a, b, p));
    premise(witnesses.length > 0);
    expect(similarity(LOSSY, a, b)).toMatchObject({ witnesses });
  },
);

// Clean crashes are among the crashes.
slowTest.each<Model>([{ n: 4, f: 2, rounds: 3 }, LOSSY, { ...LOSSY, n: 2, rounds: 4 }])(
  'each form has as many distinct views as the definition has in %j',
  (model) => {
    const all = model.failures ? everyLoss(model) : everyExecution(model);
    const names = new Names();
    const rows = all
      .filter(({ inputs }) => !inputs.slice(1).includes(1))
      .map((it) => [definedView(model, it, 1, names), ...formsOf(model, it, 1)]);
    const distinct = (values: unknown[]) => new Set(values.map((it) => JSON.stringify(it))).size;
    const counts = [0, 1, 2, 3].map((column) => distinct(rows.map((row) => row[column])));
    expect(counts).toEqual(new Array(4).fill(distinct(rows)));
    expect(counts[0]).toBeGreaterThan(50);
  },
);
