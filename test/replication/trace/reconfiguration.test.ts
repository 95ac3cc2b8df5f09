import fc from 'fast-check';
import { expect } from 'vitest';
import type { TraceEvent } from '../../../src/replication/trace/event.js';
import { TraceChecker } from '../../../src/replication/trace/paxos/checker.js';
import { law } from '../../law.js';
import { firstBroken } from '../../oracle/replication-trace.js';

const SERVERS = ['a', 'b', 'c', 'd', 'e'];

/** Who votes in a slot. Of these, the first ones, a majority, accept the value. */
const voters = fc
  .subarray(SERVERS, { minLength: 1 })
  .chain((some) => fc.shuffledSubarray(some, { minLength: some.length }));

/** The leader has a command chosen in each slot that says who votes in the next one. */
function eventsOf(configurations: readonly (readonly string[])[]): readonly TraceEvent[] {
  const promised = new Set<string>();
  return configurations.flatMap((acceptors, i): readonly TraceEvent[] => {
    const slot = i + 1;
    const joined = acceptors.filter((server) => !promised.has(server));
    for (const server of joined) promised.add(server);
    const majority = acceptors.slice(0, Math.floor(acceptors.length / 2) + 1);
    const value = `who votes in slot ${slot + 1}`;
    return [
      ...(i === 0 ? [] : [{ event: 'reconfigure' as const, slot, command: i, acceptors }]),
      ...joined.map((server) => ({ event: 'promise' as const, server, ballot: 1 })),
      ...majority.map((server) => ({ event: 'accept' as const, server, ballot: 1, slot, value })),
      { event: 'chosen', server: acceptors[0]!, slot, value },
    ];
  });
}

law([fc.array(voters, { minLength: 1, maxLength: 8 })], { numRuns: 300 })(
  'the votes of a server that joins by a chosen command count from its slot on',
  (configurations) => {
    const header = { servers: SERVERS, roles: { acceptors: configurations[0]! } };
    const events = eventsOf(configurations);
    const checker = new TraceChecker(header);
    for (const [i, event] of events.entries()) expect(checker.push(event, i + 2)).toBeUndefined();
    expect(checker.summary.chosen).toBe(configurations.length);
    expect(firstBroken({ header, events })).toBeUndefined();
  },
);
