/*
 * Keeps verdicts sound for algorithms that have state outside their processes' states: in a
 * module's variables, a closure, a WeakMap, a static field or a global.
 *
 * The searches call an algorithm on copies of states, in any order, and reuse its answers. That is
 * sound only if nothing else changes. So `snapshot.ts` lists everything that the algorithm can
 * reach, and `watch.ts` compares it after every step. If something changes, the work is done again
 * one execution at a time, with separate module state for each process (`per-process.ts`).
 */

import type { Work } from '../../work.js';
import type { Algorithm } from '../algorithm/algorithm.js';
import { COINS, withCoin } from '../algorithm/coin.js';
import type { Unjudged } from '../algorithm/fault.js';
import { guarded, originOf } from '../algorithm/guarded.js';
import { modelOf, type Setting } from '../algorithm/judged-model.js';
import type { SideEffects } from '../algorithm/side-effects.js';
import { bundled } from '../bundled/bundled.js';
import { Simulator } from '../simulator/simulator.js';
import type { StateCell } from './cells.js';
import { type Inspector, threadInspector } from './inspector.js';
import { noticingHeld, withOwnCells, withOwnInstances } from './per-process.js';
import { ModuleSnapshot } from './snapshot.js';
import { ModuleWatch } from './watch.js';

/** Each cell that turns out to change restarts the work. */
const MOST_RESTARTS = 50;

/** Owners of cells that changed and could not be restored, so later runs start out dirty. */
const dirty = new WeakSet<object>();

type Job<T> = (simulator: Simulator) => Work<T>;

/** The job's result, or the cell whose change invalidated it. */
type Attempt<T> = { readonly result: T } | { readonly changed: StateCell };

/** Runs `job` with a simulator whose `effects` describe how far its results can be trusted. */
export function* withModuleState<T>(
  given: Simulator,
  setting: Setting & { readonly assumeStateless?: boolean | undefined },
  job: Job<T>,
): Work<T | Unjudged> {
  const { algorithm } = given;
  const { original, instantiate, prepare } = originOf(algorithm);
  if (prepare) return yield* job(using(given, algorithm, prepare(setting)));
  if ([...bundled.values()].includes(original)) return yield* job(using(given, algorithm, {}));
  if (setting.assumeStateless) return yield* job(using(given, algorithm, { unchecked: 'waived' }));
  const inspector = threadInspector();
  const snapshot = inspector && snapshotOf(inspector, algorithm, given);
  if (!snapshot) {
    const unchecked = inspector ? 'module' : 'host';
    return yield* job(using(given, algorithm, { unchecked }));
  }
  let attempt = yield* inOneInstance(given, snapshot, job);
  const fresh = (): Algorithm => {
    const instance = guarded(instantiate!());
    // `rounds` and `supportsSize` have been called on the original, and may store n and f.
    modelOf(instance, setting);
    return instance;
  };
  // The original's variables cannot be reset, so prefer a fresh instance to test repeatability.
  const flaky =
    'changed' in attempt && flakiness(given, instantiate ? fresh : () => algorithm, snapshot.cells);
  snapshot.dispose();
  if (flaky) return flaky;
  if ('changed' in attempt && instantiate)
    attempt = (yield* inOwnInstances(given, inspector, fresh, attempt.changed, job)) ?? attempt;
  if ('result' in attempt) return attempt.result;
  return yield* job(using(given, algorithm, { changes: attempt.changed.name, isShared: true }));
}

/** Swaps the content of changing cells between processes, as long as they can be written. */
function* inOneInstance<T>(
  given: Simulator,
  snapshot: ModuleSnapshot,
  job: Job<T>,
): Work<Attempt<T | Unjudged>> {
  const swapped: StateCell[] = [];
  let changes: string | undefined;
  try {
    const stale = snapshot.cells.find((cell) => !cell.access && dirty.has(cell.owner));
    if (stale) return { changed: stale };
    for (;;) {
      const { algorithm, cells } = swapping(given, swapped);
      const simulator = using(given, algorithm, effectsOf(snapshot, changes));
      const watched = [...snapshot.cells.filter((cell) => !swapped.includes(cell)), ...cells];
      const attempt = yield* attempted(simulator, watched, job);
      if ('result' in attempt) return attempt;
      changes ??= attempt.changed.name;
      const changed = restore(watched, attempt.changed);
      const stuck = changed.find((cell) => !cell.access);
      const flaky =
        !stuck && swapped.length === 0 && flakiness(given, () => given.algorithm, watched);
      if (flaky) return { result: flaky };
      if (stuck || swapped.length > MOST_RESTARTS) return { changed: stuck ?? attempt.changed };
      swapped.push(...changed);
    }
  } finally {
    snapshot.dispose();
  }
}

