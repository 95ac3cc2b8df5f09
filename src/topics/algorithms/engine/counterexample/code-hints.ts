import { MAX_ROUNDS } from '../../../../kernel/model/model.js';
import { byzantineOf } from '../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import { type Phrase, phrase } from '../../algorithm/phrase.js';
import {
  type Counterexample,
  counterexample,
  type Problem,
  withStandardProperties,
} from '../../algorithm/property.js';
import { Simulator } from '../runtime/simulator/simulator.js';
import { runWatched } from '../runtime/simulator/watched.js';

/** Points out that `null` is a message, if one is delivered. */
export function nullMessageHint(
  simulator: Simulator,
  { execution }: Counterexample,
): readonly Phrase[] {
  const byzantine = byzantineOf(simulator.model, execution);
  const hints: Phrase[] = [];
  runWatched(simulator, execution, {
    stepped(process, round, inbox) {
      const received = inbox.find((it) => it.message === null && !byzantine.has(it.from));
      if (received && !byzantine.has(process))
        hints[0] ??= [
          phrase`${{ process }} receives the message null from ${{ process: received.from }} in `,
          `round ${round}. To send nothing, return undefined from send.`,
        ];
    },
  });
  return hints;
}

/** Suggests one more round, if all correct processes would then decide, and decide correctly. */
export function extraRoundHint(
  { algorithm, model, recorder, effects }: Simulator,
  problem: Problem,
  { execution, violation }: Counterexample,
): readonly string[] {
  const rounds = model.rounds + 1;
  if (violation.property !== 'termination' || rounds > MAX_ROUNDS) return [];
  // A network could lose that round's messages too, and a program may not expect another round.
  if (!failuresOf(model).blamesProcesses || effects.program) return [];
  try {
    const longer = new Simulator(algorithm, { ...model, rounds }, recorder, effects);
    const trial = longer.observe(execution);
    if (trial.kind === 'faulty' || counterexample(trial, withStandardProperties(problem)))
      return [];
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return [];
    throw error;
  }
  return [
    'With one more round and no further failure, every correct process would decide by round ' +
      `${rounds}. Check the number of rounds.`,
  ];
}
