/*
 * A search copies states and lets processes share one instance of the program, which could change
 * what the algorithm does. So a proof is compared with plain runs, which do neither.
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import type { Work } from '../../../../support/work.js';
import type { Assumption } from '../../algorithm/assumption.js';
import { describe } from '../../algorithm/describe.js';
import { Misbehaviour } from '../../algorithm/misbehaviour.js';
import type { Outcome } from '../../algorithm/outcome.js';
import type { Counterexample } from '../../algorithm/property.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { languageOf } from '../runtime/language.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import type { RecordingTables, StepTables } from '../search/tables/step-tables.js';
import type { CheckedSteps } from './local-steps.js';
import { checkSteps } from './local-steps.js';
import { executionsToCompare, sampleOf } from './sample.js';
import {
  differenceBetween,
  discardError,
  type Transcript,
  transcriptByTables,
  transcriptOf,
} from './transcript.js';
import { rerunInVariants, type VariantFindings } from './variants.js';

/** The plain runs that gave the same messages and decisions as a search. */
export interface PlainRuns {
  readonly executions: number;
  /** Whether every execution is indistinguishable from one of them. Otherwise they are a sample. */
  readonly isAll: boolean;
  /** For a merged search: its distinct steps, and how many a real process has repeated. */
  readonly steps?: CheckedSteps;
}

/** What the cross-check adds to a proof. */
export interface CrossChecked {
  readonly plainRuns: PlainRuns | undefined;
  readonly assumptions: readonly Assumption[];
  readonly violation: VariantFindings['violation'] | undefined;
  /** The outcomes of the plain runs. */
  readonly outcomes: readonly Outcome[];
}

/** The number of executions that each variant of a program runs. */
const PER_VARIANT = 24;

const FUNCTION_AS_STATE: Assumption = {
  kind: 'opaque',
  subject: 'the state',
  detail: 'a function',
};

/** The tables of a search that has found no counterexample. */
export interface SearchedTables {
  /** The tables that the search used, and those in which its single steps are stored. */
  readonly tables: StepTables;
  readonly recorded: RecordingTables;
}

/**
 * Compares a search that has found no counterexample with plain runs: its steps if it has tables,
 * and whole executions in any case.
 * @param violationIn checks the runs of the program's variants
 * @throws AlgorithmFaultError if a plain run differs
 */
export function* crossCheck(
  simulator: Simulator,
  searched?: SearchedTables,
  violationIn?: (outcome: Outcome) => Counterexample | undefined,
): Work<CrossChecked> {
  const isPlain = !searched && simulator.plainRuns() === simulator;
  const own = searched?.tables.values.hasFunctionAsState ? [FUNCTION_AS_STATE] : [];
  const unverified = [...own, ...(simulator.effects.unknown ?? [])];
  const { executions, isAll } = executionsToCompare(simulator, {
    hasSteps: searched !== undefined,
    isInDoubt: unverified.some(({ kind }) => kind === 'opaque' || kind === 'library'),
  });
  const outcomes = isPlain ? [] : yield* compareExecutions(simulator, executions, searched?.tables);
  // If states are rebuilt from their histories, every step was taken by a real process already.
  const isCopied = searched && languageOf(simulator.algorithm).states !== 'histories';
  const steps = isCopied ? yield* checkSteps(simulator, searched.recorded) : undefined;
  const varying = yield* rerunInVariants(simulator, () => someOutcomes(simulator), violationIn);
  const plainRuns = { executions: outcomes.length, isAll, ...(steps && { steps }) };
  return {
    plainRuns: isPlain ? undefined : plainRuns,
    assumptions: [...own, ...varying.assumptions],
    violation: varying.violation,
    outcomes,
  };
}

function* compareExecutions(
  simulator: Simulator,
  executions: Iterable<Execution>,
  tables: StepTables | undefined,
): Work<readonly Outcome[]> {
  const plainRuns = simulator.plainRuns();
  // A random attack may use forged messages that the tables have never seen.
  const complete = adversaryOf(simulator.model).all && tables;
  const outcomes: Outcome[] = [];
  for (const execution of executions) {
    const plain = transcriptOf(plainRuns, execution);
    const searched =
      complete && plain.trial.kind === 'ran'
        ? predictTranscript(complete, plain)
        : transcriptOf(simulator, execution);
    const difference = differenceBetween(simulator, plain, searched);
    if (difference) throw discardError(simulator, difference);
    if (plain.trial.kind === 'ran') outcomes.push(plain.trial);
    yield 0;
  }
  return outcomes;
}

function predictTranscript(tables: StepTables, plain: Transcript): Transcript {
  try {
    return transcriptByTables(tables, plain);
  } catch (error) {
    if (!(error instanceof Misbehaviour)) throw error;
    const { execution } = plain;
    const call = tables.recorder.call!;
    const fault = { code: 'algorithm.threw', execution, call, error: describe(error) } as const;
    return { ...plain, trial: { kind: 'faulty', fault } };
  }
}

/** A Byzantine message may make the algorithm throw, and then the proof leaves it out. */
function someOutcomes(simulator: Simulator): readonly Outcome[] {
  const plain = simulator.plainRuns();
  const trials = Array.from(sampleOf(simulator, PER_VARIANT), (it) => plain.observe(it));
  return trials.filter((it) => it.kind === 'ran');
}
