import { type Forge, hasSignatures } from '../../../lower-bound/failures/adversary.js';
import type { Random } from '../../../random.js';
import { copyMessage } from '../../algorithm/message.js';
import { damagedForms } from '../../messages/damage.js';
import { Forms } from '../../messages/forms.js';
import { anyMixture } from '../../messages/mixtures.js';
import { isWritable, type MessageTerm } from '../../messages/term.js';
import { termOf } from '../../runtime/message-text.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import type { AttackRun, Script } from './attack-run.js';
import { declaredMessages } from './declared-messages.js';

const SILENCE: Script = () => undefined;

/** Maximum number of earlier attacks whose messages are kept. */
const MOST_RECORDED = 16;

/**
 * Draws scripts for Byzantine processes, and learns the messages for them from earlier executions.
 * The basic script is a twin, which replays what the same process sent when it was correct. Every
 * message is one that the exhaustive search covers, unless it is damaged.
 */
export class Scripts {
  /** The twins from the failure-free executions with equal inputs, and from attacks. */
  readonly #unanimous: Script[] = [];
  readonly #others: Script[] = [];
  #recorded = 0;
  readonly #forms: Forms[] = [];

  constructor(
    readonly simulator: Simulator,
    readonly random: Random,
  ) {}

  /** The forms of the messages that correct processes have been seen to send in a round. */
  formsIn(round: number): Forms {
    this.#forms[round] ??= new Forms(hasSignatures(this.simulator.model));
    return this.#forms[round];
  }

  learnForms({ sent }: AttackRun): void {
    const { algorithm, model } = this.simulator;
    for (const [round, outboxes] of sent.entries())
      for (const message of new Set(outboxes?.flat())) {
        if (message === undefined) continue;
        const term = termOf(algorithm, message);
        // Old signatures stay valid.
        const last = hasSignatures(model) ? model.rounds : round;
        for (let later = round; later <= last; later++) this.formsIn(later).add(term);
      }
  }

  /** Keeps the messages of a run in which every forged message was its sender's own. */
  learnTwins({ sent }: AttackRun, byzantine: readonly number[], isUnanimous: boolean): void {
    const twin: Script = (from, round, to) =>
      byzantine.includes(from) ? this.#unanimous[0]!(from, round, to) : sent[round]?.[from]?.[to];
    if (isUnanimous) this.#unanimous.push(twin);
    else this.#others[this.#recorded++ % MOST_RECORDED] = twin;
  }

  any(kind: Forge): Script {
    const { random, simulator } = this;
    // Attacks on signed messages mostly keep quiet until the right moment.
    if (random.below(hasSignatures(simulator.model) ? 3 : 8) === 0) return SILENCE;
    const own = this.#anyOwn();
    if (kind === 'own') return own;
    const choice = random.below(kind === 'malformed' ? 8 : 4);
    if (choice === 0) return own;
    if (choice === 1) return this.#borrowing(own);
    if (choice < 4) return this.#mixing();
    return choice === 4 ? this.#misplacing(own) : this.#damaging(this.#borrowing(own, 0));
  }

  #anyOwn(): Script {
    const { random, simulator } = this;
    const [kind, usual] = [random.below(7), random.pick(this.#unanimous)!];
    if (kind < 2 && simulator.algorithm.byzantineMessages) return this.#declaring(usual);
    return kind < 4 ? (random.pick(this.#others) ?? usual) : usual;
  }

  /** Sends one of the declared messages where there are any. */
  #declaring(otherwise: Script): Script {
    const share = this.random.fraction();
    return (from, round, to) => {
      const all = declaredMessages(this.simulator, from, round);
      return all.length === 0 ? otherwise(from, round, to) : all[Math.floor(share * all.length)];
    };
  }

  /** Sends the message of the first process that has one, from `offset` processes further on. */
  #borrowing(twin: Script, offset = this.random.below(this.simulator.model.n)): Script {
    const { n } = this.simulator.model;
    return (from, round, to) => {
      for (let i = 0; i < n; i++) {
        const other = (from + offset + i) % n;
        const message = twin(other, round, other === to ? from : to);
        if (message !== undefined) return message;
      }
      return undefined;
    };
  }

  /** Sends one mixture to all receivers in a round. */
  #mixing(): Script {
    const drawn = new Map<number, unknown>();
    return (_from, round, _to, power) => {
      if (!drawn.has(round))
        drawn.set(round, this.#sendable(anyMixture(this.formsIn(round), this.random, power)));
      return drawn.get(round);
    };
  }

  /** Sends the messages of other rounds. */
  #misplacing(twin: Script): Script {
    const { rounds } = this.simulator.model;
    const [shift, borrowed] = [this.random.below(rounds), this.#borrowing(twin, 0)];
    return (from, round, to) => borrowed(from, 1 + ((round + shift) % rounds), to);
  }

  /** Damages every message in the same way. */
  #damaging(script: Script): Script {
    const { algorithm, model } = this.simulator;
    const share = this.random.fraction();
    const damaged = new Map<unknown, unknown>([[undefined, undefined]]);
    return (from, round, to) => {
      const message = script(from, round, to);
      if (!damaged.has(message)) {
        const all = damagedForms(termOf(algorithm, message), model);
        damaged.set(message, this.#sendable(all[Math.floor(share * all.length)]));
      }
      return damaged.get(message);
    };
  }

  #sendable(term: MessageTerm | undefined): unknown {
    return term && isWritable(this.simulator.algorithm, term)
      ? copyMessage(term.message)
      : undefined;
  }
}
