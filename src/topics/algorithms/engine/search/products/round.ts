/*
 * Computes the successors of a product (see `product-search.ts` for products, members and tallies).
 * `senders.ts` splits each process's members into classes that make the same offers, where an offer
 * is what one receiver may get. `receivers.ts` computes the members that a receiver can reach from
 * its offers, and identifies each such question by a node. Menus are the lists of messages that
 * Byzantine processes choose from (`../forgeries/menus.ts`).
 */

import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import { isRunning, type RoundEvents } from '../../../../../model/failures/fate.js';
import { writeMessage } from '../../runtime/message-text.js';
import { COST } from '../../runtime/work-meter.js';
import { adversaryState, hasEdited, signaturesOf } from '../forgeries/adversary-state.js';
import { Menus } from '../forgeries/menus.js';
import { type ChoiceBounds, choicesWithin } from './choices.js';
import type { Product, Products } from './layer.js';
import { type Member, MISBEHAVED, statusOf } from './members.js';
import { Receivers } from './receivers.js';
import { isMenu, type Move, menuOffer, type SenderClass, Senders } from './senders.js';
import type { SearchSpace } from './space.js';

/** One class for each process of a product, which fixes what every receiver is offered. */
interface Branch {
  /** The index of the product. */
  readonly parent: number;
  readonly classes: readonly SenderClass[];
  /** Whether the faulty classes use up the budget, so that all other processes are correct. */
  readonly isBudgetSpent: boolean;
  /** The message n·from + to that the network loses in any case, or `NONE`. */
  readonly lost: number;
  /** How many more messages the network may lose. */
  readonly maxLosses: number;
  readonly tally: number;
  readonly messages: number;
  /** The `AdversaryState` after sending: the signatures seen, and whether a message was edited. */
  readonly known: number;
  /** For each receiver in turn, its node for 0, 1, … `maxLosses` lost messages. */
  readonly nodes: number[];
  /**
   * The menu of edited messages, if the adversary may still send one. Such a message is a correct
   * one that is changed in one place, and each execution has at most one.
   */
  readonly editMenu: number | undefined;
  /** With such a menu, each receiver's node for the case that it gets an edited message. */
  readonly editNodes: number[] | undefined;
}

/** A product after a round, and how it came about. It is only valid until the next one. */
export interface Successor extends Product {
  readonly branch: Branch;
  /** How many messages each receiver may have lost, if the network loses any. */
  readonly losses?: readonly number[];
  /** The receiver of the edited message, if it is sent in this round. */
  readonly edited?: number;
}

type Preview = (products: Iterable<Product>) => Iterable<unknown>;

/** A set that a receiver can reach if it may lose `cost` messages. */
interface LossOption {
  readonly set: number;
  readonly cost: number;
  /** How many more lost messages it takes to reach the next larger set. */
  readonly upgrade: number;
}

const NONE = -1;

/** Branches are answered together once there are this many, or once their backlog is this large. */
const [MAX_WAITING, MAX_BACKLOG] = [256, 1 << 13];

/** The receivers' answers are only a cache, which is dropped when it has this many cells. */
const MAX_CACHED = 1 << 22;

/**
 * One round of the search, from products to products.
 *
 * Once a class is picked for each process, it is fixed what each receiver is offered, and the
 * adversary chooses for each receiver separately. So the configurations after the round form a
 * product again. Only a limit on lost messages ties the receivers together, and then there is one
 * product for each way to share that limit.
 */
export class Round {
  readonly senders: Senders;
  receivers: Receivers;
  readonly #n: number;
  /** Limits the faulty processes in total (`cost`), and the new ones in this round (`onsets`). */
  readonly #bounds: ChoiceBounds;
  /** The messages that the network may lose per round. It is 0 if f counts faulty processes. */
  readonly #maxLost: number;
  /** The sets of the latest successor. Every successor reuses this array. */
  readonly #next: Int32Array;

