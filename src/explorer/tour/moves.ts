import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { textbookCrashes } from '../../proof/levels/failures-used.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { levelAction, levelPlan } from '../../proof/levels/level-words.js';
import {
  inputTitle,
  LAST_ROUND_REASON,
  NO_WITNESS,
  receiverTells,
  silencingTitle,
  stepHeading,
  stepRange,
} from '../../proof/levels/move-words.js';
import { crashedName, failureFreeName, flippedName } from '../../proof/levels/textbook-names.js';
import { capitalize } from '../../support/text/capitalize.js';
import { count } from '../../support/text/count.js';
import { type Names, processName } from '../../support/text/names.js';
import { type ProofRow, type RowExecution, rowOf } from '../rows/proof-row.js';
import type { ChainSubject } from '../subject/subject.js';
import type { LevelWords, Paragraph, TourStop } from './stop.js';

/*
 * Builds the textbook proof from the bottom up, in the steps of its plan: step k silences the first
 * process in its last k rounds, and the final step changes its input. A move is a ≈ or a link that
 * gets a stop within a step. Unlike a derived plan, these are found without visiting any loop, so
 * that they exist for any n and f.
 */

const SAME = 'without changing the decision';

/** Undefined unless the page generates the textbook's chain, with at least one round. */
export function movesOf(subject: ChainSubject, whole: ProofLevel, names: Names): Moves | undefined {
  if (subject.kind === 'given') return undefined;
  const path = whole.deepest.path.slice(0, -1);
  const { rounds } = whole.chain.model;
  const isTextbook = path.length === 2 * rounds + 1 && path.every((it) => levelPlan(it, names));
  return rounds > 0 && isTextbook ? new Moves(whole.part(0), names) : undefined;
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

  /** The steps that silence a process from a round. Round 0 includes the change of its input. */
  stepsUpTo(round: number): string {
    return stepRange(Array.from({ length: this.#numberOf(round) }, (_, i) => i + 1));
  }

  /** The number of the step that changes an input. */
  get inputStep(): number {
    return this.#numberOf(0);
  }

  /** The heading of the step that a level is an instance of, unless it only loses one message. */
  headingOf(level: ProofLevel): string | undefined {
    const { action } = level;
    if (level.isLink || !('process' in action) || 'to' in action) return undefined;
    const process = this.#nameIn(level, 'process');
    if (action.kind === 'input') return stepHeading(this.inputStep, inputTitle(process));
    const isBackwards = action.kind === 'restore';
    const title = isBackwards
      ? levelAction(level, this.names)
      : silencingTitle(process, action.round, this.#rounds);
    return stepHeading(this.#numberOf(action.round), title, { isBackwards });
  }

  #numberOf(round: number): number {
    return this.#rounds - round + 1;
  }

  /** The plan, and then the moves. α^i, α_j^i and β_j^i are each defined where they are needed. */
  get stops(): readonly TourStop[] {
    const stops = this.#stops();
    const { turn, names } = this;
    const sentences = [
      failureFreeName(names),
      crashedName(turn.chain.model, names),
      flippedName(names),
    ];
    const places = [
      0,
      stops.findIndex(({ level }) => textbookNameOf(level.last)?.includes('_')),
      stops.findIndex(({ name }) => name === 'input'),
    ];
    return stops.map((stop, i) => ({
      ...stop,
      definitions: sentences.filter((_, k) => places[k] === i),
    }));
  }

  /**
   * Returns the stops without their definitions. Only the first restoring is drawn, because the
   * others are alike.
   */
  #stops(): readonly TourStop[] {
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
      ...(last > 2
        ? [this.#move(this.#silencingLevel(1).part(1), 1, false), this.#silencing(1)]
        : []),
      this.#inputChange(),
    ];
  }

  /** A level's row, in which each sign names the steps that it uses. */
  row(level: ProofLevel): ProofRow {
    const row = rowOf(level, this.names, (part) => ({
      basis: this.#basis(part),
      peak: textbookCrashes(part) > part.faulty.length ? textbookCrashes(part) : undefined,
    }));
    const named = (shown: RowExecution): RowExecution => ({
      ...shown,
      name: textbookNameOf(shown.execution),
    });
    return { ...row, execution: (i) => named(row.execution(i)) };
  }

  /** Explains a ≈ as an instance of its move, at that move's stop and wherever it is opened. */
  wordsOf(level: ProofLevel): LevelWords | undefined {
    const plan = levelPlan(level, this.names, (part) => this.#basis(part)!);
    if (plan === undefined) return undefined;
    const row = this.row(level);
    if (level.parent === undefined) return { row };
    return {
      title: this.#titleOf(level),
      text: [prose(`${plan} ${this.#remark(level)}`)],
      result: this.#result(level),
      row,
    };
  }

  #titleOf(level: ProofLevel): string {
    const { action } = level;
    const number = this.#numberOf('round' in action ? action.round : 0);
    return this.headingOf(level) ?? `Part of step ${number}: ${levelAction(level, this.names)}`;
  }

  #basis({ action, isLink }: ProofLevel): string | undefined {
    if (isLink || 'to' in action) return undefined;
    const steps = this.stepsUpTo('round' in action ? action.round : 0);
    return action.kind === 'restore' ? `undo ${steps}` : steps;
  }

  /** What a figure has no room to add to a level's plan. */
  #remark(level: ProofLevel): string {
    const { action } = level;
    const silent = this.#nameIn(level, 'to' in action ? 'to' : 'process');
    if (action.kind === 'restore')
      return (
        `${silent} does not come back to life. Instead, we go to another execution, in which ` +
        `${silent} never crashes.`
      );
    if (action.kind !== 'silence')
      return `The middle change is a link because nobody hears from ${silent} afterwards.`;
    return action.round === this.#rounds
      ? 'Each time, only the receiver notices, so any other correct process can be the witness.'
      : 'Each ≈ gives back the crashes that it borrows, so no execution on the way has more ' +
          `than ${textbookCrashes(level)} crashes.`;
  }

  #result({ action }: ProofLevel): string {
    if (!('round' in action))
      return `In an execution without crashes, any one input can be changed ${SAME}.`;
    const { round } = action;
    const borrowed = this.#rounds - round;
    if ('to' in action)
      return (
        `If its sender is silent from round ${round + 1}, a round-${round} message can be lost ` +
        `${SAME}${this.#proviso(round)}. This borrows ` +
        `${count(borrowed, 'more crash', 'more crashes')}.`
      );
    const spare = count(borrowed + 1, 'spare crash', 'spare crashes');
    const when = this.#rounds === 1 ? '' : ` from round ${round}`;
    return `With ${spare}, any process can be silenced${when} ${SAME}${this.#proviso(round)}.`;
  }

  #plan(): TourStop {
    const p = this.#sender;
    const text = [
      prose(
        'We change the inputs one at a time, in ways that some correct process does not notice, ' +
          `so that it decides as before. We start with ${p}. ` +
          'We cannot simply change its input, because every correct process notices that.',
      ),
      prose(
        `Instead, we will silence ${p}, by letting it crash and losing its messages one by one. ` +
          'Then we change its input, and finally restore its messages. We build this from ' +
          `${this.#numberOf(0)} steps, each of which uses only earlier ones.`,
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
          `message to ${q} is lost. ${LAST_ROUND_REASON}`,
      ),
      prose(
        `${witness} has the same view in both executions: the same input and received messages. ` +
          'So it decides the same value, and all correct processes must agree with it. Such a ' +
          `change is a link (~), and ${witness} is its witness.`,
      ),
    ];
    const message = hasOneRound ? 'a message' : 'a message of the last round';
    const result = `If its sender crashes, ${message} can be lost ${SAME}.`;
    return { ...this.#move(level, this.#rounds, false), text, result };
  }

  #firstChain(): TourStop {
    return withNote(
      this.#silencing(this.#rounds),
      'Such a sequence of links is a chain (≈), and its ends have the same decision. This one ' +
        'needs a spare crash, one that the first execution does not use yet.',
    );
  }

  #attempt(): TourStop {
    const round = this.#rounds - 1;
    const level = this.#silencingLevel(round).part(1);
    const q = this.#nameIn(level, 'to');
    const text = [
      prose(
        `Now let ${this.#sender} crash earlier, so that its round-${round} message to ${q} is ` +
          `lost too. ${receiverTells(q, round)}`,
      ),
      prose(`${NO_WITNESS} We must keep ${q} from telling.`),
    ];
    return { kind: 'attempt', level, name: 'attempt', title: `Round ${round} is harder`, text };
  }

  #losing(round: number): TourStop {
    const level = this.#silencingLevel(round).part(1);
    return withNote(
      this.#move(level, round, false),
      `${this.#sender} is already silent from round ${round + 1}, as if it had crashed at the ` +
        `end of round ${round}. With this loss, ${this.#sender} now crashes in round ${round}.`,
    );
  }

  /** @param hiding a level that silences a process, makes a change and restores the process */
  #restoring(hiding: ProofLevel): TourStop {
    const level = hiding.part(2);
    const p = this.#nameIn(level, 'process');
    const change =
      'to' in hiding.action ? `${this.#sender}’s message stays lost` : 'the new input stays';
    const title = `How ${p} is restored`;
    const { text = [], row } = this.wordsOf(level) ?? {};
    return withNote(
      { kind: 'move', level, name: 'restore', title, text, row },
      `Read backwards, the row below is step 1. ${p}’s messages arrive again, while ${change}.`,
    );
  }

  #silencing(round: number): TourStop {
    return this.#move(this.#silencingLevel(round), round, true);
  }

  #middleRounds(): TourStop {
    const latest = this.#rounds - 2;
    const rounds = latest === 2 ? 'round 2' : `rounds ${latest} down to 2`;
    const numbers = capitalize(stepRange(Array.from({ length: latest - 1 }, (_, i) => i + 3)));
    const stop = this.#silencing(2);
    const text = [
      prose(
        `Repeat the idea of step 2 for ${rounds}. To lose a message, first silence its ` +
          'receiver from the next round. To silence a process from a round, lose all its ' +
          'messages of that round. Each earlier round needs one more crash. The diagrams show ' +
          `step ${this.#numberOf(2)}, which silences ${this.#sender} from round 2.`,
      ),
    ];
    const entry = { ...stop.entry, words: `${numbers}. The same for ${rounds}` };
    return {
      ...stop,
      name: 'middle',
      title: latest === 2 ? stop.title! : entry.words,
      text,
      entry,
    };
  }

  #inputChange(): TourStop {
    return this.#move(this.turn, 0, false);
  }

  /** The stop that introduces a move. */
  #move(level: ProofLevel, round: number, isSilencing: boolean): TourStop {
    const heading = this.headingOf(level);
    return {
      ...this.wordsOf(level),
      kind: 'move',
      level,
      name: round === 0 ? 'input' : `${isSilencing ? 'silence' : 'lose'}-${round}`,
      title: this.#titleOf(level),
      ...(heading && { entry: { words: heading, crashes: textbookCrashes(level) } }),
    };
  }

  /** The level that silences the sender from a round. It starts with the one for the next round. */
  #silencingLevel(round: number): ProofLevel {
    return this.turn.descend(new Array(round).fill(0));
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

/** Adds what a reader needs only on first meeting a move. */
function withNote(stop: TourStop, note: string): TourStop {
  return { ...stop, text: [...(stop.text ?? []), prose(note)] };
}
