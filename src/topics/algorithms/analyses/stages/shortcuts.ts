/*
 * Decides when the exhaustive search should try a shortcut instead of comparing whole states. One
 * shortcut identifies a process by its history of inboxes
 * (`engine/search/tables/history-tables.ts`). The other, pruning, puts markers in the dead fields
 * of a state, which no later step reads (`engine/search/values/dead-fields.ts`).
 */

import { type Work, withinLimit } from '../../../../support/work.js';
import { catchMisbehaviour } from '../../algorithm/misbehaviour.js';
import { sampledExecutions } from '../../engine/adversary/adversaries.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { COST, SECOND_OF_WORK } from '../../engine/runtime/work-meter.js';
import { type FullSearch, unlessUnfit } from '../../engine/search/full-search.js';
import { distinctSenders } from '../../engine/search/products/distinct-senders.js';
import { follow, type Inboxes, inboxesIn } from '../../engine/search/tables/follow.js';
import type { HistoryTables } from '../../engine/search/tables/history-tables.js';
import { StateTables } from '../../engine/search/tables/state-tables.js';
import { DeadFields } from '../../engine/search/values/dead-fields.js';

/**
 * Comparing states is pointless once this many of their fields and elements have been read and
 * nearly all states are new.
 */
const GIVE_UP_THRESHOLD = { parts: 50_000, shareOfNew: 0.9 };

/** Histories are abandoned if many lead to one state, or if combining them dominates the time. */
const MAX_REPEATS = 8;
const MAX_TRANSITIONS_PER_HISTORY = 100;

/** Whether the algorithm seems to remember everything, so that its states are hardly ever equal. */
export function wouldHistoriesPay({ values, shareOfNew }: StateTables): boolean {
  return values.partsRead > GIVE_UP_THRESHOLD.parts && shareOfNew > GIVE_UP_THRESHOLD.shareOfNew;
}

/** Whether a search that identifies processes by their histories should be abandoned. */
export function areHistoriesWasteful(histories: HistoryTables, { main }: FullSearch): boolean {
  return (
    histories.sample.repeats > MAX_REPEATS ||
    main.transitions > MAX_TRANSITIONS_PER_HISTORY * histories.rows
  );
}

/** Dead fields are looked for once a search is this slow, and has this many local states. */
const PRUNING_THRESHOLD = { work: 0.2 * SECOND_OF_WORK, statesPerProcess: 16 };

/** Proxies make each step slower, so at least this many states must become one. */
const MIN_GAIN = 8;

/** The number of random executions that show most live fields. */
const TRAINING_RUNS = 24;

/** Watches a search for states that differ only in fields that the algorithm never reads again. */
export class PruningAdvisor {
  readonly deadFields: DeadFields;
  #layers = 0;
  #hasLearnt = false;

  constructor(
    readonly tables: StateTables,
    readonly simulator: Simulator,
  ) {
    this.deadFields = new DeadFields(tables.values, tables.model.n);
  }

  /** Whether the search is slow, and has completed another round since `wouldPay` was asked. */
  isDue({ main }: FullSearch): boolean {
    return this.tables.meter.spent > PRUNING_THRESHOLD.work && main.states.length > this.#layers;
  }

  /** Whether pruning would have merged many of the states after the last completed round. */
  *wouldPay({ main }: FullSearch): Work<boolean> {
    this.#layers = main.states.length;
    const work = this.deadFields.guarding(this.#merges(statesIn(main, this.tables)));
    return (yield* withinLimit(unlessUnfit(work))) === true && !this.deadFields.isExposed;
  }

  *#merges(states: readonly Set<number>[]): Work<boolean> {
    const { deadFields, tables, simulator } = this;
    const { meter, model } = tables;
    const round = this.#layers - 1;
    const count = (all: readonly Set<number>[]) => all.reduce((sum, it) => sum + it.size, 0);
    if (round === model.rounds || count(states) < PRUNING_THRESHOLD.statesPerProcess * model.n)
      return false;
    this.#hasLearnt ||=
      (yield* meter.within(2 * meter.spent, learn(deadFields, tables, simulator))) === true;
    const pruned = (own: Set<number>, p: number) =>
      new Set([...own].map((it) => deadFields.pruned(it, p, round)));
    return this.#hasLearnt && count(states) >= MIN_GAIN * count(states.map(pruned));
  }
}

/** For each process, the numbers of its states after the last completed round. */
function statesIn(
  { products, options }: FullSearch['main'],
  tables: StateTables,
): readonly Set<number>[] {
  const all = Array.from({ length: tables.model.n }, () => new Set<number>());
  for (const chunk of distinctSenders(products, options.space.sets, tables))
    for (const { local, process } of chunk) all[process]!.add(tables.numberOf(local));
  return all;
}

/** Replays random executions until no process reads a marker, which is cheaper than restarting. */
function* learn(deadFields: DeadFields, shared: StateTables, simulator: Simulator): Work<boolean> {
  const { n, rounds } = shared.model;
  const executions = sampledExecutions(simulator, 1);
  let tables = new StateTables(shared, { deadFields });
  const readsMarker = (p: number, input: number, inboxes: Inboxes): boolean => {
    const { misses } = deadFields;
    // Reading a marker throws, and so may the code of a Byzantine process.
    catchMisbehaviour(() => follow(tables, p, input, inboxes));
    if (misses !== deadFields.misses) tables = new StateTables(shared, { deadFields });
    return misses !== deadFields.misses;
  };
  for (let run = 0; run < TRAINING_RUNS; run++) {
    const execution = executions.next().value;
    shared.meter.spend(n * n * rounds * COST.call);
    for (const [p, inboxes] of inboxesIn(simulator, execution).entries())
      while (readsMarker(p, execution.inputs[p]!, inboxes)) yield 0;
  }
  return true;
}
