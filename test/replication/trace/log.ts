import { checkTrace } from '../../../src/replication/trace/check.js';
import type { TraceHeader } from '../../../src/replication/trace/event.js';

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
