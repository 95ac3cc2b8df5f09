/*
 * A run must fit in memory together with its analysis. These limits keep both within a heap of
 * 2 GB, which is Node's default on a machine with 4 GB of memory. Each reader checks them while it
 * reads, before the memory is taken. `npm run bench -- largest-runs` tries inputs at the limits.
 */

import { type Invalid, invalid, type Position } from '../../../support/input/diagnostic.js';
import { grouped } from '../../../support/text/count.js';
import { recoveryCode } from '../codes.js';

/** Maximum size of a run. An export is streamed, so only its documents are limited. */
export const MAX_RUN_BYTES = 256 * 1024 * 1024;

/** Maximum size of a log, whose text is copied when container prefixes are removed. */
export const MAX_LOG_BYTES = 128 * 1024 * 1024;

export const MAX_PROCESSES = 10_000;

/** Maximum number of events in all processes together. */
export const MAX_EVENTS = 4_000_000;

/** The error for a run whose size passes a limit at this position. `items` is a plural noun. */
export function runTooLarge(at: Position, limit: number, items: string): Invalid {
  return invalid(
    recoveryCode('run.too-large'),
    at,
    `the run has more than ${grouped(limit)} ${items}`,
    'analyse a shorter period of the run',
  );
}

/** The error for the first process beyond `MAX_PROCESSES`. */
export function tooManyProcesses(at: Position): Invalid {
  const message = `a run has at most ${MAX_PROCESSES} processes`;
  return invalid(recoveryCode('run.processes'), at, message);
}
