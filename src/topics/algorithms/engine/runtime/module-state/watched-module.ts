/*
 * Keeps verdicts sound for algorithms that have state outside their processes' states: in a
 * module's variables, a closure, a WeakMap, a static field or a global.
 *
 * The searches call an algorithm on copies of states, in any order, and reuse its answers. That is
 * sound only if nothing else changes. So `snapshot.ts` lists everything that the algorithm can
 * reach, and `watch.ts` compares it after every step. If something changes, the plan starts again,
 * one execution at a time, with separate module state for each process (`per-process.ts`). What
 * the snapshot cannot see (`inspectable.ts`) is left to the comparison with plain runs.
 */

import type { Algorithm } from '../../../algorithm/algorithm.js';
import { knownStateless } from '../../../algorithm/bundled/bundled.js';
import { COINS, withCoin } from '../../../algorithm/coin.js';
import { AlgorithmFaultError } from '../../../algorithm/fault.js';
import type { RunSetting } from '../../../algorithm/setting.js';
import { type Inspector, threadInspector } from '../inspector.js';
import { moduleCodeOf } from '../language.js';
import { effectsOfUnknown, type SideEffects } from '../side-effects.js';
import { Simulator } from '../simulator/simulator.js';
import type { StateCell } from './cells.js';
import { attemptToLoad, instancesOf, plainProgram } from './instances.js';
import { detectHeldCells, withOwnCells } from './per-process.js';
import { ModuleSnapshot } from './snapshot.js';
import { ModuleWatch } from './watch.js';

/** Owners of cells that changed and could not be restored, so later runs start out dirty. */
const dirty = new WeakSet<object>();

/** A variable that changed, and whether each process can get its own copy of its content. */
export interface ModuleChange {
  readonly variable: string;
  readonly canSwap: boolean;
}

interface ModuleParts {
  /** Whether all processes share one module instance (`watched`), or each loads its own. */
  readonly mode: 'watched' | 'separate';
  /** Loads a new instance of the module, if that is possible. */
  readonly fresh: (() => Algorithm) | undefined;
  readonly snapshot: ModuleSnapshot | undefined;
  readonly effects: SideEffects;
}

/**
 * A JavaScript module whose variables and objects (its cells, see `cells.ts`) are watched. Once a
 * cell has changed, it is swapped if possible: each process's own content is put in for its calls.
 * Only a cell with `access` can be written from outside, and so be swapped or restored.
 *
 * Check `staleVariable` first. Then run work with a `simulator`, and call `takeChange`. If the
 * change can be swapped, repeat with a new simulator; if not, call `abandon`. Finish with `close`.
 */
export class WatchedModule {
  readonly snapshot: ModuleSnapshot | undefined;
  readonly #cells: readonly StateCell[];
  readonly #swapped: StateCell[] = [];
  #watch: ModuleWatch | undefined;
  #changes = 0;

  private constructor(
    readonly given: Simulator,
    readonly parts: ModuleParts,
  ) {
    this.snapshot = parts.snapshot;
    const cells = parts.snapshot?.cells ?? [];
    // Reading a closure after every step is slow, and separate instances rarely share one. So
    // such cells lose their `quick` comparison, and are only checked by the complete one.
    this.#cells =
      parts.mode === 'watched'
        ? cells
        : cells.map((it) => (it.access ? it : { ...it, quick: undefined }));
  }

  /**
   * For separate instances, it watches an extra one that is never called. Anything that changes in
   * that one, such as a global, is shared by all of them and must be swapped.
   * @returns undefined if the mode needs new instances, and there can be none
   */
  static of(
    given: Simulator,
    setting: RunSetting,
    mode: ModuleParts['mode'],
  ): WatchedModule | undefined {
    const fresh = instancesOf(given.algorithm, setting);
    const algorithm = mode === 'watched' ? given.algorithm : fresh && attemptToLoad(fresh);
    if (!algorithm) return undefined;
    if (knownStateless.has(moduleCodeOf(algorithm)!.original))
      return new WatchedModule(given, { mode, fresh: undefined, snapshot: undefined, effects: {} });
    const isWaived = mode === 'watched' && setting.assumeStateless;
    const inspector = isWaived ? undefined : threadInspector();
    const snapshot = inspector && snapshotOf(inspector, algorithm, given);
    // If there is no snapshot, this says why: the user waived it, the module could not be read, or
    // the host has no inspector.
    const unchecked = isWaived ? 'waived' : inspector || mode === 'separate' ? 'module' : 'host';
    const effects: SideEffects = snapshot ? effectsOfUnknown(snapshot.unknown) : { unchecked };
    return new WatchedModule(given, { mode, fresh, snapshot, effects });
  }

  /** A variable that an earlier run has changed, and that could not be restored. */
  staleVariable(): ModuleChange | undefined {
    if (this.parts.mode === 'separate') return undefined;
    const cell = this.#cells.find((it) => !it.access && dirty.has(it.owner));
    if (cell) this.#changes++;
    return cell && { variable: cell.name, canSwap: false };
  }

