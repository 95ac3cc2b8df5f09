import type { Execution, Value } from '../../../../kernel/model/execution.js';
import { MAX_VALUES } from '../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../kernel/model/packed-execution.js';
import { allInputs } from '../../../../model/failures/every-execution.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { statusesIn, withRound } from '../../../../model/failures/fate.js';
import { upToRound } from '../../../../model/failures/omissions.js';
import { fullSet, membersOf, sizeOf } from '../../../../support/collections/bits.js';
import { Rows } from '../../../../support/collections/rows.js';
import { LimitReached, type Work } from '../../../../support/work.js';
import { configurationsIn } from '../../engine/search/products/configurations.js';
import type { Products } from '../../engine/search/products/layer.js';
import { isFaulty, localOf, type Member, memberOf } from '../../engine/search/products/members.js';
import { Round, type Successor } from '../../engine/search/products/round.js';
import { type PropertyMemory, SearchSpace } from '../../engine/search/products/space.js';
import { localsAfter } from '../../engine/search/tables/follow.js';
import { unpackDecision } from '../../engine/search/tables/packed-decision.js';
import type { StepTables } from '../../engine/search/tables/step-tables.js';

/** The configuration after `round` rounds of `execution`, which has no later failures. */
export interface RoundConfiguration {
  readonly execution: Execution;
  readonly round: number;
  /** The values that a correct process decides in some continuation, in increasing order. */
  readonly valence: readonly Value[];
}

/** A configuration, with what the adversary can still achieve from it. */
export interface Prospect extends RoundConfiguration {
  /** The last round after which a continuation is bivalent, or −1 if this is not bivalent. */
  readonly bivalentUntil: number;
  /** Whether a correct process fails to decide in some continuation. */
  readonly mayStall: boolean;
}

/** Whether at least two values can still be decided. */
export function isBivalent({ valence }: Pick<RoundConfiguration, 'valence'>): boolean {
  return valence.length > 1;
}

/** The outcomes of a state are a bit set of decided values, plus this bit for no decision. */
const UNDECIDED = 1 << MAX_VALUES;
const VALUES = fullSet(MAX_VALUES);

/** A configuration's future does not depend on the inputs or on what crashed processes decided. */
const NO_MEMORY: PropertyMemory = { decisionAfterCrash: () => 0, tallyAfterLoss: () => 0 };

const STEPS_PER_YIELD = 256;

/** The configurations after one round, and what can follow each. */
interface ValenceLayer {
  /**
   * A row has one `Member` per process, which packs its local state and failure status into a
   * number. If the processes are interchangeable (`isAnonymous`), each row is sorted.
   */
  readonly configurations: Rows;
  readonly outcomes: number[];
  /** Only meaningful for a bivalent configuration, so queries go through `lastBivalent`. */
  readonly bivalentUntil: number[];
}

/**
 * The valence of every reachable configuration. The exhaustive search works on products, which have
 * a set of possible states (members) for each process (`engine/search/products/product-search.ts`).
 * A product has no single valence, so this class lists configurations one by one: it gives the
 * search's `Round` products of single members, and takes the successors apart again. One backward
 * pass then computes the valences. Queries name a configuration by an execution that reaches it, so
 * callers never see that symmetric configurations were merged.
 */
export class ValenceGraph {
  readonly #space: SearchSpace;
  readonly #layers: ValenceLayer[] = [];
  readonly #row: Int32Array;
  /** The number of configurations after merging. */
  states = 0;

  private constructor(
    readonly tables: StepTables,
    readonly limit: number,
  ) {
    this.#space = new SearchSpace(tables, NO_MEMORY);
    this.#row = new Int32Array(tables.model.n);
  }

  /**
   * Yields the number of configurations so far.
   * @throws LimitReached if there are more than `limit`; whatever the tables throw
   */
  static *of(tables: StepTables, limit: number): Work<ValenceGraph> {
    const graph = new ValenceGraph(tables, limit);
    const { n, rounds, values = 2 } = tables.model;
    for (let round = 0; round <= rounds; round++)
      graph.#layers.push({ configurations: new Rows(n), outcomes: [], bivalentUntil: [] });
    tables.recorder.beginState();
    for (const inputs of allInputs(n, values))
      graph.#add(0, graph.#membersAfter({ inputs, crashes: [] }, 0));
    for (let round = 1; round <= rounds; round++)
      yield* graph.#eachStep(round, (_, members) => graph.#add(round, members));
    graph.#computeFinalValences();
    for (let round = rounds; round > 0; round--) yield* graph.#computeValencesBefore(round);
    return graph;
  }

  /** The configuration after `round` rounds of a valid execution. */
  at(execution: Execution, round: number): Prospect {
    const past = upToRound(execution, round);
    return this.#prospect(round, this.#indexOf(round, this.#membersAfter(past, round)), past);
  }

