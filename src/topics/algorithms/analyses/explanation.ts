import type { Execution, Value } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { byzantineIn } from '../../../model/failures/adversary.js';
import { CRASH_IS_BYZANTINE } from '../../../model/failures/bounds.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { quotedNamed } from '../../../model/notation/notation.js';
import { omittingText } from '../../../similarity/link/explain-difference.js';
import { abbreviated, grouped, groupedCount } from '../../../support/text/count.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../../support/text/names.js';
import { namedValueText } from '../algorithm/decided-value.js';
import { safeSnippet } from '../algorithm/describe.js';
import { describeDecision } from '../algorithm/outcome.js';
import {
  type Counterexample,
  INTEGRITY,
  nameOfProperty,
  type Validity,
  type Violation,
} from '../algorithm/property.js';
import { isStandardProperty } from '../algorithm/selected-properties.js';
import { adversaryOf } from '../engine/adversary/adversaries.js';
import { explainHexagon } from '../engine/adversary/byzantine/hexagon-explanation.js';
import type { UncountedAnswer } from '../engine/counterexample/uncounted-answer.js';
import type { SearchExtent } from '../engine/search/extent.js';
import type { Refuted } from './plan/refutation.js';
import type { Tipping } from './stages/tipping.js';

/**
 * Describes the violation in a counterexample as a clause. Processes count from `first`.
 * @param names the names of the values
 */
export function explainViolation(
  found: Counterexample,
  first = 0,
  names?: readonly string[],
): string {
  return violationClause(found, { first, values: names });
}

/** Like `explainViolation`, with any names. */
export function violationClause(
  { execution, decisions, violation }: Counterexample,
  names: Names,
): string {
  const name = (p: number) => processName(names, p);
  switch (violation.property) {
    case 'validity': {
      const { process, value } = violation;
      const why = whyInvalid(violation, execution, names);
      return `${name(process)} decides ${namedValueText(value, names.values)}, ${why}`;
    }
    case INTEGRITY:
      return (
        `${name(violation.process)} delivers ${namedValueText(violation.value, names.values)}, ` +
        `although the sender ${name(0)} has input ${valueName(names, execution.inputs[0]!)}`
      );
    case 'termination': {
      const process = name(violation.process);
      if (violation.deadline !== undefined)
        return (
          `${process} decides after round ${decisions[violation.process]?.round}, but its ` +
          `deadline is round ${violation.deadline}` +
          (violation.ignoresEarlyDecisions
            ? ' (to decide earlier, an algorithm must set "early")'
            : '')
        );
      return `${process} is correct but has not decided by the end of the last round`;
    }
    case 'own': {
      const { round, reason = 'the property does not hold' } = violation;
      const when = round === 0 ? 'initially, ' : `after round ${round}, `;
      return (round === undefined ? '' : when) + safeSnippet(() => reason);
    }
    default: {
      const deciding = violation.processes.map(
        (p) =>
          `${name(p)} decides ${namedValueText(decisions[p]?.value, names.values)}` +
          failingText(p, execution),
      );
      const all = violation.processes.length === 2 ? 'both' : 'all of them';
      const words = list(deciding);
      return violation.property === 'agreement' ? `${words}, and ${all} are correct` : words;
    }
  }
}

const NOT_ALLOWED: Readonly<Record<Exclude<Validity, 'sender' | 'commit'>, string>> = {
  proposed: "which is not any process's input",
  unanimous: 'although the inputs are unanimous for another value',
  weak: 'although the inputs are unanimous for another value and nothing fails',
};

/** If all inputs together allow the decision, it is invalid because only correct ones count. */
function whyInvalid(
  { validity, value, isOutOfRange }: Extract<Violation, { readonly property: 'validity' }>,
  execution: Execution,
  names: Names,
): string {
  const { inputs } = execution;
  if (isOutOfRange) return 'which is not a possible input';
  if (validity === 'commit') return whyNotAllowed(value, execution, names);
  if (validity === 'sender')
    return (
      `although the sender ${processName(names, 0)} is correct ` +
      `and has input ${valueName(names, inputs[0]!)}`
    );
  const faulty = faultyIn(execution);
  const correctInput = inputs.find((_, p) => !faulty.has(p));
  const hasByzantine = byzantineIn(execution).size > 0;
  if (validity === 'proposed' && (hasByzantine || inputs.some((it) => it === value)))
    return "which is not any correct process's input";
  if (validity === 'unanimous' && (hasByzantine || new Set(inputs).size > 1))
    return `although every correct process has input ${valueName(names, correctInput!)}`;
  return NOT_ALLOWED[validity];
}

/** Why the votes of atomic commit rule out a decision. A Byzantine process has no vote. */
function whyNotAllowed(value: Value, execution: Execution, names: Names): string {
  if (value === 0) return 'although every process votes yes (1) and nothing fails';
  const byzantine = byzantineIn(execution);
  const voter = execution.inputs.findIndex((vote, p) => vote !== 1 && !byzantine.has(p));
  return value === 1
    ? `although ${processName(names, voter)} votes no (${execution.inputs[voter]})`
    : 'which is neither commit nor abort';
}

