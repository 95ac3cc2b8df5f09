import type { RaftEvent, TermName } from '../event.js';
import { isSameRank, Rank } from '../rank.js';
import type { Blocked } from '../root-cause.js';

/** Whether a blocked Raft event may be waiting for this event of another server. */
export function raftAwaits({ event, fault }: Blocked<RaftEvent>, cause: RaftEvent): boolean {
  if (event.event === 'lead')
    return (
      cause.event === 'vote' &&
      cause.candidate === event.server &&
      isSameRank(cause.term, event.term)
    );
  if (event.event === 'vote')
    return (
      cause.event === 'append' &&
      cause.server === event.candidate &&
      isEarlierTerm(cause.term, event.term)
    );
  if (event.event === 'append' && fault.code === 'trace.append-unknown')
    return (
      (cause.event === 'lead' || (cause.event === 'append' && cause.index === event.index)) &&
      isSameRank(cause.term, event.term)
    );
  // Every other event waits for an entry to be committed, and so for more copies of it.
  if (cause.event !== 'append' && cause.event !== 'persist' && cause.event !== 'install')
    return false;
  if (!('index' in event)) return true;
  return fault.code === 'trace.reconfigured-early'
    ? cause.index < event.index
    : cause.index >= event.index;
}

/** Terms with the same round may be in either order, depending on the header. */
function isEarlierTerm(a: TermName, b: TermName): boolean {
  return !isSameRank(a, b) && new Rank(a, []).round <= new Rank(b, []).round;
}
