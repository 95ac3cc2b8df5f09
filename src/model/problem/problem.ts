/*
 * The agreement problems, for algorithms and for the search for chains. The kernel has its own
 * definition in `kernel/chain/problem.ts`, and a test compares the two.
 */

import type { Value } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model } from '../../kernel/model/model.js';

/**
 * The validity condition. `proposed`: the decision is some process's input. `unanimous`: if all
 * inputs are equal, that value is decided. `commit`: 1 (commit) only if all inputs are 1, and 0
 * (abort) only if an input is 0, a process fails or a message is lost. `weak`: like `unanimous`,
 * but only in failure-free executions, which is enough for a chain. `sender`, for broadcast: if p0
 * is correct, every correct process decides p0's input. With Byzantine failures, only the inputs of
 * correct processes count, and an algorithm's default is `unanimous` instead of `proposed`.
 */
export type Validity = AgreementProblem['validity'];

/** All that validity needs to know about an execution. */
export interface ValidityFacts {
  readonly inputs: readonly Value[];
  /** Whether a process is faulty or a message is lost. */
  readonly hasFailure: boolean;
  /** The input of p0, if p0 is correct. */
  readonly broadcast: Value | undefined;
}

/** Whether a correct process may decide a value. */
export function allows(validity: Validity, facts: ValidityFacts, value: Value): boolean {
  const { inputs, hasFailure, broadcast } = facts;
  switch (validity) {
    case 'proposed':
      return inputs.includes(value);
    case 'unanimous':
      return inputs.includes(value) || new Set(inputs).size > 1;
    case 'commit':
      if (value === 1) return inputs.every((input) => input === 1);
      return value === 0 && (inputs.includes(0) || hasFailure);
    case 'weak':
      return hasFailure || allows('unanimous', facts, value);
    case 'sender':
      return broadcast === undefined || value === broadcast;
  }
}

/** The only one of `values` values that validity allows, or undefined if there is a choice. */
export function requiredValue(
  validity: Validity,
  facts: ValidityFacts,
  values = 2,
): Value | undefined {
  const allowed = [...new Array(values).keys()].filter((value) => allows(validity, facts, value));
  return allowed.length === 1 ? allowed[0] : undefined;
}

/** The facts of an execution in which nothing fails. */
export function withoutFailure(inputs: readonly Value[]): ValidityFacts {
  return { inputs, hasFailure: false, broadcast: inputs[0] };
}

/** The round by which the correct processes must decide, with this many faulty processes. */
export function deadlineWith(
  deadline: readonly number[] | undefined,
  faulty: number,
  rounds: number,
): number {
  return Math.min(rounds, deadline?.[faulty] ?? rounds);
}

/** The deadlines that play a part in a model: those for up to f failures, up to the last round. */
export function deadlineWithin({ f, rounds, problem }: Model): readonly number[] | undefined {
  const within = problem?.deadline?.filter((round, faulty) => faulty <= f && round <= rounds);
  return within?.length ? within : undefined;
}

/** The options or fields that select a problem. */
export interface ProblemChoice {
  readonly validity?: Validity | undefined;
  readonly uniform?: boolean | undefined;
  readonly deadline?: readonly number[] | undefined;
}

/**
 * A problem as a chain's model has it: without defaults, and undefined for textbook consensus,
 * whose validity is weak.
 */
export function chainProblem(problem: AgreementProblem | undefined): AgreementProblem | undefined {
  const { validity = 'weak', uniform = false, deadline = [] } = problem ?? {};
  if (validity === 'weak' && !uniform && deadline.length === 0) return undefined;
  return { validity, ...(uniform && { uniform }), ...(deadline.length > 0 && { deadline }) };
}
