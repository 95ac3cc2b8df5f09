/*
 * The stages (`stage.ts`) that take a counterexample from an impossibility proof instead of a
 * search: the hexagon argument for n ≤ 3f, and the lower bound's chain for too few rounds.
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../kernel/model/packed-execution.js';
import { isCleanCrash } from '../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { notProvable } from '../../../../proof/set-agreement/provable.js';
import { subdivision } from '../../../../proof/set-agreement/subdivision.js';
import { provableRounds } from '../../../../similarity/generate/provable.js';
import { textbook } from '../../../../similarity/generate/textbook.js';
import { count } from '../../../../support/text/count.js';
import { LimitReached, runToEnd, withinLimit } from '../../../../support/work.js';
import { CONSENSUS, type Problem } from '../../algorithm/property.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { Unfit } from '../../engine/adversary/unfit.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { runInTurn } from './one-by-one.js';
import type { StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { type FailurePoint, samplesAlong, tippingPoint } from './tipping.js';

/**
 * Applies the proof that no number of rounds is enough, which the model must have.
 * @throws AlgorithmFaultError
 */
export function searchByImpossibility({ simulator, problem }: StageSubject): StageResult {
  const caught = adversaryOf(simulator.model).impossibility!(simulator, problem);
  if ('reason' in caught) return caught;
  const found = { method: 'proof', tipping: undefined, hexagon: caught.hexagon } as const;
  // The run of the hexagon counts as one execution.
  return {
    kind: 'violated',
    counterexample: caught.counterexample,
    found,
    runs: simulator.runs + 1,
  };
}

/**
 * Runs an algorithm in the executions where the lower bound's proof says that it must fail: along
 * the chain, or in the simplices for k-set agreement. The proof only covers agreement, validity and
 * termination.
 * @param samples how many decisions along the chain to report
 * @throws AlgorithmFaultError
 */
export function searchChain({ simulator, problem }: StageSubject, samples?: number): StageResult {
  const { algorithm, model } = simulator;
  const reason = whyProofDoesNotApply(algorithm.name, model, problem.agreement);
  if (reason !== undefined) return { kind: 'unfit', reason };

  const consensus = { ...problem, properties: CONSENSUS.properties };
  const caught =
    problem.agreement > 1
      ? refuteInSimplices(simulator, consensus)
      : tippingPoint(simulator, textbook(model), consensus);
  if ('reason' in caught) return caught;

  const { runs } = simulator;
  const along = samples !== undefined && {
    samples: samplesAlong(simulator, textbook(model), samples),
  };
  const found = { method: 'proof', tipping: caught.tipping, ...along } as const;
  return { kind: 'violated', counterexample: caught.counterexample, found, runs };
}

/** Why the proof does not apply to this model, or undefined if it does. */
export function whyProofDoesNotApply(
  algorithm: string,
  model: Model,
  agreement: number,
): string | undefined {
  const { n, f, rounds, values = 2 } = model;
  if (values <= agreement)
    return `there are only ${values} values, and agreement allows ${agreement} different decisions`;
  if (agreement > 1) return notProvable({ ...model, agreement })?.message;
  const maxRounds = provableRounds(model);
  const kind = failuresOf(model);
  if (rounds <= maxRounds) return kind.unbuilt('textbook', model);
  if (!kind.blamesProcesses || isCleanCrash(model)) return kind.consensus.reason(model);
  const solvable = adversaryOf(model).forging?.isSigned === false && n > 3 * f ? ' if n > 3f' : '';
  return maxRounds < 0
    ? 'the theorem requires at least 2 processes'
    : `${algorithm} takes ${count(rounds, 'round')} for n=${n}, f=${f} and the theorem covers at ` +
        `most min(f, n−2) = ${maxRounds}${solvable}`;
}

function refuteInSimplices(simulator: Simulator, problem: Problem): FailurePoint | Unfit {
  const building = subdivision({ ...simulator.model, agreement: problem.agreement });
  const simplices = runToEnd(withinLimit(simulator.recorder.notingSteps(building)));
  if (simplices instanceof LimitReached)
    return { kind: 'unfit', reason: `the proof is too large (${simplices.message})` };
  const executions = simplices.flatMap(({ execution, processes }) => [
    execution,
    ...processes.map((p) => withoutUnheard(execution, p, simulator.model)),
  ]);
  const limit = Number.POSITIVE_INFINITY;
  const { found } = runToEnd(runInTurn({ simulator, problem }, executions, { limit }));
  if (found) return { counterexample: found };
  if (problem.validity !== 'proposed')
    return { kind: 'unfit', reason: 'the theorem only covers algorithms that decide input values' };
  throw new Error('no simplex has a process for each of k + 1 decisions');
}

/**
 * The execution in which every process that `process` never hears of has the same input as
 * `process`. Its view is unchanged, so it must decide a value that it has heard of.
 */
function withoutUnheard(execution: Execution, process: number, model: Model): Execution {
  const pattern = new PackedExecution(model);
  pattern.load(execution);
  let heard = new Set([process]);
  for (let round = model.rounds; round >= 1; round--)
    heard = new Set(
      execution.inputs.flatMap((_, q) =>
        heard.has(q) || [...heard].some((p) => pattern.hears(p, q, round)) ? [q] : [],
      ),
    );
  const { inputs } = execution;
  return {
    ...execution,
    inputs: inputs.map((value, q) => (heard.has(q) ? value : inputs[process]!)),
  };
}
