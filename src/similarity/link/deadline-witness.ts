/*
 * Explains why a process is or is not a link's witness. Normally a witness is correct and has the
 * same view in both executions. With a deadline, its views may differ after it has decided, and
 * with uniform agreement it may be faulty in one execution. The rule itself is `carries` in
 * `kernel/chain/problem.ts`.
 */

import type { ProcessComparison, Side } from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { crashRound } from '../../model/failures/delivery.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { deadlineWith } from '../../model/problem/problem.js';
import { type Names, processName } from '../../support/text/names.js';
import { processSpanName, spansOf } from '../../support/text/spans.js';
import type { Comparison } from './comparison.js';
import { sideName } from './explain-difference.js';

type Pair = readonly [Execution, Execution];

/** Whether a problem has more witnesses than textbook consensus. */
export function hasMoreWitnesses({ problem }: Model): boolean {
  return problem?.uniform === true || problem?.deadline !== undefined;
}

/**
 * The round by which a process has decided, because of an execution in which it is correct.
 * Undefined if it is faulty in both.
 */
function deadlineOf({ rounds, problem }: Model, pair: Pair, process: number) {
  const due = pair.flatMap((execution, i) => {
    const faulty = faultyIn(execution);
    const round = deadlineWith(problem?.deadline, faulty.size, rounds);
    const [side, otherSide]: Side[] = i === 0 ? ['first', 'second'] : ['second', 'first'];
    const names = { here: sideName(side!), there: sideName(otherSide!) };
    return faulty.has(process) ? [] : [{ round, ...names, other: pair[1 - i]! }];
  });
  return due.sort((a, b) => a.round - b.round)[0];
}

/** The round in which a witness decides, if it is faulty or its views differ after that. */
export function earlyDecision(
  model: Model,
  pair: Pair,
  { process, witness, faulty, difference }: ProcessComparison,
): number | undefined {
  return witness && (faulty ?? difference) ? deadlineOf(model, pair, process)!.round : undefined;
}

/** Why such a witness counts, in sentences. Undefined for any other process. */
export function whyWitness(
  model: Model,
  pair: Pair,
  compared: ProcessComparison,
  names: Names,
): string | undefined {
  if (earlyDecision(model, pair, compared) === undefined) return undefined;
  const { round, here, there, other } = deadlineOf(model, pair, compared.process)!;
  const name = processName(names, compared.process);
  const decides =
    `${name} must decide by round ${round} in ${here}. It has the same view in ${there} until ` +
    'then, so it decides the same value.';
  if (compared.faulty === undefined) return decides;
  const crash = crashRound(other, compared.process);
  const fails = Number.isFinite(crash) ? `crashes in round ${crash}` : 'is faulty';
  return `${decides} It ${fails} there, but uniform agreement still binds the others.`;
}

/** Why a process is no witness in spite of a deadline or uniform agreement, as a clause. */
export function whyNoWitness(
  model: Model,
  pair: Pair,
  compared: ProcessComparison,
  names: Names,
): string {
  return `${processName(names, compared.process)} ${noWitnessPhrase(model, pair, compared)}`;
}

/** `whyNoWitness` as a sentence for each process, or for a long run with the same reason. */
export function noWitnessSentences(
  model: Model,
  pair: Pair,
  comparisons: readonly ProcessComparison[],
  names: Names,
): readonly string[] {
  const reasons = comparisons.map((compared) => ({
    process: compared.process,
    phrase: noWitnessPhrase(model, pair, compared),
  }));
  const spans = spansOf(
    reasons,
    ({ process }) => process,
    ({ phrase }) => phrase,
  );
  return spans.map((span) => {
    const name = processSpanName(span, names);
    const subject = span.from === span.to ? name : `Each of ${name}`;
    return `${subject} ${span.item.phrase}.`;
  });
}

/** Why a process is no witness, as a phrase that follows its name. */
function noWitnessPhrase(
  model: Model,
  pair: Pair,
  { process, faulty, difference }: ProcessComparison,
): string {
  const due = deadlineOf(model, pair, process);
  if (due === undefined) return 'is faulty in both executions, so it need not decide';
  const { round, here, there, other } = due;
  if (faulty && !model.problem?.uniform)
    return `is faulty in ${there}, and only uniform agreement binds a faulty process`;
  const start = `need not decide before the end of round ${round} in ${here}`;
  if (difference && difference.round <= round) {
    const when = difference.round === 0 ? 'the start' : `round ${difference.round} on`;
    return `${start}, but its views differ from ${when}`;
  }
  return `${start}, but it crashes in round ${crashRound(other, process)} of ${there}`;
}

/** Like `whyWitness`, for a comparison of two executions. */
export function whyWitnessIn(
  { model, first, second, comparisons }: Comparison,
  witness: number | undefined,
  names: Names,
): string | undefined {
  const compared = witness === undefined ? undefined : comparisons[witness];
  return compared && whyWitness(model, [first.execution, second.execution], compared, names);
}
