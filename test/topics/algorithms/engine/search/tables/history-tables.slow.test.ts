import { expect, test, vi } from 'vitest';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { eig } from '../../../../../../src/topics/algorithms/algorithm/bundled/crash/eig.js';
import { CONSENSUS } from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { Recorder } from '../../../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { FullSearch } from '../../../../../../src/topics/algorithms/engine/search/full-search.js';
import { HistoryTables } from '../../../../../../src/topics/algorithms/engine/search/tables/history-tables.js';
import { isBroken, run } from '../../../../../oracle/run.js';
import { exhaust, searchBy } from '../by-tables.js';

const MODEL = { n: 4, f: 2, rounds: 3 };
const SMALL = { n: 3, f: 1, rounds: 2 };

/** The search as users get it, and whether the one by histories has ended it. */
function searched(algorithm: Algorithm, model = MODEL) {
  const spy = vi.spyOn(FullSearch.prototype, 'run');
  const end = exhaust(algorithm, model, CONSENSUS);
  const { tables, states } = spy.mock.contexts.at(-1) as FullSearch;
  spy.mockRestore();
  const isLast = end.extent?.kind === 'merged' && end.extent.states === states;
  return { end, tables, isReplayed: isLast && tables instanceof HistoryTables };
}

test('the search rebuilds full-information states by replaying the received messages', () => {
  expect(searched(eig)).toMatchObject({
    end: {
      kind: 'passed',
      extent: {
        states: (searchBy('states', eig, MODEL) as { extent: { states: number } }).extent.states,
      },
    },
    isReplayed: true,
  });
});

test.each([-1, -7, 2 ** 29 - 1])(
  'a message that is the negative or large number %i is delivered like any other',
  (word) => {
    const alarm: Algorithm<number, number> = {
      name: 'floods a 0',
      rounds: () => 2,
      init: (_p, _n, _f, input) => input,
      send: (least) => (least === 0 ? word : undefined),
      receive: (least, _round, inbox) => (inbox.some((it) => it.message === word) ? 0 : least),
      decide: (least) => least,
    };
    const kinds = [1, 2].map((rounds) => searchBy('histories', alarm, { ...SMALL, rounds }).kind);
    expect(kinds).toEqual(['violated', 'passed']);
  },
);

test('the time limit applies to rebuilding one state, not to all the sends of a round', () => {
  const steps = vi.spyOn(Recorder.prototype, 'noteStep');
  const sendsByStep = new Map<number, number>();
  const counting: typeof eig = {
    ...eig,
    send(...given) {
      const step = steps.mock.calls.length;
      sendsByStep.set(step, (sendsByStep.get(step) ?? 0) + 1);
      return eig.send(...given);
    },
  };
  const model = { n: 4, f: 1, rounds: 3 };
  expect(searchBy('histories', counting, model).kind).toBe('passed');
  steps.mockRestore();
  expect(Math.max(...sendsByStep.values())).toBeLessThan(4 * model.n * model.rounds);
});

test('a bug in a single view is found even if it needs inputs in the unsorted order 0101', () => {
  const view = '=1,/0=0,/2=0,/0/2=0,/0/3=1';
  const slipping: typeof eig = {
    ...eig,
    decide: (state) => (state.all.join() === view ? 1 : eig.decide(state)),
  };
  const { end, isReplayed } = searched(slipping);
  if (end.kind !== 'violated') throw new Error(end.kind);
  expect([end.counterexample.execution.inputs, isReplayed]).toEqual([[0, 1, 0, 1], true]);
  expect(
    isBroken(
      end.counterexample.execution,
      run(slipping, end.counterexample.execution, MODEL),
      CONSENSUS,
    ),
  ).toBe(true);
});

test('a search that rebuilds states by replay still merges those that later become equal', () => {
  const vectors: Algorithm<readonly number[], readonly number[]> = {
    name: 'floods a long vector',
    rounds: () => 3,
    init: (p, _n, _f, input) =>
      new Array(200)
        .fill(2)
        .with(p, input)
        .with(-1, 2 + p),
    send: (known) => known.slice(0, 4),
    receive: (known, _round, inbox) =>
      known.map((it, p) => (p < 4 ? Math.min(it, ...inbox.map((m) => m.message[p]!)) : it)),
    decide: (known) => Math.min(...known),
  };
  const short: typeof vectors = {
    ...vectors,
    init: (...it) => vectors.init(...it).toSpliced(4, 195),
  };
  const model = { ...MODEL, f: 1 };
  const { end, tables } = searched(vectors, model);
  const { extent } = searchBy('states', short, model);
  expect([end.extent, tables instanceof HistoryTables]).toEqual([extent, true]);
});

test('equal messages from different senders or rounds are delivered as distinct objects', () => {
  const counting: Algorithm<readonly object[], object> = {
    name: 'counts objects',
    rounds: () => 2,
    init: () => [],
    send: () => ({}),
    receive: (all, _round, inbox) => [...all, ...inbox.map((it) => it.message)],
    decide: (all) => (new Set(all).size === all.length ? 0 : undefined),
  };
  const problem = { ...CONSENSUS, properties: ['termination'] } as const;
  expect(searchBy('histories', counting, SMALL, problem).kind).toBe('passed');
});

test('a message that changes after it was sent is rejected', () => {
  const changing: typeof eig = {
    ...eig,
    send: ({ fresh }, _, to) => Object.assign(fresh, [`${to}`]),
  };
  expect(searchBy('histories', changing, SMALL)).toMatchObject({
    kind: 'unfit',
    reason: expect.stringContaining('changes after it was sent'),
  });
});

test('an object that send stores in the state is the same object when receive reads it', () => {
  const SENT = { a: 0, b: 0 };
  const marking: Algorithm<
    { mark?: object; readonly isKept: boolean; readonly p: number },
    number
  > = {
    name: 'marks its state',
    rounds: () => 2,
    init: (p) => ({ p, isKept: true }),
    send: (state) => Object.assign(state, { mark: SENT }).p,
    receive: ({ p, mark, isKept }) => ({ p, isKept: isKept && mark === SENT }),
    decide: ({ isKept }) => (isKept ? 0 : undefined),
  };
  const problem = { ...CONSENSUS, properties: ['termination'] } as const;
  expect(searchBy('histories', marking, SMALL, problem).kind).toBe('passed');
});
