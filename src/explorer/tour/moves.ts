import type { ProofLevel } from '../../proof/levels/level.js';
import { levelPlan } from '../../proof/levels/level-words.js';
import { capitalize } from '../../support/text/capitalize.js';
import { count } from '../../support/text/count.js';
import { type Names, processName } from '../../support/text/names.js';
import { type ProofRow, type RowSign, rowOf } from '../rows/proof-row.js';
import type { Paragraph, TourStop } from './stop.js';

/*
 * Builds the textbook proof from the bottom up. For each round, starting with the last, one move
 * loses a message and the next one silences its sender. The final move changes an input. Each move
 * is shown at the start of the same turn of the chain, so the inputs and the sender never change.
 */

const SAME = 'without changing the decision';

/** Undefined unless the chain is the textbook's, with at least one round. */
export function movesOf(whole: ProofLevel, names: Names): Moves | undefined {
  const path = whole.deepest.path.slice(0, -1);
  const { rounds } = whole.chain.model;
  const isTextbook = path.length === 2 * rounds + 1 && path.every((it) => levelPlan(it, names));
  return rounds > 0 && isTextbook ? new Moves(whole.deeper, names) : undefined;
}

export class Moves {
  readonly #rounds: number;
  /** The name of the process whose input changes. */
  readonly #sender: string;

  /** @param turn the level that changes one input */
  constructor(
    readonly turn: ProofLevel,
    readonly names: Names,
  ) {
    this.#rounds = turn.chain.model.rounds;
    this.#sender = this.#nameIn(turn, 'process');
  }

