import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { omittingWords } from '../lower-bound/chain/explain-standing.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import { failuresOf } from '../lower-bound/failures/failure-kinds.js';
import { abbreviated, grouped, groupedCount } from '../text/count.js';
import { quote } from '../text/json.js';
import { list } from '../text/list.js';
import { safeSnippet } from './algorithm/describe.js';
import { describeDecision, type Outcome } from './algorithm/outcome.js';
import {
  type Counterexample,
  DEMANDS,
  nameOfProperty,
  type Validity,
  type Violation,
} from './algorithm/property.js';
import type { UncountedAnswer } from './counterexample/uncounted-answer.js';
import type { Refuted, SearchExtent } from './refutation.js';
import type { Tipping } from './search/tipping.js';

/** What is wrong in a counterexample, as a clause. */
export function explainViolation({ execution, decisions, violation }: Counterexample): string {
  switch (violation.property) {
    case 'validity':
      return `p${violation.process} decides ${violation.value}, ${NOT_ALLOWED[violation.validity]}`;
    case 'termination':
      return `p${violation.process} is correct and has decided nothing when the last round is over`;
    case 'own': {
      const { round, reason = 'it does not hold' } = violation;
      const when = round === 0 ? 'at the beginning, ' : `after round ${round}, `;
      return (round === undefined ? '' : when) + safeSnippet(() => reason);
    }
    default: {
      const deciding = violation.processes.map(
        (p) => `p${p} decides ${decisions[p]?.value}${failingWords(p, execution)}`,
      );
      const all = violation.processes.length === 2 ? 'both' : 'all of them';
      const words = list(deciding);
      return violation.property === 'agreement' ? `${words}, and ${all} are correct` : words;
    }
  }
}

const NOT_ALLOWED: Readonly<Record<Validity, string>> = {
  proposed: 'which no process proposes',
  unanimous: 'and all propose another value',
  commit: 'which the votes do not allow',
  weak: 'although all propose another value and nothing fails',
};

function failingWords(process: number, execution: Execution): string {
  const crash = execution.crashes.find((it) => it.process === process);
  const omits = omittingWords(process, execution);
  const failures = [
    ...(omits === '' ? [] : [omits]),
    ...(crash === undefined ? [] : [`crashes in round ${crash.round}`]),
  ];
  return failures.length === 0 ? '' : ` (and ${failures.join(' and ')})`;
}

/**
 * A refutation as the proof tells it, one sentence a line; the executions themselves are left to
 * tables and pictures.
 */
export function explainRefutation(refuted: Refuted): readonly string[] {
  const { coin } = refuted;
  const fixed = `The common coin is fixed at ${coin}; with other coins this execution may go well.`;
  return [...(coin === undefined ? [] : [fixed]), ...explainSearch(refuted)];
}

function explainSearch(refuted: Refuted): readonly string[] {
  const { model, problem, found, runs, counterexample } = refuted;
  if (found.method === 'random')
    return [`It is number ${grouped(found.tried)} of those that seed ${found.seed} draws.`];
  if (found.method === 'exhaustive') return [explainCoverage(found.coverage)];
  if (problem.agreement > 1)
    return [
      'It is among the executions that prove the lower bound for ' +
        `${problem.agreement}-set agreement.`,
    ];
  return found.tipping === undefined
    ? explainEnd(model, counterexample)
    : explainTipping(model, found.tipping, runs, counterexample);
}

function explainCoverage(coverage: SearchExtent): string {
  return coverage.kind === 'merged'
    ? `It was found after ${groupedCount(coverage.states, 'state')} of all executions.`
    : `It is number ${grouped(coverage.executions)} of all.`;
}

function explainEnd(model: Model, { execution, violation }: Counterexample): readonly string[] {
  const value = execution.inputs[0];
  const end = value === 0 ? 'α^0' : `α^${model.n}`;
  const demanded = violation.property === 'validity' ? `, so validity demands ${value}` : '';
  return [`In ${end} ${failuresOf(model).condition(0)} and all propose ${value}${demanded}.`];
}

/** @lemma tipping point */
function explainTipping(
  { n }: Model,
  tipping: Tipping,
  runs: number,
  { execution }: Counterexample,
): readonly string[] {
  const { links, index, before, witness, name: called } = tipping;
  const culprit = execution === before.execution ? 'first' : 'second';
  return [
    `In α^0 all propose 0 and it decides 0; in α^${n} all propose 1 and it decides 1, as ` +
      'validity demands.',
    `A chain of ${groupedCount(links, 'link')} leads from the one to the other, each ` +
      'witnessed by a process that cannot tell its two executions apart.',
    `So the decision tips somewhere; ${runs} executions find a place: link ` +
      `${abbreviated(index)}, to ` +
      `${called.length > 160 ? `${called.slice(0, 160)}…` : called}.`,
    `There p${witness} sees the same in both executions, and it ` +
      `${decided(before, witness)} in both.`,
    `But in one of the two a process decides otherwise: it is the ${culprit} that is wrong.`,
  ];
}

function decided({ decisions }: Outcome, process: number): string {
  const decision = decisions[process];
  return decision === undefined ? 'decides nothing' : `decides ${decision.value}`;
}

/** The property that a violation breaks, as people call it. */
export function brokenProperty(violation: Violation): string {
  return propertyName(nameOfProperty(violation));
}

/** The name of a property in a sentence; one of the algorithm's own is quoted. */
export function propertyName(property: string): string {
  if (property === 'uniform') return 'uniform agreement';
  return DEMANDS.some((it) => it === property) ? property : quote(safeSnippet(() => property));
}

/** Which answer of `decide` does not count, and why. */
export function explainUncounted(uncounted: UncountedAnswer): string {
  const { process, answer, counts, execution } = uncounted;
  const where = `in the execution ${formatExecution(execution)}`;
  const words = describeDecision(answer);
  return counts === undefined
    ? `The algorithm answers before its last round: p${process} would decide ${words}, ${where}. ` +
        'Such answers do not count, because the algorithm does not say "early: true".'
    : `The algorithm changes its answer: p${process} decides ${describeDecision(counts)}, but ` +
        `would decide ${words}, ${where}. The first answer counts.`;
}
