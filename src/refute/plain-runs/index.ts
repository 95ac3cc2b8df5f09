/*
 * A verdict is about the plain run: each process has its own instance of the program and its own
 * real state, which is never copied, and each receiver gets its own copy of a message.
 *
 * The searches are an optimisation of that. They share one instance, copy states and reuse answers.
 * So every result is checked against plain runs. If they differ, the result is discarded, and the
 * work is done again with plain runs alone.
 *
 *   confirm.ts       replays a counterexample or a fault
 *   cross-check.ts   compares a proof with plain runs of the executions that sample.ts selects
 *   transcript.ts    the messages and decisions of a run, and where two runs differ
 */

import type { Work } from '../../work.js';
import type { Unjudged } from '../algorithm/fault.js';
import { adapted } from '../runtime/guarded.js';
import { languageOf, moduleCodeOf } from '../runtime/language.js';
import {
  inOwnInstances,
  type SimulatorJob,
  type WatchSetting,
  withModuleState,
} from '../runtime/module-state/index.js';
import { wrappedProgram } from '../runtime/plain-program.js';
import type { SideEffects } from '../runtime/side-effects.js';
import { Simulator } from '../runtime/simulator/simulator.js';

interface Kinded {
  readonly kind: string;
}

/**
 * Runs `job` with a simulator that is fast, and whose `effects` describe how far its results can be
 * trusted. If the job finds that they are not those of plain runs, it is run again with plain runs.
 */
export function* crossChecked<T extends Kinded>(
  given: Simulator,
  setting: WatchSetting,
  job: SimulatorJob<T>,
): Work<T | Unjudged> {
  const external = externalSimulator(given, setting);
  const result = yield* external ? job(external) : withModuleState(given, setting, job);
  const fault = notComparable(result);
  if (!fault?.needsPlainRuns) return result;
  const { reason, difference } = fault;
  const discarded = { reason, ...(difference && { difference }) };
  return yield* inPlainRuns(given, setting, job, { discarded });
}

/**
 * Runs `job` with a simulator that makes plain runs. An algorithm object without a module has only
 * one instance, so its processes are kept apart by watching it.
 */
export function* inPlainRuns<T extends Kinded>(
  given: Simulator,
  setting: WatchSetting,
  job: SimulatorJob<T>,
  known: SideEffects = {},
): Work<T | Unjudged> {
  if (moduleCodeOf(given.algorithm))
    return (
      (yield* inOwnInstances(given, setting, job, known)) ??
      (yield* withModuleState(given, setting, job, known))
    );
  const attempt = (): Work<T> => job(replaying(externalSimulator(given, setting)!, known));
  const result = yield* attempt();
  // A loader that cannot keep its processes in separate programs has a second way to run them.
  return notComparable(result) && !known.discarded ? yield* attempt() : result;
}

function notComparable(result: Kinded) {
  const fault = result.kind === 'faulty' ? (result as Unjudged).fault : undefined;
  return fault?.code === 'algorithm.not-comparable' ? fault : undefined;
}

/** A loader's plain algorithm can be searched like any other, because it replays its states. */
function replaying(external: Simulator, known: SideEffects): Simulator {
  const { model, recorder, effects, plain } = external;
  const views = effects.program && ({ program: 'views' } as const);
  const variantsOnly = plain && { ...plain, algorithm: () => undefined };
  const all = { ...effects, ...views, ...known, replays: true };
  return new Simulator(external.plainRuns().algorithm, model, recorder, all, variantsOnly);
}

/** The simulator for code in another language, whose loader watches it. */
function externalSimulator(
  { algorithm, model, recorder }: Simulator,
  setting: WatchSetting,
): Simulator | undefined {
  const { code } = languageOf(algorithm);
  if (code.kind === 'module') return undefined;
  const { prepare, plain } = code;
  const program = plain && wrappedProgram(plain, (it) => adapted(it, setting));
  return new Simulator(algorithm, model, recorder, prepare(setting), program);
}
