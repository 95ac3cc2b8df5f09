/*
 * Turns attempts into a verdict. This is the only place that can say "proven", and it needs all of:
 *
 *   1. a search that passed, and whose role is not merely to attack (`decidingSearch`);
 *   2. a comparison with plain runs that found no difference. It has a counted budget, and the
 *      policy skips it if the processes had to share a variable, which rules out a proof;
 *   3. an execution for each `sometimes` check.
 *
 * An attempt is a stage with its result. `../stages/stage.ts` explains roles and plain runs.
 *
 * Without all three, the verdict is "not refuted", as it is for one value of a coin (`coins.ts`).
 * A proof is conditional if `assumptionsIn` or `forgery-verdict.ts` lists anything.
 */

import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import type { Reachability } from '../../algorithm/algorithm.js';
import type { Assumption } from '../../algorithm/assumption.js';
import type { Unjudged } from '../../algorithm/fault.js';
import { executionsIn } from '../../engine/adversary/adversaries.js';
import type { SideEffects } from '../../engine/runtime/side-effects.js';
import { assumptionsOf, reportedEffects } from '../../engine/runtime/side-effects.js';
import type { Stage, StageAttempt, StageFindings, StageResult } from '../stages/stage.js';
import { recordOf } from './attempt-record.js';
import { forgeryVerdict } from './forgery-verdict.js';
import type { PlanQuestion } from './question.js';
import { validAttempts } from './question.js';
import type { CheckedAlgorithm, Judgement, NotFound, Proven, TooSlow } from './refutation.js';
import { unreachedChecks } from './refutation.js';

const OTHER_PROPERTIES = 'the proof does not determine which property is violated';

/** The verdict after a plan's last stage. */
export function verdictOf(
  question: PlanQuestion,
  attempts: readonly StageAttempt[],
): Judgement | TooSlow | Unjudged {
  const { result: last } = attempts.at(-1)!;
  if ('fault' in last) return { kind: 'faulty', fault: last.fault };
  const [forProperties = [], ...checks] = splitAtChecks(validAttempts(attempts));
  const { name: algorithm, problem } = forProperties[0]!.result.loaded!;
  const { model } = question;
  // Only the lower bound's chain was tried, and it does not apply. Usually the algorithm is "too
  // slow" for it, which means that it takes more rounds than the chain rules out.
  if (last.kind !== 'violated' && !decidingSearch(forProperties))
    return {
      kind: 'too-slow',
      because: reasonOf('trials', forProperties) ?? reasonOf('chain', forProperties)!,
      algorithm,
      model,
      problem,
    };
  // Only a search that cannot be done at all ends the plan without a summary.
  if (!last.summary) return notComparable(attempts);
  const { effects, addsMessages, ...described } = last.summary;
  const isByProof = last.kind === 'violated' && last.found.method === 'proof';
  const checked: CheckedAlgorithm = {
    algorithm,
    model,
    ...described,
    ...(addsMessages && { addsMessages }),
    ...reportedEffects(effects),
    ...(!question.request.method &&
      !isByProof && { notByProof: whyNotByProof(question, forProperties) }),
    ...(checks.length > 0 && { sometimes: checks.map(reachabilityIn) }),
    attempts: attempts.flatMap(recordOf),
  };
  if (last.kind !== 'violated') return withoutCounterexample(checked, forProperties, last);
  const { found, runs, counterexample, confirmed, hashSeed } = last;
  const trials = resultOf('trials', forProperties)?.trials;
  return {
    kind: 'refuted',
    ...checked,
    found,
    runs,
    counterexample,
    ...confirmed!,
    ...(hashSeed !== undefined && { hashSeed }),
    smallest: 'not-asked',
    ...(trials && { trials }),
  };
}

/**
 * `proven` if the three conditions at the top of this file hold, and otherwise `not-found`.
 * @param attempts those for the properties, without those for `sometimes` checks
 */
function withoutCounterexample(
  checked: CheckedAlgorithm,
  attempts: readonly StageAttempt[],
  { overview }: StageFindings,
): Proven | NotFound {
  const search = decidingSearch(attempts)!;
  const looked = extentOf(search, attempts);
  const executions = looked.kind === 'random' ? undefined : executionsIn(checked.model);
  if (!isComplete(attempts) || looked.kind === 'random')
    return { kind: 'not-found', ...checked, executions, looked };
  const forged = search.forgeries && forgeryVerdict(checked.model, search.forgeries, attempts);
  const assumptions = [
    ...assumptionsIn(attempts, checked.sideEffects ?? {}),
    ...(forged?.assumptions ?? []),
  ];
  const covered = { ...checked, executions, ...forged, assumptions };
  if (unreachedChecks(checked).length > 0)
    return { kind: 'not-found', ...covered, looked, isComplete: true };
  const isEarly = attempts[0]!.result.loaded!.isEarly && failuresOf(checked.model).blamesProcesses;
  const { plainRuns } = resultOf('plain-runs', attempts)!;
  return {
    kind: 'proven',
    ...covered,
    coverage: looked,
    lastDecisions: isEarly ? lastDecisionsIn(attempts) : undefined,
    ...(plainRuns && { plainRuns }),
    ...(overview && { overview }),
  };
}

