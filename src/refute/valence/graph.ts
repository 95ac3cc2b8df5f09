import { fullSet, membersOf, sizeOf } from '../../collections/bits.js';
import type { Execution, Value } from '../../kernel/model/execution.js';
import { MAX_VALUES } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { faultyIn, upToRound, withFailures } from '../../lower-bound/failures/omissions.js';
import type { Work } from '../../work.js';
import { isFaulty, type Member, memberOf, standingOf } from '../exhaustive/cohorts.js';
import { ExecutionBuilder } from '../exhaustive/execution-builder.js';
import { MergedSearch } from '../exhaustive/merged-search.js';
import type { StepTables } from '../merging/step-tables.js';
import { type Judge, unpackDecision } from '../merging/tally.js';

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

/** A configuration's future does not depend on the inputs or on what faulty processes decided. */
const NO_PROPERTIES: Judge = { begin: () => 0, add: () => 0, lose: () => 0, isBroken: () => false };

/**
 * The valence of every reachable configuration. The merged search finds the configurations, and one
 * backward pass computes the valences. Queries name a configuration by an execution that reaches
 * it, so callers never see that symmetric configurations were merged.
 */
export class ValenceGraph {
  readonly #search: MergedSearch;
  readonly #outcomes: Int32Array;
  readonly #bivalentUntil: Int32Array;

  private constructor(search: MergedSearch) {
    this.#search = search;
    this.#outcomes = new Int32Array(search.states);
    this.#bivalentUntil = new Int32Array(search.states).fill(-1);
  }

  /**
   * Yields the number of completed states.
   * @throws LimitReached if there are more than `limit` states
   */
  static *of(tables: StepTables, limit: number): Work<ValenceGraph> {
    const search = new MergedSearch(tables, NO_PROPERTIES, limit);
    yield* search.run();
    const graph = new ValenceGraph(search);
    const lastFirst = Int32Array.from(graph.#outcomes.keys()).sort(
      (a, b) => search.roundOf(b) - search.roundOf(a),
    );
    for (const state of lastFirst) {
      graph.#settle(state);
      yield search.states;
    }
    return graph;
  }

  /** The number of configurations after merging. */
  get states(): number {
    return this.#search.states;
  }

  /** The configuration after `round` rounds of a valid execution. */
  at(execution: Execution, round: number): Prospect {
    const past = upToRound(execution, round);
    return this.#prospect(this.#stateOf(round, this.#membersAfter(past, round)), past);
  }

  /**
   * The configurations that can follow in one round, up to symmetry. Those with the fewest failures
   * come first, starting with the failure-free round.
   */
  successors({ execution: past, round }: RoundConfiguration): readonly Prospect[] {
    const { model, isAnonymous } = this.#search.tables;
    if (round === model.rounds) return [];
    const members = this.#membersAfter(past, round);
    const places = [...members.keys()];
    if (isAnonymous) places.sort((p, q) => members[p]! - members[q]!);
    const cheapest = new Map<number, { execution: Execution; cost: number }>();
    for (const [next, branch, picks] of this.#search.stepsFrom(this.#stateOf(round, members))) {
      const builder = new ExecutionBuilder(model, past.inputs, places);
      builder.goOn({ ...branch, picks });
      const execution = joined(past, builder.execution);
      const cost = costOf(execution);
      if (cost < (cheapest.get(next)?.cost ?? Number.POSITIVE_INFINITY))
        cheapest.set(next, { execution, cost });
    }
    return [...cheapest]
      .sort(([, a], [, b]) => a.cost - b.cost)
      .map(([next, { execution }]) => this.#prospect(next, execution));
  }

  /** Requires that all states of later rounds are settled. */
  #settle(state: number): void {
    const search = this.#search;
    const { tables } = search;
    const round = search.roundOf(state);
    tables.recorder.beginState();
    let [outcomes, until] = [0, round];
    if (round === tables.model.rounds)
      for (const member of search.membersOf(state).filter((it) => !isFaulty(it))) {
        const decision = unpackDecision(tables.decisionOf(standingOf(member)));
        outcomes |= decision === undefined ? UNDECIDED : 1 << decision.value;
      }
    else
      for (const [next] of search.stepsFrom(state)) {
        outcomes |= this.#outcomes[next]!;
        until = Math.max(until, this.#bivalentUntil[next]!);
      }
    this.#outcomes[state] = outcomes;
    if (sizeOf(outcomes & VALUES) > 1) this.#bivalentUntil[state] = until;
  }

  #prospect(state: number, execution: Execution): Prospect {
    const outcomes = this.#outcomes[state]!;
    return {
      execution,
      round: this.#search.roundOf(state),
      valence: membersOf(outcomes & VALUES),
      bivalentUntil: this.#bivalentUntil[state]!,
      mayStall: (outcomes & UNDECIDED) !== 0,
    };
  }

  #stateOf(round: number, members: readonly Member[]): number {
    const state = this.#search.find(round, 0, members);
    if (state === undefined) throw new Error('the search missed a reachable configuration');
    return state;
  }

  /** Runs the first rounds of an execution on the step tables. */
  #membersAfter(past: Execution, rounds: number): readonly Member[] {
    const { tables } = this.#search;
    const pattern = new PackedExecution(tables.model);
    const fault = pattern.load(past);
    if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
    let standings = past.inputs.map((input, p): number | undefined => tables.begin(p, input));
    for (let round = 1; round <= rounds; round++) {
      const outboxes = standings.map((it, p) =>
        it === undefined ? undefined : tables.send(it, p, round),
      );
      standings = outboxes.map((own, p) => {
        if (own === undefined || !pattern.computes(p, round)) return undefined;
        const inbox = Int32Array.from(outboxes, (it, q) =>
          it !== undefined && q !== p && pattern.hears(p, q, round) ? tables.messageIn(it, p) : 0,
        );
        if (tables.isAnonymous) inbox.sort().reverse();
        return tables.receive(tables.standingAfter(own), round, inbox, p);
      });
    }
    const faulty = faultyIn(past);
    return standings.map((it, p) => (it === undefined ? 0 : memberOf(it, faulty.has(p))));
  }
}

/** Appends a round's failures, except the empty omissions of processes that are already faulty. */
function joined(past: Execution, { crashes, omissions = [] }: Execution): Execution {
  const faulty = faultyIn(past);
  const added = omissions.filter(({ process, peers }) => peers.length > 0 || !faulty.has(process));
  return withFailures(
    past.inputs,
    [...past.crashes, ...crashes],
    [...(past.omissions ?? []), ...added],
  );
}

/** Orders executions by their number of failures, and then by the processes that these list. */
function costOf({ inputs: { length: n }, crashes, omissions = [] }: Execution): number {
  const lists = [...crashes.map((it) => it.reaches), ...omissions.map((it) => it.peers)];
  return lists.reduce((sum, list) => sum + n * n + list.length, 0);
}
