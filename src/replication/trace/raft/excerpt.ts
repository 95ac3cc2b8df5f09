import type { RaftEvent, TermName } from '../event.js';
import { fault, type TraceFault } from '../rule.js';
import type { RaftState } from './state.js';

/*
 * An excerpt is a Raft log whose header names the leader at its start. Its servers may lag behind
 * the header's entry, and the log does not show what led up to it, so that is not checked.
 */

/**
 * The part of an event that can be checked: all of it, or with its claims about earlier entries
 * moved up to the start. Undefined if it only concerns the time before the excerpt.
 */
export function withinExcerpt(
  state: RaftState,
  event: RaftEvent,
): RaftEvent | TraceFault | undefined {
  const { start } = state.header;
  if (start?.leader === undefined) return event;
  const startTerm = state.term(start.term);
  if (event.event === 'vote' && !startTerm.isBelow(state.term(event.term))) return undefined;
  if (event.event === 'lead' && state.term(event.term).isBelow(startTerm)) return undefined;
  if (!('index' in event)) return withClaimsRaised(event, start.index, start.term);
  if (event.index > start.index) return event;
  const isReplaced =
    event.event === 'remove' ||
    (event.event === 'append' && startTerm.isBelow(state.term(event.term)));
  if (!isReplaced) return undefined;
  const message =
    `${event.server} replaces entry ${event.index}, which precedes the excerpt; ` +
    'use a log that starts earlier';
  return fault('trace.start', ['index'], message);
}

function withClaimsRaised(event: RaftEvent, index: number, term: TermName): RaftEvent {
  const isEarlier = (claim: number | undefined): boolean => claim !== undefined && claim <= index;
  return {
    ...event,
    ...('lastIndex' in event && isEarlier(event.lastIndex) && { lastIndex: index, lastTerm: term }),
    ...('voterLastIndex' in event &&
      isEarlier(event.voterLastIndex) && { voterLastIndex: index, voterLastTerm: term }),
  };
}
