import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { at, type IterableChain, Walk } from '../../../src/similarity/chain/chain.js';
import { children, length, title } from '../../../src/similarity/chain/derivation.js';
import { type Connection, Connector } from '../../../src/similarity/connect/connector.js';
import { CrashPaths } from '../../../src/similarity/connect/crash-path.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { onePerRoundFacets } from '../../../src/similarity/graph/between.js';
import { facetOf } from '../../../src/similarity/graph/facet-of.js';
import { componentsOf, similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { runToEnd } from '../../../src/support/work.js';
import { anExecution, pairs, smallVariant } from '../../arbitraries.js';
import { check } from '../../kernel/chain/judged.js';
import { draws, largest, law, premise, sampled, slowTest } from '../../law.js';
import { x } from '../../notation.js';

function chainOf(connection: Connection): IterableChain {
  if (connection.kind !== 'connected') throw new Error(`no chain: ${connection.kind}`);
  return connection.chain;
}

function expectChain(connection: Connection, from: Execution, to: Execution): void {
  const chain = chainOf(connection);
  const steps = [...chain];
  const links = Number(length(chain.derivation));
  expect(check(chain.model, steps)).toMatchObject({ kind: 'accepted', links });
  const middle = links >> 1;
  const sought = [middle, links].map((i) => at(chain, BigInt(i)));
  expect([steps[0]!, steps.at(-1)!, ...sought].map((it) => formatExecution(it.execution))).toEqual(
    [from, to, steps[middle]!.execution, to].map((it) => formatExecution(it)),
  );
}

slowTest.each<Model>([
  { n: 3, f: 1, rounds: 2 },
  { n: 3, f: 1, rounds: 2, values: 3 },
  { n: 4, f: 1, rounds: 3 },
  { n: 4, f: 2, rounds: 2 },
  { n: 4, f: 2, rounds: 3 },
  { n: 5, f: 2, rounds: 2 },
  ...largest({ n: 5, f: 3, rounds: 2 }, { n: 5, f: 3, rounds: 3 }),
])('the construction connects exactly the components of the graph for %j', (model) => {
  const graph = runToEnd(similarityGraph(model));
  const components = componentsOf(graph);
  const connector = new Connector(model);
  const met = new Set<string>();
  const property = fc.property(pairs(fc.constant(model)), ({ a: first, b: second }) => {
    const [one, other] = [first, second].map((it) => components.find(facetOf(graph, it)));
    const connection = connector.construct(first, second);
    met.add(connection.kind);
    if (one === other) expectChain(connection, first, second);
    else expect(connection.kind).toBe('separate');
  });
  fc.assert(property, { numRuns: 200 + draws(2000) });
  expect([...met].sort()).toEqual(['connected', 'separate']);
});

law([pairs(smallVariant.filter(({ n }) => n < 6))], { numRuns: draws(2000) })(
  'in every model, a constructed chain is valid, and only crashes with n ≥ f+2 can be separate',
  ({ model, a: first, b: second }) => {
    const connection = new Connector(model).construct(first, second);
    const isDecidable = (model.failures ?? 'crash') === 'crash' && model.n >= model.f + 2;
    premise(connection.kind === 'connected');
    if (connection.kind === 'connected') expectChain(connection, first, second);
    else expect(connection.kind).toBe(isDecidable ? 'separate' : 'undecided');
  },
);

test('a deadline adds links, so neither the construction nor the search rules out a chain', () => {
  const model = { n: 3, f: 1, rounds: 2, problem: { validity: 'weak', deadline: [1, 1] } } as const;
  expect(runToEnd(new Connector(model).connect(x('000'), x('111'))).kind).toBe('undecided');
});

slowTest.each<Model>([
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  ...largest({ n: 5, f: 2, rounds: 2 }),
])('no chain is longer than its stretch of the textbook chain for %j', (model) => {
  const steps = [...[...textbook(model)].entries()];
  const connector = new Connector(model);
  const longer = sampled(steps).flatMap(([i, from]) =>
    steps
      .filter(([j, to]) => {
        const { derivation } = chainOf(connector.construct(from.execution, to.execution));
        return i !== j && length(derivation) > Math.abs(i - j);
      })
      .map(([j]) => [i, j]),
  );
  expect(longer).toEqual([]);
});

const aStretch = fc.integer({ min: 3, max: 6 }).chain((f) => {
  const chain = textbook({ n: f + 2, f, rounds: f });
  // A random position would rarely be at the end of a lemma, where crashes share a round.
  const position = fc.array(fc.nat(f + 1), { maxLength: 2 * f + 2 }).map((path) => {
    let [parts, index] = [children(chain.derivation), 0n];
    for (const choice of path) {
      if (parts.length === 0) break;
      for (const part of parts.slice(0, choice % parts.length)) index += length(part);
      parts = children(parts[choice % parts.length]!);
    }
    return index;
  });
  const distance = fc
    .integer({ min: 1, max: 16 })
    .chain((bits) => fc.bigInt(1n, 1n << BigInt(bits)));
  const near = fc.tuple(position, distance).map(([i, d]) => [i, i > d ? i - d : i + 1n] as const);
  return fc.tuple(fc.constant(chain), fc.oneof(near, fc.tuple(position, position)));
});

law([aStretch], { numRuns: draws(4000) })(
  'the same holds with up to six rounds',
  ([chain, [i, j]]) => {
    fc.pre(i !== j);
    const connection = new Connector(chain.model).construct(
      at(chain, i).execution,
      at(chain, j).execution,
    );
    expect(length(chainOf(connection).derivation)).toBeLessThanOrEqual(i < j ? j - i : i - j);
  },
);

const LARGE = { n: 40, f: 38, rounds: 19 };
const fewCrashes = anExecution({ ...LARGE, f: 19 });

law([fewCrashes, fewCrashes, fc.bigInt(0n, 999n)], { numRuns: draws(40) })(
  'a chain that is too long to walk has the right end, and valid links wherever one looks',
  (from, to, share) => {
    const chain = chainOf(new Connector(LARGE).construct(from, to));
    const links = length(chain.derivation);
    expect(formatExecution(at(chain, links).execution)).toBe(formatExecution(to));
    const [walk, checker] = [new Walk(chain, (links * share) / 1000n), new Checker(LARGE)];
    checker.push(walk.current.execution);
    while (checker.count < 100 && walk.next())
      expect(checker.push(walk.current.execution, walk.current.witness)).toBeUndefined();
  },
);

test('the outline of a chain consists of the textbook’s lemmas', () => {
  const connector = new Connector({ n: 4, f: 2, rounds: 2 });
  const { derivation } = chainOf(connector.construct(x('0000 p1@1'), x('0000 p0@1-p3')));
  expect([derivation, ...children(derivation)].map(title)).toEqual([
    '0000 p1@1 to α_1^0',
    'restore p1 from round 1',
    'silence p0 from round 2',
    'lose p0→p3 in round 1',
  ]);
});

const onePerRound = fc.integer({ min: 2, max: 6 }).chain((n) =>
  fc.record({
    n: fc.constant(n),
    f: fc.nat(n),
    rounds: fc.nat(n === 6 ? 3 : 4),
    failures: fc.constant('one-per-round' as const),
  }),
);

law([pairs(onePerRound)], { numRuns: draws(3000) })(
  'with one crash per round, any two executions have a valid chain if the textbook has one',
  ({ model, a, b }) => {
    const connection = new Connector(model).construct(a, b);
    premise(connection.kind === 'connected' && connection.isConstructed === true);
    if (connection.kind === 'connected' || model.rounds <= Math.min(model.f, model.n - 2))
      expectChain(connection, a, b);
  },
);

const MANY_ROUNDS = { n: 10, f: 8, rounds: 8, failures: 'one-per-round' } as const;

law([pairs(fc.constant(MANY_ROUNDS)), fc.bigInt(0n, 1000n)], { numRuns: draws(2000) })(
  'with one crash in each of many rounds, the links are valid wherever one looks',
  ({ a, b }, share) => {
    const chain = chainOf(new Connector(MANY_ROUNDS).construct(a, b));
    const links = length(chain.derivation);
    for (const from of [0n, (links * share) / 1000n, links > 30n ? links - 30n : 0n]) {
      const [walk, checker] = [new Walk(chain, from), new Checker(MANY_ROUNDS)];
      expect(checker.push(walk.current.execution)).toBeUndefined();
      while (checker.count < 40 && walk.next())
        expect(checker.push(walk.current.execution, walk.current.witness)).toBeUndefined();
    }
  },
);

slowTest('with one crash per round, a small model gets a shortest chain', () => {
  const connector = new Connector({ n: 4, f: 2, rounds: 2, failures: 'one-per-round' });
  const ends = [x('0000'), x('1111')] as const;
  const connection = runToEnd(connector.connect(...ends));
  expect(connection).not.toHaveProperty('isConstructed', true);
  expect([...chainOf(connection)]).toEqual([...chainOf(runToEnd(connector.search(...ends)))]);
});

test('with one crash per round, a large model gets the construction without a search', () => {
  const connector = new Connector({ n: 6, f: 3, rounds: 3, failures: 'one-per-round' });
  const { done, value } = connector.connect(x('000000'), x('111111')).next();
  expect(done).toBe(true);
  expect(value).toHaveProperty('isConstructed', true);
  expectChain(value as Connection, x('000000'), x('111111'));
});

slowTest.each<Model>([
  { n: 2, f: 2, rounds: 3 },
  { n: 3, f: 3, rounds: 3, values: 3 },
  { n: 4, f: 1, rounds: 3 },
  { n: 4, f: 2, rounds: 0 },
  { n: 4, f: 2, rounds: 2 },
  { n: 4, f: 4, rounds: 4 },
  { n: 5, f: 2, rounds: 2 },
])('the size of a search with one crash per round is not overestimated for %j', (size) => {
  const model = { ...size, failures: 'one-per-round' } as const;
  const { facetCount } = runToEnd(similarityGraph(model));
  expect(onePerRoundFacets(model)).toBeLessThanOrEqual(facetCount);
});

test('a chain is built only when it is needed, and only once', () => {
  const between = vi.spyOn(CrashPaths.prototype, 'between');
  const connection = new Connector({ n: 4, f: 2, rounds: 2 }).construct(x('0000'), x('1111'));
  expect(between).not.toHaveBeenCalled();
  expect(chainOf(connection)).toBe(chainOf(connection));
  expect(between).toHaveBeenCalledOnce();
  between.mockRestore();
});

test('similar executions get a single link, and invalid ones an error', () => {
  const connector = new Connector({ n: 4, f: 2, rounds: 2 });
  const connection = connector.construct(x('0000 p0@1'), x('1000 p0@1'));
  expect(connection).not.toHaveProperty('isConstructed', true);
  expect(length(chainOf(connection).derivation)).toBe(1n);
  expect(() => connector.construct(x('0000'), x('0002'))).toThrow(RangeError);
});

law([pairs(smallVariant), fc.nat(3)], { numRuns: draws(4000) })(
  'exactly the similar executions get a single link, with their first witness',
  ({ model: small, a, b }, moreRounds) => {
    const model = { ...small, rounds: small.rounds + moreRounds };
    const compared = similarity(model, a, b);
    const connection = new Connector(model).construct(a, b);
    const isLink = connection.kind === 'connected' && !connection.isConstructed;
    const witness = isLink ? at(connection.chain, 1n).witness : undefined;
    expect(compared.kind === 'compared' && compared.witnesses[0]).toBe(witness);
  },
);
