import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { Cluster } from '../../../../src/topics/replication/protocol/cluster.js';
import {
  duel,
  follow,
  type Lasso,
  shifted,
} from '../../../../src/topics/replication/search/duel.js';
import { CLUSTER } from '../setup.js';

describe.each<Partial<Cluster>>([
  {},
  { servers: 5 },
  { servers: 4, leaders: 3 },
  { servers: 5, leaders: 4, fill: 'commands' },
])('leaders that pre-empt each other: %j', (change) => {
  const cluster: Cluster = { ...CLUSTER, ...change };
  const { start, prefix, loop, shift } = runToEnd(duel(cluster)) as Lasso;
  const began = prefix.reduce((now, action) => follow(now, action, cluster), start);

  test('return to the same state with higher ballots, again and again', () => {
    let now = began;
    for (let round = 1; round <= 3; round++) {
      now = shifted(loop, (round - 1) * shift).reduce(
        (it, action) => follow(it, action, cluster),
        now,
      );
      expect(now).toEqual(shifted(began, round * shift));
    }
  });

  test('deliver every message without a crash, and no value is ever chosen', () => {
    const delivered = loop.flatMap((action) =>
      action.kind === 'deliver' ? [JSON.stringify(action.message)] : [],
    );
    for (const message of began.underway) expect(delivered).toContain(JSON.stringify(message));
    expect(
      [...prefix, ...loop].every(({ kind }) => kind === 'deliver' || kind === 'campaign'),
    ).toBe(true);
    let now = start;
    for (const action of [...prefix, ...loop]) {
      now = follow(now, action, cluster);
      expect(now.servers.flatMap(({ chosen }) => chosen)).toEqual([]);
    }
  });
});