/**
 * Reports a fault if the algorithm decides differently when a failure-free execution is repeated in
 * the same module instance, because that would confuse its author in any ordinary test.
 */
function flakiness(
  given: Simulator,
  load: () => Algorithm,
  cells: readonly StateCell[],
): Unjudged | undefined {
  let algorithm = given.algorithm;
  try {
    algorithm = load();
  } catch {
    // The module cannot be instantiated, so fall back to the original.
  }
  const simulator = using(
    given,
    withCoin(algorithm, () => COINS[0]),
    { isShared: true },
  );
  const trial = simulator.run({ inputs: new Array(given.model.n).fill(0), crashes: [] });
  restore(cells);
  const isFlaky = trial.kind === 'faulty' && trial.fault.code === 'algorithm.not-deterministic';
  return isFlaky ? trial : undefined;
}

/** The algorithm with these cells swapped, and any further cells that must then be watched. */
function swapping(
  { algorithm, recorder }: Simulator,
  swapped: readonly StateCell[],
): { readonly algorithm: Algorithm; readonly cells: readonly StateCell[] } {
  if (swapped.length === 0) return { algorithm, cells: [] };
  const accesses = swapped.map((cell) => cell.access!);
  // Without checks only traces are affected, and without a module there is no alternative.
  if (algorithm.checks === undefined && originOf(algorithm).instantiate === undefined)
    return { algorithm: withOwnCells(algorithm, accesses, recorder), cells: [] };
  const held = noticingHeld(algorithm, swapped);
  return { algorithm: withOwnCells(held.algorithm, accesses, recorder), cells: [held.cell] };
}

/**
 * Watches an extra instance that is never called. Anything that changes in it, such as a global, is
 * shared by all instances. Returns undefined if the module cannot be instantiated.
 */
function* inOwnInstances<T>(
  given: Simulator,
  inspector: Inspector,
  fresh: () => Algorithm,
  changed: StateCell,
  job: Job<T>,
): Work<Attempt<T> | undefined> {
  let snapshot: ModuleSnapshot | undefined;
  try {
    snapshot = snapshotOf(inspector, fresh(), given);
  } catch {
    // The module may use top-level await, for example.
  }
  if (!snapshot) return undefined;
  try {
    const algorithm = withOwnInstances(given.algorithm, fresh, given.recorder);
    const simulator = using(given, algorithm, effectsOf(snapshot, changed.name));
    // Reading a closure after every step is slow, and closure variables are rarely shared.
    const cells = snapshot.cells.map((it) => (it.access ? it : { ...it, quick: undefined }));
    const attempt = yield* attempted(simulator, cells, job);
    if ('changed' in attempt) restore(cells, attempt.changed);
    return attempt;
  } finally {
    snapshot.dispose();
  }
}

function* attempted<T>(
  given: Simulator,
  cells: readonly StateCell[],
  job: Job<T>,
): Work<Attempt<T>> {
  const watch = new ModuleWatch(cells);
  try {
    const result = yield* job(given.of(watch.around(given.algorithm, given.model.n)));
    watch.compareAll();
    return watch.changed ? { changed: watch.changed } : { result };
  } catch (error) {
    watch.compareAll();
    if (watch.changed) return { changed: watch.changed };
    throw error;
  }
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
  const { original, replaced } = originOf(algorithm);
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

function effectsOf({ unrepeatable }: ModuleSnapshot, changes: string | undefined): SideEffects {
  return { ...(changes && { changes }), ...(unrepeatable && { unrepeatable }) };
}

function using(given: Simulator, algorithm: Algorithm, effects: SideEffects): Simulator {
  return new Simulator(algorithm, given.model, given.recorder, effects);
}
