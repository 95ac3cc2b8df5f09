import { describe, expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { failuresOf } from '../../../src/model/failures/failure-kinds.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { notProvable } from '../../../src/similarity/generate/provable.js';
import { facetOf } from '../../../src/similarity/graph/facet-of.js';
import { executionWith } from '../../../src/similarity/graph/outline.js';
import { ruleOf } from '../../../src/similarity/graph/rule.js';
import { similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { shortest, survey } from '../../../src/similarity/graph/survey.js';
import { LimitReached, runToEnd } from '../../../src/support/work.js';
import type { Algorithm } from '../../../src/topics/algorithms/algorithm/algorithm.js';
import { sharedFolder } from '../../folder.js';
import {
  correctViews,
  decisionsIn,
  everyFailing,
  type Failing,
  failingFigures,
  shortestAmongFacets,
  toldTo,
} from '../../oracle/failures.js';
import type { Algorithm as Simulated } from '../../oracle/simulator.js';
import { Names } from '../../oracle/views.js';
import { PROCESS_FAILURES } from '../../process-failures.js';
import { expectShortest, exportedRule, listed, plain } from './graphs.js';

/** (n, f, rounds, values) */
const SIZES = [
  [1, 1, 1, 2],
  [2, 0, 1, 3],
  [2, 1, 1, 3],
  [2, 2, 2, 2],
  [3, 1, 0, 3],
  [3, 1, 1, 2],
  [3, 1, 1, 3],
  [3, 2, 1, 2],
  [3, 3, 1, 2],
  [3, 1, 2, 2],
  [3, 2, 2, 2],
  [4, 1, 1, 2],
  [4, 2, 1, 2],
] as const;

/** What the failures change: of (4,2,2) each kind but two has its own length. */
const LENGTHS_OF_4_2_2: Readonly<Record<(typeof PROCESS_FAILURES)[number], number>> = {
  'one-per-round': 45,
  crash: 43,
  'send-omission': 40,
  'receive-omission': 40,
  'general-omission': 20,
};

/**
 * The graph of general omission with two faulty processes in two rounds takes brute force longer
 * than all others together.
 */
const isSlow = ({ failures, f, rounds }: Model): boolean =>
  failures === 'general-omission' && f === 2 && rounds === 2;

const MODELS: readonly Model[] = PROCESS_FAILURES.flatMap((failures) =>
  SIZES.map(([n, f, rounds, values]) => ({ n, f, rounds, failures, values })),
).filter((model) => !isSlow(model));

const nameOf = ({ n, f, rounds, failures, values }: Model): string =>
  `(${n},${f},${rounds}), ${failures}, ${values} values`;
const NAMED = MODELS.map((model) => [nameOf(model), model] as const);

describe.each(NAMED)('the similarity graph of %s', (_, model) => {
  const figures = failingFigures(model);

  test('has the same statistics as a brute-force search when it is built node by node', () => {
    expect(plain(listed(model))).toEqual(figures);
  });

  test('has the same statistics when computed by survey()', () => {
    const found = runToEnd(survey(model, { eccentricity: true }));
    expect(plain(found)).toEqual(figures);
  });

  test('connects α^0 and α^n exactly where the lower bound holds', () => {
    const isProvable = model.rounds === 0 || notProvable(model) === undefined;
    expect(figures.shortest !== undefined).toBe(isProvable && model.n > 1);
  });
});

test('compressing the graph keeps its statistics for two rounds of general omission', () => {
  const model = { n: 3, f: 2, rounds: 2, failures: 'general-omission' } as const;
  expect(plain(runToEnd(survey(model, { eccentricity: true })))).toEqual(plain(listed(model)));
});

test.each(NAMED.filter(([, { n, values }]) => n < 4 && values === 2))(
  'the shortest chain length for %s matches a pairwise comparison of all executions',
  (_, model) => {
    expect(runToEnd(survey(model)).shortest).toBe(shortestAmongFacets(model));
  },
);

describe.each(PROCESS_FAILURES)('a shortest chain with %s failures', (failures) => {
  test.each([
    [3, 1, 0, 2, 2],
    [3, 1, 1, 2, 8],
    [3, 2, 1, 3, 8],
    [4, 2, 1, 2, failures === 'one-per-round' ? 9 : 6],
    [4, 1, 1, 3, 9],
    [4, 2, 2, 3, LENGTHS_OF_4_2_2[failures]],
  ])(
    'for (%i,%i,%i) with %i values is accepted and has no redundant execution or failure',
    (n, f, rounds, values, length) => {
      const model: Model = { n, f, rounds, failures, values };
      const chain = runToEnd(shortest(model))!;
      expectShortest(model, chain, length);
      // No failure is without an effect.
      for (const { crashes, omissions = [] } of chain.map(({ execution }) => execution)) {
        const last = crashes.filter(({ round }) => round === rounds);
        expect(omissions.filter(({ peers }) => peers.length === 0)).toEqual([]);
        expect(last.filter(({ reaches }) => reaches.length === n - crashes.length)).toEqual([]);
      }
    },
  );
});

describe.each(NAMED.filter(([, { n, f, rounds, values }]) => n * f * rounds < 7 && values === 2))(
  'an execution of %s',
  (_, model) => {
    const graph = runToEnd(similarityGraph(model));

    test('that represents a graph node is accepted by the kernel and maps back to it', () => {
      const pattern = new PackedExecution(model);
      for (let facet = 0; facet < graph.facetCount; facet++) {
        const execution = executionWith(graph, facet);
        if (pattern.load(execution) || facetOf(graph, execution) !== facet)
          expect.fail(formatExecution(execution));
      }
    });

    test('shares a node with another exactly if the correct processes have the same views', () => {
      const names = new Names();
      const facets = new Map<string, number>();
      for (const failing of everyFailing(model)) {
        const seen = correctViews(failing, model.rounds, names).join();
        const facet = facetOf(graph, toldTo(failing, model));
        if (facet !== (facets.get(seen) ?? facet)) expect.fail(`two facets have the views ${seen}`);
        facets.set(seen, facet);
      }
      expect(new Set(facets.values()).size).toBe(graph.facetCount);
    });
  },
);

describe('the decision rule derived from the graph’s components', () => {
  const folder = sharedFolder();

  const solvable = NAMED.filter(([, model]) => model.n > 1 && notProvable(model) !== undefined);
  const isSmall = ([, { n, f }]: (typeof NAMED)[number]) => n * f < 6;

  test.each([...solvable.filter(isSmall), ...solvable.filter((it) => !isSmall(it))])(
    'for %s solves consensus in every execution',
    async (_, model) => {
      const algorithm = asSimulated(await exportedRule(model, folder), model);
      const solved = (failing: Failing): boolean =>
        isConsensus(failing, decisionsIn(algorithm, failing, model.rounds));
      expect([...everyFailing(model)].filter((failing) => !solved(failing)).slice(0, 3)).toEqual(
        [],
      );
    },
  );

  test('does not exist where α^0 and α^n are connected', () => {
    for (const [, model] of NAMED.filter(
      ([, it]) => it.n > 1 && (it.rounds === 0 || notProvable(it) === undefined),
    )) {
      const rule = ruleOf(runToEnd(similarityGraph(model)));
      expect(rule.kind === 'impossible' && rule.ends.map(({ value }) => value)).toEqual([0, 1]);
    }
  });
});

test(
  'an execution rebuilt from the graph crashes a receive-omitting process only if ' +
    'another process misses its message',
  () => {
    const { execution } = failuresOf({ n: 3, f: 1, rounds: 2, failures: 'receive-omission' });
    const deaf = { faulty: 0b001, heard: [0b001, 0b111, 0b111] };
    const told = (heard: readonly number[]): string =>
      formatExecution(execution({ inputs: [0, 1, 0], rounds: [deaf, { faulty: 0b001, heard }] }));
    expect(told([0, 0b111, 0b111])).toBe('010 p0?1');
    expect(told([0, 0b111, 0b110])).toBe('010 p0@2-p2 p0?1');
  },
);

test('finding a shortest chain needs no more memory with more input values', () => {
  for (const failures of PROCESS_FAILURES) {
    const model = { n: 4, f: 2, rounds: 1, failures };
    const [few, many] = [2, 10].map((values) =>
      runToEnd(shortest({ ...model, values }, { limit: 200 })),
    );
    expect(many).toEqual(few);
  }
});

test('exploring the graph stops at the state limit, and does not start if far above it', () => {
  const model = { n: 4, f: 2, rounds: 2, failures: 'general-omission' } as const;
  for (const limit of [10, 60_000, 100_000])
    expect(() => runToEnd(survey(model, { limit }))).toThrow(LimitReached);
  for (const failures of PROCESS_FAILURES)
    expect(() =>
      runToEnd(survey({ ...model, n: 20, f: 10, failures, values: 3 }, { limit: 1e8 })),
    ).toThrow(LimitReached);
  expect(() => runToEnd(similarityGraph({ ...model, n: 20, values: 9 }, undefined, 1e6))).toThrow(
    LimitReached,
  );
});

/** The algorithm in the form that the oracle's simulator takes. */
function asSimulated(algorithm: Algorithm, { n, f }: Model): Simulated<unknown, unknown, unknown> {
  const received = (inbox: readonly unknown[]) =>
    inbox.flatMap((message, from) => (message === undefined ? [] : [{ from, message }]));
  return {
    init: (p, input) => algorithm.init(p, n, f, input as 0 | 1),
    send: (state, round, to) => algorithm.send(state, round, to),
    receive: (state, round, inbox) => algorithm.receive(state, round, received(inbox)),
    decide: (state) => algorithm.decide(state),
  };
}

/**
 * All correct processes decide the same, and no process decides a value that was not proposed, not
 * even a faulty one that sees what no correct process ever does.
 */
function isConsensus({ inputs, faulty }: Failing, decisions: readonly unknown[]): boolean {
  const correct = decisions.filter((_, p) => !faulty.includes(p));
  const isValid = decisions.every(
    (decision) => decision === undefined || inputs.includes(decision as number),
  );
  return isValid && correct.every((decision) => decision !== undefined && decision === correct[0]);
}
