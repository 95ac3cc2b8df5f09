import type { Execution } from '../../../kernel/model/execution.js';
import type { Limits } from '../algorithm/limits.js';
import type { Refutation } from '../analyses/plan/refutation.js';
import type { Replay } from '../analyses/replay.js';
import type { ValenceResult } from '../analyses/valence/valence.js';
import * as isolation from '../isolation/isolate.js';
import {
  type RefuteOptions,
  type ReplayRunOptions,
  readOptions,
  type ValenceOptions,
} from './options.js';

/**
 * Runs `refute` on the algorithm that `reference` names, in a separate process. Any counterexample
 * is confirmed before it is returned.
 */
export async function refuteIsolated(
  reference: string,
  directory: string,
  request: RefuteOptions,
  limits: Limits,
): Promise<Refutation> {
  return isolation.refuteIsolated(reference, directory, readOptions('refute', request), limits);
}

/** Runs `replay` on the algorithm that `reference` names, in a separate process. */
export async function replayIsolated(
  reference: string,
  directory: string,
  setting: ReplayRunOptions & { readonly execution: Execution },
  limits: Limits,
): Promise<Replay> {
  return isolation.replayIsolated(reference, directory, readOptions('replay', setting), limits);
}

/** Runs `valence` on the algorithm that `reference` names, in a separate process. */
export async function valenceIsolated(
  reference: string,
  directory: string,
  request: ValenceOptions,
  limits: Limits,
): Promise<ValenceResult> {
  return isolation.valenceIsolated(reference, directory, readOptions('valence', request), limits);
}
