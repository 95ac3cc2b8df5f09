import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../../src/kernel/model/model.js';
import { type AlgorithmModel, failureFields } from '../../../../../src/model/failures/adversary.js';
import { ALGORITHM_FAILURES } from '../../../../../src/model/failures/failure-kinds.js';
import type {
  Algorithm,
  Summary,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { outcomeOf } from '../../../../../src/topics/algorithms/algorithm/fault.js';
import { CONSENSUS, summaryOf } from '../../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { adversaryOf } from '../../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { everyLoss } from '../../../../oracle/every-loss.js';
import { everyFailing, toldTo } from '../../../../oracle/failures.js';
import { exhaust } from '../search/by-tables.js';

/*
 * An adversary describes its executions in several ways, and these tests check that they agree. A
 * new failure model is tested as soon as it has a name.
 */

/** Decides its whole view, so that executions differ in their outcome if anyone can tell. */
const fullInformation: Algorithm<string, string> = {
  name: 'full information',
  rounds: () => 0,
  init: (p, _n, _f, input) => `${p}=${input}`,
  send: (view) => view,
  // With commas or spaces, a view would count as a list, and a longer one cannot refute.
  receive: (view, _round, inbox) =>
    `(${view}${inbox.map((it) => `<${it.from}:${it.message}`).join('')})`,
  decide: (view) => view as never,
};

function textOf({ inputs, decisions, isCorrect, isMessageLost = false }: Summary): string {
  return JSON.stringify([inputs, decisions, isCorrect, isMessageLost]);
}

/** Everything that the kernel's form of an execution can express, whether or not it is valid. */
function candidates({ n, f, rounds, failures }: Model): readonly Execution[] {
  if (failures === 'message-loss') return everyLoss({ n, f: f + 1, rounds });
  const wider = {
    n,
    f,
    rounds,
    failures: failures?.endsWith('omission') ? failures : 'crash',
  } as const;
  return [...everyFailing(wider)].map((it) => toldTo(it, wider));
}

function take<T>(items: Iterator<T>, count: number): readonly T[] {
  return Array.from({ length: count }, () => items.next().value);
}

const CASES = ALGORITHM_FAILURES.flatMap((failures) => {
  const isLarge = /omission|byzantine/.test(failures);
  return [
    [2, 2, 2],
    [3, 2, 1],
    [3, isLarge ? 1 : 2, 2],
  ].map(([n, f, rounds]) => ({
    failures,
    n: n!,
    f: f!,
    rounds: rounds!,
  }));
});

describe.each(CASES)('$failures with n=$n, f=$f and $rounds rounds', ({ failures, ...size }) => {
  // Whole views from any process would be too many to list.
  const forge = size.n * size.rounds > 4 && ({ forge: 'own' } as const);
  const model: AlgorithmModel = {
    ...size,
    ...failureFields(failures),
    ...forge,
    customProperty: 'views',
  };
  const adversary = adversaryOf(model);
  const simulator = new Simulator(fullInformation as Algorithm, model, undefined, {});
  const outcomeIn = (execution: Execution) =>
    textOf(summaryOf(outcomeOf(simulator.run(execution))));
  const searchedFor = (holds: (summary: Summary) => boolean) =>
    exhaust(fullInformation as Algorithm, model, {
      ...CONSENSUS,
      properties: [{ name: 'views', holds }],
    });
  let known: Set<string> | undefined;
  const searched = (): Set<string> => {
    if (known) return known;
    const seen = new Set<string>();
    expect(searchedFor((it) => seen.add(textOf(it)).size > 0).kind).toBe('passed');
    known = seen;
    return seen;
  };

  test('every sampled execution is valid, and the search covers it', () => {
    for (const execution of take(adversary.sample(simulator, 1), 200)) {
      expect(adversary.validate(execution)).toBeUndefined();
      expect(searched().has(outcomeIn(execution))).toBe(true);
    }
  });

  test('the search reaches each outcome through a valid execution', () => {
    const all = [...searched()];
    for (const wanted of all
      .filter((_, i) => i % Math.ceil(all.length / 8) === 0)
      .concat(all.at(-1)!)) {
      const found = searchedFor((it) => textOf(it) !== wanted);
      if (found.kind !== 'violated') throw new Error(`${found.kind}: ${wanted}`);
      expect([
        adversary.validate(found.counterexample.execution),
        outcomeIn(found.counterexample.execution),
      ]).toEqual([undefined, wanted]);
    }
  });

  const { all, canonical } = adversary;
  if (all === undefined) return;

  test('the search, the enumeration and the validator allow the same set of outcomes', () => {
    const listed = [...all.list()];
    expect(listed.filter((it) => adversary.validate(it))).toEqual([]);
    expect(all.count()).toBe(BigInt(new Set(listed.map((it) => JSON.stringify(it))).size));
    expect(new Set(listed.map(outcomeIn))).toEqual(searched());
    const valid = candidates(model).filter((it) => !adversary.validate(it));
    expect(new Set(valid.map(outcomeIn))).toEqual(searched());
    if (canonical) expect([...canonical.list()].filter((it) => adversary.validate(it))).toEqual([]);
  });
});

describe.each(ALGORITHM_FAILURES)('%s', (failures) => {
  test.each([0, 1, 2])(
    'if a lower-bound proof refutes FloodSet with %i rounds, the counterexample is valid',
    (rounds) => {
      const model = { n: 4, f: 3, rounds, ...failureFields(failures) };
      const found = refute(floodset, { ...model, failures, method: { kind: 'proof' } });
      if (found.kind !== 'refuted') return expect(found.kind).toBe('too-slow');
      for (const { execution } of [found.counterexample, found.shrunk.counterexample])
        expect(adversaryOf(model).validate(execution)).toBeUndefined();
    },
  );

  test('the caveats of a "proven" verdict differ from those of every other failure model', () => {
    const caveatsOf = (name: typeof failures) =>
      adversaryOf({ n: 4, f: 1, rounds: 2, ...failureFields(name) }).caveats(false);
    const { proof, search } = caveatsOf(failures);
    expect(proof).toEqual(expect.arrayContaining([...search]));
    const others = ALGORITHM_FAILURES.filter((it) => it !== failures);
    expect(others.filter((it) => String(caveatsOf(it).proof) === String(proof))).toEqual([]);
  });
});
