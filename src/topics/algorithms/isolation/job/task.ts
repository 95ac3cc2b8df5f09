import type { Execution } from '../../../../kernel/model/execution.js';
import { MAX_ROUNDS, type Model } from '../../../../kernel/model/model.js';
import type { StoppedFault, Unjudged } from '../../algorithm/fault.js';
import type { Limits } from '../../algorithm/limits.js';
import type { RunSetting } from '../../algorithm/setting.js';
import { modelWith, type Setting } from '../../algorithm/setting-model.js';
import type { MalformedResult } from '../../analyses/plan/follow-up.js';
import type { Refutation } from '../../analyses/plan/refutation.js';
import type { Request } from '../../analyses/plan/request.js';
import type { Replay, ReplaySetting } from '../../analyses/replay.js';
import type { ValenceRequest, ValenceResult } from '../../analyses/valence/valence.js';
import type { FormCheck } from '../../engine/adversary/byzantine/ill-formed.js';
import type { CurrentCall, Recorder } from '../../engine/runtime/recorder.js';
import type { TestedCode } from '../../engine/runtime/tested-code.js';

/** A job for the algorithm that `reference` names, resolved from `directory`. */
export interface Task {
  readonly reference: string;
  readonly directory: string;
  /** A bundled algorithm has no module state, so reloading it would reveal nothing. */
  readonly isBundled?: boolean;
  /** The interpreter for a Python file. */
  readonly python?: string | undefined;
  readonly rules?: Limits['rules'];
  /**
   * Set for a test of an assignment. It checks a property of the rules only if it lists it, and it
   * reports code without an effect in `tested` instead of failing.
   */
  readonly isGraded?: boolean;
  /** Whether `Limits.onFileAccess` is set. */
  readonly reportsFiles?: boolean;
  /**
   * `refute`, `valence` and `replay` run the functions with those names. `load` only says what
   * the module contains. `malformed` attacks a proven algorithm with damaged messages, and
   * `ill-formed` compares an execution's forged messages with those that correct processes send.
   */
  readonly job:
    | { readonly kind: 'refute'; readonly setting: Request }
    | { readonly kind: 'load'; readonly setting: RunSetting }
    | { readonly kind: 'malformed'; readonly setting: Request }
    | { readonly kind: 'valence'; readonly setting: ValenceRequest }
    | {
        readonly kind: 'replay' | 'ill-formed';
        readonly execution: Execution;
        readonly setting: Setting & ReplaySetting;
      };
}

export type JobResult =
  Refutation | Replay | ValenceResult | MalformedResult | FormCheck | ModuleContents;

/** What the loader has found in a module. */
export interface ModuleContents {
  readonly kind: 'contents';
  readonly tested: TestedCode | undefined;
  /** The custom properties that the job's setting does not select. */
  readonly unchecked: readonly string[];
}

/** `bug` is an exception in sameview rather than in the algorithm. */
export type TaskResult = JobResult | { readonly kind: 'bug'; readonly error: string };

/** The fault for an algorithm that was stopped or exited, located at its last known call. */
export function stoppedFault(
  code: StoppedFault['code'],
  { execution, call }: { readonly [Part in keyof CurrentCall]?: CurrentCall[Part] | undefined },
  error?: string,
): Unjudged {
  return {
    kind: 'faulty',
    fault: { code, execution, call, ...(error !== undefined && { error }) },
  };
}

/** After this many steps, a search's own tables take up more memory than a call is likely to. */
const LARGE_SEARCH = 100_000;

/** Adds the search's progress to a result that says that a large search ran out of memory. */
export function withSearchProgress(result: TaskResult, { begun, activity }: Recorder): TaskResult {
  if (result.kind !== 'faulty' || result.fault.code !== 'algorithm.memory') return result;
  // The count of steps wraps around.
  const isLarge = begun.unit === 'states' && Math.abs(activity) >= LARGE_SEARCH;
  return isLarge ? { ...result, fault: { ...result.fault, search: begun } } : result;
}

/** The model with the largest number of rounds that an algorithm may declare. */
export function largestModel({ setting }: Task['job']): Model {
  return modelWith(setting, setting.rounds ?? MAX_ROUNDS);
}
