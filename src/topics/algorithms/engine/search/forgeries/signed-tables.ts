import type { Value } from '../../../../../kernel/model/execution.js';
import { Rows } from '../../../../../support/collections/rows.js';
import { checkRelayed } from '../../../algorithm/messages/signatures.js';
import type { MessageTerm } from '../../../algorithm/messages/term.js';
import { COST } from '../../runtime/work-meter.js';
import type { PackedDecision } from '../tables/packed-decision.js';
import { type LocalState, type Outbox, type Sender, StepTables } from '../tables/step-tables.js';

type ReceivedKeys = Pick<ReadonlySet<string>, 'has' | 'keys'>;

const NONE: ReadonlySet<string> = new Set();

/** Numbers sets of signatures. The empty set is number 0. */
export class SignatureSets {
  /** Each set's number by its name, which lists the `#indexes` of its signatures. */
  readonly #numbers = new Map<string, number>([['', 0]]);
  readonly #sets: ReadonlyMap<string, MessageTerm>[] = [new Map()];
  readonly #indexes = new Map<string, number>();
  /** The cache of `#withMessage`. A row has a set and a message, and `#results` has their union. */
  readonly #steps = new Rows(2);
  readonly #step = new Int32Array(2);
  readonly #results: number[] = [];

  constructor(readonly tables: StepTables) {}

  /** The signatures of a set, by key. */
  at(set: number): ReadonlyMap<string, MessageTerm> {
    return this.#sets[set]!;
  }

  /** A set together with the signatures in these numbered messages. */
  with(set: number, messages: Iterable<number>): number {
    let result = set;
    for (const message of messages) if (message > 0) result = this.#withMessage(result, message);
    return result;
  }

