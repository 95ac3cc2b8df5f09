import type { Cluster } from '../protocol/cluster.js';
import { formatValue, type SlotValue } from '../protocol/command.js';
import { coversSlot, type Vote } from '../protocol/message.js';
import type { PaxosEvent } from '../protocol/reaction.js';
import { type PerSlot, withSlot } from '../protocol/server.js';
import type { TraceEvent, TraceHeader, TraceValue } from './event.js';

/**
 * Converts simulated events to a trace, as a real system would log them. The trace's quorums are
 * majorities, even if the servers break that rule.
 */
export function traceOf(
  { servers }: Cluster,
  log: readonly PaxosEvent[],
): { header: TraceHeader; events: readonly TraceEvent[] } {
  const votes: PerSlot<Vote>[] = Array.from({ length: servers }, () => []);
  const events = log.map((it) => {
    const own = votes[it.server] ?? [];
    if (it.kind === 'accept')
      votes[it.server] = withSlot(own, { slot: it.slot, ballot: it.ballot, value: it.value });
    return traceEventOf(it, own);
  });
  return { header: { servers: Array.from({ length: servers }, (_, id) => `p${id}`) }, events };
}

/** Formats a trace as NDJSON. */
export function formatTrace({ header, events }: ReturnType<typeof traceOf>): string {
  const first = { format: 'sameview/replication-trace', version: 1, ...header };
  return [first, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Converts a simulated event to a trace event. A promise takes its reports from `votes`. */
export function traceEventOf(it: PaxosEvent, votes: PerSlot<Vote> = []): TraceEvent {
  const server = `p${it.server}`;
  if ('slots' in it) {
    const { listed, onward: from } = it.slots;
    const fields = { server, ballot: it.ballot, ...(listed.length > 0 && { slots: listed }), from };
    if (it.kind === 'campaign') return { event: 'prepare', ...fields };
    const asked = votes.filter(({ slot }) => coversSlot(it.slots, slot));
    const accepted = asked.map((vote) => ({ ...vote, value: traceValue(vote.value) }));
    return { event: 'promise', ...fields, ...(accepted.length > 0 && { accepted }) };
  }
  if (!('slot' in it)) return { event: it.kind, server };
  const [slot, value] = [it.slot, traceValue(it.value)];
  if (it.kind === 'execute') {
    const skipped = value !== null && it.result === undefined;
    return { event: 'execute', server, slot, value, ...(skipped && { skipped }) };
  }
  if (it.ballot === undefined) return { event: 'chosen', server, slot, value };
  return { event: it.kind, server, ballot: it.ballot, slot, value };
}

/** A value's short name. A request is named by its client and sequence number, as in `a1`. */
export function shortName(value: TraceValue): string {
  if (value === null) return 'no-op';
  return typeof value === 'string' ? value : `${value.client}${value.sequence}`;
}

function traceValue(value: SlotValue): TraceValue {
  return value === 'no-op'
    ? null
    : { client: value.client, sequence: value.request, command: formatValue(value) };
}
