import type { Execution } from '../../../kernel/model/execution.js';
import { AlgorithmFaultError } from '../algorithm/fault.js';
import { copyMessage } from '../algorithm/message.js';
import { declaredMessages } from '../engine/adversary/byzantine/declared-messages.js';
import { randomAttacks } from '../engine/adversary/byzantine/random-attacks.js';
import { readMessage, shownMessage, writeMessage } from '../engine/runtime/message-text.js';
import type { Simulator } from '../engine/runtime/simulator/simulator.js';
import { runWatched } from '../engine/runtime/simulator/watched.js';

/* The messages that the page offers for a Byzantine process, in the notation of executions. */

/** Indexed by round and then by sender. */
export type MessageTable<T> = readonly (readonly T[])[];

/** The text that the page shows for a message, keyed by its notation. */
export type MessageLabels = ReadonlyMap<string, string>;

/** Sampling ends after this many executions, or this many characters of messages. */
const SAMPLE = { executions: 200, characters: 1_000_000 };

/** The maximum number of messages in a menu. */
const MAX_OFFERED = 40;

/** What the algorithm would send to each receiver in an execution, before anything is forged. */
export function honestMessages(
  simulator: Simulator,
  execution: Execution,
): MessageTable<readonly (string | undefined)[]> {
  const { algorithm, recorder } = simulator;
  const texts = tableOf(simulator, (): (string | undefined)[] => []);
  const send: typeof algorithm.send = (state, round, to) => {
    const message = algorithm.send(state, round, to);
    if (message !== undefined)
      texts[round]![recorder.process]![to] = writeMessage(algorithm, copyMessage(message));
    return message;
  };
  simulator.of({ ...algorithm, send }).run(execution);
  return texts;
}

/**
 * The messages that each process declares for a round, or sends in it in some random executions.
 * Sampling stops if the algorithm misbehaves, which runs and searches report.
 */
export function knownMessages(simulator: Simulator): MessageTable<readonly string[]> {
  const found = tableOf(simulator, () => new Set<string>());
  let characters = 0;
  const note = (from: number, round: number, message: unknown): void => {
    if (message === undefined) return;
    const [text, texts] = [
      writeMessage(simulator.algorithm, copyMessage(message)),
      found[round]![from]!,
    ];
    characters += text.length;
    if (texts.size < MAX_OFFERED) texts.add(text);
  };
  try {
    for (let round = 1; round < found.length; round++)
      for (const from of found[round]!.keys())
        for (const message of declaredMessages(simulator, from, round)) note(from, round, message);
    const attacks = randomAttacks(simulator, 1);
    for (let i = 0; i < SAMPLE.executions && characters < SAMPLE.characters; i++)
      runWatched(simulator, attacks.next().value, {
        sent: (from, round, _, message) => note(from, round, message),
      });
  } catch (error) {
    if (!(error instanceof AlgorithmFaultError)) throw error;
  }
  const { compare } = new Intl.Collator('en', { numeric: true });
  return found.map((senders) => senders.map((texts) => [...texts].sort(compare)));
}

export function labelsOf(
  { algorithm, model }: Simulator,
  texts: readonly (string | undefined)[],
): MessageLabels {
  const labels = new Map<string, string>();
  for (const text of new Set(texts))
    try {
      if (text) labels.set(text, shownMessage(algorithm, model, readMessage(algorithm, text)));
    } catch {
      // The run reports a message that cannot be read.
    }
  return labels;
}

function tableOf<T>({ model }: Simulator, cell: () => T): MessageTable<T> {
  return Array.from({ length: model.rounds + 1 }, () => Array.from({ length: model.n }, cell));
}
