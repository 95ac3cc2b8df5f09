import { list } from '../../../support/text/list.js';
import type { BallotName, ReportedProposal } from '../trace/event.js';
import { shortName } from '../trace/trace-of.js';
import { shortValue } from './command.js';
import type { PaxosMessage } from './message.js';

/** A message in words, such as `accept a1 for slot 2`. */
export function messageLabel(message: PaxosMessage): string {
  switch (message.kind) {
    case 'prepare':
      return prepareLabel(message.ballot);
    case 'promise':
      return promiseLabel(
        message.ballot,
        message.votes.map((vote) => ({ ...vote, value: shortValue(vote.value) })),
      );
    case 'accepted':
      return `accepted slot ${message.slot}`;
    case 'accept':
    case 'chosen':
      return `${message.kind} ${valueLabel({ ...message, value: shortValue(message.value) })}`;
  }
}

export function prepareLabel(ballot: BallotName): string {
  return `prepare ballot ${ballot}`;
}

/** Maximum number of reported values in a promise's label. Any others are counted. */
const MAX_REPORTED = 3;

/** A promise, with the accepted values that it reports. */
export function promiseLabel(ballot: BallotName, votes: readonly ReportedProposal[]): string {
  const shown = votes.slice(0, MAX_REPORTED).map((it) => `${valueLabel(it)} (ballot ${it.ballot})`);
  const others = votes.length > shown.length ? [`${votes.length - shown.length} more`] : [];
  const report = votes.length === 0 ? '' : `, reports ${list([...shown, ...others])}`;
  return `promise ballot ${ballot}${report}`;
}

export function valueLabel({ slot, value }: Pick<ReportedProposal, 'slot' | 'value'>): string {
  return `${shortName(value)} for slot ${slot}`;
}
