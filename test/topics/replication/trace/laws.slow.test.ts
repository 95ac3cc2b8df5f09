import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TraceEvent } from '../../../../src/topics/replication/trace/event.js';
import { TraceChecker } from '../../../../src/topics/replication/trace/paxos/checker.js';
import { draws, law } from '../../../law.js';
import { brokenBy, chosenValues, firstBroken } from '../../../oracle/replication-trace.js';
import { eventOf, growth, SERVERS } from './grown.js';
import { firstFault, paxos } from './log.js';
import { mutated } from './mutated.js';
import { type Recorded, recorded } from './recorded.js';

const faultIn = ({ header, events }: Recorded) => firstFault(new TraceChecker(header), events);

law([recorded], { numRuns: draws(1000) })(
  'a trace of a correct system with failures breaks no rule',
  (trace) => {
    expect(faultIn(trace)).toBeUndefined();
  },
);

law([mutated], { numRuns: draws(2000) })(
  'the checker rejects the first event that breaks a rule, and names that rule',
  (trace) => {
    const expected = firstBroken(trace);
    const found = faultIn(trace);
    expect(found?.index).toBe(expected?.index);
    if (found !== undefined) expect([...(expected?.codes ?? [])]).toContain(found.code);
  },
);

law([growth], { numRuns: draws(300) })(
  'for any next event, the checker rejects it if and only if it breaks a rule',
  ({ header: more, numbered, candidates }) => {
    const header = { servers: SERVERS, ...more(numbered) };
    const kept: TraceEvent[] = [];
    for (const candidate of candidates) {
      const events = [...kept, eventOf(candidate, numbered, kept)];
      const codes = brokenBy({ header, events }, kept.length);
      const found = faultIn({ header, events });
      const isRight =
        found === undefined
          ? codes.size === 0
          : found.index === kept.length && codes.has(found.code);
      // To expect something takes longer than to check a trace.
      if (!isRight) expect({ events, found }).toEqual({ events, found: [...codes] });
      if (found === undefined) kept.push(...events.slice(-1));
    }
  },
);

law([mutated], { numRuns: draws(1000) })(
  'while no rule is broken, at most one value is chosen in a slot',
  (trace) => {
    const kept = { ...trace, events: trace.events.slice(0, faultIn(trace)?.index) };
    for (const slot of slotsOf(kept.events))
      expect(chosenValues(kept, slot).length).toBeLessThan(2);
  },
);

law([recorded, fc.array(fc.noBias(fc.nat(0xffff)), { maxLength: 300, size: 'max' })], {
  numRuns: draws(500),
})('any event order with causes before effects is accepted', ({ header, events }, swaps) => {
  const order = [...events];
  for (const swap of swaps) {
    const at = swap % Math.max(1, order.length - 1);
    const [a, b] = [order[at], order[at + 1]];
    if (a !== undefined && b !== undefined && !mayCause(a, b)) order.splice(at, 2, b, a);
  }
  expect(faultIn({ header, events: order })).toBeUndefined();
});

/** The events that an event can cause on any server. */
const EFFECTS: Readonly<Record<TraceEvent['event'], readonly TraceEvent['event'][]>> = {
  prepare: ['promise'],
  promise: ['propose', 'accept'],
  propose: ['accept'],
  accept: ['chosen', 'execute'],
  chosen: [],
  execute: ['install', 'truncate'],
  crash: [],
  recover: [],
  install: [],
  snapshot: [],
  reconfigure: ['accept', 'propose', 'chosen', 'execute'],
  truncate: ['accept', 'propose', 'chosen', 'execute', 'promise'],
};

function mayCause(a: TraceEvent, b: TraceEvent): boolean {
  const isSame = 'server' in a && 'server' in b && a.server === b.server;
  return isSame || EFFECTS[a.event].includes(b.event);
}

function slotsOf(events: readonly TraceEvent[]): readonly number[] {
  return [...new Set(events.flatMap((event) => (event.event === 'accept' ? [event.slot] : [])))];
}

const FIVE = ['a', 'b', 'c', 'd', 'e'];

/** Who votes in a slot. Of these, the first ones, a majority, accept the value. */
const voters = fc
  .subarray(FIVE, { minLength: 1 })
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

law([fc.array(voters, { minLength: 1, maxLength: 8 })], { numRuns: draws(300) })(
  'after a reconfiguration, a new server’s votes count from the slot at which it joins',
  (configurations) => {
    const header = { servers: FIVE, roles: { acceptors: configurations[0]! } };
    const events = eventsOf(configurations);
    const checker = new TraceChecker(header);
    expect(firstFault(checker, events)).toBeUndefined();
    expect(checker.summary.chosen).toBe(configurations.length);
    expect(firstBroken({ header, events })).toBeUndefined();
  },
);

test('a vote counts once, even if the caller gives no line numbers', () => {
  const checker = new TraceChecker({ servers: SERVERS });
  const log = paxos('p0 accept 0 1 x; p0 accept 0 1 x; p0 chosen 1 x');
  expect(log.map((it) => checker.push(it)).at(-1)?.code).toBe('trace.chosen-without-quorum');
});
