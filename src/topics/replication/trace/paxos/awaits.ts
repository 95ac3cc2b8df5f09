import {
  type ChosenEvent,
  type ProposeEvent,
  sameTraceValue,
  type WrittenEvent,
} from '../event.js';
import { isSameRank } from '../rank.js';
import type { Blocked } from '../root-cause.js';
import { slotsAbove } from './coverage.js';

/** Whether a blocked Multi-Paxos event may be waiting for this event of another server. */
export function paxosAwaits({ event }: Blocked<WrittenEvent>, cause: WrittenEvent): boolean {
  switch (event.event) {
    case 'promise':
      // A promise may report a value that other servers' votes have chosen.
      return (event.accepted ?? []).some((report) => isVoteFor(report, cause));
    case 'propose':
      return isPromiseFor(event, cause);
    case 'accept':
      return cause.event === 'propose'
        ? cause.slot === event.slot && isSameRank(cause.ballot, event.ballot)
        : isPromiseFor(event, cause);
    case 'chosen':
    case 'execute':
      return isVoteFor(event, cause);
    case 'install':
      return cause.event === 'execute' && cause.slot >= event.slot;
    default:
      return false;
  }
}

function isPromiseFor(
  { slot, ballot }: Pick<ProposeEvent, 'slot' | 'ballot'>,
  event: WrittenEvent,
): boolean {
  if (event.event !== 'promise' || !isSameRank(event.ballot, ballot)) return false;
  const { slots, from } = slotsAbove(event, slot - 1);
  return from <= slot || slots.includes(slot);
}

/** A value in a slot, and the ballot in which it is said to be accepted, if that is logged. */
type Claim = Pick<ChosenEvent, 'slot' | 'value' | 'ballot'>;

function isVoteFor({ slot, value, ballot }: Claim, event: WrittenEvent): boolean {
  return (
    event.event === 'accept' &&
    event.slot === slot &&
    (event.value === undefined || sameTraceValue(event.value, value)) &&
    (ballot === undefined || isSameRank(event.ballot, ballot))
  );
}
