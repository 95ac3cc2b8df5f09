import type { AlgorithmModel } from '../../../../model/failures/adversary.js';
import { problemName } from '../../../../model/problem/describe.js';
import { CONSENSUS } from '../../algorithm/property.js';
import type { Refuted } from '../../analyses/plan/refutation.js';
import { knownChain, knownTheorem } from '../../analyses/solve/known-results.js';

/** Says that the algorithm was bound to fail, if a chain rules out its number of rounds. */
export function ruledOutWords({ model, problem }: Refuted): readonly string[] {
  const isWhole = CONSENSUS.properties.every((it) => problem.properties.includes(it as string));
  if (!isWhole || problem.agreement > 1) return [];
  // A chain for the deadline would say nothing about the number of rounds.
  const { statedProblem, ...rest }: AlgorithmModel = model;
  const { deadline: _, ...stated } = statedProblem ?? { validity: undefined };
  const asked = stated.validity === undefined ? rest : { ...rest, problem: stated };
  if (knownChain(asked) === undefined) return [];
  const rounds = knownTheorem(asked) ? 'any number of rounds' : 'so few rounds';
  return [`No algorithm solves ${problemName(asked)} in ${rounds}, as the lower bound shows.`];
}
