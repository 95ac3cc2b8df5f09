/*
 * Finds likely typing errors in the forged messages of an execution that a user wrote. A message is
 * suspect if it does not fit the forms of correct messages (`algorithm/messages/forms.ts`).
 */

import type { Execution } from '../../../../../kernel/model/execution.js';
import type { Model } from '../../../../../kernel/model/model.js';
import { forgeOf, forgeriesIn } from '../../../../../model/failures/adversary.js';
import type { Work } from '../../../../../support/work.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { COINS, withCoin } from '../../../algorithm/coin.js';
import { formsText } from '../../../algorithm/messages/texts.js';
import type { RunSetting } from '../../../algorithm/setting.js';
import { modelOf } from '../../../algorithm/setting-model.js';
import { adapted } from '../../runtime/guarded.js';
import { languageOf } from '../../runtime/language.js';
import { readMessage, termOf } from '../../runtime/message-text.js';
import type { Recorder } from '../../runtime/recorder.js';
import { Simulator } from '../../runtime/simulator/simulator.js';
import { declaredMessages } from './declared-messages.js';
import { Attacker } from './random-attacks.js';

/** A forged message that no correct process was seen to send in its round, even in parts. */
export interface IllFormedMessage {
  readonly process: number;
  readonly round: number;
  /** As the execution has it. */
  readonly text: string;
  /** What correct processes send, such as "[0 or 1]". Empty if they send nothing. */
  readonly expected: string;
}

/** The result of `checkForms`. */
export interface FormCheck {
  readonly kind: 'forms';
  readonly illFormed: readonly IllFormedMessage[];
}

/** Limits on the processes of a typed execution, and on the attacks that show its forms. */
const LIMITS = { processes: 16, attacks: 300 };

/** Whether an execution may have been typed with a message that the algorithm misreads. */
export function mayBeIllFormed(model: Model, execution: Execution): boolean {
  const isChecked = model.n <= LIMITS.processes && forgeOf(model) !== 'malformed';
  return isChecked && forgedIn(execution).length > 0;
}

/**
 * Compares the forged messages with those of correct processes in a sample of executions.
 * @throws AlgorithmFaultError
 */
export function* checkForms(
  algorithm: Algorithm,
  execution: Execution,
  setting: RunSetting,
  recorder?: Recorder,
): Work<FormCheck> {
  const adaptedAlgorithm = adapted(algorithm, setting);
  const model = modelOf(adaptedAlgorithm, { ...setting, forge: 'well-formed' });
  if ('kind' in model) return { kind: 'forms', illFormed: [] };

  // These runs only add a note, so module state, such as a count of bad messages, is not watched.
  const { code } = languageOf(adaptedAlgorithm);
  if (code.kind === 'external') code.prepare({ assumeStateless: true });
  const algorithmWithCoin = withCoin(adaptedAlgorithm, () => setting.coin ?? COINS[0]);
  const simulator = new Simulator(algorithmWithCoin, model, recorder, { unchecked: 'waived' });

  const attacker = new Attacker(simulator, 1);
  const formsIn = (round: number) => attacker.scripts.formsIn(round);
  let suspects = undeclaredIn(simulator, execution);
  for (const _ of attacker.warmUp()) yield 0;
  for (let i = 0; ; i++) {
    suspects = suspects.filter(({ round, term }) => !formsIn(round).includes(term));
    if (suspects.length === 0 || i === LIMITS.attacks) break;
    attacker.attack(i % 2 === 0 ? 'own' : 'well-formed');
    yield i;
  }
  const illFormed = suspects.map(({ process, round, text }) => {
    return { process, round, text, expected: formsText(formsIn(round), model.n) };
  });
  return { kind: 'forms', illFormed };
}

function undeclaredIn(simulator: Simulator, execution: Execution) {
  const { algorithm } = simulator;
  return forgedIn(execution).flatMap((it) => {
    const message = readMessage(algorithm, it.text);
    if (message === undefined) return [];
    const term = termOf(algorithm, message);
    const declared = declaredMessages(simulator, it.process, it.round);
    return declared.some((other) => termOf(algorithm, other).key === term.key)
      ? []
      : { ...it, term };
  });
}

/** The distinct texts that each process forges in each round. */
function forgedIn(execution: Execution): readonly Omit<IllFormedMessage, 'expected'>[] {
  return forgeriesIn(execution).flatMap(({ process, round, peers, forged }) =>
    [...new Set(peers.flatMap((to) => forged?.[to] ?? []))].map((text) => ({
      process,
      round,
      text,
    })),
  );
}
