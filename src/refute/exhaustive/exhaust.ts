import type { Execution } from '../../kernel/model/execution.js';
import { LimitReached, type Work } from '../../work.js';
import type { Algorithm } from '../algorithm/algorithm.js';
import { describe } from '../algorithm/describe.js';
import { NoAnswer } from '../algorithm/fault.js';
import type { Problem } from '../algorithm/property.js';
import { randomExecutions } from '../executions/random.js';
import { Simulator } from '../simulator/simulator.js';
import { Behaviour } from '../tables/behaviour.js';
import { Histories } from '../tables/histories.js';
import { Opaque } from '../tables/kind.js';
import { Lockstep } from '../tables/lockstep.js';
import type { StepTables } from '../tables/step-tables.js';
import { hasCustomProperty, judgeOf } from '../tables/tally.js';
import { MergedSearch } from './merged-search.js';

/** How much a merged search has looked at. */
export interface MergedExtent {
  readonly states: number;
  readonly transitions: number;
  /** The algorithm makes no use of the numbers of processes, so these were not told apart. */
  readonly isAnonymous: boolean;
}

/**
 * The end of a merged search. `unfit`: executions of this algorithm cannot be merged, for `reason`;
 * so nothing is known.
 */
export type Exhausted =
  | { readonly kind: 'broken'; readonly execution: Execution; readonly extent: MergedExtent }
  | {
      readonly kind: 'through';
      readonly extent: MergedExtent;
      /** For each number of faulty processes, the last round after which a correct one decides. */
      readonly lastDecisions: readonly number[];
    }
  | { readonly kind: 'limit'; readonly extent: MergedExtent }
  | { readonly kind: 'unfit'; readonly reason: string };

/** Comparing states is in vain if this many parts were read, and nearly all states were new. */
const IN_VAIN = { parts: 50_000, shareOfNew: 0.9 };

/** Histories are given up if many lead to one state, or if combining them takes longest. */
const MOST_REPEATS = 8;
const MOST_STATES_PER_HISTORY = 100;

/** Looks at all executions of a model, merged; at most at `limit` states. */
export function* exhausting(
  { algorithm, model, recorder }: Simulator,
  problem: Problem,
  limit: number,
): Work<Exhausted> {
  try {
    if (hasCustomProperty(problem)) return yield* searchApart();
    try {
      return yield* searchAlike();
    } catch (error) {
      // Whatever went wrong, it may be due to what an anonymous algorithm is not told.
      if (error instanceof NoAnswer) throw error;
      return yield* searchApart();
    }
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    const reason = error instanceof Opaque ? `a state holds ${error.message}` : describe(error);
    return { kind: 'unfit', reason };
  }

  function searchAlike(): Work<Exhausted> {
    const each = new Behaviour(algorithm, model, true, recorder, { keepsNumbers: true });
    return conclusionOf(new MergedSearch(new Lockstep(each), judgeOf(problem), limit));
  }

  function* searchApart(): Work<Exhausted> {
    const judge = judgeOf(problem);
    const behaviour = new Behaviour(algorithm, model, false, recorder, {
      keepsLast: judge.visit !== undefined,
    });
    const work = conclusionOf(new MergedSearch(behaviour, judge, limit));
    const mayReplay = judge.visit === undefined;
    return (
      (yield* until(work, () => mayReplay && isInVain(behaviour))) ??
      (yield* searchHistories(new Histories(behaviour), problem, limit)) ??
      (yield* work)
    );
  }
}

function isInVain({ values, shareOfNew }: Behaviour): boolean {
  return values.partsRead > IN_VAIN.parts && shareOfNew > IN_VAIN.shareOfNew;
}

/** Undefined if a search that compares states may do better, or must say what is wrong. */
function* searchHistories(
  histories: Histories,
  problem: Problem,
  limit: number,
): Work<Exhausted | undefined> {
  const search = new MergedSearch(histories, judgeOf(problem), limit);
  const { sample } = histories;
  const isWasteful = () =>
    sample.repeats > MOST_REPEATS || search.states > MOST_STATES_PER_HISTORY * histories.size;
  try {
    const end = yield* until(conclusionOf(search), isWasteful);
    return end?.kind === 'limit' && sample.repeats > 0 ? undefined : end;
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    return undefined;
  }
}

