import type { Algorithm, ProblemParameters } from '../../algorithm/algorithm.js';

/**
 * The functions of a wrapped Python class or program that may depend on the problem: the k of k-set
 * agreement, and the number of input values.
 */
export type ProblemSetup<State = unknown> = Pick<
  Algorithm<State>,
  'rounds' | 'init' | 'supportsSize' | 'byzantineMessages'
>;

const BINARY_CONSENSUS: ProblemParameters = { agreement: 1, values: 2 };

/** The functions for binary consensus, and a `forProblem` that selects those for a problem. */
export function forAnyProblem<State>(
  setupFor: (problem: ProblemParameters) => ProblemSetup<State>,
): ProblemSetup<State> & {
  forProblem(problem: ProblemParameters): Pick<ProblemSetup<State>, 'rounds' | 'init'>;
} {
  let latest = setupFor(BINARY_CONSENSUS);
  return {
    ...latest,
    forProblem(problem) {
      latest = setupFor(problem);
      return { rounds: latest.rounds, init: latest.init };
    },
    // `forProblem` can only replace the functions that every algorithm has.
    ...(latest.supportsSize && { supportsSize: (...size) => latest.supportsSize!(...size) }),
    ...(latest.byzantineMessages && {
      byzantineMessages: (...given) => latest.byzantineMessages!(...given),
    }),
  };
}