  #withMessage(set: number, message: number): number {
    this.#step[0] = set;
    this.#step[1] = message;
    this.tables.meter.spend(COST.lookup);
    const step = this.#steps.intern(this.#step);
    this.#results[step] ??= this.#numberOf([
      ...this.at(set).values(),
      ...this.tables.termOf(message).signatures,
    ]);
    return this.#results[step];
  }

  #numberOf(signatures: readonly MessageTerm[]): number {
    this.tables.meter.spend(COST.object * signatures.length);
    const byKey = new Map(signatures.map((it) => [it.key, it]));
    for (const key of byKey.keys())
      if (!this.#indexes.has(key)) this.#indexes.set(key, this.#indexes.size);
    const name = String([...byKey.keys()].map((key) => this.#indexes.get(key)).sort());
    if (!this.#numbers.has(name)) this.#numbers.set(name, this.#sets.push(byKey) - 1);
    return this.#numbers.get(name)!;
  }
}

/**
 * Wraps step tables (`../tables/step-tables.ts`), so that `send` throws `FabricatedSignature` if a
 * process relays a signature that it has not received.
 *
 * With `isExact`, a local state includes the signatures that it has received, which multiplies the
 * states. Otherwise the tables only note which signatures are received on *every* way to a state.
 * That never misses a fabrication, but in rare cases it reports one that no execution has.
 */
export class SignedTables extends StepTables {
  readonly #signatures: SignatureSets;
  /** A row has a local state of the inner tables and, with `isExact`, a set of signatures. */
  readonly #locals = new Rows(2);
  readonly #key = new Int32Array(2);
  readonly #sent = new Map<string, Outbox>();
  /** The keys of the signatures that a process has certainly received, by `#placeOf`. */
  readonly #certain = new Map<number, ReadonlySet<string>>();

  constructor(
    readonly inner: StepTables,
    readonly isExact: boolean,
  ) {
    super(inner, false);
    this.#signatures = new SignatureSets(inner);
  }

  begin(process: number, input: Value): LocalState {
    return this.#intern(this.inner.begin(process, input), 0);
  }

  send(local: LocalState, sender: number, round: number): Outbox {
    const key = `${local} ${sender} ${round}`;
    if (!this.#sent.has(key)) this.#sent.set(key, this.#send(local, sender, round));
    const outbox = this.#sent.get(key)!;
    const received = this.isExact
      ? this.#signatures.at(this.#receivedBy(local))
      : this.#certainAt(this.#placeOf(local, sender, 2 * round - 2));
    const { n } = this.model;
    const messages = new Set(Array.from({ length: n }, (_, to) => this.messageIn(outbox, to)));
    for (const message of messages)
      if (message !== 0)
        checkRelayed(this.termOf(message), { sender, n }, (it) => received.has(it.key));
    if (!this.isExact)
      this.#noteArrival(
        this.#placeOf(this.afterSending(outbox), sender, 2 * round - 1),
        received,
        [],
      );
    return outbox;
  }

  receive(local: LocalState, round: number, inbox: Int32Array, process: number): LocalState {
    const inner = this.inner.receive(this.#innerOf(local), round, inbox, process);
    // Nothing is sent after the last round, so the received signatures no longer matter.
    if (round === this.model.rounds) return this.#intern(inner, 0);
    if (this.isExact)
      return this.#intern(inner, this.#signatures.with(this.#receivedBy(local), inbox));
    const after = this.#intern(inner, 0);
    const before = this.#certainAt(this.#placeOf(local, process, 2 * round - 1));
    this.#noteArrival(this.#placeOf(after, process, 2 * round), before, inbox);
    return after;
  }

  override get isBatched(): boolean {
    return this.inner.isBatched;
  }

  override announceSends(senders: readonly Sender[], round: number): void {
    const inner = senders.map(({ local, process }) => ({ local: this.#innerOf(local), process }));
    this.inner.announceSends(inner, round);
  }

  override announce(local: LocalState, round: number, inbox: Int32Array, process: number): void {
    this.inner.announce(this.#innerOf(local), round, inbox, process);
  }

  stopped(decision: PackedDecision): LocalState {
    return this.#intern(this.inner.stopped(decision), 0);
  }

  decisionOf(local: LocalState): PackedDecision {
    return this.inner.decisionOf(this.#innerOf(local));
  }

  stateOf(local: LocalState, process: number): unknown {
    return this.inner.stateOf(this.#innerOf(local), process);
  }

  override numberOfMessage(message: unknown): number {
    return this.inner.numberOfMessage(message);
  }

  override copyOfMessage(number: number): unknown {
    return this.inner.copyOfMessage(number);
  }

  override termOf(message: number): MessageTerm {
    return this.inner.termOf(message);
  }

  #send(local: LocalState, sender: number, round: number): Outbox {
    const { inner, model } = this;
    const outbox = inner.send(this.#innerOf(local), sender, round);
    const messages = new Int32Array(model.n).map((_, to) => inner.messageIn(outbox, to));
    this.meter.spend(COST.newValue);
    const after = this.#intern(inner.afterSending(outbox), this.#receivedBy(local));
    return this.addOutbox(after, messages);
  }

  /**
   * The number of a place, which is one process in one local state at one point in time.
   * @param step twice the number of completed rounds, plus 1 after sending
   */
  #placeOf(local: LocalState, process: number, step: number): number {
    const { n, rounds } = this.model;
    return (local * 2 * rounds + step) * n + process;
  }

  #certainAt(place: number): ReadonlySet<string> {
    return this.#certain.get(place) ?? NONE;
  }

  /**
   * Notes one more way to a place, on which these signatures and messages were received. The
   * signatures that are certain there are the intersection over all ways so far.
   */
  #noteArrival(place: number, before: ReceivedKeys, inbox: Iterable<number>): void {
    const certain = this.#certain.get(place);
    if (certain?.size === 0) return;
    const sources = [before];
    for (const message of inbox)
      if (message > 0) sources.push(this.#signatures.at(this.#signatures.with(0, [message])));
    const candidates = certain ? [...certain] : sources.flatMap((it) => [...it.keys()]);
    this.meter.spend(COST.lookup * candidates.length);
    const kept = candidates.filter((key) => sources.some((it) => it.has(key)));
    if (kept.length !== certain?.size) this.#certain.set(place, new Set(kept));
  }

  #intern(inner: LocalState, received: number): LocalState {
    this.#key[0] = inner;
    this.#key[1] = received;
    return this.#locals.intern(this.#key);
  }

  #innerOf(local: LocalState): LocalState {
    return this.#locals.cell(local, 0);
  }

  #receivedBy(local: LocalState): number {
    return this.#locals.cell(local, 1);
  }
}
