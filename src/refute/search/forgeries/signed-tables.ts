import { Rows } from '../../../collections/rows.js';
import type { Value } from '../../../kernel/model/execution.js';
import { checkRelayed } from '../../messages/signatures.js';
import type { MessageTerm } from '../../messages/term.js';
import { COST } from '../../runtime/work-meter.js';
import type { PackedDecision } from '../tables/packed-decision.js';
import { type LocalState, type Outbox, type Sender, StepTables } from '../tables/step-tables.js';

/** Numbers sets of signatures. The empty set is number 0. */
export class SignatureSets {
  readonly #numbers = new Map<string, number>([['', 0]]);
  readonly #sets: ReadonlyMap<string, MessageTerm>[] = [new Map()];
  readonly #indexes = new Map<string, number>();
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
 * Step tables in which a local state also has the signatures that its process has received, so that
 * `send` can throw `FabricatedSignature` exactly where a real run does.
 */
export class SignedTables extends StepTables {
  readonly #signatures: SignatureSets;
  /** A row has a local state of the inner tables, and a set of signatures. */
  readonly #locals = new Rows(2);
  readonly #key = new Int32Array(2);
  readonly #sent = new Map<string, Outbox>();

  constructor(readonly inner: StepTables) {
    super(inner, false);
    this.#signatures = new SignatureSets(inner);
  }

  begin(process: number, input: Value): LocalState {
    return this.#intern(this.inner.begin(process, input), 0);
  }

  send(local: LocalState, sender: number, round: number): Outbox {
    const key = `${local} ${sender} ${round}`;
    return this.#sent.get(key) ?? this.#sent.set(key, this.#send(local, sender, round)).get(key)!;
  }

  receive(local: LocalState, round: number, inbox: Int32Array, process: number): LocalState {
    const after = this.inner.receive(this.#innerOf(local), round, inbox, process);
    const isLast = round === this.model.rounds;
    return this.#intern(after, isLast ? 0 : this.#signatures.with(this.#receivedBy(local), inbox));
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
    const received = this.#signatures.at(this.#receivedBy(local));
    this.meter.spend(COST.newValue);
    for (const message of new Set(messages))
      if (message !== 0)
        checkRelayed(inner.termOf(message), { sender, n: model.n }, ({ key }) => received.has(key));
    const after = this.#intern(inner.afterSending(outbox), this.#receivedBy(local));
    return this.addOutbox(after, messages);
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
