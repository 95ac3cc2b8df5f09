import type { ChosenEvent, TraceValue } from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import { sameTraceValue, showValue } from '../value.js';
import type { BallotRecord } from './ballot.js';
import { quorumWords } from './quorum.js';
import type { ServerRecord } from './server.js';
import type { SlotRecord } from './slot.js';
import type { TraceState } from './state.js';

/** A server learns the chosen value of a slot. A quorum must have accepted it before. */
export function checkChosen(
  state: TraceState,
  server: ServerRecord,
  event: ChosenEvent,
): TraceFault | undefined {
  const ballot = event.ballot === undefined ? undefined : state.ballot(event.ballot, ['ballot']);
  if (ballot !== undefined && 'code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const candidates = slot.proposals.filter(
    (it) => sameTraceValue(it.value, event.value) && (ballot === undefined || it.ballot === ballot),
  );
  const quorum = state.voters(event.slot).accepts;
  if (candidates.some(({ accepts }) => accepts >= quorum)) return undefined;
  const words = `${server.name} takes ${showValue(event.value)} as chosen in slot ${event.slot}`;
  if (slot.chosen !== undefined && !sameTraceValue(slot.chosen.value, event.value)) {
    const message =
      `${words}, but ${showValue(slot.chosen.value)} was chosen in line ${slot.chosenIn}, ` +
      `in ballot ${slot.chosen.ballot.name}`;
    return fault('trace.chosen-differs', ['value'], message);
  }
  const where = ballot === undefined ? '' : ` in ballot ${ballot.name}`;
  return early(
    'trace.chosen-without-quorum',
    ['value'],
    `${words}${where}, but ${acceptances(state, event.slot, slot, event.value, ballot)}`,
  );
}

/** The servers that have accepted a value, in each ballot or in the given one. */
export function acceptances(
  state: TraceState,
  number: number,
  slot: SlotRecord,
  value: TraceValue,
  ballot?: BallotRecord,
): string {
  const found = slot.proposals.filter(
    (it) =>
      it.accepts > 0 &&
      sameTraceValue(it.value, value) &&
      (ballot === undefined || it.ballot === ballot),
  );
  const who = found.map((it) => {
    const names = it.acceptedIn.flatMap((line, place) =>
      line > 0 ? [`${state.nameOf(place)} (line ${line})`] : [],
    );
    return `${names.join(' and ')} in ballot ${it.ballot.name}`;
  });
  const voters = state.voters(number);
  const quorum = quorumWords(voters, voters.accepts);
  return who.length === 0
    ? `no server has accepted it, and ${quorum}`
    : `only ${who.join(', and ')} accepted it, and ${quorum}`;
}
