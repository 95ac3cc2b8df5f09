import type { Decisions } from '../../../draw/model/execution-diagram.js';
import type { RefutedAlgorithm } from '../../../explorer/subject/subject.js';
import type { Outcome } from '../algorithm/outcome.js';
import { brokenProperty } from '../analyses/explanation.js';
import type { Refuted } from '../analyses/plan/refutation.js';

/** What the page of the proof's chain shows about an algorithm that fails on it. */
export function refutedAlgorithm({ algorithm, found, counterexample }: Refuted): RefutedAlgorithm {
  const { tipping, samples = [] } =
    found.method === 'proof' ? found : { tipping: undefined, samples: [] };
  return {
    name: algorithm,
    verdict: `${algorithm} violates ${brokenProperty(counterexample.violation)}`,
    samples: samples.map(({ index, decides }) => ({
      index: String(index),
      decides: decides === 'broken' ? decides : decides === 0 ? '0' : '1',
    })),
    tipping: tipping && {
      link: String(tipping.index),
      before: decisionsOf(tipping.before),
      after: decisionsOf(tipping.after),
    },
  };
}

function decisionsOf({ decisions }: Outcome): Decisions {
  return decisions.map((it) => (it === undefined ? null : { value: it.value, round: it.round }));
}
