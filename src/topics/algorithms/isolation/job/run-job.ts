import { inspect, types } from 'node:util';
import { runToEnd, type Work } from '../../../../support/work.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { describe } from '../../algorithm/describe.js';
import { AlgorithmFaultError, type StoppedFault } from '../../algorithm/fault.js';
import type { Demands } from '../../algorithm/property.js';
import { customProperties, selectedProperties } from '../../algorithm/selected-properties.js';
import { tryMalformed } from '../../analyses/plan/follow-up.js';
import { refuteInSteps } from '../../analyses/refute.js';
import { replayInSteps } from '../../analyses/replay.js';
import { valenceInSteps } from '../../analyses/valence/valence.js';
import { checkForms } from '../../engine/adversary/byzantine/ill-formed.js';
import { languageOf } from '../../engine/runtime/language.js';
import type { Recorder } from '../../engine/runtime/recorder.js';
import type { Loaded } from '../load/load.js';
import {
  type JobResult,
  type ModuleContents,
  stoppedFault,
  type Task,
  type TaskResult,
} from './task.js';

/**
 * Checks a loaded algorithm in the thread in which its module ran. The result cannot be trusted if
 * the module modified a built-in, which `changedBuiltIn` detects.
 */
export function runJob(
  it: Loaded,
  job: Task['job'],
  recorder: Recorder,
  changedBuiltIn: () => string | undefined,
): TaskResult {
  const verdict = changedFault(changedBuiltIn()) ?? runLoadedJob(it, job, recorder);
  return changedFault(changedBuiltIn()) ?? verdict;
}

/** Runs a job in this thread, in steps. */
export function jobSteps(
  algorithm: Algorithm,
  job: Task['job'],
  recorder?: Recorder,
): Work<JobResult> {
  switch (job.kind) {
    case 'refute':
      return refuteInSteps(algorithm, job.setting, recorder);
    case 'load':
      return listModuleContents(algorithm, job.setting);
    case 'malformed':
      return tryMalformed(algorithm, job.setting, recorder);
    case 'valence':
      return valenceInSteps(algorithm, job.setting, recorder);
    case 'replay':
      return replayInSteps(algorithm, job.execution, job.setting, recorder);
    case 'ill-formed':
      return checkForms(algorithm, job.execution, job.setting, recorder);
  }
}

function* listModuleContents(algorithm: Algorithm, { properties }: Demands): Work<ModuleContents> {
  yield 0;
  const selected = selectedProperties(algorithm, properties);
  const unchecked = [...customProperties(algorithm).keys()].filter((it) => !selected.includes(it));
  return { kind: 'contents', tested: languageOf(algorithm).tested, unchecked };
}

function runLoadedJob(it: Loaded, job: Task['job'], recorder: Recorder): TaskResult {
  if (it.kind === 'faulty') return it;
  try {
    return withExecution(runToEnd(jobSteps(it.algorithm, job, recorder)), recorder);
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return { kind: 'faulty', fault: error.fault };
    // sameview only throws Errors, so anything else came from a trap in the algorithm.
    if (types.isNativeError(error)) return { kind: 'bug', error: inspect(error) };
    return stoppedFault('algorithm.exited', recorder, describe(error));
  }
}

/**
 * Adds the current execution and call to a fault that lacks them. The code that stops a Python
 * interpreter or another program does not know which execution was running.
 */
function withExecution(result: JobResult, { execution, call }: Recorder): TaskResult {
  if (result.kind !== 'faulty' || !('call' in result.fault) || result.fault.call) return result;
  return { ...result, fault: { ...(result.fault as StoppedFault), execution, call } };
}

function changedFault(name: string | undefined): TaskResult | undefined {
  return name === undefined
    ? undefined
    : { kind: 'faulty', fault: { code: 'algorithm.built-in-changed', name } };
}

/** The built-ins that sameview relies on while it checks an algorithm. */
const BUILT_IN_NAMES = [
  'Object',
  'Function',
  'Array',
  'Map',
  'Set',
  'WeakMap',
  'WeakSet',
  'Number',
  'BigInt',
  'String',
  'Symbol',
  'RegExp',
  'Math',
  'JSON',
  'Reflect',
  'Promise',
  'Error',
  'TypeError',
  'RangeError',
  'Int32Array',
  'Uint8Array',
  'Uint32Array',
  'Float64Array',
  'BigUint64Array',
  'ArrayBuffer',
  'SharedArrayBuffer',
  'Atomics',
] as const;

/** The original value of a property: a function or a getter. */
interface Field {
  readonly owner: object;
  readonly key: PropertyKey;
  readonly value: unknown;
  readonly name: string;
}

/**
 * Records this thread's built-in functions. The returned function names a built-in that has since
 * been modified, such as `Array.prototype.push`. Added properties count only on `Object.prototype`.
 * The check itself uses nothing that could have been modified.
 */
export function watchBuiltIns(): () => string | undefined {
  const { getOwnPropertyDescriptor, ownKeys } = Reflect;
  const fields = [...owners()].flatMap(([name, owner]) => fieldsOf(owner, name));
  const root = Object.prototype;
  const rootKeyCount = ownKeys(root).length;
  return () => {
    for (let i = 0; i < fields.length; i++) {
      const { owner, key, value, name } = fields[i]!;
      const now = getOwnPropertyDescriptor(owner, key);
      if (now === undefined || (now.get ?? now.value) !== value) return name;
    }
    return ownKeys(root).length === rootKeyCount ? undefined : 'Object.prototype';
  };
}

function* owners(): Generator<readonly [string, object]> {
  const globals: Readonly<Record<string, unknown>> = globalThis;
  for (const name of BUILT_IN_NAMES) {
    const owner = globals[name] as (object & { readonly prototype?: object }) | undefined;
    // A web page has no SharedArrayBuffer.
    if (owner === undefined) continue;
    yield [name, owner];
    if (owner.prototype !== undefined) yield [`${name}.prototype`, owner.prototype];
  }
  const typed = Object.getPrototypeOf(Int32Array) as { readonly prototype: object };
  yield ['TypedArray', typed];
  yield ['TypedArray.prototype', typed.prototype];
  // Loops and spreads depend on the iterators' prototypes, which have no global names.
  for (const iterated of [[], new Map(), new Set(), '', (function* () {})()])
    yield* prototypesOf(iterated[Symbol.iterator]());
}

function* prototypesOf(iterator: object): Generator<readonly [string, object]> {
  let it: object = Object.getPrototypeOf(iterator);
  for (; it !== Object.prototype; it = Object.getPrototypeOf(it)) yield ['Iterator.prototype', it];
}

/** Lists only functions. Skips `prepareStackTrace`, since any module may reformat stack traces. */
function fieldsOf(owner: object, name: string): readonly Field[] {
  const members = Reflect.ownKeys(owner).map((key) => {
    const { get, value } = Reflect.getOwnPropertyDescriptor(owner, key)!;
    return { owner, key, value: get ?? value, name: `${name}.${String(key)}` };
  });
  const globalBinding = {
    owner: globalThis,
    key: name,
    value: Reflect.get(globalThis, name),
    name,
  };
  const isGlobal = globalBinding.value === owner;
  return [...members, ...(isGlobal ? [globalBinding] : [])].filter(
    ({ key, value }) => typeof value === 'function' && key !== 'prepareStackTrace',
  );
}
