import type { Event, Run } from './run.js';

const SEEN: readonly Event['kind'][] = ['init', 'receive', 'compute', 'decide'];

/**
 * The view of a process: its initial state, followed by its computation and receive events in
 * order. Send events do not belong to it.
 */
export function view(run: Run, process: number): readonly Event[] {
  return (run.events[process] ?? []).filter(({ kind }) => SEEN.includes(kind));
}
