import { Rows } from '../../collections/rows.js';
import type { Execution, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Forgery } from '../../lower-bound/failures/adversary.js';
import { withFailures } from '../../lower-bound/failures/omissions.js';
import { LimitReached, type Work } from '../../work.js';
import { writeMessage } from '../algorithm/message-text.js';
import type { Problem } from '../algorithm/property.js';
import { subsets } from '../executions/every-execution.js';
import type { Behaviour } from '../merging/behaviour.js';
import { hasCustomProperty, type Judge, judgeOf, unpackDecision } from '../merging/tally.js';
import { declaredMessages } from './declared-messages.js';
import { forgeryTo } from './forgery.js';
import { BYZANTINE, combinations, StandingSets, type StateProduct } from './products.js';
import { type MessageChoices, RoundReceiving, RoundSending } from './round.js';

/** The executions with one set of Byzantine processes. */
interface Coalition {
  readonly byzantine: readonly number[];
  readonly correct: readonly number[];
  /** The configurations after each round. */
  readonly layers: (readonly StateProduct[])[];
}

/** A configuration: each process's standing or `BYZANTINE`, followed by the tally. */
type Standings = readonly number[];

/** Restricts a search to the continuations of an execution. */
export interface FixedPast {
  readonly inputs: readonly Value[];
  /** The processes that are already Byzantine. Others may join them. */
  readonly byzantine: readonly number[];
  /** The message from each process to each other process, for each round that is over. */
  readonly messages: readonly (readonly Int32Array[])[];
  /** The `sent` of an unrestricted search with the same tables. */
  readonly sent: ProductSearch['sent'];
}

const STEPS_PER_YIELD = 256;

/** A product can take any amount of work, so the limit also bounds the work per allowed state. */
const MOST_PER_STATE = { calls: 10, steps: 200 };

/**
 * Explores all executions with Byzantine processes. In round k such a process sends each receiver
 * nothing, a declared message, or any message that it sends in round k of an execution in which it
 * is correct. Those messages are only known once round k−1 is complete for every set of Byzantine
 * processes, so all sets advance together. A state of this search is a product of sets of
 * standings, and only checks need its configurations one by one.
 */
export class ProductSearch {
  /** The latest decision round of a correct process, for each number of Byzantine processes. */
  readonly lastDecisions: number[];
  /** The number of steps of receivers and products. Several may lead to the same state. */
  transitions = 0;
  /** Not counted, because a product joins executions with different numbers of messages. */
  readonly mostMessages = undefined;
  #states = 0;
  readonly #judge: Judge;
  readonly #sets = new StandingSets();
  readonly #rounds: { readonly sending: RoundSending; readonly choices: MessageChoices }[] = [];

  constructor(
    readonly tables: Behaviour,
    readonly problem: Problem,
    readonly limit: number,
    readonly past?: FixedPast,
  ) {
    this.#judge = judgeOf(problem);
    this.lastDecisions = new Array(tables.model.f + 1).fill(0);
  }

  get states(): number {
    return Math.min(this.#states, this.limit);
  }

  /** For each round and process, the messages that the process sends when it is correct. */
  get sent(): readonly (readonly ReadonlySet<number>[])[] {
    return this.#rounds.map(({ sending }) => sending.sent);
  }

  /**
   * Returns an execution that violates a property, or undefined if there is none. Yields the number
   * of states.
   * @throws LimitReached if the limit is exceeded
   */
  *run(): Work<Execution | undefined> {
    const work = this.#search();
    for (;;) {
      const step = work.next();
      if (step.done) return step.value;
      yield this.states;
    }
  }

  *#search(): Work<Execution | undefined> {
    const coalitions = yield* this.#begin();
    for (let round = 0; round <= this.tables.model.rounds; round++) {
      if (round > 0) yield* this.#send(coalitions, round);
      for (const coalition of coalitions) {
        if (round > 0) coalition.layers.push(yield* this.#receive(coalition, round));
        const broken = yield* this.#violationIn(coalition, round);
        if (broken) return yield* this.#executionTo(coalition, broken);
      }
    }
    return undefined;
  }

  #count(states: number): void {
    this.#states += states;
    if (this.#states > this.limit) throw new LimitReached();
  }

  /** Counts one step, and returns whether it is time to yield. */
  readonly #step = (): boolean => {
    const { tables, limit } = this;
    tables.recorder.noteStep();
    if (++this.transitions % STEPS_PER_YIELD !== 0) return false;
    const { calls, steps } = MOST_PER_STATE;
    const needed = Math.max(tables.standings, tables.answers / calls, this.transitions / steps);
    if (needed > limit) this.#count(Number.POSITIVE_INFINITY);
    return true;
  };

