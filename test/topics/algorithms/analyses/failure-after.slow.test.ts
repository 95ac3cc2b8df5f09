import { expect, test } from 'vitest';
import { FAILURES } from '../../../../src/model/failures/failure-kinds.js';
import { upToRound } from '../../../../src/model/failures/omissions.js';
import { runToEnd } from '../../../../src/support/work.js';
import { CONSENSUS } from '../../../../src/topics/algorithms/algorithm/property.js';
import { failureAfter } from '../../../../src/topics/algorithms/analyses/failure-after.js';
import { runInTurn } from '../../../../src/topics/algorithms/analyses/stages/one-by-one.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { randomExecutions } from '../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { withPrivateFields, withSets } from './literature/flooding.js';

test.each(FAILURES)(
  'with %s failures, a given first round is extended to a violation whenever one exists',
  (failures) => {
    const isOmission = failures.endsWith('omission');
    const model = { n: isOmission ? 3 : 4, f: isOmission ? 1 : 3, rounds: 2, failures };
    const drawn = randomExecutions(model, 1);
    for (let i = 0; i < 24; i++) {
      const simulator = new Simulator(i % 3 === 0 ? withPrivateFields : withSets, model);
      const given = drawn.next().value;
      const past = upToRound(given, 1);
      const found = runToEnd(failureAfter(simulator, CONSENSUS, given, 1));
      const isNone = typeof found === 'string';
      const all = isNone ? adversaryOf(model).all!.after(past, 1) : [found];
      const ran = runToEnd(runInTurn({ simulator, problem: CONSENSUS }, all, { limit: 1e6 }));
      expect(ran).toHaveProperty(isNone ? 'isComplete' : 'found');
      if (!isNone) expect(upToRound(found, 1)).toEqual(past);
    }
  },
);
