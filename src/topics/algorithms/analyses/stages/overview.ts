import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../kernel/model/packed-execution.js';
import type { MessageSlot } from '../../../../model/failures/delivery.js';
import { faultyIn } from '../../../../model/failures/omissions.js';
import type { Work } from '../../../../support/work.js';
import { outcomeOf } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { runRecordingSent } from '../../engine/runtime/simulator/watched.js';
import { localsAfter } from '../../engine/search/tables/follow.js';
import { unpackDecision } from '../../engine/search/tables/packed-decision.js';
import type { StepTables } from '../../engine/search/tables/step-tables.js';

/** An overview of a proven algorithm's behaviour, which shows that the proof is not vacuous. */
export interface ProvenOverview {
  /** A failure-free execution, and the messages sent in it. */
  readonly example: Outcome;
  readonly sent?: readonly MessageSlot[] | undefined;
  /** Only for an early-deciding algorithm. */
  readonly decisionRounds?: DecisionRounds;
}

/** The distribution of the round in which the last correct process decides. */
export interface DecisionRounds {
  /** True if there were too many executions, so a random sample was counted. */
  readonly isSample: boolean;
  readonly executions: number;
  /** Indexed by round from 0. In the remaining executions, some correct process does not decide. */
  readonly byRound: readonly number[];
}

/** Merged states do not track how many executions reach them, so counting runs each execution. */
const [MAX_COUNTED, SAMPLE] = [20_000, 2000];

/**
 * @param tables those of a complete search, which answer faster than the algorithm
 * @throws AlgorithmFaultError if the algorithm misbehaves
 */
export function* overviewOf(simulator: Simulator, tables?: StepTables): Work<ProvenOverview> {
  const { trial, sent } = runRecordingSent(simulator, ordinaryExecution(simulator.model));
  const shown = { example: outcomeOf(trial), sent };
  return simulator.algorithm.early
    ? { ...shown, decisionRounds: yield* countDecisions(simulator, tables) }
    : shown;
}

/** The failure-free execution in which p0 has input 0 and all others have input 1. */
export function ordinaryExecution({ n }: Model): Execution {
  return { inputs: Array.from({ length: n }, (_, p) => Math.min(p, 1)), crashes: [] };
}

function* countDecisions(
  simulator: Simulator,
  tables: StepTables | undefined,
): Work<DecisionRounds> {
  const { model } = simulator;
  const { all, canonical = all, sample } = adversaryOf(model);
  const isSample = (canonical?.count() ?? Number.POSITIVE_INFINITY) > MAX_COUNTED;
  const byRound = new Array<number>(model.rounds + 1).fill(0);
  const pattern = new PackedExecution(model);
  const outcomeIn = (execution: Execution): Outcome => {
    if (!tables || !all) return outcomeOf(simulator.observe(execution));
    simulator.recorder.noteStep();
    pattern.load(execution);
    const locals = localsAfter(tables, pattern, model.rounds);
    return { execution, decisions: locals.map((it) => unpackDecision(tables.decisionOf(it))) };
  };
  let executions = 0;
  for (const execution of isSample ? sample(simulator, 1) : canonical!.list()) {
    const { decisions } = outcomeIn(execution);
    const faulty = faultyIn(execution);
    const rounds = decisions.map((it, p) => (faulty.has(p) ? -1 : (it?.round ?? Number.NaN)));
    const last = Math.max(...rounds);
    if (last >= 0) byRound[last]!++;
    yield ++executions;
    if (isSample && executions === SAMPLE) break;
  }
  return { isSample, executions, byRound };
}
