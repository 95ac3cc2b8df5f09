import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import { type Exploration, explore } from '../../../../src/topics/replication/search/explore.js';
import { largest } from '../../../law.js';
import { countClasses, countStates, type Small } from '../../../oracle/multi-paxos.js';

const SMALL: Small = {
  servers: 3,
  leaders: 2,
  slots: 1,
  ballots: 2,
  crashes: 0,
  commands: 1,
  fill: 'no-op',
};

function visit({ ballots, crashes, commands, ...size }: Small, options = {}): Exploration {
  const instance = { cluster: { ...size, broken: undefined }, ballots, crashes, commands };
  return runToEnd(explore(instance, { limit: 1e6, symmetry: false, ...options }));
}

describe('the state-space search', () => {
  test.each<Small>([
    SMALL,
    { ...SMALL, servers: 1, leaders: 1, slots: 3, commands: 2, ballots: 3, crashes: 1 },
    { ...SMALL, servers: 2, ballots: 3, crashes: 1 },
    { ...SMALL, servers: 2, slots: 2, commands: 2, fill: 'commands' },
    { ...SMALL, leaders: 1, slots: 2, commands: 2, ballots: 1, crashes: 1 },
    { ...SMALL, servers: 4, leaders: 1, ballots: 1 },
  ])('visits exactly the states that a naive search visits: %j', (small) => {
    const { outcome, states, depth } = visit(small);
    expect({ states, depth, agree: outcome.kind === 'holds' }).toEqual(countStates(small));
  });

  test.each<Small>([
    { ...SMALL, servers: 4, leaders: 1, ballots: 1 },
    ...largest({ ...SMALL, leaders: 1, ballots: 2, crashes: 1 }),
  ])(
    'with symmetry, merges exactly the states that differ by a permutation of non-leaders: %j',
    (small) => {
      expect(visit(small, { symmetry: true }).states).toBe(countClasses(small));
    },
  );

  test.each<[Small, number]>([
    [{ ...SMALL, servers: 4, leaders: 1, ballots: 1 }, 6],
    ...largest<[Small, number]>([{ ...SMALL, servers: 4, ballots: 2 }, 2]),
  ])('finds the same outcome in fewer states with symmetry reduction: %j', (small, renamings) => {
    const [all, some] = [visit(small), visit(small, { symmetry: true })];
    expect([some.outcome.kind, some.depth]).toEqual([all.outcome.kind, all.depth]);
    expect(some.states).toBeLessThan(all.states);
    expect(some.states * renamings).toBeGreaterThanOrEqual(all.states);
  });

  test('stops at its limit, and says so', () => {
    const { outcome, states } = visit(SMALL, { limit: 100 });
    expect(outcome).toEqual({ kind: 'limit' });
    expect(states).toBeLessThan(120);
  });
});
