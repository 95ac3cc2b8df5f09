import fc from 'fast-check';
import { expect, test } from 'vitest';
import { raftSlots } from '../../../../../src/topics/replication/report/raft-slots.js';
import type { RaftEvent } from '../../../../../src/topics/replication/trace/event.js';
import { RaftChecker } from '../../../../../src/topics/replication/trace/raft/checker.js';
import { draws, law, premise, slowLaw } from '../../../../law.js';
import { firstBrokenRule } from '../../../../oracle/raft.js';
import { firstFault, merged, outcome, recording } from '../log.js';
import { BUGS, type Bug, HEADER, simulate, withOneChange } from './cluster.js';

const seed = fc.noBias(fc.nat());
const bug = fc.constantFrom(...(Object.keys(BUGS) as Bug[]));
const skews = fc.array(fc.nat(300), { minLength: 4, maxLength: 4 });

const faultIn = (events: readonly RaftEvent[]) => firstFault(new RaftChecker(HEADER), events);

const optional = fc.subarray(['commit', 'snapshot', 'crash', 'value', 'last', 'executed']);

law([seed, optional], { numRuns: draws(200) })(
  'a correct run is accepted, whichever optional events and fields its log omits',
  async (seed, untold) => {
    const events = simulate(seed)
      .filter(({ event }) => !untold.includes(event))
      .map((it) =>
        Object.fromEntries(
          Object.entries(it).filter(([key]) => !untold.some((word) => key.startsWith(word))),
        ),
      );
    expect(await outcome(events, HEADER)).toBe('accepted');
  },
);

law([seed, skews], { numRuns: draws(200) })(
  'a correct run is accepted when its logs are merged by skewed clocks',
  async (seed, skews) => {
    const events = merged(simulate(seed), HEADER.servers, skews);
    expect(await outcome(events, { ...HEADER, order: 'servers' })).toBe('accepted');
  },
);

test.each(Object.entries(BUGS))(
  'a server with the bug "%s" is caught breaking the rule %s',
  (bug, rule) => {
    const seeds = Array.from({ length: 500 }, (_, i) => i);
    expect(seeds.some((it) => faultIn(simulate(it, bug as Bug))?.code === `trace.${rule}`)).toBe(
      true,
    );
  },
);

law([seed, bug], { numRuns: draws(600) })(
  'the checker rejects a buggy run at the same event as a reference implementation',
  (seed, bug) => {
    const events = simulate(seed, bug);
    expect(faultIn(events)).toEqual(firstBrokenRule(HEADER.voters, events));
  },
);

slowLaw([seed, seed, seed], { numRuns: draws(1000) })(
  'the checker and a reference implementation find the same first error in a mutated run',
  (seed, at, how) => {
    const changed = withOneChange(simulate(seed), at, how);
    expect(faultIn(changed)).toEqual(firstBrokenRule(HEADER.voters, changed));
  },
);

law([seed, bug, skews], { numRuns: draws(400) })(
  'two commands executed at one index are rejected, however the logs are merged',
  async (seed, bug, skews) => {
    const events = simulate(seed, bug);
    const executed = events.filter((it) => it.event === 'execute');
    const hasConflict = executed.some((a) =>
      executed.some((b) => a.index === b.index && a.value !== b.value),
    );
    if (!premise(hasConflict)) return;
    const log = merged(events, HEADER.servers, skews);
    expect(await outcome(log, { ...HEADER, order: 'servers' })).not.toBe('accepted');
  },
);

law([seed], { numRuns: draws(40) })(
  'the table of log entries shows each entry as it is stored and executed',
  async (seed) => {
    const events = simulate(seed).slice(0, 40);
    const trace = await recording(events, HEADER);
    const { steps, names } = raftSlots(trace.raft!, trace.verdict, {});
    fc.pre(events.every((it) => !('index' in it) || it.index <= 24));
    const cells = new Map<string, object>();
    for (const [i, event] of events.entries()) {
      for (const { server, slot, state } of steps[i + 1]!.learned!)
        cells.set(names[server]! + slot, state);
      const at = (index: number) => cells.get(event.server + index) ?? { kind: 'unknown' };
      if (event.event === 'execute')
        expect(at(event.index)).toMatchObject({ kind: 'executed', value: event.value });
      if (event.event === 'append')
        expect([at(event.index), at(event.index + 1)]).toMatchObject([
          { kind: 'accepted', ballot: `${event.term}` },
          { kind: 'unknown' },
        ]);
    }
  },
);

// A known disagreement: only the checker finds two values in one entry. Either may be wrong.
test.fails('the checker and the reference implementation agree on one more mutated run', () => {
  const changed = withOneChange(simulate(1891468146), 1608327669, 1295468275);
  expect(faultIn(changed)).toEqual(firstBrokenRule(HEADER.voters, changed));
});
