import type { Decisions } from '../../../draw/model/execution-diagram.js';
import type { RefutedAlgorithm } from '../../../explorer/subject/subject.js';
import { formatExecution } from '../../../model/notation/notation.js';
import type { Names } from '../../../support/text/names.js';
import type { Outcome } from '../algorithm/outcome.js';
import type { Violation } from '../algorithm/property.js';
import { brokenProperty, explainRefutation, violationClause } from '../analyses/explanation.js';
import type { Refuted } from '../analyses/plan/refutation.js';

/** What the page of the proof's chain shows about an algorithm that fails on it. */
export function refutedAlgorithm(refuted: Refuted, names: Names): RefutedAlgorithm {
  const { algorithm, found, counterexample } = refuted;
  const { tipping, samples = [] } =
    found.method === 'proof' ? found : { tipping: undefined, samples: [] };
  return {
    name: algorithm,
    verdict: `${algorithm} violates ${brokenProperty(counterexample.violation)}`,
    words: explainRefutation(refuted, names),
    samples: samples.map(({ index, decides }) => ({
      index: String(index),
      decides: decides === 'broken' ? decides : decides === 0 ? '0' : '1',
    })),
    tipping: tipping && {
      link: String(tipping.index),
      before: decisionsOf(tipping.before),
      after: decisionsOf(tipping.after),
    },
    counterexample: counterexampleOf(refuted, names),
  };
}

/** The shrunk counterexample. */
function counterexampleOf({ shrunk }: Refuted, names: Names): RefutedAlgorithm['counterexample'] {
  const { counterexample } = shrunk;
  return {
    execution: formatExecution(counterexample.execution),
    decisions: decisionsOf(counterexample),
    violation: `${violationClause(counterexample, names)}.`,
    processes: processesIn(counterexample.violation),
  };
}

/** Lists the processes that a violation's sentence names. A broadcast's sender is p0. */
function processesIn(violation: Violation): readonly number[] {
  switch (violation.property) {
    case 'own':
      return [];
    case 'agreement':
    case 'uniform':
      return violation.processes;
    case 'trb-integrity':
      return [violation.process, 0];
    default:
      return [violation.process];
  }
}

function decisionsOf({ decisions }: Outcome): Decisions {
  return decisions.map((it) => (it === undefined ? null : { value: it.value, round: it.round }));
}
