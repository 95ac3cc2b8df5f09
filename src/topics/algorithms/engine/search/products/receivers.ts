import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import { isRunning } from '../../../../../model/failures/fate.js';
import { IntList } from '../../../../../support/collections/int-list.js';
import { Rows, sortDescending } from '../../../../../support/collections/rows.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import { COST, SECOND_OF_WORK } from '../../runtime/work-meter.js';
import type { StepTables } from '../tables/step-tables.js';
import {
  localOf,
  type Member,
  type MemberSets,
  MISBEHAVED,
  statusOf,
  withLocal,
} from './members.js';
import { isMenu, type Senders } from './senders.js';

/** In place of a number of losses: the omitting members may miss any message, and others none. */
const BY_STATUS = -1;

/** The result of a step whose executions are left out. It is not a member of any set. */
const LEFT_OUT = -2;

/** Nodes between two yields. */
const NODES_PER_YIELD = 256;

/** Yields come sooner after this much work, because one node can have thousands of members. */
const WORK_PER_YIELD = SECOND_OF_WORK / 4;

/**
 * The second half of a round of the exhaustive search: the set of members (`members.ts`) that one
 * receiver can reach. An offer (`senders.ts`) is what the receiver may get from one sender.
 *
 * A question consists of an offer from each sender, the receiver and its current set of members,
 * and how many of the offered messages it may miss. A question that leaves the adversary a choice
 * is the union of the questions in which one choice is made, so questions form a graph whose leaves
 * are real inboxes. Each node is answered once. Asking only builds the graph, and `answerPending`
 * then answers all new nodes together, so that an algorithm in another process gets its steps in
 * batches.
 */
export class Receivers {
  /** The first misbehaviour. Its step led to `MISBEHAVED`. */
  misbehaviour: Misbehaviour | undefined;
  readonly #tables: StepTables;
  readonly #sets: MemberSets;
  readonly #n: number;
  /**
   * The current question, which the methods below change in place. Cells 0 to n − 1 have the
   * offers: a message's number, 0 for none, or a negative number if the adversary has a choice.
   * Cell n has the set, n + 1 the receiver, and n + 2 the number of messages that it may miss.
   */
  readonly #key: Int32Array;
  /** The current question as the table stores it, and the part of it that holds the offers. */
  readonly #stored: Int32Array;
  readonly #inbox: Int32Array;
  readonly #nodes: Rows;
  readonly #answers = new IntList();
  /** The unanswered nodes, children first. Each is followed by the count and list of children. */
  #pending: number[] = [];
  /** A stack with the children of the nodes that `#node` is still building. */
  readonly #children: number[] = [];
  readonly #hasReceiveOmissions: boolean;
  readonly #bySetStatus = new Map<number, readonly (readonly [set: number, losses: number])[]>();

