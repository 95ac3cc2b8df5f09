import fc from 'fast-check';
import { expect } from 'vitest';
import type { TraceEvent } from '../../../src/replication/trace/event.js';
import { TraceChecker } from '../../../src/replication/trace/paxos/checker.js';
import { law } from '../../law.js';
import { brokenBy, chosenValues, firstBroken } from '../../oracle/replication-trace.js';
import { eventOf, growth, SERVERS } from './grown.js';
import { mutated } from './mutated.js';
import { type Recorded, recorded } from './recorded.js';

/** The first event that the checker faults, and how. */
function firstFault({ header, events }: Recorded): { index: number; code: string } | undefined {
  const checker = new TraceChecker(header);
  for (const [index, event] of events.entries()) {
    const fault = checker.push(event, index + 2);
    if (fault) return { index, code: fault.code };
  }
  return undefined;
}

law([recorded], { numRuns: 1000 })(
  'what a correct system does under faults keeps every rule',
  (trace) => {
    expect(firstFault(trace)).toBeUndefined();
  },
);

law([mutated], { numRuns: 2000 })(
  'the checker faults the first event that breaks a definition, and for what it breaks',
  (trace) => {
    const expected = firstBroken(trace);
    const found = firstFault(trace);
    expect(found?.index).toBe(expected?.index);
    if (found !== undefined) expect([...(expected?.codes ?? [])]).toContain(found.code);
  },
);

law([growth], { numRuns: 300 })(
  'whatever may happen next, the checker faults just what breaks a definition',
  ({ header: more, numbered, candidates }) => {
    const header = { servers: SERVERS, ...more(numbered) };
    const kept: TraceEvent[] = [];
    for (const candidate of candidates) {
      const events = [...kept, eventOf(candidate, numbered, kept)];
      const codes = brokenBy({ header, events }, kept.length);
      const found = firstFault({ header, events });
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

law([mutated], { numRuns: 1000 })(
  'while no rule is broken, at most one value is chosen in a slot',
  (trace) => {
    const kept = { ...trace, events: trace.events.slice(0, firstFault(trace)?.index) };
    for (const slot of slotsOf(kept.events))
      expect(chosenValues(kept, slot).length).toBeLessThan(2);
  },
);

law([recorded, fc.array(fc.noBias(fc.nat(0xffff)), { maxLength: 300, size: 'max' })], {
  numRuns: 500,
})('any order in which causes come before effects will do', ({ header, events }, swaps) => {
  const order = [...events];
  for (const swap of swaps) {
    const at = swap % Math.max(1, order.length - 1);
    const [a, b] = [order[at], order[at + 1]];
    if (a !== undefined && b !== undefined && !mayCause(a, b)) order.splice(at, 2, b, a);
  }
  expect(firstFault({ header, events: order })).toBeUndefined();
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
