import { type AlgorithmModel, forgeriesIn } from '../../../../model/failures/adversary.js';
import type { SentMessage } from '../../../../model/failures/delivery.js';
import { allPropose, faultyIn, isFailureFree } from '../../../../model/failures/omissions.js';
import { isValue } from '../../algorithm/decided-value.js';
import { copyMessage } from '../../algorithm/message.js';
import type { MessageTerm } from '../../algorithm/messages/term.js';
import { namedValue } from '../../algorithm/named-value.js';
import {
  type Counterexample,
  counterexample,
  INTEGRITY,
  type Problem,
} from '../../algorithm/property.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { readMessage, termOf } from '../runtime/message-text.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { runWatched } from '../runtime/simulator/watched.js';

/**
 * A likely misunderstanding between the user and sameview.
 * - `signatures`, `sender`: the user has probably forgotten that option, or that validity.
 * - `signature-field`: a forged message has a field such as `signers`, which is no signature.
 * - `empty-signatures`: every signature consists of its signer alone.
 * - `own-message`: nothing fails, and the algorithm works if each process hears from itself.
 * - `not-a-value`: even without failures, the processes decide other data than the values.
 * - `sender-faulty`: a process may have meant to deliver "the sender is faulty".
 */
export type OptionSuggestion =
  | 'signatures'
  | 'sender'
  | 'signature-field'
  | 'empty-signatures'
  | 'own-message'
  | 'not-a-value'
  | 'sender-faulty';

/** Field names such as `sig`, `signers`, `signer_id` and `senderSig`, but not `signal`. */
const SIGNATURE_FIELD = /(?:(?<![a-z])s|S)ig(?:s|ners?|natures?|ned)?(?![a-z])/;

/** Notices a counterexample that may only exist because the algorithm solves another problem. */
export function suggestionsFor(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
  sent: readonly SentMessage[],
): readonly OptionSuggestion[] {
  const deciding = decisionSuggestions(simulator, found);
  if (deciding.length > 0) return deciding;
  const signing = signatureSuggestions(simulator, found);
  if (isBroadcast(simulator, problem, found)) return [...signing, 'sender'];
  if ('deadline' in found.violation) return signing;
  const isCause =
    isFailureFree(found.execution) &&
    sent.length > 0 &&
    needsOwnMessages(simulator, problem, found);
  return isCause ? ['own-message'] : signing;
}

/** Notices a violation that may only exist because `decide` follows another convention. */
export function decisionSuggestions(
  simulator: Simulator,
  { execution, violation }: Counterexample,
): readonly OptionSuggestion[] {
  const model: AlgorithmModel = simulator.model;
  if (violation.property === 'validity') {
    const isOtherData = (decision: unknown): boolean =>
      ['string', 'object'].includes(typeof decision) &&
      namedValue(decision, model.valueNames) === undefined;
    const decidesOtherData = (input: number): boolean => {
      const trial = simulator.observe(allPropose(model.n, input));
      return trial.kind === 'ran' && trial.decisions.every((it) => isOtherData(it?.value));
    };
    return isOtherData(violation.value) && [0, 1].every(decidesOtherData) ? ['not-a-value'] : [];
  }
  const isMeant =
    violation.property === INTEGRITY
      ? typeof violation.value === 'number' && !isValue(violation.value, model)
      : violation.property === 'termination' && violation.deadline === undefined;
  return isMeant && model.isBroadcast && faultyIn(execution).has(0) ? ['sender-faulty'] : [];
}

/** Whether the algorithm works here, and for equal inputs, if each process hears from itself. */
function needsOwnMessages(simulator: Simulator, problem: Problem, found: Counterexample): boolean {
  const { recorder, model } = simulator;
  const repaired = simulator.watchedBy((algorithm) => {
    const own = new Map<string, unknown>();
    return {
      ...algorithm,
      send(state, round, to) {
        const { process } = recorder.call!;
        const key = `${process} ${round}`;
        if (!own.has(key)) own.set(key, copyMessage(algorithm.send(state, round, process)));
        return algorithm.send(state, round, to);
      },
      receive(state, round, inbox) {
        const { process: from } = recorder.call!;
        const message = own.get(`${from} ${round}`);
        const all = message === undefined ? inbox : [...inbox, { from, message }];
        return algorithm.receive(
          state,
          round,
          all.toSorted((a, b) => a.from - b.from),
        );
      },
    };
  });
  // An invariant would run the algorithm again, without the repair.
  const properties = problem.properties.filter((it) => typeof it === 'string' || !it.invariant);
  const unanimous = [0, 1].map((value) => allPropose(model.n, value));
  return (
    counterexample(found, { ...problem, properties }) !== undefined &&
    [found.execution, ...unanimous].every((execution) => {
      const trial = repaired.observe(execution);
      return trial.kind === 'ran' && !counterexample(trial, { ...problem, properties });
    })
  );
}

function signatureSuggestions(
  simulator: Simulator,
  found: Counterexample,
): readonly OptionSuggestion[] {
  const { algorithm, model } = simulator;
  const texts = forgeriesIn(found.execution).flatMap(({ peers, forged }) =>
    peers.flatMap((to) => forged?.[to] ?? []),
  );
  const forged = [...new Set(texts)].flatMap((text) => {
    const message = readMessage(algorithm, text);
    return message === undefined ? [] : termOf(algorithm, message);
  });
  if (adversaryOf(model).forging?.isSigned)
    return forged.length > 0 && signsNothing(simulator, found) ? ['empty-signatures'] : [];
  if (forged.some(({ signatures }) => signatures.length > 0)) return ['signatures'];
  return forged.some(hasSignatureField) ? ['signature-field'] : [];
}

function hasSignatureField({ keys, parts }: MessageTerm): boolean {
  return keys.some((key) => SIGNATURE_FIELD.test(key)) || parts.some(hasSignatureField);
}

function signsNothing(simulator: Simulator, { execution }: Counterexample): boolean {
  const sizes = new Set<number>();
  const sent = (_from: number, _round: number, _to: number, message: unknown): void => {
    if (message === undefined) return;
    for (const { parts } of termOf(simulator.algorithm, message).signatures)
      sizes.add(parts.length);
  };
  runWatched(simulator, execution, { sent });
  return sizes.size === 1 && sizes.has(1);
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