function failingText(process: number, execution: Execution): string {
  const crash = execution.crashes.find((it) => it.process === process);
  const omits = omittingText(process, execution);
  const failures = [
    ...(omits === '' ? [] : [omits]),
    ...(crash === undefined ? [] : [`crashes in round ${crash.round}`]),
  ];
  return failures.length === 0 ? '' : ` (and ${failures.join(' and ')})`;
}

/** Explains how a counterexample was found, one sentence per line. */
export function explainRefutation(
  refuted: Refuted,
  names: Names = DEFAULT_NAMES,
): readonly string[] {
  const { coin } = refuted;
  const fixed = `The common coin is fixed at ${coin}. This execution may succeed with other coins.`;
  return [...(coin === undefined ? [] : [fixed]), ...explainSearch(refuted, names)];
}

function explainSearch(refuted: Refuted, names: Names): readonly string[] {
  const { model, problem, found, runs, counterexample } = refuted;
  if (found.method === 'random')
    return [`It is random execution number ${grouped(found.tried)} for seed ${found.seed}.`];
  if (found.method === 'exhaustive') return [explainCoverage(found.coverage)];
  // The remaining cases follow a proof. The hexagon is the one for n ≤ 3f with Byzantine failures.
  if (found.hexagon) return explainHexagon(model, found.hexagon, names);
  if (problem.agreement > 1)
    return [
      'It is one of the executions that prove the lower bound for ' +
        `${problem.agreement}-set agreement.`,
    ];
  if (found.tipping === undefined) return explainChainEnd(model, counterexample, names);
  return [
    ...(adversaryOf(model).forging ? [CRASH_IS_BYZANTINE] : []),
    ...explainTipping(model, found.tipping, runs, counterexample, names),
  ];
}

function explainCoverage(coverage: SearchExtent): string {
  return coverage.kind === 'merged'
    ? `An exhaustive search found it after ${groupedCount(coverage.states, 'state')}.`
    : `An exhaustive search found it after ${groupedCount(coverage.executions, 'execution')}.`;
}

/** The algorithm already fails at an end of the chain: α^0 (all inputs 0) or α^n (all 1). */
function explainChainEnd(
  model: Model,
  { execution, violation }: Counterexample,
  names: Names,
): readonly string[] {
  const input = execution.inputs[0]!;
  const value = valueName(names, input);
  const end = input === 0 ? 'α^0' : `α^${model.n}`;
  const required =
    violation.property === 'validity' ? `, so validity requires deciding ${value}` : '';
  return [`In ${end}, nothing fails and all inputs are ${value}${required}.`];
}

/**
 * Explains the tipping point, a link of the chain at which the decision changes.
 * @lemma tipping point
 */
function explainTipping(
  { n }: Model,
  tipping: Tipping,
  runs: number,
  { execution }: Counterexample,
  names: Names,
): readonly string[] {
  const { links, index, before, after, witness } = tipping;
  // The chain's name for an execution calls the processes p0, p1 and so on.
  const called =
    names.first || names.processes ? quotedNamed(after.execution, names) : tipping.name;
  const culprit = execution === before.execution ? 'first' : 'second';
  const [zero, one] = [0, 1].map((value) => valueName(names, value));
  return [
    `By validity, the algorithm decides ${zero} in α^0 (all inputs are ${zero}) ` +
      `and ${one} in α^${n} (all are ${one}).`,
    `A chain of ${groupedCount(links, 'link')} connects them, and each link has a witness that ` +
      'cannot distinguish its two executions.',
    `So the decision must change at some link. Running ${runs} executions located it at link ` +
      `${abbreviated(index)}, which leads to ` +
      `${called.length > 160 ? `${called.slice(0, 160)}…` : called}.`,
    `${processName(names, witness)} has the same view in both executions of that link, so it ` +
      `decides ${namedValueText(before.decisions[witness]?.value, names.values)} in both.`,
    `But the decision changes across the link, so the ${culprit} execution is a counterexample.`,
  ];
}

/** The display name of the violated property. */
export function brokenProperty(violation: Violation): string {
  return propertyName(nameOfProperty(violation));
}

/** The display name of a property. Custom properties are quoted. */
export function propertyName(property: string): string {
  if (property === 'uniform') return 'uniform agreement';
  if (property === INTEGRITY) return 'integrity';
  return isStandardProperty(property) ? property : quote(safeSnippet(() => property));
}

/** Explains which result of `decide` was ignored, and why. */
export function explainUncounted(
  uncounted: UncountedAnswer,
  first = 0,
  names?: readonly string[],
): string {
  return uncountedText(uncounted, { first, values: names });
}

/** Like `explainUncounted`, with any names. */
export function uncountedText(uncounted: UncountedAnswer, names: Names): string {
  // `answer` was ignored. `counts` is the earlier decision that counts instead, if there is one.
  const { answer, counts, execution } = uncounted;
  const process = processName(names, uncounted.process);
  const where = `in execution ${quotedNamed(execution, names)}`;
  const words = describeDecision(answer, names.values);
  return counts === undefined
    ? `The algorithm decides before its last round: ${process} would decide ${words} ${where}. ` +
        'Early decisions are ignored unless the algorithm sets "early: true" ' +
        '(Python: "early = True"; line protocol: "sameview 1 early").'
    : `The algorithm changes its decision: ${process} decides ` +
        `${describeDecision(counts, names.values)}, but would decide ${words} ${where}. ` +
        'Only the first decision counts.';
}
