/*
 * Keeps verdicts sound for algorithms that have state outside their processes' states: in a
 * module's variables, a closure, a WeakMap, a static field or a global.
 *
 * The searches call an algorithm on copies of states, in any order, and reuse its answers. That is
 * sound only if nothing else changes. So `snapshot.ts` lists everything that the algorithm can
 * reach, and `watch.ts` compares it after every step. If something changes, the work is done again
 * one execution at a time, with separate module state for each process (`per-process.ts`). What
 * the snapshot cannot see (`understood.ts`) is left to the comparison with plain runs.
 */

import type { Work } from '../../../work.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { COINS, withCoin } from '../../algorithm/coin.js';
import type { Unjudged } from '../../algorithm/fault.js';
import type { Setting } from '../../algorithm/judged-model.js';
import { bundled } from '../../bundled/bundled.js';
import { type Inspector, threadInspector } from '../inspector.js';
import { moduleCodeOf } from '../language.js';
import type { PlainProgram } from '../plain-program.js';
import type { SideEffects } from '../side-effects.js';
import { Simulator } from '../simulator/simulator.js';
import type { StateCell } from './cells.js';
import { attemptToLoad, instancesOf, plainProgram } from './instances.js';
import { noticingHeld, withOwnCells } from './per-process.js';
import { ModuleSnapshot } from './snapshot.js';
import { ModuleWatch } from './watch.js';

/** Each cell that turns out to change restarts the work. */
const MOST_RESTARTS = 50;

/** Owners of cells that changed and could not be restored, so later runs start out dirty. */
const dirty = new WeakSet<object>();

export type SimulatorJob<T> = (simulator: Simulator) => Work<T>;

export type WatchSetting = Setting & { readonly assumeStateless?: boolean | undefined };

/** The job's result, or the cell whose change invalidated it. */
type Attempt<T> = { readonly result: T } | { readonly changed: StateCell };

/**
 * Runs `job` in one instance of the module if that is sound, with a simulator whose `effects`
 * describe how far its results can be trusted.
 * @param known effects to report in any case
 */
export function* withModuleState<T>(
  given: Simulator,
  setting: WatchSetting,
  job: SimulatorJob<T>,
  known: SideEffects = {},
): Work<T | Unjudged> {
  const { algorithm } = given;
  if ([...bundled.values()].includes(moduleCodeOf(algorithm)!.original))
    return yield* job(using(given, algorithm, known));
  const fresh = instancesOf(algorithm, setting);
  const inspector = setting.assumeStateless ? undefined : threadInspector();
  const snapshot = inspector && snapshotOf(inspector, algorithm, given);
  if (!snapshot) {
    const unchecked = setting.assumeStateless ? 'waived' : inspector ? 'module' : 'host';
    const plain = fresh && plainProgram(given, fresh, { cells: [], swapped: [] });
    return yield* job(using(given, algorithm, { ...known, unchecked }, plain));
  }
  const attempt = yield* inOneInstance(given, { snapshot, fresh, known }, job);
  // The original's variables cannot be reset, so prefer a fresh instance to test repeatability.
  const flaky =
    'changed' in attempt && flakiness(given, fresh ?? (() => algorithm), snapshot.cells);
  snapshot.dispose();
  if (flaky) return flaky;
  if ('result' in attempt) return attempt.result;
  const effects = { ...known, changes: attempt.changed.name };
  return (
    (yield* inOwnInstances(given, setting, job, effects)) ??
    (yield* job(using(given, algorithm, { ...effects, isShared: true })))
  );
}

/** Swaps the content of changing cells between processes, as long as they can be written. */
function* inOneInstance<T>(
  given: Simulator,
  {
    snapshot,
    fresh,
    known,
  }: { snapshot: ModuleSnapshot; fresh: (() => Algorithm) | undefined; known: SideEffects },
  job: SimulatorJob<T>,
): Work<Attempt<T | Unjudged>> {
  const swapped: StateCell[] = [];
  let changes: string | undefined;
  try {
    const stale = snapshot.cells.find((cell) => !cell.access && dirty.has(cell.owner));
    if (stale) return { changed: stale };
    for (;;) {
      const { algorithm, cells } = swapping(given, swapped);
      const effects = { ...known, ...effectsOf(snapshot), ...(changes && { changes }) };
      const plain = fresh && plainProgram(given, fresh, { cells: snapshot.cells, swapped });
      const watched = [...snapshot.cells.filter((cell) => !swapped.includes(cell)), ...cells];
      const attempt = yield* attempted(using(given, algorithm, effects, plain), watched, job);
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
  const algorithm = attemptToLoad(load) ?? given.algorithm;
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
  if (algorithm.checks === undefined && moduleCodeOf(algorithm)!.instantiate === undefined)
    return { algorithm: withOwnCells(algorithm, accesses, recorder), cells: [] };
  const held = noticingHeld(algorithm, swapped);
  return { algorithm: withOwnCells(held.algorithm, accesses, recorder), cells: [held.cell] };
}

/**
 * Runs `job` with a new instance of the module for each process. It watches an extra instance that
 * is never called, because anything that changes in it, such as a global, is shared by all
 * instances and must be swapped. Returns undefined if the processes cannot be kept apart.
 */
export function* inOwnInstances<T>(
  given: Simulator,
  setting: WatchSetting,
  job: SimulatorJob<T>,
  known: SideEffects,
): Work<T | undefined> {
  const fresh = instancesOf(given.algorithm, setting);
  const extra = fresh && attemptToLoad(fresh);
  if (!extra) return undefined;
  const inspector = threadInspector();
  const snapshot = inspector && snapshotOf(inspector, extra, given);
  const effects: SideEffects = snapshot ? effectsOf(snapshot) : { unchecked: 'module' };
  // Reading a closure after every step is slow, and closure variables are rarely shared.
  const cells = (snapshot?.cells ?? []).map((it) => (it.access ? it : { ...it, quick: undefined }));
  const swapped: StateCell[] = [];
  try {
    while (swapped.length <= MOST_RESTARTS && swapped.every((cell) => cell.access)) {
      const algorithm = plainProgram(given, fresh, { cells, swapped }).algorithm();
      if (!algorithm) break;
      const watched = cells.filter((cell) => !swapped.includes(cell));
      const simulator = using(given, algorithm, { ...effects, ...known });
      const attempt = yield* attempted(simulator, watched, job);
      if ('result' in attempt) return attempt.result;
      swapped.push(...restore(watched, attempt.changed));
    }
    return undefined;
  } finally {
    snapshot?.dispose();
  }
}

function* attempted<T>(
  given: Simulator,
  cells: readonly StateCell[],
  job: SimulatorJob<T>,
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

function effectsOf({ unknown }: ModuleSnapshot): SideEffects {
  const unrepeatable = unknown.find(({ kind }) => kind === 'unrepeatable')?.subject;
  return { ...(unrepeatable && { unrepeatable }), ...(unknown.length > 0 && { unknown }) };
}

function using(
  given: Simulator,
  algorithm: Algorithm,
  effects: SideEffects,
  plain?: PlainProgram,
): Simulator {
  return new Simulator(algorithm, given.model, given.recorder, effects, plain);
}
