import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import type {
  Algorithm,
  Received,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { ownValue } from '../../../../../src/topics/algorithms/algorithm/bundled/incorrect/own-value.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { slowTest } from '../../../../law.js';
import { byProof, exhaustive } from '../request.js';

slowTest('states that store whole inboxes can be merged, even with omissions', () => {
  type State = { readonly own: number; readonly heard: readonly Received<number>[] };
  const keeper: Algorithm<State, number> = {
    name: 'keeps its inboxes',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, own) => ({ own, heard: [] }),
    send: ({ own, heard }) => Math.min(own, ...heard.map(({ message }) => message)),
    receive: ({ own, heard }, _round, inbox) => ({ own, heard: [...heard, ...inbox] }),
    decide: ({ own, heard }) => Math.min(own, ...heard.map(({ message }) => message)),
  };
  expect(refute(keeper, { ...exhaustive(3, 1), failures: 'receive-omission' })).toMatchObject({
    kind: 'proven',
    coverage: { kind: 'merged', isAnonymous: false },
  });
});

test('an algorithm that keeps data outside its states is run on every execution', () => {
  const known = new WeakMap<object, number>();
  const hiding: Algorithm<object, number> = {
    name: 'FloodSet that hides its state',
    rounds: (_n, f) => f + 1,
    init(_p, _n, _f, input) {
      const state = {};
      known.set(state, 1 << input);
      return state;
    },
    send: (state) => known.get(state) ?? 1,
    receive(state, _round, inbox) {
      known.set(
        state,
        inbox.reduce((all, { message }) => all | message, known.get(state) ?? 1),
      );
      return state;
    },
    decide: (state) => floodset.decide(known.get(state) ?? 1),
  };
  expect(refute(hiding, exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    coverage: { kind: 'each', because: 'it changes known' },
  });
});

slowTest('the k-set agreement bound does not apply if a decision need not be an input', () => {
  const sure: Algorithm<readonly number[], number> = {
    name: 'decides 0 unless all say the same',
    rounds: () => 1,
    init: (_p, _n, _f, input) => [input],
    send: ([own]) => own,
    receive: (votes, _round, inbox) => [...votes, ...inbox.map(({ message }) => message)],
    decide: (votes) => (new Set(votes).size === 1 ? votes[0] : 0),
  };
  const problem = { agreement: 2, validity: 'unanimous' } as const;
  expect(refute(sure, { ...exhaustive(5, 2), ...problem }).kind).toBe('proven');
  expect(refute(sure, { ...byProof(5, 2), ...problem }).kind).toBe('too-slow');
});

test('the lower-bound method checks consensus, even if other properties were requested', () => {
  expect(refute(ownValue, { ...byProof(3, 1), properties: ['uniform'] })).toMatchObject({
    kind: 'refuted',
    problem: { properties: ['agreement', 'validity', 'termination'] },
    counterexample: { violation: { property: 'agreement' } },
  });
});

test('a property may sort the list that it is given', () => {
  const sorted: Algorithm<number, number> = {
    ...floodset,
    properties: { sorts: ({ decisions }) => (decisions as number[]).sort().length > 0 },
  };
  expect(refute(sorted, exhaustive(3, 1, ['sorts', 'termination'])).kind).toBe('proven');
});

test('if a violation appears only with copied states, every execution is run directly', () => {
  class Same {
    constructor(it: object) {
      // biome-ignore lint/correctness/noConstructorReturn: this adds a private field to `it`
      return it;
    }
  }
  // A copy of a state loses this field, and nothing shows that the original has it.
  class Stamp extends Same {
    readonly #stamp = true;
    static isOn = (it: object) => #stamp in it;
  }
  const stamped: Algorithm<{ seen: number }, number> = {
    name: 'stamps its state',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, input) => new Stamp({ seen: 1 << input }) as never,
    send: ({ seen }) => seen,
    receive: (state, round, inbox) =>
      Object.assign(state, { seen: floodset.receive(state.seen, round, inbox) }),
    decide: (state) => (Stamp.isOn(state) ? floodset.decide(state.seen) : 1),
  };
  expect(refute(stamped, exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    coverage: { kind: 'each', executions: 152, because: expect.stringContaining('real run') },
  });
});

slowTest('a message may be a plain object of another realm, as under Jest', () => {
  type Message = { readonly values: readonly number[] };
  const foreign: (value: number) => Message = runInNewContext('(it) => ({ values: [it] })');
  const least: Algorithm<number, Message> = {
    name: 'the least value',
    rounds: (_n, f) => f + 1,
    init: (_p, _n, _f, input) => input,
    send: foreign,
    receive: (own, _round, inbox) => Math.min(own, ...inbox.flatMap((it) => it.message.values)),
    decide: (own) => own,
  };
  expect(refute(least, exhaustive(3, 1))).toMatchObject({
    kind: 'proven',
    coverage: { kind: 'merged' },
  });
  const send = runInNewContext('() => new (class Vote {})()');
  expect(refute({ ...least, send }, exhaustive(3, 1))).toMatchObject({
    fault: { code: 'algorithm.message', reason: 'a Vote' },
  });
});

test('a relayed message is a new object, so duplicates cannot be detected by identity', () => {
  type Vote = { readonly voter: number; readonly value: number };
  type State = { readonly p: number; readonly votes: Set<Vote>; readonly news: readonly Vote[] };
  const counting: Algorithm<State, readonly Vote[]> = {
    name: 'removes duplicate votes by identity',
    rounds: (_n, f) => f + 1,
    init: (p, _n, _f, value) => ({
      p,
      votes: new Set([{ voter: p, value }]),
      news: [{ voter: p, value }],
    }),
    send: ({ news }) => news,
    receive({ p, votes }, _round, inbox) {
      const heard = new Set(inbox.flatMap(({ message }) => message));
      const news = [...heard].filter((vote) => vote.voter !== p && !votes.has(vote));
      return { p, votes: new Set([...votes, ...news]), news };
    },
    decide: ({ votes }) => (2 * [...votes].filter((it) => it.value).length > votes.size ? 1 : 0),
  };
  expect(refute(counting, exhaustive(3, 1)).kind).toBe('refuted');
});
