import type { Execution, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { withRound } from '../../model/failures/fate.js';
import { deadlineWith, requiredValue } from '../../model/problem/problem.js';
import { IntList } from '../../support/collections/int-list.js';
import { Rows } from '../../support/collections/rows.js';
import { LimitReached, type Work } from '../../support/work.js';
import { type FailureState, type RoundStep, RoundSteps } from './round-steps.js';

/** No view: a missing message, or a process whose view no longer matters. */
export const NO_VIEW = -1;

/** The table has 2^n input vectors, and a cache of n·2^n views. */
const MAX_PROCESSES = 12;

/** This many steps are listed despite a small limit, so that the size can be estimated. */
const FEW_STEPS = 5000;

/** The limit was reached. `estimate` is the number of executions if later rounds grow as fast. */
export class TooManyExecutions extends LimitReached {
  constructor(readonly estimate: number) {
    super();
  }
}

/** The executions after one round. Each is reached from its parent by the step with that index. */
interface TableLevel {
  /** The view of each process, the failure state, and what validity needs of the inputs. */
  readonly rows: Rows;
  readonly parents: IntList;
  readonly steps: IntList;
}

/**
 * Validity needs two bits about the inputs. The lowest is p0's input, and this one is set if the
 * inputs are not all equal.
 */
const MIXED = 2;

/**
 * Every execution of the full-information protocol, with binary inputs. Executions are merged if
 * neither the problem nor any view can tell them apart. Executions and views are identified by
 * their row numbers, and a step is one choice of the adversary for a round (`round-steps.ts`).
 */
export class ExecutionTable {
  /**
   * A row has the view that was received from each process, and then the receiver. View 2p+v is
   * that of process p with input v, before the first round.
   */
  readonly views: Rows;
  readonly #levels: TableLevel[] = [];
  readonly #steps: RoundSteps;
  readonly #roundOfView = new IntList();
  readonly #forced = new Map<number, Value | undefined>();
  /** The number of executions so far, before merging. */
  #count = 0;

  /**
   * @param isLastRoundQuiet whether to leave out all failures in the last round
   * @throws LimitReached if n is too large
   */
  constructor(
    readonly model: Model,
    isLastRoundQuiet: boolean,
    readonly limit: number,
  ) {
    const { n } = model;
    if (n > MAX_PROCESSES) throw new LimitReached();
    // Each step is taken with all inputs of the correct processes.
    const inputs = 2 ** Math.max(0, n - model.f);
    this.#steps = new RoundSteps(model, isLastRoundQuiet, Math.max(FEW_STEPS, limit / inputs));
    this.views = new Rows(n + 1);
    for (let view = 0; view < 2 * n; view++)
      this.#numberOfView(new Int32Array(n + 1).fill(NO_VIEW).with(n, view), 0);
    const { rows } = this.#addLevel();
    for (let inputs = 0; inputs < 2 ** n; inputs++) {
      const views = Array.from({ length: n }, (_, p) => 2 * p + ((inputs >> p) & 1));
      const isMixed = inputs !== 0 && inputs !== 2 ** n - 1;
      rows.intern(Int32Array.of(...views, 0, (inputs & 1) | (isMixed ? MIXED : 0)));
    }
  }

  /**
   * Adds all rounds, and yields the number of executions so far.
   * @throws LimitReached after `limit` executions
   */
  *fill(): Work<void> {
    const known = new Int32Array(this.model.n << this.model.n);
    for (let round = 1; round <= this.model.rounds; round++) {
      const before = this.#levels[round - 1]!.rows;
      const stepsOf = (row: number) => this.#steps.from(before.cell(row, this.model.n), round);
      let planned = this.#count;
      for (let row = 0; row < before.size; row++) planned += stepsOf(row).length;
      if (planned > this.limit) {
        const growth = (planned - this.#count) / before.size;
        throw new TooManyExecutions(planned * growth ** (this.model.rounds - round));
      }
      const level = this.#addLevel();
      for (let row = 0; row < before.size; row++) {
        this.#extend(level, before.row(row), row, stepsOf(row), known.fill(NO_VIEW));
        if (row % 16 === 0) yield this.#count;
      }
    }
  }

  /** The number of merged executions after the last round. */
  get size(): number {
    return this.#last.size;
  }

  get count(): number {
    return this.#count;
  }

  /** The view with which a process must have decided, or `NO_VIEW` if it is faulty. */
  dueView(execution: number, process: number): number {
    const { statuses, faulty } = this.#failuresIn(execution);
    if (statuses[process] !== 'correct') return NO_VIEW;
    const round = deadlineWith(this.model.problem?.deadline, faulty, this.model.rounds);
    let view = this.#last.cell(execution, process);
    while (this.#roundOfView.at(view) > round) view = this.earlierView(view, process);
    return view;
  }

  /** The last view of a process, or `NO_VIEW` if it need not agree with the others. */
  boundView(execution: number, process: number): number {
    return this.#last.cell(execution, process);
  }

  /** The view of the same process one round earlier, or `NO_VIEW`. */
  earlierView(view: number, process: number): number {
    return this.views.cell(view, process);
  }

  /** The decision that validity requires in an execution, if any. */
  forcedValue(execution: number): Value | undefined {
    const { n, problem } = this.model;
    const inputs = this.#last.cell(execution, n + 1);
    const key = 4 * this.#last.cell(execution, n) + inputs;
    if (!this.#forced.has(key)) {
      const { statuses, hasFailure } = this.#failuresIn(execution);
      const broadcast = statuses[0] === 'correct' ? inputs & 1 : undefined;
      const facts = { inputs: inputs & MIXED ? [0, 1] : [inputs], hasFailure, broadcast };
      this.#forced.set(key, requiredValue(problem?.validity ?? 'weak', facts));
    }
    return this.#forced.get(key);
  }

  /** The first execution that was merged into this one. */
  executionOf(row: number, round = this.model.rounds): Execution {
    const { n } = this.model;
    if (round === 0)
      return { inputs: Array.from({ length: n }, (_, p) => (row >> p) & 1), crashes: [] };
    const { parents, steps } = this.#levels[round]!;
    const failures = this.#levels[round - 1]!.rows.cell(parents.at(row), n);
    const { events } = this.#steps.from(failures, round)[steps.at(row)]!;
    return withRound(this.model, this.executionOf(parents.at(row), round - 1), events);
  }

  get #last(): Rows {
    return this.#levels.at(-1)!.rows;
  }

  #failuresIn(execution: number): FailureState {
    return this.#steps.states[this.#last.cell(execution, this.model.n)]!;
  }

  #addLevel(): TableLevel {
    const rows = new Rows(this.model.n + 2);
    this.#levels.push({ rows, parents: new IntList(), steps: new IntList() });
    return this.#levels.at(-1)!;
  }

  /** @param known caches the view for each process and set of senders */
  #extend(
    { rows, parents, steps }: TableLevel,
    before: Int32Array,
    parent: number,
    choices: readonly RoundStep[],
    known: Int32Array,
  ): void {
    const { n, problem } = this.model;
    // A process that crashes has only decided if there is a deadline.
    const keepsViews = problem?.uniform === true && problem.deadline !== undefined;
    const row = before.slice();
    for (const [index, { next, heard }] of choices.entries()) {
      for (let p = 0; p < n; p++) {
        const place = (p << n) + heard[p]!;
        if (heard[p] !== 0 && known[place] === NO_VIEW)
          known[place] = this.#receive(before, p, heard[p]!);
        row[p] = heard[p] === 0 && keepsViews ? before[p]! : known[place]!;
      }
      row[n] = next;
      if (rows.intern(row) < parents.size) continue;
      parents.push(parent);
      steps.push(index);
    }
    this.#count += choices.length;
  }

  #receive(before: Int32Array, process: number, senders: number): number {
    const { n } = this.model;
    const view = new Int32Array(n + 1);
    for (let q = 0; q < n; q++) view[q] = (senders >> q) & 1 ? before[q]! : NO_VIEW;
    view[n] = process;
    return this.#numberOfView(view, this.#levels.length - 1);
  }

  #numberOfView(view: Int32Array, round: number): number {
    const number = this.views.intern(view);
    if (number === this.#roundOfView.size) this.#roundOfView.push(round);
    return number;
  }
}
