import type { TraceHeader } from '../event.js';
import type { EventShapes } from '../fields.js';
import { fault, type TraceFault } from '../rule.js';
import { OPT_IN_EVENTS, RAFT_FIELDS } from './shapes.js';

type OptInEvent = (typeof OPT_IN_EVENTS)[number];

/**
 * Whether the header announces an opt-in event. The checker cannot wait for the first such event,
 * because the bug to be found may be that it comes too late or never.
 */
export function announces(header: TraceHeader, event: OptInEvent): boolean {
  return [...(header.with ?? []), ...Object.values(header.mapping?.events ?? {})].includes(event);
}

/** Rejects a header that announces an event and also rules it out. */
export function optInFault(header: TraceHeader): TraceFault | undefined {
  for (const [i, absent] of (header.without ?? []).entries()) {
    const event = absent === 'append' ? 'persist' : OPT_IN_EVENTS.find((it) => it === absent);
    if (event === undefined || !announces(header, event)) continue;
    const message = `a log with "${event}" events cannot list "${absent}" under "without"`;
    return fault('trace.protocol', ['without', i], message);
  }
  return undefined;
}

/** The fault for an opt-in event that the header does not announce. */
export function unannounced(event: OptInEvent): TraceFault {
  const message = `add "with":["${event}"] to the header to use "${event}" events`;
  return fault('trace.protocol', ['event'], message);
}

/**
 * The events and fields that a mapping looks for. Many logs print words such as "persist" for
 * their own purposes, so those lines are skipped unless the header announces the event.
 */
export function mappedRaftFields(header: TraceHeader): EventShapes {
  const shapes = { ...RAFT_FIELDS };
  for (const event of OPT_IN_EVENTS) if (!announces(header, event)) delete shapes[event];
  if (announces(header, 'persist')) return shapes;
  const recover = shapes['recover']!;
  const fields = Object.entries(recover.fields).filter(([name]) => !recover.pair!.includes(name));
  return { ...shapes, recover: { ...recover, fields: Object.fromEntries(fields) } };
}