  *#begin(): Work<readonly Coalition[]> {
    const { model, recorder } = this.tables;
    const coalitions: Coalition[] = [];
    for (const members of coalitionsIn(model, this.past?.byzantine ?? [])) {
      const { correct } = members;
      const products: StateProduct[] = [];
      for (const inputs of this.#inputs(correct)) {
        recorder.beginState();
        const product = Int32Array.from(this.#initial(inputs, correct));
        for (const p of correct) product[p] = this.#sets.numberOf([product[p]!]);
        products.push(product);
        this.#count(1);
        if (this.#step()) yield 0;
      }
      coalitions.push({ ...members, layers: [products] });
    }
    return coalitions;
  }

  /** Whether a property may depend on the input of a Byzantine process. */
  get #seesAllInputs(): boolean {
    return hasCustomProperty(this.problem) || !this.problem.ignoresFaultyInputs;
  }

  #inputs(correct: readonly number[]): Iterable<readonly Value[]> {
    if (this.past) return [this.past.inputs];
    const { n, values = 2 } = this.tables.model;
    const any = Array.from({ length: values }, (_, value) => value);
    const matters = (p: number) => this.#seesAllInputs || correct.includes(p);
    return combinations(Array.from({ length: n }, (_, p) => (matters(p) ? any : [0])));
  }

  #initial(inputs: readonly Value[], correct: readonly number[]): Standings {
    const standings = inputs.map(() => BYZANTINE);
    for (const p of correct) standings[p] = this.tables.begin(p, inputs[p]!);
    const counted = this.#seesAllInputs ? inputs : correct.map((p) => inputs[p]!);
    return [...standings, this.#judge.begin(counted)];
  }

  /** Collects the messages of a round. */
  *#send(coalitions: readonly Coalition[], round: number): Work<void> {
    const { tables, past } = this;
    const sending = new RoundSending(tables, this.#sets, round);
    for (const { layers } of coalitions)
      for (const product of layers[round - 1]!) {
        sending.classesIn(product);
        if (this.#step()) yield 0;
      }
    const lists = sending.sent.map((sent, p) => {
      const declared = declaredMessages(tables, p, round).map((it) => tables.values.numberOf(it));
      // Counterexamples use the first message that works, and a lie says more than silence.
      return [...new Set([...sent, ...(past?.sent[round - 1]?.[p] ?? []), ...declared, 0])];
    });
    const fixed = past?.messages[round - 1];
    this.#rounds.push({ sending, choices: (q, to) => (fixed ? [fixed[q]![to]!] : lists[q]!) });
  }

  #receiving({ byzantine }: Coalition, round: number, step: () => boolean): RoundReceiving {
    const { sending, choices } = this.#rounds[round - 1]!;
    return new RoundReceiving(sending, byzantine, choices, step);
  }

  *#receive(coalition: Coalition, round: number): Work<readonly StateProduct[]> {
    const receiving = this.#receiving(coalition, round, this.#step);
    const reached = new Rows(this.tables.model.n + 1);
    for (const product of coalition.layers[round - 1]!) {
      this.tables.recorder.beginState();
      const next = product.slice();
      for (const classes of combinations(receiving.sending.classesIn(product))) {
        yield* receiving.successors(classes, next);
        if (reached.intern(next) > this.limit) this.#count(reached.size);
        if (this.#step()) yield 0;
      }
    }
    let products: readonly StateProduct[] = Array.from({ length: reached.size }, (_, i) =>
      reached.row(i).slice(),
    );
    for (const p of coalition.correct) {
      products = this.#sets.joinedAt(products, p);
      this.tables.recorder.noteStep();
      yield 0;
    }
    this.#count(products.length);
    return products;
  }

  *#violationIn(coalition: Coalition, round: number): Work<Standings | undefined> {
    const products = coalition.layers[round]!;
    const broken = this.#judge.visit && (yield* this.#failedCheck(products, round));
    if (broken || round < this.tables.model.rounds) return broken;
    for (const product of products) {
      const standings = yield* this.#failedProperty(coalition, product);
      if (standings) return standings;
    }
    return undefined;
  }

  *#failedCheck(products: readonly StateProduct[], round: number): Work<Standings | undefined> {
    const { tables } = this;
    const { n } = tables.model;
    const seen = new Rows(n + 1);
    const visited = (standing: number) => ({
      state: () => tables.stateOf(standing),
      decision: tables.decisionOf(standing),
      isFaulty: false,
    });
    for (const product of products) {
      const lists = Array.from(product, (cell, p) =>
        p === n || cell === BYZANTINE ? [cell] : this.#sets.members(cell),
      );
      for (const standings of combinations(lists)) {
        if (this.#step()) yield 0;
        const { size } = seen;
        if (seen.intern(Int32Array.from(standings)) < size) continue;
        if (size >= products.length) this.#count(1);
        const all = standings.slice(0, n).map((it) => (it === BYZANTINE ? undefined : visited(it)));
        if (this.#judge.visit!(product[n]!, round, all) === 'broken') return standings;
      }
    }
    return undefined;
  }

  /** Adds one process's decisions at a time, and keeps one configuration for each tally. */
  *#failedProperty(
    { byzantine, correct }: Coalition,
    product: StateProduct,
  ): Work<Standings | undefined> {
    const [judge, faulty] = [this.#judge, byzantine.length];
    let tallies = new Map<number, Standings>([[product.at(-1)!, [...product]]]);
    for (const p of correct) {
      tallies = this.#withDecisions(tallies, p, this.#sets.members(product[p]!), faulty);
      if (tallies.size > this.limit) this.#count(tallies.size);
    }
    for (const [tally, standings] of tallies) {
      if (judge.isBroken(tally, faulty)) return standings;
      if (this.#step()) yield 0;
    }
    return undefined;
  }

  #withDecisions(
    tallies: ReadonlyMap<number, Standings>,
    p: number,
    members: readonly number[],
    faulty: number,
  ): Map<number, Standings> {
    const next = new Map<number, Standings>();
    for (const standing of members) {
      const decision = this.tables.decisionOf(standing);
      const round = unpackDecision(decision)?.round ?? 0;
      this.lastDecisions[faulty] = Math.max(this.lastDecisions[faulty]!, round);
      for (const [tally, standings] of tallies) {
        this.tables.recorder.noteStep();
        const added = this.#judge.add(tally, p, decision, true);
        if (!next.has(added)) next.set(added, standings.with(p, standing));
      }
    }
    return next;
  }

  /** An execution that ends in a configuration of the latest layer, found backwards. */
  *#executionTo(coalition: Coalition, last: Standings): Work<Execution> {
    const { byzantine, correct, layers } = coalition;
    const { algorithm, values } = this.tables;
    const textOf = (message: number) =>
      message === 0 ? undefined : writeMessage(algorithm, values.copyOf(message));
    const forgeries: Forgery[] = [];
    const standings = [...last];
    for (let round = layers.length - 1; round > 0; round--) {
      const steps = yield* this.#stepsTo(coalition, round, standings);
      for (const [p, { standing }] of steps) standings[p] = standing;
      const forge = (q: number) =>
        forgeryTo(q, round, correct, (to) => textOf(steps.get(to)!.inbox[q]!));
      forgeries.unshift(...byzantine.map(forge));
    }
    if (layers.length === 1) forgeries.push(...byzantine.map((q) => forgeryTo(q, 1, [], textOf)));
    for (const inputs of this.#inputs(correct))
      if (this.#initial(inputs, correct).every((it, i) => it === standings[i]))
        return withFailures([...inputs], [], forgeries);
    throw new Error('no inputs lead to an initial state');
  }

  /** The steps of the correct processes in a round that leads to these standings. */
  *#stepsTo(coalition: Coalition, round: number, standings: Standings) {
    const { correct, layers } = coalition;
    // This repeats work that has been done, so it does not count towards the limit.
    const receiving = this.#receiving(coalition, round, () => false);
    for (const product of layers[round - 1]!) {
      if (product.at(-1) !== standings.at(-1)) continue;
      const next = product.slice();
      for (const classes of combinations(receiving.sending.classesIn(product))) {
        this.tables.recorder.noteStep();
        yield* receiving.successors(classes, next);
        if (correct.every((p) => this.#sets.members(next[p]!).includes(standings[p]!)))
          return new Map(correct.map((p) => [p, receiving.stepTo(classes, p, standings[p]!)]));
      }
      yield 0;
    }
    throw new Error('no product leads to a state');
  }
}

/** Every way to add Byzantine processes to the given ones, fewest first. */
function* coalitionsIn(
  { n, f, rounds }: Model,
  given: readonly number[],
): Generator<Omit<Coalition, 'layers'>> {
  const free = Array.from({ length: n }, (_, p) => p).filter((p) => !given.includes(p));
  // As with crashes, a process can only be faulty in a round.
  for (let more = 0; more <= (rounds === 0 ? 0 : f - given.length); more++)
    for (const added of subsets(free, more))
      if (added.length === more)
        yield { byzantine: [...given, ...added], correct: free.filter((p) => !added.includes(p)) };
}