  /**
   * The configurations that can follow in one round, up to symmetry. Those with the fewest failures
   * come first, starting with the failure-free round.
   */
  successors({ execution: past, round }: RoundConfiguration): readonly Prospect[] {
    const { model, isAnonymous } = this.tables;
    if (round === model.rounds) return [];
    const members = this.#membersAfter(past, round);
    const processes = [...members.keys()];
    if (isAnonymous) processes.sort((p, q) => members[p]! - members[q]!);
    const step = new Round(this.#space, round + 1, model.f);
    // Many failure patterns lead to the same configuration. Keep the simplest for each.
    const cheapest = new Map<number, { execution: Execution; cost: number }>();
    for (const successor of step.successors([this.#productOf(processes.map((p) => members[p]!))]))
      for (const next of successor ? this.#configurationsIn(successor) : []) {
        const execution = withRound(model, past, step.explain(successor!, next, processes).events);
        const [index, cost] = [this.#indexOf(round + 1, next), costOf(execution)];
        if (cost < (cheapest.get(index)?.cost ?? Number.POSITIVE_INFINITY))
          cheapest.set(index, { execution, cost });
      }
    return [...cheapest]
      .sort(([, a], [, b]) => a.cost - b.cost)
      .map(([index, { execution }]) => this.#prospect(round + 1, index, execution));
  }

  /** Calls `visit` for each step of a round, with the index of the configuration before it. */
  *#eachStep(round: number, visit: (from: number, members: readonly Member[]) => void): Work<void> {
    const { configurations } = this.#layers[round - 1]!;
    const products: Products = {
      length: configurations.size,
      at: (i) => this.#productOf(configurations.row(i)),
    };
    const step = new Round(this.#space, round, this.tables.model.f);
    let steps = 0;
    for (const successor of step.successors(products)) {
      if (step.receivers.misbehaviour) throw step.receivers.misbehaviour;
      // `Round` yields undefined from time to time, so that the caller can pause.
      if (successor === undefined) yield this.states;
      for (const members of successor ? this.#configurationsIn(successor) : []) {
        this.tables.recorder.noteStep();
        visit(successor!.branch.parent, members);
        if (++steps % STEPS_PER_YIELD === 0) yield this.states;
      }
    }
  }

  /** The product that contains only this configuration. */
  #productOf(members: ArrayLike<Member>) {
    return {
      sets: Int32Array.from(members, (it) => this.#space.sets.numberOf([it])),
      tally: 0,
      messages: 0,
    };
  }

  #configurationsIn({ sets }: Successor): Iterable<readonly Member[]> {
    const { model, isAnonymous } = this.tables;
    const lists: (readonly Member[])[] = [];
    for (const [p, set] of sets.entries())
      lists.push(set === sets[p - 1] ? lists[p - 1]! : this.#space.sets.members(set));
    return configurationsIn(lists, failuresOf(model).mostFailing(model), isAnonymous);
  }

  /** Returns a shared buffer, which the next call overwrites. */
  #rowOf(members: readonly Member[]): Int32Array {
    this.#row.set(members);
    return this.tables.isAnonymous ? this.#row.sort() : this.#row;
  }

  #add(round: number, members: readonly Member[]): void {
    const { configurations, outcomes, bivalentUntil } = this.#layers[round]!;
    if (configurations.intern(this.#rowOf(members)) < outcomes.length) return;
    if (++this.states > this.limit) throw new LimitReached();
    outcomes.push(0);
    bivalentUntil.push(round);
  }

  #indexOf(round: number, members: readonly Member[]): number {
    const index = this.#layers[round]!.configurations.find(this.#rowOf(members));
    if (index === undefined) throw new Error('the search missed a reachable configuration');
    return index;
  }

  #computeFinalValences(): void {
    const { configurations, outcomes } = this.#layers.at(-1)!;
    for (let index = 0; index < outcomes.length; index++)
      for (const member of configurations.row(index).filter((it) => !isFaulty(it))) {
        const decision = unpackDecision(this.tables.decisionOf(localOf(member)));
        outcomes[index]! |= decision === undefined ? UNDECIDED : 1 << decision.value;
      }
  }

  /** Computes the valences before `round` from those after it, which must be known. */
  #computeValencesBefore(round: number): Work<void> {
    const { outcomes, bivalentUntil } = this.#layers[round - 1]!;
    const after = this.#layers[round]!;
    return this.#eachStep(round, (from, members) => {
      const next = this.#indexOf(round, members);
      outcomes[from]! |= after.outcomes[next]!;
      bivalentUntil[from] = Math.max(bivalentUntil[from]!, lastBivalent(after, next));
    });
  }

  #prospect(round: number, index: number, execution: Execution): Prospect {
    const layer = this.#layers[round]!;
    const outcomes = layer.outcomes[index]!;
    return {
      execution,
      round,
      valence: membersOf(outcomes & VALUES),
      bivalentUntil: lastBivalent(layer, index),
      mayStall: (outcomes & UNDECIDED) !== 0,
    };
  }

  /** Runs the first rounds of an execution on the step tables. */
  #membersAfter(past: Execution, rounds: number): readonly Member[] {
    const { tables } = this;
    const pattern = new PackedExecution(tables.model);
    const fault = pattern.load(past);
    if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
    const locals = localsAfter(tables, pattern, rounds);
    return statusesIn(past).map((status, p) =>
      memberOf(pattern.computes(p, rounds) ? locals[p]! : tables.stopped(0), status),
    );
  }
}

function lastBivalent({ outcomes, bivalentUntil }: ValenceLayer, index: number): number {
  return sizeOf(outcomes[index]! & VALUES) > 1 ? bivalentUntil[index]! : -1;
}

/** Orders executions by their number of failures, and then by the processes that these list. */
function costOf({ inputs: { length: n }, crashes, omissions = [] }: Execution): number {
  const lists = [...crashes.map((it) => it.reaches), ...omissions.map((it) => it.peers)];
  return lists.reduce((sum, list) => sum + n * n + list.length, 0);
}
