import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { Instance } from '../../../../src/topics/replication/protocol/instance.js';
import { onCycle, stableLeader } from '../../../../src/topics/replication/search/stable-leader.js';
import { largest, law, premise, slowTest } from '../../../law.js';

const CLUSTER = { servers: 3, leaders: 2, slots: 1, fill: 'no-op', broken: undefined } as const;
const INSTANCE: Instance = { cluster: CLUSTER, ballots: 2, crashes: 0, commands: 1 };

const judge = (instance: Instance) =>
  runToEnd(stableLeader(instance, { limit: 1e6, symmetry: true }));

describe('with a stable leader', () => {
  slowTest.each<Partial<Instance>>([
    {},
    { cluster: { ...CLUSTER, servers: 2 }, ballots: 3 },
    ...largest({ ballots: 3 }),
    { crashes: 1 },
    { cluster: { ...CLUSTER, leaders: 1, slots: 3 }, commands: 2, ballots: 1 },
  ])('every fair schedule leads to a decision: %j', (change) => {
    const { outcome, states, stable, ends } = judge({ ...INSTANCE, ...change });
    expect(outcome).toEqual({ kind: 'decides' });
    expect(states).toBeGreaterThan(stable);
    expect(stable).toBeGreaterThan(ends);
    expect(ends).toBeGreaterThan(0);
  });

  test('nothing is decided if there are no requests', () => {
    const { outcome } = judge({ ...INSTANCE, commands: 0 });
    expect(outcome.kind).toBe('stuck');
  });
});

const anyGraph = fc.integer({ min: 1, max: 7 }).chain((size) =>
  fc.record({
    arrows: fc.array(fc.array(fc.nat(size - 1), { maxLength: 2 }), {
      minLength: size,
      maxLength: size,
    }),
    inside: fc.array(fc.boolean(), { minLength: size, maxLength: size }),
  }),
);

type Graph = typeof anyGraph extends fc.Arbitrary<infer T> ? T : never;

describe('a cycle in the state graph', () => {
  law([anyGraph])(
    'is found if and only if some node is reachable from itself',
    ({ arrows, inside }) => {
      const graph = {
        size: arrows.length,
        after: (node: number) => (inside[node] ? arrows[node]!.filter((it) => inside[it]) : []),
      };
      const found = runToEnd(onCycle(graph));
      const cyclic = arrows.flatMap((_, node) =>
        reached({ arrows, inside }, node).has(node) ? [node] : [],
      );
      expect(found !== undefined).toBe(cyclic.length > 0);
      premise(found !== undefined);
      if (found === undefined) return;
      const isBehind = cyclic.some(
        (node) => node === found || reached({ arrows, inside }, node).has(found),
      );
      expect(isBehind).toBe(true);
    },
  );
});

/** What one or more arrows lead to. */
function reached({ arrows, inside }: Graph, from: number): ReadonlySet<number> {
  const found = new Set<number>();
  const visit = (node: number): void => {
    if (!inside[node]) return;
    for (const next of arrows[node]!) {
      if (!inside[next] || found.has(next)) continue;
      found.add(next);
      visit(next);
    }
  };
  visit(from);
  return found;
}
