import { textbookNameOf } from '../../../model/notation/textbook-name.js';
import { crashesUsed, textbookCrashes } from '../../../proof/levels/failures-used.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import {
  LAST_ROUND_REASON,
  NO_WITNESS,
  processesNeeded,
  receiverTells,
  silencingTitle,
} from '../../../proof/levels/move-words.js';
import { capitalize } from '../../../support/text/capitalize.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import { drawsAllMessages, type PlannedRow, type PlannedStep } from './planned-row.js';
import { type ProofTableOptions, relationOf } from './proof-table.js';

const INDUCTION =
  'By induction, a chain silences any process in the last k rounds if k crashes are still ' +
  'unused. Each earlier round costs one more crash, and restoring a receiver frees it for the ' +
  'next.';

/** Identifies the execution that the attempt fails to reach, and that step 2 then reaches. */
const GOAL = 'next goal';

/**
 * Picks the rows of the argument from the first turn of the textbook chain. Step k silences the
 * first process in its last k rounds, and the final step changes its input.
 */
export class ArgumentRows {
  readonly #rounds: number;
  readonly #turn: ProofLevel;
  /** The name of the process that is silenced. */
  readonly #sender: string;

  constructor(
    readonly whole: ProofLevel,
    readonly options: ProofTableOptions,
  ) {
    this.#rounds = whole.chain.model.rounds;
    this.#turn = whole.part(0);
    this.#sender = this.#subjectOf(this.#turn);
  }

