import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { LimitReached, runToEnd, type Work } from '../../../work.js';
import type { Algorithm } from '../algorithm.js';
import { describe } from '../describe.js';
import { copyMessage } from '../message.js';
import { NoAnswer } from '../problem.js';
import type { Problem } from '../property.js';
import { randomExecutions } from '../random.js';
import type { Recorder } from '../recorder.js';
import { Simulator } from '../simulator.js';
import { Behaviour } from './behaviour.js';
import { Opaque } from './kind.js';
import { MergedSearch } from './search.js';
import { hasCustomProperty, judgeOf } from './tally.js';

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

/** Why an algorithm is more than the tables of its functions. */
export const OUT_OF_TABLE = 'it uses more than what its states hold';

/** In so many random executions the tables are held against the algorithm itself. */
const REHEARSALS = 50;

/** Looks at all executions of a model, merged; at most at `limit` states. */
export function exhaust(...given: Parameters<typeof exhausting>): Exhausted {
  return runToEnd(exhausting(...given));
}

/** The same in steps. */
export function* exhausting(
  algorithm: Algorithm,
  model: Model,
  problem: Problem,
  limit: number,
  recorder: Recorder,
): Work<Exhausted> {
  try {
    if (hasCustomProperty(problem)) return yield* searchAll(false);
    try {
      return yield* searchAll(true);
    } catch (error) {
      // Whatever went wrong, it may be due to what an anonymous algorithm is not told.
      if (error instanceof NoAnswer) throw error;
      return yield* searchAll(false);
    }
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    const reason = error instanceof Opaque ? `a state holds ${error.message}` : describe(error);
    return { kind: 'unfit', reason };
  }

  function* searchAll(isAnonymous: boolean): Work<Exhausted> {
    const judge = judgeOf(problem);
    const behaviour = new Behaviour(algorithm, model, isAnonymous, recorder, {
      keepsLast: judge.visit !== undefined,
    });
    const search = new MergedSearch(behaviour, judge, limit);
    const extent = () => ({ states: search.states, transitions: search.transitions, isAnonymous });
    try {
      const execution = yield* search.run();
      if (execution !== undefined) return { kind: 'broken', execution, extent: extent() };
    } catch (error) {
      if (error instanceof LimitReached) return { kind: 'limit', extent: extent() };
      throw error;
    }
    const reason = yield* unfitness(behaviour);
    if (reason !== undefined) return { kind: 'unfit', reason };
    return { kind: 'through', extent: extent(), lastDecisions: search.lastDecisions };
  }
}

/** Why the tables do not tell what the algorithm does; undefined where they do. */
function* unfitness(behaviour: Behaviour): Work<string | undefined> {
  const { model, values } = behaviour;
  if (!(yield* behaviour.isRepeatable()))
    return 'its functions answer differently when they are asked again';
  if (!values.isModuleUnchanged) return 'it changes an object that its module keeps';
  const simulator = new Simulator(besideTables(behaviour), model, behaviour.recorder);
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
function besideTables(behaviour: Behaviour): Algorithm<Compared, number> {
  const { algorithm, model, values } = behaviour;
  return {
    ...algorithm,
    early: true,
    init(p, n, f, input) {
      const state = algorithm.init(p, n, f, input);
      return { p, round: 0, state, standing: behaviour.begin(p, input), decided: 0 };
    },
    send({ p, state, standing }, round, to) {
      const message = values.numberOf(copyMessage(algorithm.send(state, round, to)));
      if (message !== behaviour.send(standing, p, round).messages[to])
        throw new Error(OUT_OF_TABLE);
      return message === 0 ? undefined : message;
    },
    receive({ p, state, standing }, round, inbox) {
      const numbers = new Array<number>(model.n).fill(0);
      const received = inbox.map(({ from, message }) => {
        numbers[from] = message;
        return Object.freeze({ from, message: values.copyOf(message) });
      });
      const sent = behaviour.send(standing, p, round);
      return {
        p,
        round,
        standing: behaviour.receive(sent.standing, round, behaviour.keyOf(numbers), p),
        state: algorithm.receive(state, round, received),
        decided: behaviour.decisionOf(standing),
      };
    },
    decide({ state, round, decided, standing }) {
      if (behaviour.standingOf(state, round, decided) !== standing) throw new Error(OUT_OF_TABLE);
      return undefined;
    },
  };
}
