import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { coarsenChain } from '../../../src/proof/set-agreement/coarsen-chain.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { nestedView } from '../../oracle/views.js';

const MODELS = [
  { n: 3, f: 1, rounds: 1 },
  { n: 5, f: 2, rounds: 1 },
  { n: 6, f: 1, rounds: 1 },
];

/** Processes that are faulty in one of two executions, or tell them apart by their last view. */
function unfit(rounds: number, one: Execution, other: Execution): readonly number[] {
  const faulty = new Set([...one.crashes, ...other.crashes].map(({ process }) => process));
  return [...one.inputs.keys()].filter(
    (p) => faulty.has(p) || nestedView(one, p, rounds) !== nestedView(other, p, rounds),
  );
}

test.each(MODELS)(
  'the chain for %j is shortened to the fewest steps that each affect a ' +
    'bounded number of processes',
  (model) => {
    const chain = textbook(model);
    const executions = [...stepsFrom(chain)].map(({ execution }) => execution);
    for (let most = model.f + 1; most < model.n; most++) {
      const { steps, unfit: sets } = runToEnd(coarsenChain(chain, most));
      const places = steps.map((step) => executions.findIndex((it) => sameExecution(it, step)));
      expect([places[0], places.at(-1)]).toEqual([0, executions.length - 1]);
      for (const [i, set] of sets.entries()) {
        const expected = unfit(model.rounds, steps[i]!, steps[i + 1]!);
        expect(set).toBe(expected.reduce((sum, p) => sum | (1 << p), 0));
        expect(expected.length).toBeLessThanOrEqual(most);
      }
      expect(steps.length - 1).toBe(fewestLinks(executions, model.rounds, most));
    }
  },
);

/** By trying all links forward from every execution that is reached so far. */
function fewestLinks(executions: readonly Execution[], rounds: number, most: number): number {
  const onward = executions.map((one, i) =>
    [...executions.keys()].filter(
      (j) => j > i && unfit(rounds, one, executions[j]!).length <= most,
    ),
  );
  let [links, reached] = [0, [0]];
  for (; !reached.includes(executions.length - 1); links++)
    reached = [...new Set(reached.flatMap((i) => onward[i]!))];
  return links;
}

function sameExecution(one: Execution, other: Execution): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
