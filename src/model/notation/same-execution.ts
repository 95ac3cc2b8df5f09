import type { Crash, Execution } from '../../kernel/model/execution.js';
import { formatExecution } from './notation.js';

/**
 * Whether two executions are the same, regardless of how their crashes are ordered and written. For
 * example, `p1@1-` (which reaches all other processes in round 1) equals `p1@2` if there is a round
 * 2.
 */
export function isSame(one: Execution, other: Execution, rounds: number): boolean {
  return one === other || executionKey(one, rounds) === executionKey(other, rounds);
}

/** Returns a text that is the same for every way to write an execution. */
export function executionKey(execution: Execution, rounds: number): string {
  return formatExecution(canonical(execution, rounds));
}

/**
 * Whether two executions have the same inputs and lose the same messages. A process may still crash
 * in just one execution, provided it has already sent all of its messages.
 */
export function hasSameMessages(one: Execution, other: Execution, rounds: number): boolean {
  return isSame(withoutLateCrashes(one, rounds), withoutLateCrashes(other, rounds), rounds);
}

/** One spelling for each execution, in which a crash is as late as it can be. */
export function canonical(execution: Execution, rounds: number): Execution {
  const crashes = execution.crashes.map((crash) =>
    reachesAll(crash, execution) && crash.round < rounds
      ? { ...crash, round: crash.round + 1, reaches: [] }
      : crash,
  );
  return { ...execution, crashes };
}

function withoutLateCrashes(execution: Execution, rounds: number): Execution {
  const crashes = execution.crashes.filter(
    (crash) => !reachesAll(crash, execution) || crash.round < rounds,
  );
  return { ...execution, crashes };
}

function reachesAll({ reaches }: Crash, { inputs }: Execution): boolean {
  return reaches.length === inputs.length - 1;
}
