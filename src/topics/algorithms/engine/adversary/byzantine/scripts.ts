/*
 * A script chooses a Byzantine process's message for each round and receiver of a random attack. It
 * starts from whole messages, which correct processes have sent. It may mix their fields, edit them
 * in a few places or damage them (`forms.ts`, `edits.ts` and `damage.ts` in `../../messages/`).
 */

import { type Forge, hasSignatures } from '../../../../../model/failures/adversary.js';
import type { Random } from '../../../../../support/random.js';
import { copyMessage } from '../../../algorithm/message.js';
import { damagedForms, MessageEdits } from '../../../algorithm/messages/edits.js';
import { Forms } from '../../../algorithm/messages/forms.js';
import { randomMixture } from '../../../algorithm/messages/mixtures.js';
import { unforgeableIn } from '../../../algorithm/messages/signatures.js';
import { isSendable, type MessageTerm } from '../../../algorithm/messages/term.js';
import { termOf } from '../../runtime/message-text.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import type { AttackRun, Script } from './attack-run.js';
import { declaredMessages } from './declared-messages.js';

/**
 * Which messages an attack forges.
 * - `own`: those that the sender sent when it was correct, or that the algorithm declares.
 * - `well-formed`: also other processes' messages, and mixtures of their fields.
 * - `malformed`: also damaged messages, and those of other rounds.
 * - `edited`: well-formed messages that are a few edits away from whole ones.
 */
export type AttackKind = Forge | 'edited';

const SILENCE: Script = () => undefined;

/** Maximum number of earlier attacks whose messages are kept. */
const MAX_RECORDED = 16;

/** Maximum numbers of messages to keep per round, of edits per message, and of draws for one. */
const EDIT_LIMITS = { messages: 100, edits: 3, draws: 8 };

/**
 * Draws scripts for Byzantine processes, and learns the messages for them from earlier executions.
 * The basic script is a twin, which replays what the same process sent when it was correct. Call
 * `learnTwins` with a unanimous run before `randomScript`. Mixtures and edits also need
 * `learnForms`.
 */
export class Scripts {
  /** The twins from the failure-free executions with equal inputs, and from attacks. */
  readonly #unanimousTwins: Script[] = [];
  readonly #attackTwins: Script[] = [];
  #recorded = 0;
  readonly #forms: Forms[] = [];
  /** Some messages of each round, by key, and their edits. */
  readonly #observed: Map<string, MessageTerm>[] = [];
  #edits: MessageEdits | undefined;

  constructor(
    readonly simulator: Simulator,
    readonly random: Random,
  ) {}

  /** The forms of the messages that correct processes have been seen to send in a round. */
  formsIn(round: number): Forms {
    this.#forms[round] ??= new Forms(hasSignatures(this.simulator.model));
    return this.#forms[round];
  }

  /** Records a run's messages, and their forms (shapes and field values), to edit and mix later. */
  learnForms({ sent }: AttackRun): void {
    const { algorithm, model } = this.simulator;
    for (const [round, outboxes] of sent.entries())
      for (const message of new Set(outboxes?.flat())) {
        if (message === undefined) continue;
        const term = termOf(algorithm, message);
        this.#keep(term, round);
        // Old signatures stay valid.
        const last = hasSignatures(model) ? model.rounds : round;
        for (let later = round; later <= last; later++) this.formsIn(later).add(term);
      }
  }