  /** The number of the move that loses a message of a round. Round 0 stands for the input. */
  losingNumber(round: number): number {
    return 2 * (this.#rounds - round) + 1;
  }

  /** The plan, and then the moves. The first restoring is drawn, because the others are alike. */
  get stops(): readonly TourStop[] {
    const last = this.#rounds;
    const lastRound = [this.#plan(), this.#firstLink(), this.#firstChain()];
    if (last === 1) return [...lastRound, this.#inputChange(), this.#restoring(this.turn)];
    return [
      ...lastRound,
      this.#attempt(),
      this.#losing(last - 1),
      this.#restoring(this.#silencingLevel(last - 1).part(1)),
      this.#silencing(last - 1),
      ...(last > 3 ? [this.#middleRounds()] : []),
      ...(last > 2 ? [this.#losing(1), this.#silencing(1)] : []),
      this.#inputChange(),
    ];
  }

  /** A level's row, in which each sign names its move. Only the whole chain needs the α^i. */
  row(level: ProofLevel): ProofRow {
    const row = rowOf(level, this.names, (part) => ({
      ...this.#sign(part),
      peak: this.#peak(part),
    }));
    if (level.parent === undefined) return row;
    return { ...row, execution: (i) => ({ ...row.execution(i), name: undefined }) };
  }

  #sign(part: ProofLevel): Partial<RowSign> {
    const { action, isLink, parent } = part;
    if (!('process' in action)) return {};
    const p = this.#nameIn(part, 'process');
    if (action.kind === 'input')
      return { words: `change ${p}’s input`, basis: isLink ? undefined : this.#use(0) };
    const isBackwards = action.kind === 'restore' || action.kind === 'resend';
    const basis = `${this.#use(action.round, !('to' in action))}${isBackwards ? ' backwards' : ''}`;
    if ('to' in action) {
      const words = `${isBackwards ? 'deliver' : 'lose'} ${p}→${this.#nameIn(part, 'to')}`;
      return { words, basis: 'to' in parent!.action ? undefined : basis };
    }
    const from = isBackwards || this.#rounds === 1 ? '' : ` ${this.#from(action.round)}`;
    return { words: `${action.kind} ${p}${from}`, basis };
  }

  /** A ≈ borrows one crash for each round after the one that it changes. */
  #peak({ action, isLink, faulty }: ProofLevel): number | undefined {
    const borrowed = this.#rounds - ('round' in action ? action.round : 0);
    return borrowed > 0 && !isLink ? faulty.length + borrowed : undefined;
  }

  #plan(): TourStop {
    const p = this.#sender;
    const text = [
      prose(
        'We change the inputs one at a time, in steps that some correct process does not notice, ' +
          `so that it decides as before. Suppose that the first input is done, and ${p} is next. ` +
          'We cannot simply change its input, because every correct process notices that.',
      ),
      prose(
        `Instead, we will silence ${p}, by letting it crash and losing its messages one by one. ` +
          'Then we change its input, and finally restore its messages. We build this from ' +
          `${this.losingNumber(0)} moves, each of which uses only earlier ones.`,
      ),
    ];
    return { kind: 'attempt', level: this.turn, name: 'plan', title: 'The plan', text };
  }

  #firstLink(): TourStop {
    const level = this.#silencingLevel(this.#rounds).part(0);
    const q = this.#nameIn(level, 'to');
    const witness = processName(this.names, level.witness!);
    const hasOneRound = this.#rounds === 1;
    const text = [
      prose(
        `Let ${this.#sender} crash${hasOneRound ? '' : ' in the last round'}, so that only its ` +
          `message to ${q} is lost. The receiver notices, but has no round left in which to ` +
          'tell anyone.',
      ),
      prose(
        `${witness} has the same view in both executions: the same input and received messages. ` +
          'So it decides the same value, and all correct processes must agree with it. Such a ' +
          `step is a link (~), and ${witness} is its witness.`,
      ),
    ];
    const message = hasOneRound ? 'a message' : 'a message of the last round';
    const result = `If its sender crashes, ${message} can be lost ${SAME}.`;
    return { ...this.#move(level, this.#rounds, false), text, result };
  }

  #firstChain(): TourStop {
    const round = this.#rounds;
    const when = round > 1 ? ` in round ${round}` : '';
    const text = [
      prose(
        `Repeat move 1 until ${this.#sender} sends nothing${when}. Each time, only the receiver ` +
          'notices, so any other correct process can be the witness. We write its name next to ~.',
      ),
      prose(
        'Such a sequence of links is a chain (≈), and its ends have the same decision. This one ' +
          'needs a spare crash, one that the first execution does not use yet.',
      ),
    ];
    return { ...this.#silencing(round), text };
  }

  #attempt(): TourStop {
    const round = this.#rounds - 1;
    const level = this.#silencingLevel(round).part(1);
    const q = this.#nameIn(level, 'to');
    const text = [
      prose(
        `Now let ${this.#sender} crash earlier, so that its round-${round} message to ${q} is ` +
          `lost too. This time, ${q} has a round left, and tells the others in round ${round + 1}.`,
      ),
      prose(
        `Every correct process notices, so this is not a link (≁). We must keep ${q} from telling.`,
      ),
    ];
    return { kind: 'attempt', level, name: 'attempt', title: `Round ${round} is harder`, text };
  }

  #losing(round: number): TourStop {
    const level = this.#silencingLevel(round).part(1);
    const [p, q] = [this.#sender, this.#nameIn(level, 'to')];
    const later = this.#from(round + 1);
    const text = [
      prose(
        `${p} is already silent ${later}, as if it had crashed at the end of round ${round}. ` +
          `First silence ${q} too, with ${this.#use(round + 1, true)}. Then lose ${p}’s message ` +
          `to ${q}, so that ${p} now crashes in round ${round}. That is a link because nobody ` +
          `hears from ${q} afterwards. Finally, restore ${q}, while the message stays lost.`,
      ),
    ];
    const borrowed = this.#rounds - round;
    const result =
      `If its sender is silent ${later}, a round-${round} message can be lost ${SAME}` +
      `${this.#proviso(round)}. This borrows ${count(borrowed, 'more crash', 'more crashes')}, ` +
      `and gives ${borrowed === 1 ? 'it' : 'them'} back.`;
    return { ...this.#move(level, round, false), text, result };
  }

  /** @param hiding a level that silences a process, makes a change and restores the process */
  #restoring(hiding: ProofLevel): TourStop {
    const level = hiding.part(2);
    const p = this.#nameIn(level, 'process');
    const change =
      'to' in hiding.action ? `${this.#sender}’s message stays lost` : 'the new input stays';
    const text = [
      prose(
        `${p} does not come back to life. Instead, we go to another execution, in which ${p} ` +
          `never crashes. That is the last one below, and move 2 would silence ${p} in it.`,
      ),
      prose(
        `A link holds in both directions, so we can undo move 2, one message at a time. ${p}’s ` +
          `messages arrive again, while ${change}. In the end, the crash is free again.`,
      ),
    ];
    const title = `How ${p} is restored`;
    return { kind: 'move', level, name: 'restore', title, text, row: this.row(level) };
  }

  #silencing(round: number): TourStop {
    const level = this.#silencingLevel(round);
    const crashes = this.#rounds - round + 1;
    const text = [
      prose(
        `First silence ${this.#sender} ${this.#from(round + 1)}, with ` +
          `${this.#use(round + 1, true)}. Then use ${this.#use(round)} for each of its ` +
          `round-${round} messages. The borrowed ${crashes > 2 ? 'crashes come' : 'crash comes'} ` +
          `back each time, so no execution on the way has more than ${crashes} crashes.`,
      ),
    ];
    return { ...this.#move(level, round, true), text, result: this.#silencingResult(round) };
  }

  #silencingResult(round: number): string {
    const spare = count(this.#rounds - round + 1, 'spare crash', 'spare crashes');
    const when = this.#rounds === 1 ? '' : ` ${this.#from(round)}`;
    return `With ${spare}, any process can be silenced${when} ${SAME}${this.#proviso(round)}.`;
  }

  #middleRounds(): TourStop {
    const latest = this.#rounds - 2;
    const rounds = latest === 2 ? 'round 2' : `rounds ${latest} down to 2`;
    const numbers = `${this.losingNumber(latest)} to ${this.losingNumber(2) + 1}`;
    const stop = this.#silencing(2);
    const text = [
      prose(
        `Repeat the idea of moves 3 and 4 for ${rounds}. To lose a message, first silence its ` +
          'receiver from the next round. To silence a process from a round, lose all its ' +
          'messages of that round. Each earlier round needs one more crash. The diagrams show ' +
          `the last of these moves, which silences ${this.#sender} from round 2.`,
      ),
    ];
    const entry = { ...stop.entry, words: `${numbers}. The same for ${rounds}` };
    return {
      ...stop,
      name: 'middle',
      title: `Moves ${numbers}: the same for ${rounds}`,
      text,
      entry,
    };
  }

  #inputChange(): TourStop {
    const p = this.#sender;
    const silencing = this.#use(1, true);
    const text = [
      prose(
        `Now we can carry out the plan. Silence ${p} with ${silencing}. Then change its input, ` +
          `which is a link because nobody hears from ${p}. Finally, restore ${p} by following ` +
          `${silencing} backwards, with the new input.`,
      ),
    ];
    const result = `In an execution without crashes, any one input can be changed ${SAME}.`;
    return { ...this.#move(this.turn, 0, false), text, result };
  }

  /** The title, name, row and map entry of a move. */
  #move(level: ProofLevel, round: number, isSilencing: boolean): TourStop {
    const hasOneRound = this.#rounds === 1;
    const [name, words] =
      round === 0
        ? ['input', 'change an input']
        : isSilencing
          ? [`silence-${round}`, `silence a process${hasOneRound ? '' : ` ${this.#from(round)}`}`]
          : [`lose-${round}`, `lose a ${hasOneRound ? '' : `round-${round} `}message`];
    const number = this.losingNumber(round) + Number(isSilencing);
    const crashes = this.#rounds - Math.max(1, round) + 1;
    return {
      kind: 'move',
      level,
      name,
      title: `Move ${number}: ${words}`,
      row: level.isLink ? undefined : this.row(level),
      entry: { words: `${number}. ${capitalize(words)}`, crashes },
    };
  }

  /** The level that silences the sender from a round. It starts with the one for the next round. */
  #silencingLevel(round: number): ProofLevel {
    return this.turn.descend(new Array(round).fill(0));
  }

  #use(round: number, isSilencing = false): string {
    return `move ${this.losingNumber(round) + Number(isSilencing)}`;
  }

  #from(round: number): string {
    return `${round === this.#rounds ? 'in' : 'from'} round ${round}`;
  }

  /** If only one process may crash in each round, a spare crash also needs a round of its own. */
  #proviso(round: number): string {
    const isLimited = this.turn.chain.model.failures === 'one-per-round' && this.#rounds > 1;
    return isLimited ? `, provided that no other process crashes from round ${round} on` : '';
  }

  #nameIn({ action }: ProofLevel, role: 'process' | 'to'): string {
    const processes = action as Readonly<Record<typeof role, number>>;
    return processName(this.names, processes[role]);
  }
}

function prose(words: string): Paragraph {
  return ['', words];
}
