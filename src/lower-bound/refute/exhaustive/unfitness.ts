import type { Work } from '../../../work.js';
import type { Algorithm } from '../algorithm.js';
import { randomExecutions } from '../random.js';
import { Simulator } from '../simulator.js';
import type { StepTables } from './step-tables.js';

/** Why an algorithm is more than the tables of its functions. */
export const OUT_OF_TABLE = 'it uses more than what its states hold';

/** In so many random executions the tables are held against the algorithm itself. */
const REHEARSALS = 50;

/** Why the tables do not tell what the algorithm does; undefined where they do. */
export function* unfitness(tables: StepTables): Work<string | undefined> {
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