  /**
   * Returns undefined if separate instances cannot be kept apart.
   * @throws AlgorithmFaultError if the algorithm is not deterministic
   */
  simulator(known: SideEffects): Simulator | undefined {
    const { given } = this;
    const { mode, fresh } = this.parts;
    const [cells, swapped] = [this.#cells, [...this.#swapped]];
    // The first change shows that the module has state. The test need not be repeated after that.
    if (mode === 'watched' && this.#changes === 1) requireRepeatable(given, given.algorithm, cells);
    const plain = fresh && plainProgram(given, fresh, { cells, swapped });
    const perProcess =
      mode === 'watched'
        ? withSwappedCells(given, swapped)
        : { algorithm: plain?.algorithm(), cells: [] };
    if (!perProcess.algorithm) return undefined;
    const watched = [...cells.filter((it) => !swapped.includes(it)), ...perProcess.cells];
    this.#watch = this.snapshot && new ModuleWatch(watched);
    return new Simulator(
      this.#watch?.wrap(perProcess.algorithm, given.model.n) ?? perProcess.algorithm,
      given.model,
      given.recorder,
      { ...this.parts.effects, ...known },
      mode === 'watched' ? plain : undefined,
    );
  }

  /** Compares all data. If some has changed, it is restored, and the simulator becomes useless. */
  takeChange(): ModuleChange | undefined {
    const watch = this.#watch;
    watch?.compareAll();
    if (!watch?.changed) return undefined;
    this.#watch = undefined;
    this.#changes++;
    const changed = restore(watch.cells, watch.changed);
    const unswappable = changed.find((it) => !it.access);
    if (!unswappable) this.#swapped.push(...changed);
    return { variable: (unswappable ?? watch.changed).name, canSwap: !unswappable };
  }

  /**
   * Closes the module because its changes could not be swapped.
   * @throws AlgorithmFaultError if the algorithm is not deterministic
   */
  abandon(): void {
    const { mode, fresh } = this.parts;
    this.close();
    if (mode === 'separate' || this.#changes === 0) return;
    try {
      // The original's variables cannot be reset, so prefer a fresh instance.
      const algorithm = (fresh && attemptToLoad(fresh)) ?? this.given.algorithm;
      requireRepeatable(this.given, algorithm, this.#cells);
    } finally {
      this.close();
    }
  }

  close(): void {
    this.#watch = undefined;
    this.snapshot?.dispose();
  }
}

/**
 * Rejects an algorithm that decides differently when a failure-free execution is repeated in the
 * same module instance, because that would confuse its author in any ordinary test.
 * @throws AlgorithmFaultError
 */
function requireRepeatable(
  { model, recorder }: Simulator,
  algorithm: Algorithm,
  cells: readonly StateCell[],
): void {
  const algorithmWithCoin = withCoin(algorithm, () => COINS[0]);
  const simulator = new Simulator(algorithmWithCoin, model, recorder, { isShared: true });
  const trial = simulator.run({ inputs: new Array(model.n).fill(0), crashes: [] });
  restore(cells);
  if (trial.kind === 'faulty' && trial.fault.code === 'algorithm.not-deterministic')
    throw new AlgorithmFaultError(trial.fault);
}

/** The algorithm with these cells swapped, and any further cells that must then be watched. */
function withSwappedCells(
  { algorithm, recorder }: Simulator,
  swapped: readonly StateCell[],
): { readonly algorithm: Algorithm; readonly cells: readonly StateCell[] } {
  if (swapped.length === 0) return { algorithm, cells: [] };
  const accesses = swapped.map((cell) => cell.access!);
  // A state that holds a swapped object looks wrong to custom checks and in traces, so that case
  // should fall back to separate instances. If there are no checks and the module cannot be loaded
  // again, an inexact trace is accepted instead.
  if (algorithm.checks === undefined && moduleCodeOf(algorithm)!.instantiate === undefined)
    return { algorithm: withOwnCells(algorithm, accesses, recorder), cells: [] };
  const held = detectHeldCells(algorithm, swapped);
  return { algorithm: withOwnCells(held.algorithm, accesses, recorder), cells: [held.cell] };
}

/** Restores the initial content where possible. Returns the cells that had changed. */
function restore(cells: readonly StateCell[], first?: StateCell): readonly StateCell[] {
  const changed = cells.filter((cell) => cell === first || cell.hasChanged());
  for (const { access, owner } of changed) {
    if (access) access.write(access.initial);
    else dirty.add(owner);
  }
  return changed;
}

function snapshotOf(
  inspector: Inspector,
  algorithm: Algorithm,
  { recorder }: Simulator,
): ModuleSnapshot | undefined {
  const { original, replaced } = moduleCodeOf(algorithm)!;
  const snapshot = new ModuleSnapshot();
  try {
    // Report progress, or this time would count against the algorithm's time limit.
    snapshot.take(inspector, original, () => recorder.noteStep(), replaced);
    return snapshot;
  } catch {
    snapshot.dispose();
    return undefined;
  }
}
