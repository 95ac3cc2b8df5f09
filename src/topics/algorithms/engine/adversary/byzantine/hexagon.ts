/*
 * Refutes any algorithm with n ≤ 3f without a search (Fischer, Lynch and Merritt). This is the
 * hexagon argument. The algorithm runs in one larger system of *doubles*, which are copies of the
 * processes with their own inputs. A *window* is a set of doubles that could be the correct
 * processes of one execution. One of the three windows must violate a property, and that window is
 * a real execution in which the other processes are Byzantine.
 */

import type { WindowProof } from '../../../../../kernel/byzantine/checker.js';
import { lyingProof } from '../../../../../proof/byzantine/construction.js';
import { grouped } from '../../../../../support/text/count.js';
import { AlgorithmFaultError, nondeterminism, outcomeOf } from '../../../algorithm/fault.js';
import type { Outcome } from '../../../algorithm/outcome.js';
import {
  type Counterexample,
  correctProcesses,
  counterexample,
  type Problem,
  withStandardProperties,
} from '../../../algorithm/property.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import type { Unfit } from '../unfit.js';
import { runDoubles } from './hexagon-doubles.js';
import { MAX_FORGED, windowExecution, windowOutcome } from './hexagon-window.js';

/** The correct processes of one window, with their inputs and decisions in the same order. */
export interface HexagonWindow {
  readonly correct: readonly number[];
  readonly inputs: readonly number[];
  readonly decisions: Outcome['decisions'];
}

/** What the algorithm did in the three windows. `violated` is an index into `windows`. */
export interface HexagonRun {
  readonly windows: readonly HexagonWindow[];
  readonly violated: number;
}

/**
 * Finds a window that violates one of the problem's standard properties. There always is one for
 * agreement, termination and `unanimous` or `proposed` validity, or `sender` if n ≥ 3. Requires
 * 2 ≤ n ≤ 3f and at least one round. The counterexample has been confirmed by the simulator.
 * @throws AlgorithmFaultError
 */
export function refuteOnHexagon(
  simulator: Simulator,
  asked: Problem,
): { readonly counterexample: Counterexample; readonly hexagon: HexagonRun } | Unfit {
  const problem = withStandardProperties(asked);
  if (problem.properties.length === 0) return OTHER_PROPERTIES;
  const usual = lyingProof(simulator.model, 'short')!;
  const proof = problem.validity === 'sender' ? withSenderOutside(usual) : usual;
  const run = runDoubles(simulator, proof.doubles);
  const outcomes = proof.windows.map((members) => windowOutcome(proof, members, run));
  const violated = MIDDLE_FIRST.find((i) =>
    run.failed === undefined
      ? counterexample(outcomes[i]!, problem)
      : proof.windows[i]!.includes(run.failed),
  );
  if (violated === undefined) return OTHER_PROPERTIES;
  const execution = windowExecution(simulator, proof, proof.windows[violated]!, run);
  if (execution === undefined)
    return notFound(`the proof for n ≤ 3f needs over ${grouped(MAX_FORGED)} forged messages`);
  // A new simulator's first run also detects changes to an inbox.
  const outcome = outcomeOf(simulator.of(simulator.algorithm).run(execution));
  const found = counterexample(outcome, problem);
  const windows = outcomes.with(violated, outcome).map(windowOf);
  if (found) return { counterexample: found, hexagon: { windows, violated } };
  const fault = nondeterminism({ ...outcomes[violated]!, execution }, outcome);
  if (fault) throw new AlgorithmFaultError(fault);
  return notFound('the violation in the proof for n ≤ 3f could not be reproduced');
}

/**
 * Validity for a broadcast only applies if p0 is correct, so p0 swaps places with a process that is
 * in both outer windows.
 */
function withSenderOutside(proof: WindowProof): WindowProof {
  const [first, , last] = proof.windows.map((it) => it.map((i) => proof.doubles[i]!.process));
  const other = first!.find((p) => last!.includes(p)) ?? 0;
  const swapped = proof.doubles.map(({ process }) =>
    process === 0 ? other : process === other ? 0 : process,
  );
  const inOrder = (all: readonly number[]) => all.toSorted((a, b) => swapped[a]! - swapped[b]!);
  const doubles = proof.doubles.map((it, i) => ({
    ...it,
    process: swapped[i]!,
    hears: inOrder(it.hears),
  }));
  return { ...proof, doubles };
}

/** The middle window has the fewest Byzantine processes and forged messages. */
const MIDDLE_FIRST = [1, 0, 2];

const OTHER_PROPERTIES = notFound('the proof for n ≤ 3f does not cover these properties');

function notFound(reason: string): Unfit {
  return { kind: 'unfit', reason };
}

function windowOf(outcome: Outcome): HexagonWindow {
  const processes = correctProcesses(outcome);
  return {
    correct: processes,
    inputs: processes.map((p) => outcome.execution.inputs[p]!),
    decisions: processes.map((p) => outcome.decisions[p]),
  };
}
