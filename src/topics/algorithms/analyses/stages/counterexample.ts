import { namesFor } from '../../../../model/problem/describe.js';
import { DEFAULT_NAMES } from '../../../../support/text/names.js';
import type { Work } from '../../../../support/work.js';
import { requireNoFault } from '../../algorithm/fault.js';
import { phraseText } from '../../algorithm/phrase.js';
import type { Counterexample } from '../../algorithm/property.js';
import { CONSENSUS } from '../../algorithm/property.js';
import { causesOf } from '../../engine/counterexample/cause.js';
import { extraRoundHint, nullMessageHint } from '../../engine/counterexample/code-hints.js';
import { markedTrace } from '../../engine/counterexample/marked-trace.js';
import type { Shrunk } from '../../engine/counterexample/shrink.js';
import { shrink } from '../../engine/counterexample/shrink.js';
import { suggestionsFor } from '../../engine/counterexample/suggestions.js';
import { forgottenEarly } from '../../engine/counterexample/uncounted-answer.js';
import { confirmOutcomes } from '../../engine/plain-runs/confirm.js';
import { rerunInVariants } from '../../engine/plain-runs/variants.js';
import { isRecordable, runRecordingSent } from '../../engine/runtime/simulator/watched.js';
import type { ConfirmedCounterexample, CounterexampleStage, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { algorithmSummary, isSmallModel } from './subject.js';

/**
 * Shrinks a counterexample, confirms it in a plain run and, on request, explains it. In a plain
 * run, processes share nothing and states are never copied (`engine/runtime/instances.ts`).
 * @throws AlgorithmFaultError if the plain run differs
 */
export function* confirmCounterexample(
  asked: StageSubject,
  { violated, shrinkLimit, explain, isTraced, isExample }: CounterexampleStage,
): Work<StageResult> {
  const { simulator } = asked;
  const { found, counterexample: first } = violated;
  if (!isExample) simulator.recorder.noteFound();
  const isOnHexagon = found.method === 'proof' && found.hexagon !== undefined;
  const isOnChain = found.method === 'proof' && !isOnHexagon;
  // The chain argument is about the standard properties, so shrinking must use the same ones.
  const problem = isOnChain
    ? { ...asked.problem, properties: CONSENSUS.properties }
    : asked.problem;
  const subject = { simulator, problem };
  // The hexagon has confirmed its counterexample, and shrinking a large one would take far longer.
  const shrunk =
    isOnHexagon && !isSmallModel(simulator.model)
      ? { counterexample: first, runs: 0, minimal: false }
      : shrinkAndConfirm(subject, first, shrinkLimit);
  const { counterexample: simplest } = shrunk;
  confirmOutcomes(simulator, [...new Set([simplest, first])]);
  // Even in plain runs, the processes may share an installed library.
  const assumptions = [
    ...(simulator.effects.unknown ?? []).filter(({ kind }) => kind === 'library'),
    ...(isExample ? [] : (yield* rerunInVariants(simulator, () => [simplest])).assumptions),
  ];
  const confirmed = {
    shrunk,
    ...(assumptions.length > 0 && { assumptions }),
    ...(explain && isRecordable(simulator) && explainFound(subject, simplest)),
    ...(isTraced &&
      isRecordable(simulator) && { trace: markedTrace(simulator, problem, simplest) }),
  };
  const summary = algorithmSummary(subject, [simplest.execution]);
  const uncounted = forgottenEarly(simulator, problem, simplest) ?? summary.uncounted;
  return { ...violated, confirmed, summary: { ...summary, uncounted } };
}

/** @throws AlgorithmFaultError if a rerun decides differently, or the code writes to a message */
function shrinkAndConfirm(
  { simulator, problem }: StageSubject,
  found: Counterexample,
  limit: number,
): Shrunk {
  const shrunk = shrink(simulator, problem, found, limit);
  requireNoFault(simulator.repeat(shrunk.counterexample));
  // Messages are frozen, so code in sloppy mode that writes to one fails silently, which may be the
  // real cause of the violation. Only a simulator's first run detects that, so this makes new ones.
  for (const { execution } of [found, shrunk.counterexample])
    requireNoFault(simulator.of(simulator.algorithm).run(execution));
  return shrunk;
}

function explainFound(
  { simulator, problem }: StageSubject,
  found: Counterexample,
): Pick<ConfirmedCounterexample, 'sent' | 'causes' | 'causePhrases' | 'suggestions'> {
  const { sent = [] } = runRecordingSent(simulator, found.execution);
  const suggestions = suggestionsFor(simulator, problem, found, sent);
  const causePhrases = [
    ...causesOf(simulator, problem, found, sent),
    ...nullMessageHint(simulator, found),
    ...extraRoundHint(simulator, problem, found),
  ];
  const causes = causePhrases.map((it) => phraseText(it, namesFor(simulator.model, DEFAULT_NAMES)));
  return { sent, causes, causePhrases, ...(suggestions.length > 0 && { suggestions }) };
}
