import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TraceChecker } from '../../../../src/topics/replication/trace/paxos/checker.js';
import { draws, law } from '../../../law.js';
import { chosenValues } from '../../../oracle/replication-trace.js';
import { BUGS, runInstances } from './instances.js';
import { firstFault, outcome, paxos } from './log.js';
import type { Recorded } from './recorded.js';

const faultIn = ({ header, events }: Recorded) => firstFault(new TraceChecker(header), events);
const choosesTwo = (run: Recorded): boolean =>
  [1, 2, 3].some((slot) => chosenValues(run, slot).length > 1);
const seed = fc.noBias(fc.nat());

law([seed], { numRuns: draws(1000) })(
  'a correct run of per-slot Paxos instances is accepted',
  (seed) => {
    expect(faultIn(runInstances(seed))).toBeUndefined();
  },
);

law([seed, fc.constantFrom(...BUGS)], { numRuns: draws(1000) })(
  'a planted bug is caught no later than at the vote that chooses a second value',
  (seed, bug) => {
    const run = runInstances(seed, bug);
    expect(choosesTwo({ ...run, events: run.events.slice(0, faultIn(run)?.index) })).toBe(false);
  },
);

test.each(BUGS)('the bug %s makes some run choose two values, and that run is rejected', (bug) => {
  const seeds = Array.from({ length: 1000 }, (_, seed) => seed);
  const found = seeds.find((seed) => choosesTwo(runInstances(seed, bug)));
  expect(found).toBeDefined();
  expect(faultIn(runInstances(found!, bug))).toBeDefined();
});

const RESTART = 'a crash; a recover';
const PROMISED = 'a promise 1 slots=[2]; b promise 1 slots=[2]';

test.each([
  ['ballot-not-higher', 'a prepare 6 slots=[?]; a prepare 3 slots=[2]'],
  ['ballot-not-higher', 'a prepare 6 slots=[?]; a prepare 3 from=2'],
  ['ballot-of-another', 'a prepare 1 slots=[?]; b prepare 1 slots=[2]'],
  ['ballot-of-another', `c prepare 1 slots=[?]; ${PROMISED}; a propose 1 2 x`],
  ['promise-before-prepare', 'b promise 1 slots=[?]; a prepare 1 slots=[2]'],
  ['promise-before-prepare', 'a prepare 1 slots=[3]; b promise 1 slots=[?]; a prepare 1 slots=[2]'],
  ['ballot-reused', `a prepare 1 slots=[?]; ${RESTART}; a prepare 1 slots=[2]`],
  ['ballot-reused', `a prepare 1 slots=[?]; ${RESTART}; ${PROMISED}; a propose 1 2 x`],
  ['ballot-reused', `c promise 1 slots=[?]; ${RESTART}; ${PROMISED}; a propose 1 2 x`],
])('%s is reported for "%s" if ? is slot 2, but not if it is slot 1', async (code, log) => {
  const inSlot = (slot: string) =>
    outcome(paxos(log.replace('?', slot)), { servers: ['a', 'b', 'c'] });
  expect(await inSlot('1')).toBe('accepted');
  expect(await inSlot('2')).toBe(`${log.split(';').length} trace.${code}`);
});

test('an acceptor may promise all slots to a proposer that asks for one at a time', async () => {
  const log = paxos('a prepare 1 slots=[1]; b promise 1; a prepare 1 slots=[2]');
  expect(await outcome(log, { servers: ['a', 'b'] })).toBe('accepted');
});
