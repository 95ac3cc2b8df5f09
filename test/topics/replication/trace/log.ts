import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import type { TraceEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import type { CheckEvent } from '../../../../src/topics/replication/trace/order.js';
import { EVENT_FIELDS } from '../../../../src/topics/replication/trace/paxos/shapes.js';
import { recordTrace } from '../../../../src/topics/replication/trace/recorded-trace.js';

export const ndjson = (lines: readonly object[]): string =>
  lines.map((it) => `${JSON.stringify(it)}\n`).join('');

/** `accepted`, or the line and the code. */
export async function outcome(
  log: string | readonly object[],
  header?: TraceHeader,
): Promise<string> {
  const verdict = await checkTrace(typeof log === 'string' ? log : ndjson(log), header);
  return verdict.kind === 'accepted'
    ? 'accepted'
    : `${verdict.diagnostic.at?.line} ${verdict.diagnostic.code}`;
}

/** The events as a merge by wrong clocks gives them: the clock of server i is `skews[i]` ahead. */
export function merged<Event extends { readonly server: string }>(
  events: readonly Event[],
  servers: readonly string[],
  skews: readonly number[],
): readonly Event[] {
  return events
    .map((event, i) => ({ event, time: i + (skews[servers.indexOf(event.server)] ?? 0) }))
    .sort((a, b) => a.time - b.time)
    .map(({ event }) => event);
}

/**
 * Events of Multi-Paxos in short: `p0 accept 1.p0 1 x; p0 promise 2.p1 accepted=[1:1.p0:x]`. The
 * server `-` is none, and `x#2` is request 2 of a client.
 */
export function paxos(log: string): readonly TraceEvent[] {
  return log.split(';').map((text) => {
    const [server, event, ...words] = text.trim().split(' ');
    const { fields, optional } = EVENT_FIELDS[event!]!;
    const unnamed = ['ballot', 'slot', 'value'].filter(
      (it) => fields[it] && (it === 'value' || !optional.includes(it)),
    );
    const pairs = words.map((word, i) =>
      word.includes('=') ? word.split('=') : [unnamed[i], word],
    );
    const rest = Object.fromEntries(pairs.map(([key, word]) => [key, valueIn(word!)]));
    return { event, ...(server !== '-' && { server }), ...rest };
  });
}

function valueIn(word: string): unknown {
  if (word.startsWith('[')) return word.match(/[^[,\]]+/g)?.map(valueIn) ?? [];
  if (word.includes(':')) {
    const [slot, ballot, value] = word.split(':').map(valueIn);
    return { slot, ballot, value };
  }
  const [command, sequence] = word.split('#');
  if (sequence) return { client: 'c', sequence: Number(sequence), command };
  return /^(\d+|null|true)$/.test(word) ? JSON.parse(word) : word;
}

export async function recording(events: readonly object[], header: TraceHeader) {
  const trace = await recordTrace(ndjson(events), { header });
  if (trace.kind === 'invalid') throw new Error(trace.diagnostic.message);
  return trace;
}

/** The first event in which a checker finds a fault, and its code. */
export function firstFault<Event>(checker: { push: CheckEvent<Event> }, events: readonly Event[]) {
  for (const [index, event] of events.entries()) {
    const fault = checker.push(event, index + 1);
    if (fault) return { index, code: fault.code };
  }
  return undefined;
}
