/*
 * The sending half of a round of the exhaustive search. A member is one possible local state and
 * failure status of a process (`members.ts`). A fate is what the adversary does to the process in
 * this round, such as a crash (`model/failures/fate.ts`). A menu lists the messages that a
 * Byzantine process can choose from (`../forgeries/menus.ts`).
 */

import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import { fatesOf, isRunning, type ProcessFate } from '../../../../../model/failures/fate.js';
import { Rows } from '../../../../../support/collections/rows.js';
import { COST } from '../../runtime/work-meter.js';
import type { Menus } from '../forgeries/menus.js';
import type { Outbox } from '../tables/step-tables.js';
import type { Costed } from './choices.js';
import { inputOf, isFaulty, localOf, type Member, memberOf, statusOf } from './members.js';
import type { SearchSpace } from './space.js';

/**
 * What a receiver may get from one sender. 0 is no message, a positive number is a message that
 * certainly arrives, and a negative number lets the adversary pick: −2k − 1 among the forged
 * messages of menu k, and −2m between message m and none.
 */
export type Offer = number;

export function menuOffer(menu: number): Offer {
  return -2 * menu - 1;
}

export function isMenu(offer: Offer): boolean {
  return offer % 2 === -1;
}

/** One member with one fate. `after` is the member once it has sent, but not yet received. */
export interface Move {
  readonly before: Member;
  readonly fate: ProcessFate;
  readonly after: Member;
}

/**
 * The moves of one process that the other processes cannot tell apart. The cost is 1 if all of
 * them are faulty.
 */
export interface SenderClass extends Costed {
  readonly offers: readonly Offer[];
  /** The number of messages sent, whether or not they arrive. */
  readonly messages: number;
  /** Those of correct members come first. */
  readonly moves: readonly Move[];
  /** The set of members after sending. */
  readonly set: number;
  /** The set to use if no further process may be faulty: only the correct members, if any. */
  readonly leastFaultySet: number;
  /** Whether any member goes on to receive. */
  readonly receives: boolean;
}

/** A move, and the number of its row in the table of offers. */
interface OfferedMove extends Move {
  readonly row: number;
}

/** Moves and classes are only a cache, which is dropped when it has this many members times n. */
const MAX_CACHED = 1 << 18;

/** The first half of a round: what each process may send, and what may happen to it. */
export class Senders {
  /**
   * A row has an offer for each receiver, the number of messages, and the onset: 1 if the process
   * becomes faulty now, in a model that limits this per round. Moves with one row form a class.
   */
  #rows: Rows;
  readonly #row: Int32Array;
  readonly #offers: (readonly Offer[])[] = [];
  readonly #moves: readonly Map<Member, readonly OfferedMove[]>[];
  readonly #classes: readonly Map<number, readonly SenderClass[]>[];
  #cachedMembers = 0;
  readonly #limitsOnsets: boolean;

  constructor(
    readonly space: SearchSpace,
    readonly round: number,
    readonly menus: Menus,
  ) {
    const { model } = space.tables;
    this.#row = new Int32Array(model.n + 2);
    this.#rows = new Rows(this.#row.length);
    this.#moves = Array.from({ length: model.n }, () => new Map());
    this.#classes = Array.from({ length: model.n }, () => new Map());
    this.#limitsOnsets = Number.isFinite(failuresOf(model).mostAtOnce);
  }

  /**
   * The messages of an uncertain offer. A counterexample uses the first that works, so a delivered
   * message comes before none. Forgeries require that `send` has been called for every member.
   */
  choicesOf(offer: Offer): readonly number[] {
    // `~offer >> 1` is the inverse of `menuOffer`.
    return isMenu(offer) ? this.menus.at(~offer >> 1) : [-offer / 2, 0];
  }

  /** Whether a message that is picked for this offer is the only forged one in its inbox. */
  isExclusive(offer: Offer): boolean {
    return isMenu(offer) && this.menus.isEdited(~offer >> 1);
  }

