import { expect, test } from 'vitest';
import {
  formatExecution,
  parseByzantineExecution,
} from '../../../../../../src/model/notation/notation.js';
import { runToEnd } from '../../../../../../src/support/work.js';
import type {
  Algorithm,
  Summary,
} from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { dolevStrong } from '../../../../../../src/topics/algorithms/algorithm/bundled/byzantine/dolev-strong.js';
import { outcomeOf } from '../../../../../../src/topics/algorithms/algorithm/fault.js';
import { counterexample } from '../../../../../../src/topics/algorithms/algorithm/property.js';
import {
  modelWith,
  type Setting,
} from '../../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { problemFor } from '../../../../../../src/topics/algorithms/engine/adversary/problem.js';
import { shrink } from '../../../../../../src/topics/algorithms/engine/counterexample/shrink.js';
import { guarded } from '../../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { thoroughTest } from '../../../../../law.js';
import { exhausting } from '../../search/by-tables.js';

const BYZANTINE = { n: 4, f: 1, failures: 'byzantine', properties: ['agreement'] } as const;

function simulatorOf(algorithm: Algorithm, setting: Setting): Simulator {
  const model = modelWith(setting, algorithm.rounds(setting.n, setting.f));
  return new Simulator(guarded(algorithm), model, undefined, {});
}

/** The search without the random attacks that precede it. */
function searched(algorithm: Algorithm, setting: Setting, work: number) {
  const simulator = simulatorOf(algorithm, setting);
  const problem = problemFor(simulator, { properties: ['agreement'] });
  return runToEnd(exhausting(simulator, problem, { states: Number.POSITIVE_INFINITY, work }));
}

/** Every process sends its number, and remembers whether a message had another's. */
function naming(fails: 'send' | 'receive' | 'decide'): Algorithm<{ p: number; isFooled: boolean }> {
  const check = (step: typeof fails, isFooled: boolean) => {
    if (isFooled && step === fails) throw new Error('fooled');
  };
  return {
    name: 'naming',
    rounds: () => 2,
    init: (p) => ({ p, isFooled: false }),
    send: ({ p, isFooled }) => check('send', isFooled) ?? p,
    receive(state, round, inbox) {
      const isFooled = round === 1 ? inbox.some((it) => it.message !== it.from) : state.isFooled;
      return check('receive', isFooled) ?? { ...state, isFooled };
    },
    // A process that went on after its exception would disagree.
    decide: ({ isFooled }) => check('decide', isFooled) ?? Number(isFooled),
  };
}

test.each(['send', 'receive', 'decide'] as const)(
  'if %s throws only on a message copied from another sender, that is an error ' +
    'only with forge: "malformed"',
  (step) => {
    const fault = { code: 'algorithm.threw', call: { function: step } };
    expect(refute(naming(step), BYZANTINE)).toMatchObject({
      kind: 'proven',
      forgeries: { leftOut: fault },
    });
    expect(refute(naming(step), { ...BYZANTINE, forge: 'malformed' })).toMatchObject({ fault });
    expect(refute(naming(step), { ...BYZANTINE, forge: 'own' })).not.toHaveProperty(
      'forgeries.leftOut',
    );
  },
);

test('an exception on a genuine message is reported even after one on a forgery is ignored', () => {
  const early = naming('receive');
  const both: typeof early = {
    ...early,
    receive(state, round, inbox) {
      if (round === 2 && inbox.length < 3) throw new Error('missing');
      return early.receive(state, round, inbox);
    },
  };
  const found = searched(both, BYZANTINE, 1e7);
  expect(found).toMatchObject({ fault: { error: 'Error: missing' } });
});

test('with too many forgeries to search, reusing a sender’s real messages finds the bug', () => {
  const gossip: Algorithm<string, string> = {
    name: 'gossip',
    rounds: () => 3,
    init: (p) => `${p}`,
    send: (view, round) => (round === 1 ? view : undefined),
    receive: (view, round, inbox) =>
      round === 1 ? `${view}:${inbox.map((it) => it.message)}` : view,
    decide: (view) => Number(view === '0:1,2,3,4,5,6'),
  };
  const setting = { ...BYZANTINE, n: 10, f: 3 };
  expect(searched(gossip, setting, 2e6).kind).toBe('violated');
});

thoroughTest('Dolev–Strong needs three rounds for two Byzantine processes', () => {
  const twoRounds = { ...dolevStrong, rounds: () => 2 };
  const signed = { ...BYZANTINE, f: 2, signatures: true };
  expect(searched(twoRounds, signed, 2e6).kind).toBe('violated');
  expect(searched(dolevStrong, signed, 2e7).kind).toBe('passed');
});

test.each([
  ['1111 p0*1:p1=-7', '1111 p0*1:p1=0'],
  ['1111 p0*1:p1=nothing', '1111 p0*1:p1=nothing'],
])('the Byzantine counterexample %s shrinks to %s', (given, expected) => {
  const following: Algorithm<number, number> = {
    name: 'follows p0',
    rounds: () => 1,
    init: (_p, _n, _f, input) => input,
    send: (input) => input,
    receive: (_input, _round, [first]) => Number(first!.from === 0 && first!.message === 1),
    decide: (value) => value,
  };
  const simulator = simulatorOf(following, BYZANTINE);
  const notation = parseByzantineExecution(given);
  if (notation.kind !== 'parsed') throw new Error(given);
  const holds = ({ decisions }: Summary) => decisions[1] === decisions[2];
  const problem = {
    ...problemFor(simulator, {}),
    properties: [{ name: 'p1 and p2 agree', holds }],
  };
  const found = counterexample(outcomeOf(simulator.run(notation.execution)), problem)!;
  const { execution } = shrink(simulator, problem, found, 100).counterexample;
  expect(formatExecution(execution)).toBe(expected);
});
