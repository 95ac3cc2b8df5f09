import type { Model } from '../../kernel/model/model.js';
import { adversaryOf, sampledExecutions } from '../adversary/adversaries.js';
import { named } from '../adversary/problem.js';
import { outcomeOf } from '../algorithm/fault.js';
import type { Counterexample, Problem } from '../algorithm/property.js';
import { causesOf } from '../counterexample/cause.js';
import { markedTrace } from '../counterexample/marked-trace.js';
import { shrink } from '../counterexample/shrink.js';
import { suggestionsFor } from '../counterexample/suggestions.js';
import { uncountedAnswer } from '../counterexample/uncounted-answer.js';
import { reportedEffects } from '../runtime/side-effects.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { isNoted, runNotingSent } from '../runtime/simulator/watched.js';
import type { Judged, Refuted, WhereFound } from './refutation.js';
import type { Request } from './request.js';

/** An algorithm, and what the caller wants to know about it. */
export interface Inquiry {
  readonly simulator: Simulator;
  readonly problem: Problem;
  readonly request: Request;
}

/** The part of every result that says what was tested. */
export function subjectOf({
  simulator: { algorithm, model },
  problem,
}: Inquiry): Pick<Judged, 'algorithm' | 'model' | 'problem'> {
  return { algorithm: algorithm.name, model, problem: named(problem) };
}

/** The part of a result that does not depend on the verdict. */
export function judgedIn(inquiry: Inquiry, counterexample?: Counterexample): Judged {
  const { simulator, problem } = inquiry;
  const some = counterexample ? [counterexample.execution] : sampledExecutions(simulator, 1);
  const uncounted = uncountedAnswer(simulator, problem, some);
  const { model, algorithm } = simulator;
  const own = adversaryOf(model).forging && algorithm.byzantineMessages && { addsMessages: true };
  return { ...subjectOf(inquiry), uncounted, ...own, ...reportedEffects(simulator.effects) };
}

/** The result for a counterexample, which is shrunk, confirmed and, on request, explained. */
export function refutedIn(
  inquiry: Inquiry,
  found: WhereFound,
  counterexample: Counterexample,
): Refuted {
  const { simulator, request } = inquiry;
  simulator.recorder.noteFound();
  const isOnHexagon = found.method === 'proof' && found.hexagon !== undefined;
  const runs = simulator.runs + Number(isOnHexagon);
  // The hexagon has confirmed its counterexample, and shrinking a large one would take far longer.
  const shrunk =
    isOnHexagon && !isSmall(simulator.model)
      ? { counterexample, runs: 0, minimal: false }
      : shrunkAndConfirmed(inquiry, counterexample);
  return {
    kind: 'refuted',
    ...judgedIn(inquiry, shrunk.counterexample),
    found,
    runs,
    counterexample,
    shrunk,
    smallest: 'not-asked',
    ...(request.explain && isNoted(simulator) && explained(inquiry, shrunk.counterexample)),
  };
}

function shrunkAndConfirmed({ simulator, problem, request }: Inquiry, found: Counterexample) {
  const shrunk = shrink(simulator, problem, found, request.shrinkLimit ?? 1000);
  outcomeOf(simulator.repeat(shrunk.counterexample));
  // A simulator's first run detects writes to a message, which sloppy mode would silently drop.
  for (const { execution } of [found, shrunk.counterexample])
    outcomeOf(simulator.of(simulator.algorithm).run(execution));
  return shrunk;
}

function explained({ simulator, problem }: Inquiry, found: Counterexample) {
  const { sent = [] } = runNotingSent(simulator, found.execution);
  const suggestions = suggestionsFor(simulator, problem, found);
  const causes = causesOf(simulator, problem, found, sent);
  return { sent, causes, ...(suggestions.length > 0 && { suggestions }) };
}

/** Adds the trace of the counterexample's plain run, unless it is too large to read. */
export function withTrace({ simulator, problem }: Inquiry, refuted: Refuted): Refuted {
  if (!isNoted(simulator)) return refuted;
  const { counterexample } = refuted.shrunk;
  return { ...refuted, trace: markedTrace(simulator, problem, counterexample) };
}

/** Whether a few hundred executions take no longer than starting the program. */
export function isSmall({ n, rounds }: Model): boolean {
  return n * n * rounds <= 1500;
}
