import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import { failureFields } from '../../../../src/model/failures/adversary.js';
import { FAILURES } from '../../../../src/model/failures/failure-kinds.js';
import { runToEnd } from '../../../../src/support/work.js';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { searchEach } from '../../../../src/topics/algorithms/analyses/stages/one-by-one.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../src/topics/algorithms/engine/search/extent.js';
import { draws, law } from '../../../law.js';
import { x } from '../../../notation.js';
import { exhausting } from '../engine/search/by-tables.js';

const aTable = fc.array(fc.nat(2), { minLength: 27, maxLength: 27 });
const aFailures = fc.constantFrom(...FAILURES, 'clean-crash' as const);

law([aTable, aFailures, fc.boolean(), fc.boolean()], { numRuns: draws(25) })(
  'a run counts the messages that send returns, and a search reports the maximum count',
  (table, failures, isBroadcast, isMerged) => {
    let returned = 0;
    const algorithm: Algorithm<number, number> = {
      name: 'table',
      rounds: () => 3,
      init: (_p, _n, _f, input) => input,
      send(state, round, to) {
        if (table[9 * (round - 1) + 3 * state + (isBroadcast ? 0 : to)] === 0) return undefined;
        returned++;
        return state;
      },
      receive: (state, round, inbox) => table[9 * (round - 1) + 3 * state + inbox.length]!,
      decide: () => 0,
    };
    const rounds = /crash|one/.test(failures) ? 3 : 2;
    const model = { n: 3, f: 1, rounds, ...failureFields(failures) };
    const single = new Simulator(algorithm, model);
    const counts = (execution: Execution) => {
      returned = 0;
      single.observe(execution);
      return [returned, single.sent.latest] as const;
    };
    const all = [...adversaryOf(model).all!.list()].map(counts);
    expect(all.filter(([naive, counted]) => naive !== counted)).toEqual([]);
    const simulator = new Simulator(algorithm, model, undefined, isMerged ? {} : { changes: 'x' });
    const problem = { properties: ['termination'], agreement: 1, validity: 'proposed' } as const;
    const each = { kind: 'each', role: 'required', limit: 1e6, because: 'x' } as const;
    const search = isMerged
      ? exhausting(simulator, problem, limitsFor())
      : searchEach({ simulator, problem }, each);
    expect(runToEnd(search)).toMatchObject({
      extent: { mostMessages: Math.max(...all.map(([naive]) => naive)) },
    });
  },
);

test('a crashing process’s messages are counted up to the end of its last round', () => {
  expect(replay(floodset, x('011 p0@1'), { f: 1 })).toMatchObject({ messages: 6 + 4 });
});

test('messages from Byzantine processes are not counted', () => {
  const result = replay(floodset, x('011 p0!2'), { f: 1, failures: 'byzantine' });
  expect(result).toMatchObject({ messages: 4 + 4 });
});