  /** @param budget the model's f, or less to search only some of its executions */
  constructor(
    readonly space: SearchSpace,
    readonly round: number,
    budget: number,
    readonly menus = new Menus(space, round),
  ) {
    const { model, isAnonymous } = space.tables;
    const { blamesProcesses, mostAtOnce } = failuresOf(model);
    this.senders = new Senders(space, round, menus);
    this.receivers = new Receivers(this.senders);
    this.#n = model.n;
    this.#bounds = {
      cost: blamesProcesses ? budget : 0,
      onsets: mostAtOnce,
      isSymmetric: isAnonymous,
    };
    this.#maxLost = blamesProcesses ? 0 : budget;
    this.#next = new Int32Array(model.n);
  }

  /**
   * The products that follow these, in order and with repeats. It also yields undefined from time
   * to time, so that the caller can pause.
   * @param preview is called with the next few successors before they are yielded
   * @throws Misbehaviour from `send`. One from `receive` leads to `MISBEHAVED` instead
   */
  *successors(products: Products, preview?: Preview): Generator<Successor | undefined, void> {
    const pending: Branch[] = [];
    for (let parent = 0; parent < products.length; parent++) {
      this.space.tables.recorder.beginState();
      const product = products.at(parent)!;
      const lists: (readonly SenderClass[])[] = [];
      for (let p = 0; p < this.#n; p++) lists.push(this.senders.classesOf(product.sets[p]!, p));
      for (const picked of choicesWithin(lists, this.#bounds)) {
        this.#addBranches(pending, parent, product, picked.slice());
        if (pending.length >= MAX_WAITING || this.receivers.backlog >= MAX_BACKLOG)
          yield* this.#answer(pending.splice(0), preview);
      }
    }
    yield* this.#answer(pending, preview);
  }

  /**
   * What the adversary does to reach one configuration of the latest successor. A position is an
   * index into its sets, which need not be the process's number if processes are interchangeable.
   * @param targets the member at each position, or undefined if any will do
   * @param processes the process at each position
   * @returns the events, and each process's member before the round
   */
  explain(
    successor: Successor,
    targets: readonly (Member | undefined)[],
    processes: readonly number[],
  ): { readonly events: RoundEvents; readonly members: readonly Member[] } {
    const [{ tables }, { branch }] = [this.space, successor];
    const positions: number[] = [];
    for (const [position, process] of processes.entries()) positions[process] = position;
    const steps = positions.map((p) => this.#stepTo(successor, p, targets[p]));
    const received = (from: number, to: number) => steps[to]!.inbox![positions[from]!]!;
    const events: RoundEvents = {
      round: this.round,
      before: steps.map(({ move }) => statusOf(move.before)),
      fates: steps.map(({ move }) => move.fate),
      isLost: (from, to) => {
        const [sender, receiver] = [positions[from]!, positions[to]!];
        const isOffered = branch.classes[sender]!.offers[receiver] !== 0;
        return (
          branch.lost === sender * this.#n + receiver || (isOffered && received(from, to) === 0)
        );
      },
      forged: (from, to) =>
        received(from, to) === 0
          ? undefined
          : writeMessage(tables.algorithm, tables.copyOfMessage(received(from, to))),
    };
    return { events, members: steps.map(({ move }) => move.before) };
  }

  /** How position `p` reaches `target`: its move when sending and, if it receives, its inbox. */
  #stepTo(
    { branch, losses, edited }: Successor,
    p: number,
    target: Member | undefined,
  ): { readonly move: Move; readonly inbox?: Int32Array } {
    const { moves, receives } = branch.classes[p]!;
    const moveTo = (member: Member | undefined) =>
      moves.find(({ after }) => after === member) ?? moves[0]!;
    const isStopped = target !== undefined && target !== MISBEHAVED && !isRunning(statusOf(target));
    if (isStopped || !receives) return { move: moveTo(target) };
    const set = this.#loadOffers(branch, p, p === edited ? this.#editsTo(branch, p) : undefined);
    const question = [p, set, losses?.[p] ?? 0] as const;
    const { inbox, member } = this.receivers.inboxLeadingTo(target, question);
    return { move: moveTo(member), inbox };
  }

  /**
   * Queues the branches for one choice of classes, which is usually a single branch. If the
   * properties care whether any message is lost, the first lossy round gets a branch for each
   * message, because the sets alone do not show a loss that changes nothing.
   */
  #addBranches(
    pending: Branch[],
    parent: number,
    product: Product,
    picked: readonly SenderClass[],
  ): void {
    const [n, maxLost] = [this.#n, this.#maxLost];
    const known = this.#adversaryAfter(product, picked);
    const classes = this.space.signatures ? this.#withSignedMenus(picked, known) : picked;
    let [faulty, messages] = [0, product.messages];
    for (const it of classes) {
      faulty += it.cost;
      messages += it.messages;
    }
    const isBudgetSpent = faulty === this.#bounds.cost;
    const editMenu = this.#editMenuFor(picked, known);
    const add = (tally: number, lost: number, maxLosses: number) =>
      pending.push(
        this.#fillNodes({
          parent,
          classes,
          isBudgetSpent,
          lost,
          maxLosses,
          tally,
          messages,
          known,
          nodes: [],
          editMenu,
          editNodes: editMenu === undefined ? undefined : [],
        }),
      );
    const lossyTally =
      maxLost === 0 ? product.tally : this.space.memory.tallyAfterLoss(product.tally);
    add(product.tally, NONE, lossyTally === product.tally ? maxLost : 0);
    // `lost` is n·from + to, so a multiple of n + 1 would be a message from a process to itself.
    for (let lost = 0; lossyTally !== product.tally && lost < n * n; lost++)
      if (lost % (n + 1) !== 0) add(lossyTally, lost, maxLost - 1);
  }

  /**
   * The adversary's state after these classes have sent. The adversary sees every message,
   * including those of the current round.
   */
  #adversaryAfter({ known = 0 }: Product, classes: readonly SenderClass[]): number {
    const { signatures } = this.space;
    if (!signatures) return known;
    const sent = classes.reduce((set, it) => signatures.with(set, it.offers), signaturesOf(known));
    return adversaryState(sent, hasEdited(known));
  }

  #editMenuFor(classes: readonly SenderClass[], known: number): number | undefined {
    if (!this.space.repertoire.edits?.[this.round] || hasEdited(known)) return undefined;
    const byzantine = byzantineAmong(classes);
    return byzantine.length === 0 ? undefined : this.menus.edited(byzantine, signaturesOf(known));
  }

  /** Gives each Byzantine process the menu that is possible with the signatures sent so far. */
  #withSignedMenus(classes: readonly SenderClass[], known: number): readonly SenderClass[] {
    const byzantine = byzantineAmong(classes);
    if (byzantine.length === 0) return classes;
    const menus = this.menus.signed(byzantine, signaturesOf(known));
    return classes.map((it, p) => {
      const menu = menus[byzantine.indexOf(p)];
      return menu === undefined ? it : { ...it, offers: it.offers.map(() => menuOffer(menu)) };
    });
  }

  /** Fills in a branch's nodes. Interchangeable receivers of one class ask the same question. */
  #fillNodes(branch: Branch): Branch {
    const { classes, nodes, lost, maxLosses } = branch;
    // A receiver has one node for each number of losses, and can lose at most n − 1 messages.
    const levels = Math.min(maxLosses + 1, this.#n);
    const hasTwins = this.#bounds.isSymmetric && lost === NONE;
    for (let to = 0; to < this.#n; to++) {
      const isTwin = hasTwins && to > 0 && classes[to] === classes[to - 1];
      if (isTwin) for (let i = 0; i < levels; i++) nodes.push(nodes[nodes.length - levels]!);
      else this.#ask(branch, to, levels);
    }
    return branch;
  }

  /** Appends one receiver's nodes to the branch. They are `NONE` if it does not receive. */
  #ask(branch: Branch, to: number, levels: number): void {
    const set = branch.classes[to]!.receives ? this.#loadOffers(branch, to) : NONE;
    const asked = this.receivers.size;
    for (let losses = 0; losses < levels; losses++)
      branch.nodes.push(set === NONE ? NONE : this.receivers.ask(to, set, losses));
    if (this.space.adversary.forging && this.receivers.size > asked)
      this.#noteContexts(branch, set);
    branch.editNodes?.push(
      set === NONE
        ? NONE
        : this.receivers.ask(to, this.#loadOffers(branch, to, this.#editsTo(branch, to)), 0),
    );
  }

  #noteContexts({ classes, known }: Branch, set: number): void {
    const byzantine = byzantineAmong(classes);
    if (byzantine.length > 0)
      this.menus.noteContexts(byzantine, signaturesOf(known), this.space.sets.sizeOf(set));
  }

  /** The menu of edits for one receiver in a branch that has any. */
  #editsTo({ editMenu, classes, known }: Branch, to: number): number {
    if (!this.menus.sample) return editMenu!;
    return this.menus.shareOf(editMenu!, `${to} ${known} ${classes.map(({ set }) => set)}`);
  }

  /**
   * Tells `receivers` what a process is offered, and returns its set.
   * @param menu replaces the menus of all Byzantine processes
   */
  #loadOffers({ classes, lost, isBudgetSpent }: Branch, to: number, menu?: number): number {
    const { offers } = this.receivers;
    const n = this.#n;
    for (let from = 0; from < n; from++) offers[from] = classes[from]!.offers[to]!;
    for (let from = 0; menu !== undefined && from < n; from++)
      if (isMenu(offers[from]!)) offers[from] = menuOffer(menu);
    offers[to] = 0;
    if (lost !== NONE && lost % n === to) offers[Math.floor(lost / n)] = 0;
    return isBudgetSpent ? classes[to]!.leastFaultySet : classes[to]!.set;
  }

  /** Computes the receivers' sets for these branches, and yields the resulting products. */
  *#answer(branches: readonly Branch[], preview?: Preview): Generator<Successor | undefined, void> {
    const [sets, { meter, recorder }] = [this.#next, this.space.tables];
    // If steps that throw are left out, a receiver may reach no member at all.
    const mayBeEmpty = this.space.repertoire.skipsExceptions === true;
    const hasMembers = (set: number) => this.space.sets.sizeOf(set) > 0;
    yield* this.receivers.answerPending();
    if (preview) for (const _ of preview(this.#plainProducts(branches))) yield undefined;
    for (const branch of branches) {
      const { nodes, tally, messages, known } = branch;
      meter.spend(COST.branch);
      recorder.noteStep();
      // Receivers have several nodes each only if the network may lose messages.
      if (nodes.length > sets.length) {
        yield* this.#shareLosses(branch);
        continue;
      }
      this.#readSets(branch, sets);
      if (!mayBeEmpty || sets.every(hasMembers)) yield { sets, tally, messages, known, branch };
      if (branch.editNodes) yield* this.#withEdit(branch, branch.editNodes);
    }
    if (this.receivers.size * this.#n > MAX_CACHED) this.receivers = new Receivers(this.senders);
    yield undefined;
  }

  /** The successors without edits or losses to share. There are none after a misbehaviour. */
  *#plainProducts(branches: readonly Branch[]): Generator<Product, void> {
    if (this.receivers.misbehaviour) return;
    for (const branch of branches) {
      if (branch.nodes.length > this.#n) continue;
      const sets = new Int32Array(this.#n);
      this.#readSets(branch, sets);
      yield { sets, tally: branch.tally, messages: branch.messages };
    }
  }

  /** Fills `sets` with the answers to a branch that has one node per receiver. */
  #readSets({ classes, nodes }: Branch, sets: Int32Array): void {
    for (let p = 0; p < sets.length; p++)
      sets[p] = nodes[p] === NONE ? classes[p]!.set : this.receivers.answerOf(nodes[p]!);
  }

  /**
   * The successors in which one receiver gets the execution's one edited message. An edit only
   * matters if it takes its receiver to a member that unedited messages do not reach. `#next` must
   * hold the branch's sets without an edit.
   */
  *#withEdit(branch: Branch, nodes: readonly number[]): Generator<Successor, void> {
    const [sets, memberSets, { tally, messages }] = [this.#next, this.space.sets, branch];
    const known = adversaryState(signaturesOf(branch.known), true);
    for (const [edited, node] of nodes.entries()) {
      const usual = sets[edited]!;
      const reached = node === NONE ? usual : this.receivers.answerOf(node);
      if (reached === usual) continue;
      this.space.tables.meter.spend(COST.branch + COST.part * memberSets.sizeOf(usual));
      sets[edited] = memberSets.without(reached, usual);
      if (sets.every((it) => memberSets.sizeOf(it) > 0))
        yield { sets, tally, messages, known, branch, edited };
      sets[edited] = usual;
    }
  }

  /**
   * The successors for the ways to divide the lost messages among the receivers. A receiver's set
   * grows with its losses, so a division is skipped if its unused losses could enlarge some set.
   */
  *#shareLosses(branch: Branch): Generator<Successor, void> {
    const { nodes, maxLosses, tally, messages } = branch;
    const [sets, levels] = [this.#next, nodes.length / this.#n];
    const optionsByNode = new Map<number, readonly LossOption[]>();
    const byReceiver = Array.from(sets, (_, p) => {
      const receiverNodes = nodes.slice(p * levels, (p + 1) * levels);
      return (
        optionsByNode.get(receiverNodes[0]!) ??
        optionsByNode.set(receiverNodes[0]!, this.#optionsOf(receiverNodes)).get(receiverNodes[0]!)!
      );
    });
    // If all receivers can have their largest sets at once, that one product covers the others.
    const fitsBudget =
      byReceiver.reduce((sum, options) => sum + options.at(-1)!.cost, 0) <= maxLosses;
    const lists = fitsBudget ? byReceiver.map((options) => options.slice(-1)) : byReceiver;
    for (const picked of choicesWithin(lists, { ...this.#bounds, cost: maxLosses })) {
      this.space.tables.meter.spend(COST.lookup + COST.cell * sets.length);
      this.space.tables.recorder.noteStep();
      const left = picked.reduce((rest, { cost }) => rest - cost, maxLosses);
      if (picked.some(({ upgrade }) => upgrade <= left)) continue;
      for (let p = 0; p < sets.length; p++) sets[p] = picked[p]!.set;
      yield { sets, tally, messages, branch, losses: picked.map(({ cost }) => cost) };
    }
  }

  /** The distinct sets of one receiver's nodes, each with the fewest losses that give it. */
  #optionsOf(nodes: readonly number[]): readonly LossOption[] {
    const growing = nodes
      .map((node, cost) => ({ set: this.receivers.answerOf(node), cost }))
      .filter(({ set }, i, all) => set !== all[i - 1]?.set);
    return growing.map(({ set, cost }, i) => {
      const upgrade = (growing[i + 1]?.cost ?? Number.POSITIVE_INFINITY) - cost;
      return { set, cost, upgrade };
    });
  }
}

function byzantineAmong(classes: readonly SenderClass[]): readonly number[] {
  return [...classes.keys()].filter((p) => isMenu(classes[p]!.offers[0]!));
}
