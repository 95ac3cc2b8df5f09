/** Matches the start of a vote in etcd's ordinary log, which gives the voter's last entry. */
const VOTE = /\[logterm: (\d+), index: (\d+), vote: \w+\] cast MsgVote for /;

/**
 * Adds the voter's last entry to a vote that a parser has read from etcd's ordinary log. Without
 * it, a log that has no `append` events could not show that a candidate was out of date.
 */
export function withVoterLog<Event extends Readonly<Record<string, unknown>>>(
  event: Event,
  line: string,
): Event {
  const match = event['event'] === 'vote' && 'lastIndex' in event ? VOTE.exec(line) : null;
  if (match === null) return event;
  return { voterLastTerm: Number(match[1]), voterLastIndex: Number(match[2]), ...event };
}
