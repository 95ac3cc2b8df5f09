import type { Event, Run } from './run.js';

/**
 * The view of a process: its initial state, followed by its computation and receive events in
 * order. Send events do not belong to it.
 */
export function view(run: Run, process: number): readonly Event[] {
  return (run.events[process] ?? []).filter(isSeen);
}

function isSeen(event: Event): boolean {
  return (
    event.kind === 'init' ||
    event.kind === 'receive' ||
    event.kind === 'compute' ||
    event.kind === 'decide'
  );
}
