import type { Algorithm } from '../../../algorithm/algorithm.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import type { StateCell } from './cells.js';

/** Number of values to compare after every step. Larger tables are compared less often. */
const BUDGET = 1000;

/**
 * Watches cells while an algorithm runs, and remembers the first one that changes. A cell is a
 * variable or an object's content outside the processes' states (`cells.ts`).
 */
export class ModuleWatch {
  changed: StateCell | undefined;
  readonly #everyStep: StateCell[] = [];
  readonly #large: StateCell[] = [];
  /** The number of steps between comparisons of the large cells. */
  readonly #stride: number;
  #steps = 0;
  #hasStarted = false;
  /** A complete comparison is slow, so it runs at growing intervals, and at the end. */
  #nextComplete = 256;

  constructor(readonly cells: readonly StateCell[]) {
    let [spent, deferred] = [0, 0];
    for (const cell of cells) {
      const cost = cell.quick?.cost;
      if (cost === undefined) continue;
      // Variables are always compared, regardless of the budget.
      const fits = !cell.access || spent + cost <= BUDGET;
      (fits ? this.#everyStep : this.#large).push(cell);
      if (fits) spent += cost;
      else deferred += cost;
    }
    this.#stride = Math.ceil((10 * deferred) / BUDGET) || 1;
  }

  /**
   * Wraps the algorithm to compare the cells after each step. Once a cell has changed, every step
   * throws. That ends any search quickly, and the caller discards its result.
   */
  wrap(algorithm: Algorithm, n: number): Algorithm {
    const checked = <T>(result: T): T => {
      this.#afterStep();
      return result;
    };
    return {
      ...algorithm,
      init: (p, size, f, input, coin) => {
        this.#hasStarted = true;
        return checked(algorithm.init(p, size, f, input, coin));
      },
      // Sending to all receivers is one step, and the last receiver is either n−2 or n−1.
      send: (state, round, to) =>
        to < n - 2 ? algorithm.send(state, round, to) : checked(algorithm.send(state, round, to)),
      receive: (state, round, inbox) => checked(algorithm.receive(state, round, inbox)),
      decide: (state) => checked(algorithm.decide(state)),
    };
  }

  /** Compares all cells completely. */
  compareAll(): void {
    // A variable that `init` sets to a constant has no value to compare before the first step.
    if (!this.#hasStarted) return;
    this.changed ??= this.cells.find((cell) => cell.hasChanged());
  }

  #afterStep(): void {
    this.#compareQuickly(this.#everyStep);
    if (++this.#steps % this.#stride === 0) this.#compareQuickly(this.#large);
    if (this.#steps === this.#nextComplete) {
      this.#nextComplete *= 16;
      this.compareAll();
    }
    if (this.changed) throw new Misbehaviour(`it changes ${this.changed.name}`);
  }

  #compareQuickly(cells: readonly StateCell[]): void {
    for (const cell of cells) if (cell.quick!.hasChanged()) this.changed ??= cell;
  }
}
