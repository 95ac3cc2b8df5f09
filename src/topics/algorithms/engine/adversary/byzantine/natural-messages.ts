import type { Execution } from '../../../../../kernel/model/execution.js';
import { forgeOf } from '../../../../../model/failures/adversary.js';
import { allPropose, faultyIn } from '../../../../../model/failures/omissions.js';
import { copyMessage } from '../../../algorithm/message.js';
import { writeMessage } from '../../runtime/message-text.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { runWatched } from '../../runtime/simulator/watched.js';

/** Maximum number of messages to try in place of one, from each source. */
const MAX_TRIED = 6;

/**
 * Ranks forged messages by how natural they are: first those that the same process sends when it is
 * correct, then none at all, then those of other correct processes, and then any others. It knows
 * the messages of a few executions only. Shrinking uses the ranking to make a counterexample easier
 * to read.
 */
export class NaturalMessages {
  /** The texts of the messages that correct processes send, by round and then by sender. */
  readonly #sent: Map<number, Set<string>>[] = [];

  /** @throws AlgorithmFaultError */
  constructor(readonly simulator: Simulator) {
    const { n, values = 2 } = simulator.model;
    for (let value = 0; value < values; value++) this.learn(allPropose(n, value));
  }

  /** @throws AlgorithmFaultError */
  learn(execution: Execution): void {
    const { algorithm } = this.simulator;
    const byzantine = faultyIn(execution);
    const sent = (from: number, round: number, _to: number, message: unknown): void => {
      if (message === undefined || byzantine.has(from)) return;
      this.#sent[round] ??= new Map();
      const texts = this.#sent[round].get(from) ?? new Set();
      this.#sent[round].set(from, texts.add(writeMessage(algorithm, copyMessage(message))));
    };
    runWatched(this.simulator, execution, { sent });
  }

  /** The texts that are more natural than this one, best first. Undefined is no message. */
  moreNaturalThan(
    process: number,
    round: number,
    text: string | undefined,
  ): readonly (string | undefined)[] {
    const senders = this.#sent[round] ?? new Map<number, Set<string>>();
    const own = [...(senders.get(process) ?? [])];
    if (text === undefined || own.includes(text)) return [];
    const whole = [...new Set([...senders.values()].flatMap((it) => [...it]))];
    // An unknown message may be the process's own, unless damaged ones were tried.
    const mayBeWorse = forgeOf(this.simulator.model) === 'malformed' && !whole.includes(text);
    const borrowed = mayBeWorse ? whole.filter((it) => !own.includes(it)) : [];
    return [...own.slice(0, MAX_TRIED), undefined, ...borrowed.slice(0, MAX_TRIED)];
  }
}