  get rows(): readonly PlannedRow[] {
    const last = this.#rounds;
    return [
      this.#lastRound(),
      ...(last > 1 ? [this.#attempt()] : []),
      ...Array.from({ length: last - 1 }, (_, i) => this.#earlierRound(last - 1 - i)),
      ...(last > 2 ? [this.#allCrashes()] : []),
      this.#inputChange(),
    ];
  }

  #lastRound(): PlannedRow {
    const level = this.#silencing(this.#rounds);
    // With several rounds, this row is no longer than those below it.
    const signs = this.#rounds === 1 ? 5 : 4;
    const drawn = level.size <= signs ? level.size : signs - 1;
    const links = partsOf(level)
      .slice(0, drawn)
      .map((it) => this.#step(it, this.#losing(it)));
    const steps = drawn < level.size ? [...links, this.#repeat(level, drawn)] : links;
    return {
      ...this.#heading(this.#rounds),
      cost: `${crashesUsed(textbookCrashes(level))}: ${this.#sender}`,
      explanation: `Lose one message at a time. ${LAST_ROUND_REASON}`,
      steps: [startOf(level), ...steps.with(-1, { ...steps.at(-1)!, origin: 'end of step 1' })],
    };
  }

  #attempt(): PlannedRow {
    const round = this.#rounds - 1;
    const level = this.#silencing(round).part(1);
    const receiver = this.#subjectOf(level);
    const label = `The same step fails in round ${round}`;
    const cross = `A lone cross now stands for ${this.#sender}’s lost messages of step 1. `;
    const relation = { kind: 'different', witness: undefined } as const;
    return {
      role: 'aside',
      label,
      askedLabel: label,
      explanation:
        (drawsAllMessages(level.chain.model, this.options) ? '' : cross) +
        `Try to ${this.#losing(level)} in round ${round}. ${receiverTells(receiver, round)} ` +
        `${NO_WITNESS} Step 2 gets there by a detour, in which it first silences ${receiver}.`,
      steps: [
        startOf(level, 'end of step 1'),
        { ...this.#step(level), origin: GOAL, relation, marks: 'news' },
      ],
    };
  }

  #earlierRound(round: number): PlannedRow {
    const level = this.#silencing(round);
    const losing = level.part(1);
    const receiver = this.#subjectOf(losing);
    const earlier = this.#rounds - round;
    const crashes = textbookCrashes(level);
    const inside = crashes > 2 ? [`${crashes - 2} more to silence it`] : [];
    return {
      ...this.#heading(round),
      cost: `${crashesUsed(crashes)}: ${list([this.#sender, 'the receiver', ...inside])}`,
      explanation:
        earlier === 1
          ? `Step 1 also works for ${receiver}, and backwards. While ${receiver} is silent, ` +
            `${this.#sender} can crash a round earlier unnoticed.`
          : undefined,
      remark: earlier === 1 ? INDUCTION : undefined,
      steps: [
        startOf(losing, `end of step ${earlier}`),
        this.#step(losing.part(0), `silence ${receiver} (${stepsUpTo(earlier)})`),
        this.#step(losing.part(1), this.#losing(losing)),
        {
          ...this.#step(losing.part(2), `restore ${receiver}`),
          origin: earlier === 1 ? GOAL : undefined,
        },
        { ...this.#repeat(level, 2), origin: `end of step ${earlier + 1}` },
      ],
    };
  }

  /** Follows the first ≈ of the last silencing inwards, where each receiver adds its crash. */
  #allCrashes(): PlannedRow {
    const silencings = [this.#silencing(1)];
    while (silencings.length < this.#rounds) silencings.push(silencings.at(-1)!.part(1).part(0));
    const link = silencings.at(-1)!.part(1);
    const crashed = silencings.map((it) => this.#subjectOf(it));
    const receiver = this.#subjectOf(link);
    const sentences = [
      `${this.#sender} has crashed.`,
      ...crashed
        .slice(1)
        .map((it, i) => `To lose ${crashed[i]}→${it} in round ${i + 1}, we first silence ${it}.`),
      `For that, this link loses ${crashed.at(-1)}→${receiver}, which only ${receiver} notices.`,
      processesNeeded(link.chain.model),
    ];
    const place = `“silence ${crashed[1]}” in step ${this.#rounds}`;
    return {
      role: 'aside',
      label: `Inside ${place}: ${crashed.length} crashes at once`,
      askedLabel: `A link inside step ${this.#rounds}`,
      explanation: sentences.join(' '),
      senders: silencings.map((it, i) => ({ from: subjectOf(it), round: i + 1 })),
      steps: [startOf(link), this.#step(link)],
    };
  }

  #inputChange(): PlannedRow {
    const turn = this.#turn;
    const number = this.#rounds + 1;
    return {
      role: 'step',
      label: `Step ${number}. Nobody hears ${this.#sender} now, so change its input`,
      askedLabel: `Step ${number}. Change the inputs`,
      cost: `${crashesUsed(textbookCrashes(turn))} inside ≈`,
      steps: [
        startOf(turn.part(1)),
        this.#step(turn.part(1), 'new input'),
        this.#step(turn.part(2), `undo ${stepsUpTo(this.#rounds)}`),
        { ...this.#repeat(this.whole, 1), words: 'repeat for the other inputs', marks: 'none' },
      ],
    };
  }

  #heading(round: number): Pick<PlannedRow, 'role' | 'label' | 'askedLabel'> {
    const number = this.#rounds - round + 1;
    const title = (process: string): string =>
      `Step ${number}. ${capitalize(silencingTitle(process, round, this.#rounds))}`;
    return { role: 'step', label: title(this.#sender), askedLabel: title('a process') };
  }

  /** The end of `last`, as one step from the start of `first`. */
  #step(last: ProofLevel, words?: string, first = last): PlannedStep {
    const relation = relationOf(first, last, this.options);
    return {
      execution: last.last,
      index: last.to,
      name: textbookNameOf(last.last),
      relation,
      words,
    };
  }

  /** The parts of a level from this position on, as one ≈. */
  #repeat(level: ProofLevel, from: number): PlannedStep {
    const parts = partsOf(level).slice(from);
    const subjects = parts.map((it) => this.#subjectOf(it));
    const range = subjects.length > 2 ? `${subjects[0]}…${subjects.at(-1)}` : subjects.join(', ');
    return this.#step(parts.at(-1)!, `repeat for ${range}`, parts[0]);
  }

  /** The level that silences the sender from a round. It starts with the one for the next round. */
  #silencing(round: number): ProofLevel {
    return this.#turn.descend(new Array(round).fill(0));
  }

  #losing(level: ProofLevel): string {
    return `lose ${this.#sender}→${this.#subjectOf(level)}`;
  }

  #subjectOf(level: ProofLevel): string {
    return processName(this.options.names ?? DEFAULT_NAMES, subjectOf(level));
  }
}

/** The receiver of the message that a level changes, or else the process that it is about. */
function subjectOf({ action }: ProofLevel): number {
  if (!('process' in action)) throw new Error('a part of the textbook chain has no process');
  return 'to' in action ? action.to : action.process;
}

function startOf({ first, from }: ProofLevel, origin?: string): PlannedStep {
  return { execution: first, index: from, name: textbookNameOf(first), origin };
}

function partsOf(level: ProofLevel): readonly ProofLevel[] {
  return Array.from({ length: level.size }, (_, i) => level.part(i));
}

function stepsUpTo(last: number): string {
  return last === 1 ? 'step 1' : `steps 1–${last}`;
}
