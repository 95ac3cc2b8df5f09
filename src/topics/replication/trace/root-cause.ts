import type { TraceFault } from './rule.js';

/** A server's first event that cannot be accepted, which holds up the rest of its log. */
export interface Blocked<Event> {
  readonly event: Event;
  readonly fault: TraceFault;
}

/** Whether another server's event could remove a blocked event's fault, once it is checked. */
export type Awaits<Event> = (blocked: Blocked<Event>, cause: Event) => boolean;

export interface BlockedServer<Event> extends Blocked<Event> {
  /** Whether the blocked event, or one that it holds up, satisfies the predicate. */
  holdsUp(predicate: (event: Event) => boolean): boolean;
}

/**
 * Chooses the server to blame when several are blocked at the end of a merged log.
 *
 * One violation can block every server. If a leader proposes the wrong value, its acceptors wait
 * for the proposal, and the learners wait for the acceptors. The culprit is a server that waits for
 * nobody, or else one in a cycle that waits for nobody outside it. Among those, a contradiction is
 * preferred, and then the server that comes first in `blocked`.
 */
export function rootCause<Event, Server extends BlockedServer<Event>>(
  blocked: readonly Server[],
  awaits: Awaits<Event>,
): Server | undefined {
  const waitsFor = blocked.map((server) =>
    blocked.flatMap((other, i) =>
      other !== server && other.holdsUp((cause) => awaits(server, cause)) ? [i] : [],
    ),
  );
  const reachable = blocked.map((_, i) => reachableFrom(i, waitsFor));
  const roots = blocked.filter((_, i) => [...reachable[i]!].every((it) => reachable[it]!.has(i)));
  return roots.toSorted((a, b) => precedenceOf(a.fault) - precedenceOf(b.fault))[0];
}

function reachableFrom(start: number, edges: readonly (readonly number[])[]): ReadonlySet<number> {
  const found = new Set([start]);
  // Iteration also visits the members that are added on the way.
  for (const node of found) for (const next of edges[node]!) found.add(next);
  return found;
}

/** These faults show an event that conflicts with an earlier one, and not only a missing event. */
const CONTRADICTIONS: readonly TraceFault['code'][] = [
  'trace.propose-not-highest',
  'trace.promise-hides-accepted',
  'trace.accepted-forgotten',
  'trace.commit-old-term',
  'trace.reconfigured-early',
];

/** A server with one of these faults is acting on what another server has told it. */
const ECHOES: readonly TraceFault['code'][] = [
  'trace.append-unknown',
  'trace.vote-outdated',
  'trace.execute-unchosen',
  'trace.snapshot-unexecuted',
];

function precedenceOf({ code }: TraceFault): number {
  if (CONTRADICTIONS.includes(code)) return 0;
  return ECHOES.includes(code) ? 2 : 1;
}
