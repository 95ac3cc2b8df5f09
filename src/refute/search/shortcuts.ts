import type { Work } from '../../work.js';
import { sampledExecutions } from '../adversary/adversaries.js';
import { misbehaviourOf } from '../algorithm/misbehaviour.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { COST, SECOND_OF_WORK } from '../runtime/work-meter.js';
import type { Exhausted } from './extent.js';
import { FullSearch, type SearchTask, unlessUnfit } from './full-search.js';
import { distinctSenders } from './products/distinct-senders.js';
import { follow, type Inboxes, inboxesIn } from './tables/follow.js';
import { HistoryTables } from './tables/history-tables.js';
import { StateTables } from './tables/state-tables.js';
import type { TableContext } from './tables/step-tables.js';
import { DeadFields } from './values/dead-fields.js';

/** Other tables that may be much faster than comparing whole states. */
export interface Shortcut {
  /** Whether the search that compares states shows signs that the shortcut would pay. */
  isDue(): boolean;
  /** Returns undefined if it does not pay after all. */
  attempt(): Work<Exhausted | undefined>;
}

/**
 * Comparing states is pointless once this many parts have been read and nearly all states are new.
 */
const IN_VAIN = { parts: 50_000, shareOfNew: 0.9 };

/** Histories are abandoned if many lead to one state, or if combining them dominates the time. */
const MOST_REPEATS = 8;
const MOST_TRANSITIONS_PER_HISTORY = 100;

/** For an algorithm that remembers everything, so that its states are hardly ever equal. */
export function byHistories({ task }: FullSearch, tables: StateTables): Shortcut {
  let wasTried = false;
  return {
    isDue: () =>
      !wasTried &&
      tables.values.partsRead > IN_VAIN.parts &&
      tables.shareOfNew > IN_VAIN.shareOfNew,
    *attempt() {
      wasTried = true;
      const histories = new HistoryTables(tables);
      const search = new FullSearch(histories, task);
      const isWasteful = () =>
        histories.sample.repeats > MOST_REPEATS ||
        search.main.transitions > MOST_TRANSITIONS_PER_HISTORY * histories.size;
      const end = yield* until(search.run(), isWasteful);
      const mayFit = histories.sample.repeats > 0 && tables.meter.spent < tables.meter.limit;
      return end?.kind === 'limit' && mayFit ? undefined : end;
    },
  };
}

/** Dead fields are looked for once a search is this slow, and has this many local states. */
const WORTH_PRUNING = { work: 0.2 * SECOND_OF_WORK, statesPerProcess: 16 };

/** Proxies make each step slower, so at least this many states must become one. */
const LEAST_GAIN = 8;

/** The random executions that show most live fields, and the restarts for finding the rest. */
const [LESSONS, MOST_RESTARTS] = [24, 16];

/** For an algorithm whose states differ in fields that it never reads again. */
export function withoutDeadFields(
  { main, task }: FullSearch,
  tables: StateTables,
  simulator: Simulator,
): Shortcut {
  const { meter, model, values } = tables;
  const deadFields = new DeadFields(values, model.n);
  let [layers, hasLearnt, wasTried] = [0, false, false];

  /** Whether pruning would have merged many of the states after the last completed round. */
  function* wouldPay(): Work<boolean> {
    const [round, states] = [layers - 1, statesIn(main, tables)];
    const count = (all: readonly Set<number>[]) => all.reduce((sum, it) => sum + it.size, 0);
    if (round === model.rounds || count(states) < WORTH_PRUNING.statesPerProcess * model.n)
      return false;
    hasLearnt ||=
      (yield* meter.within(2 * meter.spent, learn(deadFields, tables, simulator))) === true;
    const pruned = (own: Set<number>, p: number) =>
      new Set([...own].map((it) => deadFields.pruned(it, p, round)));
    return hasLearnt && count(states) >= LEAST_GAIN * count(states.map(pruned));
  }

  function* attempt(): Work<Exhausted | undefined> {
    layers = main.states.length;
    if (!(yield* wouldPay())) return undefined;
    wasTried = true;
    return yield* searchPruned(tables, deadFields, task);
  }

  return {
    isDue: () => !wasTried && meter.spent > WORTH_PRUNING.work && main.states.length > layers,
    attempt: () => deadFields.guarding(attempt()),
  };
}

/**
 * Searches without the dead fields, and starts again whenever one turns out to be live. Returns
 * undefined if that happens too often. It must run inside `deadFields.guarding`.
 */
export function* searchPruned(
  context: TableContext,
  deadFields: DeadFields,
  task: SearchTask,
  mostRestarts = MOST_RESTARTS,
): Work<Exhausted | undefined> {
  deadFields.isCautious = true;
  for (let restarts = 0; restarts <= mostRestarts; restarts++) {
    const { misses } = deadFields;
    const search = new FullSearch(new StateTables(context, { deadFields }), task);
    const end = yield* unlessUnfit(until(search.run(), () => deadFields.misses > misses));
    if (deadFields.misses === misses) return end;
  }
  return undefined;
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
    misbehaviourOf(() => follow(tables, p, input, inboxes));
    if (misses !== deadFields.misses) tables = new StateTables(shared, { deadFields });
    return misses !== deadFields.misses;
  };
  for (let lesson = 0; lesson < LESSONS; lesson++) {
    const execution = executions.next().value;
    shared.meter.spend(n * n * rounds * COST.call);
    for (const [p, inboxes] of inboxesIn(simulator, execution).entries())
      while (readsMarker(p, execution.inputs[p]!, inboxes)) yield 0;
  }
  return true;
}

/** Returns undefined if the work was abandoned. */
function* until<T>(work: Work<T>, isToStop: () => boolean): Work<T | undefined> {
  while (!isToStop()) {
    const step = work.next();
    if (step.done) return step.value;
    yield step.value;
  }
  return undefined;
}
