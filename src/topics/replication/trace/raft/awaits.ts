import type { RaftEvent, TermName } from '../event.js';
import { canonicalName, Rank } from '../rank.js';
import type { Blocked } from '../root-cause.js';

/** Whether a blocked Raft event may be waiting for this event of another server. */
export function raftAwaits({ event, fault }: Blocked<RaftEvent>, cause: RaftEvent): boolean {
  if (event.event === 'lead')
    return cause.event === 'vote' && cause.candidate === event.server && isSameTerm(cause, event);
  if (event.event === 'vote')
    return (
      cause.event === 'append' && cause.server === event.candidate && isEarlierTerm(cause, event)
    );
  if (event.event === 'append' && fault.code === 'trace.append-unknown')
    return (
      (cause.event === 'lead' || (cause.event === 'append' && cause.index === event.index)) &&
      isSameTerm(cause, event)
    );
  // Every other event waits for an entry to be committed, and so for more copies of it.
  if (cause.event !== 'append' && cause.event !== 'persist' && cause.event !== 'install')
    return false;
  if (!('index' in event)) return true;
  return fault.code === 'trace.reconfigured-early'
    ? cause.index < event.index
    : cause.index >= event.index;
}

interface InTerm {
  readonly term: TermName;
}

function isSameTerm(a: InTerm, b: InTerm): boolean {
  return canonicalName(a.term) === canonicalName(b.term);
}

/** Terms with the same round may be in either order, depending on the header. */
function isEarlierTerm(a: InTerm, b: InTerm): boolean {
  return !isSameTerm(a, b) && new Rank(a.term, []).round <= new Rank(b.term, []).round;
}