  constructor(readonly senders: Senders) {
    const { tables, sets } = senders.space;
    [this.#tables, this.#sets, this.#n] = [tables, sets, tables.model.n];
    this.#key = new Int32Array(this.#n + 3);
    this.#stored = tables.isAnonymous ? this.#key.slice() : this.#key;
    this.#inbox = this.#stored.subarray(0, this.#n);
    this.#nodes = new Rows(this.#key.length);
    this.#hasReceiveOmissions = failuresOf(tables.model).omits.includes('receive');
  }

  /** The number of questions so far. */
  get size(): number {
    return this.#nodes.size;
  }

  /** A measure of the work that `answerPending` has to do. */
  get backlog(): number {
    return this.#pending.length;
  }

  /** The caller writes the offers here before `ask` or `inboxLeadingTo`. */
  get offers(): Int32Array {
    return this.#key;
  }

  /** The node for a question. Its answer is known after `answerPending`. */
  ask(receiver: number, set: number, losses: number): number {
    this.#setQuestion(receiver, set, losses);
    return this.#node();
  }

  /** The set of members that the receiver can reach. */
  answerOf(node: number): number {
    return this.#answers.at(node);
  }

  /** Answers all new nodes, and yields from time to time. */
  *answerPending(): Generator<undefined, void> {
    const pending = this.#pending;
    this.#pending = [];
    if (this.#tables.isBatched) yield* this.#announce(pending);
    const { meter } = this.#tables;
    let spentAtYield = meter.spent;
    for (let i = 0, count = 1; i < pending.length; count++) {
      const node = pending[i++]!;
      const end = i + 1 + pending[i++]!;
      let answer = i === end ? this.#answerLeaf(node) : this.answerOf(pending[i++]!);
      while (i < end) answer = this.#sets.union(answer, this.answerOf(pending[i++]!));
      this.#answers.set(node, answer);
      if (count % NODES_PER_YIELD === 0 || meter.spent - spentAtYield > WORK_PER_YIELD) {
        yield;
        spentAtYield = meter.spent;
      }
    }
  }

  /**
   * For an answered question, an inbox with which some member of the set reaches `target`, and that
   * member. Without a target, it returns the first inbox.
   */
  inboxLeadingTo(
    target: Member | undefined,
    [receiver, set, losses]: readonly [receiver: number, set: number, losses: number],
  ): { readonly inbox: Int32Array; readonly member: Member | undefined } {
    this.#setQuestion(receiver, set, losses);
    const reachesTarget = (): boolean => {
      const reached = this.answerOf(this.#nodes.find(this.#store())!);
      return target === undefined
        ? this.#sets.sizeOf(reached) > 0
        : this.#sets.has(reached, target);
    };
    // Each pass moves down to a child question that still reaches the target.
    while (!this.#isLeaf())
      if (!this.#someChild(reachesTarget)) throw new Error('no inbox leads to a reachable member');
    const inbox = this.#key.slice(0, this.#n);
    const members = this.#sets.members(this.#key[this.#n]!);
    this.#store();
    return {
      inbox,
      member: members.find((it) => isRunning(statusOf(it)) && this.#step(it) === target),
    };
  }

  #setQuestion(receiver: number, set: number, losses: number): void {
    const [key, n] = [this.#key, this.#n];
    key[n] = set;
    key[n + 1] = this.#tables.isAnonymous ? 0 : receiver;
    key[n + 2] = this.#hasReceiveOmissions ? BY_STATUS : losses;
  }

  /** Anonymous receivers cannot tell senders apart, so their offers are sorted. */
  #store(): Int32Array {
    if (this.#stored === this.#key) return this.#stored;
    for (let i = 0; i < this.#key.length; i++) this.#stored[i] = this.#key[i]!;
    sortDescending(this.#stored, this.#n);
    return this.#stored;
  }

  /** The current question's node. A new one is added to `#pending`, after its new descendants. */
  #node(): number {
    const { meter, recorder } = this.#tables;
    meter.spend(COST.lookup + COST.cell * this.#n);
    const node = this.#nodes.intern(this.#store());
    if (node < this.#answers.size) return node;
    recorder.noteStep();
    this.#answers.push(0);
    const children = this.#children;
    const start = children.length;
    this.#someChild(this.#addChild);
    this.#pending.push(node, children.length - start);
    for (let i = start; i < children.length; i++) this.#pending.push(children[i]!);
    if (children.length > start) children.length = start;
    return node;
  }

  readonly #addChild = (): boolean => {
    const child = this.#node();
    this.#children.push(child);
    return false;
  };

  #isLeaf(): boolean {
    return this.#key[this.#n + 2] === 0 && this.#firstUncertain() === this.#n;
  }

  /** The first sender whose offer leaves the adversary a choice, or n if there is none. */
  #firstUncertain(): number {
    let from = 0;
    while (from < this.#n && this.#key[from]! >= 0) from++;
    return from;
  }

  /**
   * Turns the current question into each of its children, until `accept` returns true. Otherwise
   * the question is restored. Choices are made in this order: the receiver's failure status, each
   * uncertain offer, and then the missed messages.
   */
  #someChild(accept: () => boolean): boolean {
    const losses = this.#key[this.#n + 2]!;
    if (losses === BY_STATUS) return this.#someStatus(accept);
    const from = this.#firstUncertain();
    if (from === this.#n) return losses > 0 && this.#someLoss(losses, accept);
    const offer = this.#key[from]!;
    // A message from an exclusive offer must be the only forged one in its inbox.
    const isExclusive = this.senders.isExclusive(offer);
    for (const message of this.senders.choicesOf(offer)) {
      this.#key[from] = message;
      if (isExclusive && message !== 0 ? this.#withOthersSilent(accept) : accept()) return true;
    }
    this.#key[from] = offer;
    return false;
  }

  /** The child in which the remaining Byzantine processes send nothing. */
  #withOthersSilent(accept: () => boolean): boolean {
    if (this.#firstUncertain() === this.#n) return accept();
    const before = this.#key.slice();
    for (let from = 0; from < this.#n; from++) if (isMenu(before[from]!)) this.#key[from] = 0;
    if (accept()) return true;
    this.#key.set(before);
    return false;
  }

  /** The receiver misses nothing, or misses one message and possibly more. */
  #someLoss(losses: number, accept: () => boolean): boolean {
    const [key, n] = [this.#key, this.#n];
    key[n + 2] = 0;
    if (accept()) return true;
    // A limit of n stands for any number, so that equal questions have equal keys.
    key[n + 2] = losses === n ? n : losses - 1;
    for (let from = 0; from < n; from++) {
      const message = key[from]!;
      key[from] = 0;
      if (message !== 0 && accept()) return true;
      key[from] = message;
    }
    key[n + 2] = losses;
    return false;
  }

  /** With receive omissions, the omitting members and the other members get separate children. */
  #someStatus(accept: () => boolean): boolean {
    const [key, n] = [this.#key, this.#n];
    const unsplit = key[n]!;
    for (const [set, losses] of this.#splitByStatus(unsplit)) {
      key[n] = set;
      key[n + 2] = losses;
      if (accept()) return true;
    }
    key[n] = unsplit;
    key[n + 2] = BY_STATUS;
    return false;
  }

  #splitByStatus(set: number): readonly (readonly [set: number, losses: number])[] {
    const cached = this.#bySetStatus.get(set);
    if (cached) return cached;
    const parts = [0, this.#n].flatMap((losses) => {
      const members = this.#sets
        .members(set)
        .filter((it) => (statusOf(it) === 'omitting') === losses > 0);
      return members.length === 0 ? [] : [[this.#sets.numberOf(members), losses] as const];
    });
    this.#bySetStatus.set(set, parts);
    return parts;
  }

  /** Makes a leaf the stored question, and returns its set. */
  #load(node: number): number {
    for (let i = 0; i < this.#n + 2; i++) this.#stored[i] = this.#nodes.cell(node, i);
    return this.#stored[this.#n]!;
  }

  /** Tells the tables which steps the pending leaves need, so that they can be run as a batch. */
  *#announce(pending: readonly number[]): Generator<undefined, void> {
    for (let i = 0, count = 1; i < pending.length; i += 2 + pending[i + 1]!, count++) {
      if (pending[i + 1] !== 0) continue;
      for (const member of this.#sets.members(this.#load(pending[i]!)))
        if (isRunning(statusOf(member)))
          this.#tables.announce(
            localOf(member),
            this.senders.round,
            this.#inbox,
            this.#stored[this.#n + 1]!,
          );
      if (count % NODES_PER_YIELD === 0) yield;
    }
  }

  #answerLeaf(node: number): number {
    const members = this.#sets.members(this.#load(node));
    this.#tables.meter.spend(members.length * (COST.lookup + COST.cell * this.#n));
    for (let i = 0; i < members.length; i++)
      if (isRunning(statusOf(members[i]!))) members[i] = this.#step(members[i]!);
    const keepsAll = !members.includes(LEFT_OUT);
    return this.#sets.numberOf(keepsAll ? members : members.filter((it) => it !== LEFT_OUT));
  }

  /** What a running member becomes with the inbox of the stored question. */
  #step(member: Member): Member {
    try {
      const receiver = this.#stored[this.#n + 1]!;
      return withLocal(
        member,
        this.#tables.receive(localOf(member), this.senders.round, this.#inbox, receiver),
      );
    } catch (error) {
      if (this.senders.space.skips(error)) return LEFT_OUT;
      if (!(error instanceof Misbehaviour)) throw error;
      this.misbehaviour ??= error;
      return MISBEHAVED;
    }
  }
}
