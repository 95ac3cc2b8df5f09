import type { Crash, Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { type Forgery, isByzantine } from '../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { OMISSION_KINDS, withFailures } from '../../../../model/failures/omissions.js';
import type { Work } from '../../../../support/work.js';
import type { Call } from '../../algorithm/fault.js';
import type { SearchProgress } from '../../algorithm/limits.js';
import type { PlanProgress } from '../../algorithm/plan-progress.js';

const FUNCTIONS = ['init', 'send', 'receive', 'decide'] as const;
/** Maximum number of cells for omissions (64 MiB). */
const MAX_OMISSION_CELLS = 1 << 24;
/** The number of cells for the text of forged messages (1 MiB). */
const FORGED_TEXT_CELLS = 1 << 18;
/** Takes the place of an omission's kind. */
const FORGERY = -1;
/**
 * The indexes of the cells. `RUNS`, `STATES` and `STEPS` count progress, and `FUNCTION`, `PROCESS`
 * and `ROUND` describe the current call. `VERSION` is a seqlock for the execution, which takes up
 * the cells from `EXECUTION` on. That cell is 0 if no execution is recorded.
 */
const [RUNS, STATES, STEPS, FOUND, VERSION, FUNCTION, PROCESS, ROUND] = [0, 1, 2, 3, 4, 5, 6, 7];
const [SEARCHED_ROUND, ROUNDS, SHARE, TRIED, EXECUTION] = [8, 9, 10, 11, 12];
/** The value of the cell `SHARE` that stands for 1. */
const WHOLE_SHARE = 2 ** 30;

/**
 * The current call and execution. The execution is undefined in a merged search, and if its forged
 * messages are too long to record.
 */
export interface CurrentCall {
  readonly execution: Execution | undefined;
  readonly call: Call;
}

/**
 * Records the simulator's current step in shared memory. If an algorithm loops forever, this is the
 * only way for another thread to learn which execution and call it is stuck in.
 */
export class Recorder {
  /**
   * Identifies the caller while several copies of a process run together, as in the proof for
   * n ≤ 3f (`../adversary/byzantine/hexagon.ts`).
   */
  double: number | undefined;

  /** Not in the shared memory, so a thread must pass on what `notePlan` receives. */
  plan: PlanProgress | undefined;

  constructor(readonly cells: Int32Array) {}

  /** Allocates shared memory for any execution of the model, with a cap on omissions. */
  static sized(model: Model): Recorder {
    const { n, rounds } = model;
    const { blamesProcesses, mostFailing, omits } = failuresOf(model);
    // See `#write`: 3 list lengths, n inputs, up to n + 3 cells per crash and n + 4 per omission.
    const omissions = omits.length * (blamesProcesses ? mostFailing(model) : n) * rounds * (n + 4);
    const texts = isByzantine(model) ? FORGED_TEXT_CELLS : 0;
    const cells = EXECUTION + 3 + n + n * (n + 3) + Math.min(omissions, MAX_OMISSION_CELLS) + texts;
    // A web page has no shared memory.
    const Memory = typeof SharedArrayBuffer === 'undefined' ? ArrayBuffer : SharedArrayBuffer;
    return new Recorder(new Int32Array(new Memory(4 * cells)));
  }

  /** The number of executions and states started. */
  get runs(): number {
    return this.cells[RUNS]! + this.cells[STATES]!;
  }

  /** Changes with every new execution, state or transition. */
  get activity(): number {
    return this.runs + this.cells[STEPS]!;
  }

  /** The progress of the search. */
  get begun(): SearchProgress {
    const { cells } = this;
    const isState = cells[EXECUTION] === 0 && cells[STATES]! > 0;
    return {
      executions: cells[RUNS]!,
      states: cells[STATES]!,
      unit: isState ? 'states' : 'executions',
      isFound: cells[FOUND] === 1,
      steps: this.runs + (cells[STEPS]! >>> 0),
      tried: cells[TRIED]! >>> 0,
      share: cells[SHARE]! / WHOLE_SHARE,
      ...(this.plan && { plan: this.plan }),
      ...(isState &&
        cells[ROUNDS]! > 0 && { round: { now: cells[SEARCHED_ROUND]!, of: cells[ROUNDS]! } }),
    };
  }

  begin(execution: Execution): void {
    this.update(execution);
    this.cells[RUNS] = this.cells[RUNS]! + 1;
  }

  /** Replaces the current execution when more of its forged messages are known, or forgets it. */
  update(execution: Execution | undefined): void {
    Atomics.add(this.cells, VERSION, 1);
    if (execution) this.#write(execution);
    else this.cells[EXECUTION] = 0;
    Atomics.add(this.cells, VERSION, 1);
  }

  /** Writes the inputs, crashes, omissions and forged texts. Each list begins with its length. */
  #write({ inputs, crashes, omissions = [] }: Execution): void {
    const { cells } = this;
    let i = EXECUTION;
    cells[i++] = inputs.length;
    for (const input of inputs) cells[i++] = input;
    cells[i++] = crashes.length;
    for (const { process, round, reaches } of crashes) {
      cells[i++] = process;
      cells[i++] = round;
      cells[i++] = reaches.length;
      for (const q of reaches) cells[i++] = q;
    }
    cells[i++] = omissions.length;
    const forgeries: readonly Forgery[] = omissions;
    for (const { process, round, kind, peers, forged } of forgeries) {
      cells[i++] = process;
      cells[i++] = round;
      cells[i++] = forged ? FORGERY : OMISSION_KINDS.indexOf(kind);
      cells[i++] = peers.length;
      for (const q of peers) cells[i++] = q;
    }
    if (i > cells.length) throw new RangeError('the execution has too many omissions to record');
    if (forgeries.some(({ forged }) => forged) && !this.#writeForged(forgeries, i))
      cells[EXECUTION] = 0;
  }

  /** Writes the length (−1 for none) and text of each forged message. False if they do not fit. */
  #writeForged(forgeries: readonly Forgery[], start: number): boolean {
    const { cells } = this;
    let i = start;
    const texts = forgeries.flatMap(({ peers, forged }) =>
      forged ? peers.map((to) => forged[to]) : [],
    );
    for (const text of texts) {
      const length = text?.length ?? 0;
      if (i + length >= cells.length) return false;
      cells[i++] = text === undefined ? -1 : length;
      for (let k = 0; k < length; k++) cells[i++] = text!.charCodeAt(k);
    }
    return true;
  }

  /** Starts a new merged state. */
  beginState(): void {
    Atomics.add(this.cells, VERSION, 1);
    this.cells[EXECUTION] = 0;
    this.cells[STATES] = this.cells[STATES]! + 1;
    Atomics.add(this.cells, VERSION, 1);
  }

  /** Records the round that the exhaustive search is in, and the share of it that is done. */
  noteRound(round: number, rounds: number, share = 0): void {
    this.cells[SEARCHED_ROUND] = round;
    this.cells[ROUNDS] = rounds;
    this.cells[SHARE] = share * WHOLE_SHARE;
  }

  /** Records how many executions a stage has tried one by one. */
  noteTried(executions: number): void {
    this.cells[TRIED] = executions;
  }

  /** Records that a stage starts. */
  notePlan(plan: PlanProgress): void {
    this.plan = plan;
  }

  /** Records a transition. A single state can have millions. */
  noteStep(): void {
    this.cells[STEPS] = (this.cells[STEPS]! + 1) | 0;
  }

  /** Records each step of work that never calls the algorithm, so that it does not time out. */
  *notingSteps<T>(work: Work<T>): Work<T> {
    for (let step = work.next(); ; step = work.next()) {
      this.noteStep();
      if (step.done) return step.value;
      yield step.value;
    }
  }

  /** Records that an execution violates a property. */
  noteFound(): void {
    this.cells[FOUND] = 1;
  }

  /** Call this just before each call of the algorithm. */
  enter(called: Call['function'], process: number, round: number): void {
    const { cells } = this;
    cells[FUNCTION] = FUNCTIONS.indexOf(called);
    cells[PROCESS] = process;
    cells[ROUND] = round;
  }

  /** The process whose function was called last. */
  get process(): number {
    return this.cells[PROCESS]!;
  }

  /** The function that was called last; undefined before the first execution. */
  get call(): Call | undefined {
    const { cells } = this;
    if (this.runs === 0) return undefined;
    return {
      function: FUNCTIONS[cells[FUNCTION]!]!,
      process: cells[PROCESS]!,
      round: cells[ROUND]!,
    };
  }

  /**
   * Reads the current step while the other thread keeps running. Returns undefined before the first
   * execution, and while a new one is being written (`VERSION` is then odd, or changes).
   */
  get current(): CurrentCall | undefined {
    const version = Atomics.load(this.cells, VERSION);
    if (version % 2 !== 0) return undefined;
    const { execution, call } = this;
    const isConsistent = Atomics.load(this.cells, VERSION) === version;
    return isConsistent && call ? { execution, call } : undefined;
  }

  /** The most recently started execution. Undefined before the first. See `CurrentCall`. */
  get execution(): Execution | undefined {
    if (this.cells[EXECUTION] === 0) return undefined;
    let i = EXECUTION;
    const next = () => this.cells[i++]!;
    const inputs = Array.from({ length: next() }, next);
    const crashes = Array.from({ length: next() }, (): Crash => {
      const [process, round] = [next(), next()];
      return { process, round, reaches: Array.from({ length: next() }, next) };
    });
    const omissions = Array.from({ length: next() }, () => {
      const [process, round, kind] = [next(), next(), OMISSION_KINDS[next()]];
      const peers = Array.from({ length: next() }, next);
      const forged: Record<number, string> = {};
      return { process, round, peers, ...(kind ? { kind } : { kind: 'send' as const, forged }) };
    });
    for (const it of omissions)
      if ('forged' in it)
        for (const to of it.peers) {
          const length = next();
          const units = Array.from({ length }, () => String.fromCharCode(next()));
          if (length >= 0) it.forged[to] = units.join('');
        }
    return withFailures(inputs, crashes, omissions);
  }
}