/** Whether a search has covered every execution, and plain runs agree with it. */
function isComplete(attempts: readonly StageAttempt[]): boolean {
  const isChecked = resultOf('plain-runs', attempts)?.kind === 'passed';
  return isChecked && decidingSearch(attempts)?.kind === 'passed';
}

/**
 * The last search that a proof would rest on. It supersedes those that it fell back from. A
 * `required` search counts whatever its result, and an `optional` one only if it passed. Searches
 * with other roles never count.
 */
function decidingSearch(attempts: readonly StageAttempt[]): StageResult | undefined {
  return attempts.findLast(({ stage, result }) => {
    const role = 'role' in stage ? stage.role : 'attack';
    return role === 'required' || (role === 'optional' && result.kind === 'passed');
  })?.result;
}

/** What the code can reach that is not watched, and what plain runs have cast doubt on. */
function assumptionsIn(
  attempts: readonly StageAttempt[],
  effects: SideEffects,
): readonly Assumption[] {
  return [...assumptionsOf(effects), ...(resultOf('plain-runs', attempts)?.assumptions ?? [])];
}

/** The latest decision rounds in all searches that passed, since each may forge other messages. */
function lastDecisionsIn(attempts: readonly StageAttempt[]): readonly number[] | undefined {
  const all = attempts.flatMap(({ result }) =>
    result.lastDecisions ? [result.lastDecisions] : [],
  );
  return all.at(-1)?.map((_, faulty) => Math.max(...all.map((it) => it[faulty]!)));
}

/** The attempts for the properties, and then those for each `sometimes` check. */
function splitAtChecks(attempts: readonly StageAttempt[]): readonly (readonly StageAttempt[])[] {
  const parts: StageAttempt[][] = [[]];
  for (const attempt of attempts) {
    if (attempt.stage.kind === 'sometimes') parts.push([]);
    parts.at(-1)!.push(attempt);
  }
  return parts;
}

function reachabilityIn(attempts: readonly StageAttempt[]): Reachability {
  const { name } = attempts[0]!.stage as Extract<Stage, { readonly kind: 'sometimes' }>;
  const execution = resultOf('counterexample', attempts)?.confirmed?.shrunk.counterexample
    .execution;
  if (execution) return { name, status: 'reached', execution };
  return { name, status: isComplete(attempts) ? 'never' : 'not-seen' };
}

/** How far a search got. One that stopped also says why it could not use symmetry. */
function extentOf(search: StageResult, attempts: readonly StageAttempt[]): NotFound['looked'] {
  // A search that met an exception has no extent, but the one that examined the exception has.
  const extent =
    search.extent ?? attempts.findLast((it) => it.result.extent?.kind === 'merged')!.result.extent!;
  const symmetric = attempts.find(
    ({ stage }) => stage.kind === 'merged' && stage.tables === 'symmetric',
  );
  if (extent.kind !== 'merged' || !extent.stop || symmetric?.result.kind !== 'unfit') return extent;
  return { ...extent, stop: { ...extent.stop, asymmetry: symmetric.result.reason } };
}

/** Executions can be neither merged nor run one by one, which is what the `each` stage does. */
function notComparable(attempts: readonly StageAttempt[]): Unjudged {
  const reason = reasonOf('each', attempts)!;
  return { kind: 'faulty', fault: { code: 'algorithm.not-comparable', reason } };
}

/** Why the verdict comes from a search, and not from following an impossibility proof. */
function whyNotByProof({ request }: PlanQuestion, attempts: readonly StageAttempt[]): string {
  const chain = request.properties ? undefined : reasonOf('chain', attempts);
  return reasonOf('impossibility', attempts) ?? chain ?? OTHER_PROPERTIES;
}

function resultOf(kind: Stage['kind'], attempts: readonly StageAttempt[]): StageResult | undefined {
  return attempts.findLast(({ stage }) => stage.kind === kind)?.result;
}

/** Why the last stage of this kind did not suit the algorithm, if it did not. */
function reasonOf(kind: Stage['kind'], attempts: readonly StageAttempt[]): string | undefined {
  const result = resultOf(kind, attempts);
  return result?.kind === 'unfit' ? result.reason : undefined;
}
