import type { Execution } from '../../kernel/model/execution.js';
import type { Work } from '../../work.js';
import type { Assumption } from '../algorithm/assumption.js';
import { describe } from '../algorithm/describe.js';
import { Misbehaviour } from '../algorithm/misbehaviour.js';
import type { Outcome } from '../algorithm/outcome.js';
import { counterexample, type Problem } from '../algorithm/property.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import type { StepTables } from '../search/tables/step-tables.js';
import { executionsToCompare } from './sample.js';
import {
  differenceBetween,
  discarding,
  type Transcript,
  transcriptByTables,
  transcriptOf,
} from './transcript.js';
import { assumptionsFromVariants } from './variants.js';

/** The plain runs that gave the same messages and decisions as a search. */
export interface PlainRuns {
  readonly executions: number;
  /** Whether every execution is indistinguishable from one of them. Otherwise they are a sample. */
  readonly isAll: boolean;
}

/** What the cross-check adds to a proof. */
export interface CrossChecked {
  readonly plainRuns: PlainRuns | undefined;
  readonly assumptions: readonly Assumption[];
}

/** A program that is very slow to load or run gets a smaller sample, which ends after this time. */
const MOST_MS = 10_000;

/** The number of executions that each variant of a program runs. */
const PER_VARIANT = 24;

const FUNCTION_AS_STATE: Assumption = {
  kind: 'opaque',
  subject: 'the state',
  detail: 'a function',
};

/** Compares a search that has found no counterexample with plain runs. */
export class CrossCheck {
  readonly #checked = new WeakSet<StepTables>();
  #assumptions: readonly Assumption[] = [];
  #plainRuns: PlainRuns | undefined;
  #outcomes: Outcome[] = [];

  constructor(
    readonly simulator: Simulator,
    readonly problem: Problem,
  ) {}

  /**
   * Checks the tables of a merged search. Returns an execution that violates a property although
   * the tables agree with it, because the search did not include it.
   * @throws NoAnswer if a plain run differs
   */
  *ofTables(tables: StepTables): Work<Execution | undefined> {
    if (this.#checked.has(tables)) return undefined;
    this.#checked.add(tables);
    if (tables.values.hasFunctionAsState) this.#assumptions = [FUNCTION_AS_STATE];
    yield* this.#compare(tables.meter.spent, (plain) => this.#predicted(tables, plain));
    // Invariants would have to run each execution again.
    const properties = this.problem.properties.filter((it) => typeof it === 'string');
    return this.#outcomes.find((it) => counterexample(it, { ...this.problem, properties }))
      ?.execution;
  }

  /**
   * Checks a search that has run the executions one by one.
   * @throws NoAnswer if a plain run differs
   */
  *ofRuns(): Work<void> {
    const { simulator } = this;
    if (!simulator.plain) return;
    const isPlain = simulator.plainRuns() === simulator;
    yield* this.#compare(0, (plain) =>
      isPlain ? plain : transcriptOf(simulator, plain.execution),
    );
    if (isPlain) this.#plainRuns = undefined;
  }

  *result(): Work<CrossChecked> {
    const stride = Math.ceil(this.#outcomes.length / PER_VARIANT);
    const some = this.#outcomes.filter((_, i) => i % stride === 0);
    const varying = yield* assumptionsFromVariants(this.simulator, some);
    return { plainRuns: this.#plainRuns, assumptions: [...this.#assumptions, ...varying] };
  }

  *#compare(work: number, searched: (plain: Transcript) => Transcript): Work<void> {
    const { simulator } = this;
    const assumptions = [...this.#assumptions, ...(simulator.effects.unknown ?? [])];
    const isInDoubt = assumptions.some(({ kind }) => kind === 'opaque' || kind === 'library');
    const { executions, isAll } = executionsToCompare(simulator, { work, isInDoubt });
    const plainRuns = simulator.plainRuns();
    const deadline = performance.now() + MOST_MS;
    let isCut = false;
    this.#outcomes = [];
    for (const execution of executions) {
      isCut = performance.now() > deadline;
      if (isCut) break;
      const plain = transcriptOf(plainRuns, execution);
      // A Byzantine message may make the algorithm throw, and then the proof leaves it out.
      const other =
        plain.trial.kind === 'ran' ? searched(plain) : transcriptOf(simulator, execution);
      const difference = differenceBetween(simulator, plain, other);
      if (difference) throw discarding(difference);
      if (plain.trial.kind === 'ran') this.#outcomes.push(plain.trial);
      yield 0;
    }
    this.#plainRuns = { executions: this.#outcomes.length, isAll: isAll && !isCut };
  }

  #predicted(tables: StepTables, plain: Transcript): Transcript {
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
}
