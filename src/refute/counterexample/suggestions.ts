import { forgeriesIn } from '../../lower-bound/failures/adversary.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { type Counterexample, counterexample, type Problem } from '../algorithm/property.js';
import { readMessage, termOf } from '../runtime/message-text.js';
import type { Simulator } from '../runtime/simulator/simulator.js';

/** An option that the user has probably forgotten: `signatures`, or the validity `sender`. */
export type OptionSuggestion = 'signatures' | 'sender';

/** Notices a counterexample that may only exist because the algorithm solves another problem. */
export function suggestionsFor(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
): readonly OptionSuggestion[] {
  return [
    ...(forgesSigner(simulator, found) ? (['signatures'] as const) : []),
    ...(isBroadcast(simulator, problem, found) ? (['sender'] as const) : []),
  ];
}

function forgesSigner({ algorithm, model }: Simulator, { execution }: Counterexample): boolean {
  if (adversaryOf(model).forging?.isSigned) return false;
  const texts = forgeriesIn(execution).flatMap(({ peers, forged }) =>
    peers.flatMap((to) => forged?.[to] ?? []),
  );
  return [...new Set(texts)].some((text) => {
    const message = readMessage(algorithm, text);
    return message !== undefined && termOf(algorithm, message).signatures.length > 0;
  });
}

/** Whether a broadcast would be valid here, and all processes follow p0 if they outnumber it. */
function isBroadcast(simulator: Simulator, problem: Problem, found: Counterexample): boolean {
  const broadcast: Problem = { ...problem, properties: ['validity'], validity: 'sender' };
  const { n } = simulator.model;
  if (found.violation.property !== 'validity' || counterexample(found, broadcast)) return false;
  return [0, 1].every((value) => {
    const inputs = new Array(n).fill(1 - value).with(0, value);
    const trial = simulator.observe({ inputs, crashes: [] });
    return trial.kind === 'ran' && trial.decisions.every((it) => it?.value === value);
  });
}
