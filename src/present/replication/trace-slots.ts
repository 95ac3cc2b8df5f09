import type { RecordedTrace } from '../../replication/trace/recorded-trace.js';
import { loggedSlots } from './logged-slots.js';
import { raftSlots } from './raft-slots.js';
import type { SlotHistory } from './slot-grid.js';

/** How the logs of the servers change in a trace of either protocol. */
export function traceSlots(trace: RecordedTrace): SlotHistory {
  return trace.raft
    ? raftSlots(trace.raft, trace.verdict, 'A log of Raft')
    : loggedSlots(trace, 'A log of Multi-Paxos');
}
