import { expect, test } from 'vitest';
import { runToEnd } from '../../../src/support/work.js';
import { compare, costOf, crashedAt } from '../../../src/topics/rollback-recovery/compare.js';
import { recover } from '../../../src/topics/rollback-recovery/recovery.js';
import {
  POLICIES,
  type PolicyName,
  simulate,
} from '../../../src/topics/rollback-recovery/simulate.js';
import { workload } from '../../../src/topics/rollback-recovery/workload.js';
import { slowTest } from '../../law.js';
import { runIn } from './format/run-in.js';

const OPTIONS = {
  processes: 4,
  messages: 200,
  interval: 6,
  seed: 7,
  crashes: 20,
  policies: Object.keys(POLICIES) as PolicyName[],
};

slowTest('a policy comparison is deterministic for the same options and seed', () => {
  expect(runToEnd(compare(OPTIONS))).toEqual(runToEnd(compare(OPTIONS)));
  expect(runToEnd(compare(OPTIONS))).not.toEqual(runToEnd(compare({ ...OPTIONS, seed: 8 })));
});

test('a policy comparison reports its progress after each simulated crash', () => {
  const options = { ...OPTIONS, messages: 10, crashes: 2 };
  expect([...compare(options)]).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
});

slowTest('crashes cover all processes and times, and are the same under each policy', () => {
  const results = runToEnd(compare({ ...OPTIONS, crashes: 100 }));
  const crashes = results.map(({ outcomes }) => outcomes.map(({ process, of }) => [process, of]));
  for (const others of crashes) expect(others).toEqual(crashes[0]);
  expect(new Set(crashes[0]!.map(([process]) => process)).size).toBe(4);
  const done = crashes[0]!.map(([, of]) => of!);
  expect(Math.min(...done)).toBeLessThan(40);
  expect(Math.max(...done)).toBeGreaterThan(360);
});

test('a run that is cut short by a crash keeps exactly the events up to that time', () => {
  const load = workload({ processes: 3, messages: 20, interval: 3, seed: 1 });
  const simulation = simulate(load, 'coordinated');
  const { run, times } = simulation;
  for (const time of [0, ...times.flat(), Infinity])
    expect(crashedAt(simulation, 1, time).events).toEqual(
      run.events.map((log, p) => [
        ...log.filter((_, i) => times[p]![i]! <= time),
        ...(p === 1 ? [{ kind: 'crash' }] : []),
      ]),
    );
});

test.each([
  [
    'a domino effect',
    'p0: a? [] b! c? [] d!\np1: a! b? [] c! d? x\np2: [] e!p0\n',
    { process: 1, domino: true, steps: 4, others: 1, past: 2, lost: 8, of: 9 },
  ],
  [
    'two others that go back',
    'p0: a? [] c! d! x\np1: [] a! [] c?\np2: []\np3: . [] d?\n',
    { process: 0, domino: false, steps: 3, others: 2, past: 0, lost: 4, of: 7 },
  ],
])('a crash’s cost counts undone events and rolled-back processes: %s', async (_, text, cost) => {
  expect(costOf(recover(await runIn(text)), cost.process)).toEqual(cost);
});

slowTest('only uncoordinated checkpointing has domino effects', () => {
  const withDominoes = Array.from({ length: 20 }, (_, seed) =>
    runToEnd(compare({ ...OPTIONS, messages: 60, seed })),
  ).flatMap((all) => all.filter((it) => it.outcomes.some(({ domino }) => domino)));
  expect(new Set(withDominoes.map((it) => it.policy))).toEqual(new Set(['uncoordinated']));
});
