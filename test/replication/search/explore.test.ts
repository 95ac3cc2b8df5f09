import { describe, expect, test } from 'vitest';
import {
  type Instance,
  startOf,
  usualInstance,
} from '../../../src/replication/protocol/instance.js';
import { BREAKABLE_RULES, type BreakableRule } from '../../../src/replication/protocol/rule.js';
import type { Server } from '../../../src/replication/protocol/server.js';
import { type Action, step } from '../../../src/replication/protocol/step.js';
import { violationIn } from '../../../src/replication/protocol/violation.js';
import {
  type Exploration,
  type ExploreOptions,
  explore,
} from '../../../src/replication/search/explore.js';
import { runToEnd } from '../../../src/work.js';
import { largest, tried } from '../../law.js';
import { countClasses, countStates, type Small } from '../../oracle/multi-paxos.js';

const SMALL: Small = {
  servers: 3,
  leaders: 2,
  slots: 1,
  ballots: 2,
  crashes: 0,
  commands: 1,
  fill: 'no-op',
};

function instanceOf({
  servers,
  leaders,
  slots,
  fill,
  ballots,
  crashes,
  commands,
}: Small): Instance {
  return {
    cluster: { servers, leaders, slots, fill, broken: undefined },
    ballots,
    crashes,
    commands,
  };
}

const OPTIONS: ExploreOptions = { limit: 1e6, symmetry: true };

function visit(small: Small, options: Partial<ExploreOptions> = {}): Exploration {
  return runToEnd(explore(instanceOf(small), { ...OPTIONS, symmetry: false, ...options }));
}

describe('exploring', () => {
  test.each<Small>([
    SMALL,
    { ...SMALL, servers: 1, leaders: 1, slots: 3, commands: 2, ballots: 3, crashes: 1 },
    { ...SMALL, servers: 2, ballots: 3, crashes: 1 },
    { ...SMALL, servers: 2, slots: 2, commands: 2, fill: 'commands' },
    { ...SMALL, leaders: 1, slots: 2, commands: 2, ballots: 1, crashes: 1 },
    { ...SMALL, servers: 4, leaders: 1, ballots: 1 },
  ])('meets exactly the states that a plain search meets: %j', (small) => {
    const { outcome, states, depth } = visit(small);
    expect({ states, depth, agree: outcome.kind === 'holds' }).toEqual(countStates(small));
  });

  test.each<Small>([
    { ...SMALL, servers: 4, leaders: 1, ballots: 1 },
    ...largest({ ...SMALL, leaders: 1, ballots: 2, crashes: 1 }),
  ])(
    'takes as one just the states in which servers that never lead have changed places: %j',
    (small) => {
      expect(visit(small, { symmetry: true }).states).toBe(countClasses(small));
    },
  );

  test.each<[Small, number]>([
    [{ ...SMALL, servers: 4, leaders: 1, ballots: 1 }, 3],
    [{ ...SMALL, servers: 4, ballots: 2 }, 2],
  ])(
    'finds the same with states taken as one where servers that never lead change places: %j',
    (small, others) => {
      const [all, some] = [visit(small), visit(small, { symmetry: true })];
      expect([some.outcome.kind, some.depth]).toEqual([all.outcome.kind, all.depth]);
      const factorial = Array.from({ length: others }, (_, i) => i + 1).reduce(
        (product, i) => product * i,
      );
      expect(some.states).toBeLessThan(all.states);
      expect(some.states * factorial).toBeGreaterThanOrEqual(all.states);
    },
  );

  test('stops at its limit, and says so', () => {
    const { outcome, states } = visit(SMALL, { limit: 100 });
    expect(outcome).toEqual({ kind: 'limit' });
    expect(states).toBeLessThan(120);
  });
});

/** For each rule, how many actions its violation takes. That of promise-not-raised is too far. */
const LENGTH: Readonly<Partial<Record<BreakableRule, number>>> = {
  'skip-phase-1': 6,
  'own-value': 10,
  'lowest-ballot': 13,
  'forget-promise': 11,
  'accept-any-ballot': 10,
  'small-quorums': 2,
  'half-is-majority': 10,
  'stale-promises': 11,
  'vote-without-ballot': 13,
  'notice-without-ballot': 9,
  'unanswered-is-empty': 8,
  'gap-without-phase-1': 13,
  'execute-past-gap': 5,
  'reuse-ballot': 10,
};

describe.each(Object.keys(LENGTH) as BreakableRule[])('without the rule behind %s', (rule) => {
  const instance = usualInstance(rule);

  test('a shortest run to a violation is found, and replays', () => {
    const { outcome, depth } = runToEnd(explore(instance, OPTIONS));
    if (outcome.kind !== 'violated') throw new Error('nothing found');
    expect(depth).toBe(LENGTH[rule]);
    const states = replay(instance, outcome.actions);
    const violations = states.map((servers) => violationIn(servers, () => true));
    expect(violations.slice(0, -1).every((it) => it === undefined)).toBe(true);
    expect(violations.at(-1)).toEqual(outcome.violation);
  });
});

/** The instances above with all rules; several rules share one. */
const UNBROKEN = new Map(
  (Object.keys(BREAKABLE_RULES) as BreakableRule[]).map((rule) => {
    const { cluster, ...rest } = usualInstance(rule);
    const instance: Instance = { cluster: { ...cluster, broken: undefined }, ...rest };
    return [JSON.stringify(instance), instance];
  }),
);

test.each(tried([...UNBROKEN]))('with all rules the same instance is safe: %s', (_, instance) => {
  expect(runToEnd(explore(instance, OPTIONS)).outcome).toEqual({ kind: 'holds' });
});

/** The servers after each action; a message must have been sent before it comes. */
function replay(instance: Instance, actions: readonly Action[]): readonly (readonly Server[])[] {
  let servers = startOf(instance);
  const sent = new Set<string>();
  return actions.map((action) => {
    if (action.kind === 'deliver') expect(sent).toContain(JSON.stringify(action.message));
    const after = step(instance.cluster, servers, action);
    for (const message of after.sent) sent.add(JSON.stringify(message));
    servers = after.servers;
    return servers;
  });
}
