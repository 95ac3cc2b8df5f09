import type { Execution } from '../../../kernel/model/execution.js';
import type { Algorithm, AnyAlgorithm } from '../algorithm/algorithm.js';
import type { Unjudged } from '../algorithm/fault.js';
import type { Refutation } from '../analyses/plan/refutation.js';
import { refute as search } from '../analyses/refute.js';
import { type Replay, replay as runOnce } from '../analyses/replay.js';
import { valence as computeValences, type ValenceResult } from '../analyses/valence/valence.js';
import type { Recorder } from '../engine/runtime/recorder.js';
import { ignoredFault } from '../isolation/load/code-warnings.js';
import { ignoredInObject } from '../isolation/load/module-warnings.js';
import {
  type RefuteOptions,
  type ReplayRunOptions,
  readOptions,
  type ValenceOptions,
} from './options.js';

/**
 * Searches for an execution with `n` processes and up to `f` failures in which `algorithm` violates
 * the problem, or the properties in the request.
 * @throws CommandError for an unknown option or value
 */
export function refute(
  algorithm: AnyAlgorithm,
  request: RefuteOptions,
  recorder?: Recorder,
): Refutation {
  const options = readOptions('refute', request);
  return ignoredCodeIn(algorithm) ?? search(algorithm, options, recorder);
}

/**
 * Makes the plain run of one execution, in which processes share nothing and states are never
 * copied. The number of processes is the number of inputs.
 * @throws CommandError for an unknown option or value
 */
export function replay(
  algorithm: AnyAlgorithm,
  execution: Execution,
  setting: ReplayRunOptions,
  recorder?: Recorder,
): Replay {
  const options = readOptions('replay', setting);
  return ignoredCodeIn(algorithm) ?? runOnce(algorithm, execution, options, recorder);
}

/**
 * Computes which values correct processes can still decide from each configuration of `algorithm`.
 * A configuration is bivalent if there are at least two.
 * @throws CommandError for an unknown option or value
 * @example
 * const result = valence(bundled.get('floodset')!, { n: 3, f: 1 });
 * if (result.kind === 'valences') console.log(result.bivalentInputs); // 011, 101 and 110
 */
export function valence(algorithm: Algorithm, request: ValenceOptions): ValenceResult {
  const options = readOptions('valence', request);
  return ignoredCodeIn(algorithm) ?? computeValences(algorithm, options);
}

/** `replay` is called for many executions of one algorithm, whose code is only read once. */
const checked = new WeakSet<object>();

/** The fault for code without an effect in an algorithm that is given as an object. */
export function ignoredCodeIn(algorithm: AnyAlgorithm): Unjudged | undefined {
  if (checked.has(algorithm) || typeof algorithm?.init !== 'function') return undefined;
  const fault = ignoredFault(ignoredInObject(algorithm));
  if (fault === undefined) checked.add(algorithm);
  return fault;
}
