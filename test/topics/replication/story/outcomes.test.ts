import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Command, shortValue } from '../../../../src/topics/replication/protocol/command.js';
import { atSlot, type Server } from '../../../../src/topics/replication/protocol/server.js';
import { EVERY_FAULT } from '../../../../src/topics/replication/search/schedule.js';
import { outcomesOf } from '../../../../src/topics/replication/story/outcomes.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { draws, law } from '../../../law.js';
import { randomSchedule } from '../search/random-schedule.js';
import { CLUSTER } from '../setup.js';

const OWN: Command = { client: 'z', request: 1, operation: { kind: 'get', key: 'z' } };

/** What is chosen in a slot if this server leads next, and hears only of the others in a quorum. */
function chosenBy(servers: readonly Server[], leader: number, quorum: readonly number[]) {
  // A leader that gets no answers tries again with a higher ballot, until it is the highest.
  const highest = Math.max(...servers.map(({ promised }) => promised));
  const start = servers.map(
    (it): Server => ({
      ...it,
      promised: it.id === leader ? highest : it.promised,
      isUp: quorum.includes(it.id),
      leading: undefined,
      waiting: it.id === leader ? [OWN] : [],
    }),
  );
  const size = servers.length;
  const cluster = { ...CLUSTER, servers: size, leaders: size, fill: 'commands' } as const;
  const steps = [
    { kind: 'campaign', server: leader } as const,
    { kind: 'deliver', which: 'all' } as const,
  ];
  const story = { title: undefined, cluster, start, steps, isRequested: () => true };
  return playStory(story).servers[leader]!.chosen;
}

law([fc.nat(1e6), fc.integer({ min: 1, max: 5 }), fc.integer({ min: 5, max: 60 })], {
  numRuns: draws(150),
})(
  'a value is listed as possible for a slot exactly if some next leader would choose it',
  (seed, count, steps) => {
    const cluster = { ...CLUSTER, servers: count, leaders: count, slots: 2 };
    const { servers } = randomSchedule({ ...EVERY_FAULT, campaigns: 0.2, cluster, seed, steps });
    for (const { slot, values } of outcomesOf(servers)) {
      const found = new Set<string>();
      for (const quorum of quorumsOf(count))
        for (const leader of quorum) {
          const chosen = atSlot(chosenBy(servers, leader, quorum), slot);
          found.add(chosen === undefined ? 'any' : shortValue(chosen.value));
        }
      const isOpen = found.has('any') || found.has('z1');
      expect(values === 'any').toBe(isOpen);
      if (values !== 'any') expect(new Set(values.map(shortValue))).toEqual(found);
    }
  },
);

function quorumsOf(count: number): readonly (readonly number[])[] {
  return Array.from({ length: 2 ** count }, (_, set) =>
    Array.from({ length: count }, (_, i) => i).filter((i) => (set >> i) % 2 === 1),
  ).filter((quorum) => 2 * quorum.length > count);
}

test('no possible slot values are listed if there are no servers', () => {
  expect(outcomesOf([])).toEqual([]);
});