  #keep(term: MessageTerm, round: number): void {
    this.#observed[round] ??= new Map();
    const observed = this.#observed[round];
    if (observed.size === EDIT_LIMITS.messages || observed.has(term.key)) return;
    observed.set(term.key, term);
    this.#edits = undefined;
  }

  /** Keeps the messages of a run in which every forged message was its sender's own. */
  learnTwins({ sent }: AttackRun, byzantine: readonly number[], isUnanimous: boolean): void {
    // A process that was Byzantine in this run replays the first unanimous run instead.
    const twin: Script = (from, round, to) =>
      byzantine.includes(from)
        ? this.#unanimousTwins[0]!(from, round, to)
        : sent[round]?.[from]?.[to];
    if (isUnanimous) this.#unanimousTwins.push(twin);
    else this.#attackTwins[this.#recorded++ % MAX_RECORDED] = twin;
  }

  randomScript(kind: AttackKind): Script {
    const { random, simulator } = this;
    // Attacks on signed messages mostly keep quiet until the right moment.
    if (random.below(hasSignatures(simulator.model) ? 3 : 8) === 0) return SILENCE;
    const own = this.#randomOwnScript();
    if (kind === 'own') return own;
    if (kind === 'edited')
      return random.below(4) === 0 ? own : this.#editedScript(this.#borrowedScript(own, 0));
    // Choices 0 to 3 are well-formed, and 4 to 7 are malformed.
    const choice = random.below(kind === 'malformed' ? 8 : 4);
    if (choice === 0) return own;
    if (choice === 1) return this.#borrowedScript(own);
    if (choice < 4) return this.#mixtureScript();
    return choice === 4
      ? this.#wrongRoundScript(own)
      : this.#damagedScript(this.#borrowedScript(own, 0));
  }

  #randomOwnScript(): Script {
    const { random, simulator } = this;
    const [choice, unanimousTwin] = [random.below(7), random.pick(this.#unanimousTwins)!];
    if (choice < 2 && simulator.algorithm.byzantineMessages)
      return this.#declaredScript(unanimousTwin);
    return choice < 4 ? (random.pick(this.#attackTwins) ?? unanimousTwin) : unanimousTwin;
  }

  /** Sends one of the messages that the algorithm's `byzantineMessages` declares, if any. */
  #declaredScript(otherwise: Script): Script {
    const fraction = this.random.fraction();
    return (from, round, to) => {
      const all = declaredMessages(this.simulator, from, round);
      return all.length === 0 ? otherwise(from, round, to) : all[Math.floor(fraction * all.length)];
    };
  }

  /** Sends the message of the first process that has one, from `offset` processes further on. */
  #borrowedScript(twin: Script, offset = this.random.below(this.simulator.model.n)): Script {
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
  #mixtureScript(): Script {
    const drawn = new Map<number, unknown>();
    return (_from, round, _to, power) => {
      if (!drawn.has(round))
        drawn.set(round, this.#sendable(randomMixture(this.formsIn(round), this.random, power)));
      return drawn.get(round);
    };
  }

  /** Edits the messages of a script or, where it has none, any message of that round. */
  #editedScript(script: Script): Script {
    const { random, simulator } = this;
    const edits = this.#currentEdits();
    const drawn = new Map<string, unknown>();
    const draw: Script = (from, round, to, power) => {
      const scripted = script(from, round, to);
      for (let i = 0; i < EDIT_LIMITS.draws; i++) {
        const editsScripted = scripted !== undefined && random.below(2) === 0;
        let term = editsScripted
          ? termOf(simulator.algorithm, scripted)
          : random.pick(edits.wholeIn(round));
        for (let left = 1 + random.below(EDIT_LIMITS.edits); term && left > 0; left--)
          term = edits.randomEdit(term, round, random);
        // Draw again if the message needs a signature that is beyond the adversary's `power`.
        if (!(term && power && unforgeableIn(term, power))) return this.#sendable(term);
      }
      return undefined;
    };
    return (from, round, to, power) => {
      const key = `${from} ${round}`;
      if (!drawn.has(key)) drawn.set(key, draw(from, round, to, power));
      return drawn.get(key);
    };
  }

  #currentEdits(): MessageEdits {
    const { model } = this.simulator;
    const sentIn = (_: unknown, i: number) => [...(this.#observed[i + 1]?.values() ?? [])];
    const rules = { model, isSigned: hasSignatures(model), damages: false };
    this.#edits ??= new MessageEdits(Array.from({ length: model.rounds }, sentIn), rules);
    return this.#edits;
  }

  /** Sends the messages of other rounds. */
  #wrongRoundScript(twin: Script): Script {
    const { rounds } = this.simulator.model;
    const [shift, borrowed] = [this.random.below(rounds), this.#borrowedScript(twin, 0)];
    return (from, round, to) => borrowed(from, 1 + ((round + shift) % rounds), to);
  }

  /** Damages every message in the same way. */
  #damagedScript(script: Script): Script {
    const { algorithm, model } = this.simulator;
    const fraction = this.random.fraction();
    const damaged = new Map<unknown, unknown>([[undefined, undefined]]);
    return (from, round, to) => {
      const message = script(from, round, to);
      if (!damaged.has(message)) {
        const rules = { model, isSigned: hasSignatures(model) };
        const all = damagedForms(termOf(algorithm, message), rules);
        damaged.set(message, this.#sendable(all[Math.floor(fraction * all.length)]));
      }
      return damaged.get(message);
    };
  }

  #sendable(term: MessageTerm | undefined): unknown {
    return term && isSendable(this.simulator.algorithm, term)
      ? copyMessage(term.message)
      : undefined;
  }
}
