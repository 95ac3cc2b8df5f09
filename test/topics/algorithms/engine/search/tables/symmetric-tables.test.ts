import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { CONSENSUS } from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { canonicalExecutions } from '../../../../../../src/topics/algorithms/engine/adversary/executions/canonical.js';
import { draws, slowLaw } from '../../../../../law.js';
import { isBroken, run } from '../../../../../oracle/run.js';
import { exhaust } from '../by-tables.js';

const MODEL = { n: 3, f: 1, rounds: 2 };

const searched = (it: Algorithm) => exhaust(it, MODEL, CONSENSUS);

interface State {
  readonly p: number;
  readonly seen: number;
}

/** FloodSet that keeps its number. In one state, one of its functions does something else. */
function numbered(where?: string, odd?: State, other?: number): Algorithm<State, number> {
  const slips = (name: string, { p, seen }: State) =>
    name === where && p === odd?.p && seen === odd.seen;
  return {
    ...floodset,
    init: (p, _n, _f, input) => ({ p, seen: 1 << input }),
    send: (state, _round, to) => (slips('send', state) && to === other ? undefined : state.seen),
    receive: (state, round, inbox) =>
      slips('receive', state) && inbox.length === other
        ? state
        : { ...state, seen: floodset.receive(state.seen, round, inbox) },
    decide: (state) => (slips('decide', state) ? 1 : floodset.decide(state.seen)),
  };
}

test('processes that store their ids but behave identically are treated as symmetric', () => {
  expect(searched(numbered()).extent).toEqual(searched(floodset).extent);
  expect(searched(floodset)).toMatchObject({ kind: 'passed', extent: { isAnonymous: true } });
});

slowLaw(
  [
    fc.constantFrom('send', 'receive', 'decide'),
    fc.record({ p: fc.nat(2), seen: fc.integer({ min: 1, max: 3 }) }),
    fc.nat(2),
  ],
  { numRuns: draws(200) },
)('an algorithm that is symmetric except in one state gets the correct verdict', (...slip) => {
  const algorithm = numbered(...slip);
  const isWrong = [...canonicalExecutions(MODEL)].some((execution) =>
    isBroken(execution, run(algorithm, execution, MODEL), CONSENSUS),
  );
  expect(searched(algorithm).kind).toBe(isWrong ? 'violated' : 'passed');
});