  /** Splits a process's set of members by what the other processes may receive from it. */
  classesOf(set: number, process: number): readonly SenderClass[] {
    const p = this.space.tables.isAnonymous ? 0 : process;
    const cache = this.#classes[p]!;
    return cache.get(set) ?? cache.set(set, this.#split(set, p)).get(set)!;
  }

  /**
   * Lets a running member send, and records the messages for Byzantine processes to copy. Returns
   * undefined if it throws and the search leaves such executions out.
   * @throws Misbehaviour
   */
  send(member: Member, process: number): Outbox | undefined {
    const { tables, adversary, repertoire } = this.space;
    let outbox: Outbox;
    try {
      outbox = tables.send(localOf(member), process, this.round);
    } catch (error) {
      if (this.space.skips(error)) return undefined;
      throw error;
    }
    // A search with edited messages takes these from an earlier search, so it records none.
    const sent = adversary.forging && !repertoire.edits && this.space.sentBy(process, this.round);
    for (let to = 0; sent && to < tables.model.n; to++) {
      const message = tables.messageIn(outbox, to);
      if (message !== 0 && to !== process) sent.add(message);
    }
    return outbox;
  }

  #movesOf(member: Member, process: number): readonly OfferedMove[] {
    const cache = this.#moves[process]!;
    return cache.get(member) ?? cache.set(member, this.#newMoves(member, process)).get(member)!;
  }

  #makeRoomFor(members: number): void {
    this.#cachedMembers += members;
    if (this.#cachedMembers * this.space.tables.model.n <= MAX_CACHED) return;
    for (const cache of [...this.#moves, ...this.#classes]) cache.clear();
    this.#rows = new Rows(this.#row.length);
    this.#offers.length = 0;
    this.#cachedMembers = members;
  }

  #split(set: number, p: number): readonly SenderClass[] {
    const { sets, tables } = this.space;
    this.#makeRoomFor(sets.sizeOf(set));
    const byRow = new Map<number, { readonly correct: Move[]; readonly faulty: Move[] }>();
    for (let i = 0; i < sets.sizeOf(set); i++)
      for (const move of this.#movesOf(sets.at(set, i), p)) {
        if (!byRow.has(move.row)) byRow.set(move.row, { correct: [], faulty: [] });
        byRow.get(move.row)![isFaulty(move.after) ? 'faulty' : 'correct'].push(move);
      }
    tables.meter.spend(COST.object * (sets.sizeOf(set) + 4 * byRow.size));
    // A search tries the first classes first, and so finds counterexamples with few failures.
    const classes: SenderClass[] = [];
    for (const hasCorrect of [true, false])
      for (const [row, { correct, faulty }] of byRow)
        if (correct.length > 0 === hasCorrect) classes.push(this.#classOf(row, correct, faulty));
    return classes.slice();
  }

  #classOf(row: number, correct: readonly Move[], faulty: readonly Move[]): SenderClass {
    const { n } = this.space.tables.model;
    const leastFaulty = correct.length > 0 ? correct : faulty;
    // Unlike an array that has grown, this one has no spare capacity, and many are cached.
    const moves = correct.concat(faulty);
    const set = this.#setAfter(moves);
    return {
      cost: leastFaulty === correct ? 0 : 1,
      onset: this.#rows.cell(row, n + 1),
      offers: this.#offers[row]!,
      messages: this.#rows.cell(row, n),
      moves,
      set,
      leastFaultySet: moves.length === leastFaulty.length ? set : this.#setAfter(leastFaulty),
      receives: moves.some(({ fate }) => isRunning(fate.status)),
    };
  }

  #setAfter(moves: readonly Move[]): number {
    const members: Member[] = [];
    for (const { after } of moves) members.push(after);
    return this.space.sets.numberOf(members);
  }

  /** One move for each possible fate. There are none if `send` throws and the search skips that. */
  #newMoves(before: Member, p: number): readonly OfferedMove[] {
    const { tables, adversary, memory } = this.space;
    const status = statusOf(before);
    const outbox = isRunning(status) ? this.send(before, p) : undefined;
    if (outbox === undefined && isRunning(status)) return [];
    const local = outbox === undefined ? localOf(before) : tables.afterSending(outbox);
    return fatesOf(adversary.fates, status, this.round).map((fate) => {
      // A process that stops keeps only as much of its decision as the properties need.
      const kept = isRunning(fate.status)
        ? local
        : tables.stopped(memory.decisionAfterCrash(tables.decisionOf(local)));
      const isOnset = this.#limitsOnsets && status === 'correct' && fate.status !== 'correct';
      const row = this.#rowOf(outbox, fate, p, isOnset);
      return { before, fate, after: memberOf(kept, fate.status, inputOf(before)), row };
    });
  }

  #rowOf(outbox: Outbox | undefined, fate: ProcessFate, p: number, isOnset: boolean): number {
    const { tables } = this.space;
    const { n } = tables.model;
    const row = this.#row;
    row[n] = 0;
    row[n + 1] = Number(isOnset);
    for (let to = 0; to < n; to++) {
      const message = outbox === undefined ? 0 : tables.messageIn(outbox, to);
      row[to] = this.#offer(fate, message, p);
      if (message !== 0 && to !== p) row[n]++;
    }
    const number = this.#rows.intern(row);
    if (number === this.#offers.length) this.#offers.push(offersIn(row, n));
    return number;
  }

  #offer({ delivers }: ProcessFate, message: number, sender: number): Offer {
    if (delivers === 'forged') return menuOffer(sender);
    if (delivers === 'none' || message === 0) return 0;
    return delivers === 'all' ? message : -2 * message;
  }
}

/** Ordinary arrays are much faster to create than typed ones. */
function offersIn(row: Int32Array, n: number): readonly Offer[] {
  const offers: Offer[] = [];
  for (let to = 0; to < n; to++) offers.push(row[to]!);
  return offers;
}