/** Runs a search. It is `through` only if its tables also pass all checks. */
export function* conclusionOf(search: MergedSearch): Work<Exhausted> {
  const { isAnonymous } = search.tables;
  const extent = () => ({ states: search.states, transitions: search.transitions, isAnonymous });
  try {
    const execution = yield* search.run();
    if (execution !== undefined) return { kind: 'broken', execution, extent: extent() };
  } catch (error) {
    if (error instanceof LimitReached) return { kind: 'limit', extent: extent() };
    throw error;
  }
  const reason = yield* unfitness(search.tables);
  if (reason !== undefined) return { kind: 'unfit', reason };
  return { kind: 'through', extent: extent(), lastDecisions: search.lastDecisions };
}

/** Undefined if the work was paused. It can be taken up again. */
function* until<T>(work: Work<T>, isToPause: () => boolean): Work<T | undefined> {
  while (!isToPause()) {
    const step = work.next();
    if (step.done) return step.value;
    yield step.value;
  }
  return undefined;
}

/** Why an algorithm is more than the tables of its functions. */
export const OUT_OF_TABLE = 'it uses more than what its states hold';

/** In this many random executions the tables are compared with the algorithm itself. */
const REHEARSALS = 50;

/** Why the tables do not tell what the algorithm does; undefined where they do. */
function* unfitness(tables: StepTables): Work<string | undefined> {
  const { model, values } = tables;
  if (!(yield* tables.isRepeatable()))
    return 'its functions answer differently when they are asked again';
  if (!values.isModuleUnchanged) return 'it changes an object that its module keeps';
  const simulator = new Simulator(besideTables(tables), model, tables.recorder);
  const executions = randomExecutions(model, REHEARSALS);
  for (let i = 0; i < REHEARSALS; i++)
    if (simulator.runOnce(executions.next().value).kind === 'faulty') return OUT_OF_TABLE;
  return undefined;
}

/** A process's real state, its standing in the tables, and what it had decided before the round. */
interface Compared {
  readonly p: number;
  readonly round: number;
  readonly state: unknown;
  readonly standing: number;
  readonly decided: number;
}

/**
 * The algorithm on its own states, not on copies. It throws if it sends, keeps or decides something
 * else than its tables say: then it remembers something outside its states.
 */
function besideTables(tables: StepTables): Algorithm<Compared, number> {
  const { algorithm, model } = tables;
  return {
    ...algorithm,
    early: true,
    init(p, n, f, input) {
      const state = algorithm.init(p, n, f, input);
      return { p, round: 0, state, standing: tables.begin(p, input), decided: 0 };
    },
    send({ p, state, standing }, round, to) {
      const message = tables.numberOfMessage(algorithm.send(state, round, to));
      if (message !== tables.messageIn(tables.send(standing, p, round), to))
        throw new Error(OUT_OF_TABLE);
      return message === 0 ? undefined : message;
    },
    receive({ p, state, standing }, round, inbox) {
      const numbers = new Int32Array(model.n);
      const received = inbox.map(({ from, message }) => {
        numbers[from] = message;
        return Object.freeze({ from, message: tables.copyOfMessage(message) });
      });
      if (tables.isAnonymous) numbers.sort().reverse();
      const sent = tables.standingAfter(tables.send(standing, p, round));
      return {
        p,
        round,
        standing: tables.receive(sent, round, numbers, p),
        state: algorithm.receive(state, round, received),
        decided: tables.decisionOf(standing),
      };
    },
    decide({ p, state, round, decided, standing }) {
      if (!tables.isStanding(standing, state, round, decided, p)) throw new Error(OUT_OF_TABLE);
      return undefined;
    },
  };
}
