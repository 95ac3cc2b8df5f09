import { once } from '../../../../../support/collections/lazy.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { modelOf, type Setting } from '../../../algorithm/setting-model.js';
import { guarded } from '../guarded.js';
import { moduleCodeOf } from '../language.js';
import type { PlainProgram } from '../plain-program.js';
import type { Simulator } from '../simulator/simulator.js';
import type { StateCell } from './cells.js';
import { withOwnCells, withOwnInstances } from './per-process.js';
import { varyingVariable } from './varying-variable.js';

const COST = { start: 10, call: 2 };

/** A function that runs the algorithm's module again, or undefined if only an object was given. */
export function instancesOf(algorithm: Algorithm, setting: Setting): (() => Algorithm) | undefined {
  const instantiate = moduleCodeOf(algorithm)?.instantiate;
  if (!instantiate) return undefined;
  return () => {
    const instance = guarded(instantiate());
    // `rounds` and `supportsSize` have been called on the original, and may store n and f.
    modelOf(instance, setting);
    return instance;
  };
}

/** Undefined if the module cannot be run again, for example because it uses top-level await. */
export function attemptToLoad(load: () => Algorithm): Algorithm | undefined {
  try {
    return load();
  } catch {
    // Loading runs the user's code, which can throw anything.
    return undefined;
  }
}

/**
 * Plain runs (`../instances.ts`) with a new instance of the module for each process. Instances
 * still share the global object, so the cells that are known to change, or that loading changes,
 * are swapped as well. A cell is a variable or an object's content (`cells.ts`), and swapping gives
 * each process its own content (`per-process.ts`).
 * @param shared.cells everything that is watched while the plain runs are made
 */
export function plainProgram(
  { algorithm, recorder }: Simulator,
  fresh: () => Algorithm,
  shared: { readonly cells: readonly StateCell[]; readonly swapped: readonly StateCell[] },
): PlainProgram {
  const create = (): Algorithm | undefined => {
    const unchanged = shared.cells.filter((cell) => !cell.hasChanged());
    const isLoadable = attemptToLoad(fresh) !== undefined;
    recorder.noteStep();
    const loaded = unchanged.filter((cell) => cell.hasChanged());
    for (const { access, reset } of loaded) access ? access.write(access.initial) : reset?.();
    if (!isLoadable || loaded.some((cell) => !cell.access)) return undefined;
    const accesses = [...new Set([...shared.swapped, ...loaded])].map((cell) => cell.access!);
    const instances = withOwnInstances(algorithm, fresh, recorder);
    return accesses.length === 0 ? instances : withOwnCells(instances, accesses, recorder);
  };
  return {
    algorithm: once(create),
    cost: COST,
    varyingVariable: once(() => varyingVariable(fresh)),
  };
}
