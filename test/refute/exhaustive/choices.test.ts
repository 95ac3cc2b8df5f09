import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Cohort } from '../../../src/refute/exhaustive/cohorts.js';
import { FailureChoices } from '../../../src/refute/exhaustive/cohorts.js';
import { nextStateCounts } from '../../../src/refute/exhaustive/reception.js';
import { ordersOf } from '../../../src/refute/merging/behaviour.js';
import { law } from '../../law.js';

/** All lists with one element of each of the others. */
function product<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (all, list) => all.flatMap((some) => list.map((one) => [...some, one])),
    [[]],
  );
}

function upTo(most: number): number[] {
  return Array.from({ length: most + 1 }, (_, i) => i);
}

const texts = (lists: Iterable<ArrayLike<number>>) =>
  Array.from(lists, (it) => Array.from(it).join());

law([fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 5 })])(
  'the permutations of a list use each element exactly once',
  (list) => {
    const places = product(list.map(() => [...list.keys()]));
    const orders = places.filter((it) => new Set(it).size === list.length);
    const all = new Set(texts(orders.map((order) => order.map((i) => list[i]!))));
    expect(texts(ordersOf(Int32Array.from(list)))).toEqual([...all].sort());
  },
);

test('more than 2000 permutations are not listed', () => {
  expect(ordersOf(Int32Array.of(1, 2, 3, 4, 5, 6, 7))).toEqual([]);
  expect(ordersOf(Int32Array.of(1, 1, 1, 2, 2, 2, 3, 3))).toHaveLength(560);
});

law([
  fc.array(
    fc.record({ count: fc.integer({ min: 1, max: 3 }), ways: fc.integer({ min: 1, max: 3 }) }),
    {
      maxLength: 3,
    },
  ),
])('for interchangeable processes, only the count of each choice matters', (groups) => {
  const receivers = groups.map(({ count, ways }, cohort) => ({
    cohort,
    count,
    isFaulty: false,
    standings: upTo(ways - 1),
    heard: upTo(ways - 1),
  }));
  const sorted = groups.map(({ count, ways }) =>
    product(Array.from({ length: count }, () => upTo(ways - 1))).filter((it) =>
      it.every((way, i) => i === 0 || it[i - 1]! <= way),
    ),
  );
  expect(texts(nextStateCounts(receivers))).toEqual(texts(product(sorted).map((it) => it.flat())));
});

law([
  fc.array(fc.record({ count: fc.integer({ min: 1, max: 3 }), isFaulty: fc.boolean() }), {
    maxLength: 3,
  }),
  fc.integer({ min: 0, max: 4 }),
  fc.constantFrom('crash', 'one-per-round', 'general-omission'),
])(
  'the choices of a round are all ways to fail that the model allows',
  (groups, budget, failures) => {
    const choices = new FailureChoices({ n: 9, f: 9, rounds: 1, failures });
    const cohorts = groups as unknown as readonly Cohort[];
    const found = choices.for(cohorts, budget);
    const sum = (list: readonly number[]) => list.reduce((all, it) => all + it, 0);
    const all = product(groups.map(({ count }) => product([upTo(count), upTo(count)]))).filter(
      (it) => {
        const crashing = it.map(([crash]) => crash!);
        const cost = sum(it.map(([crash, omit], g) => (groups[g]!.isFaulty ? 0 : crash! + omit!)));
        const isPossible = it.every(
          ([crash, omit], g) =>
            crash! + omit! <= groups[g]!.count &&
            (omit === 0 || (failures === 'general-omission' && !groups[g]!.isFaulty)),
        );
        return isPossible && cost <= budget && (failures !== 'one-per-round' || sum(crashing) <= 1);
      },
    );
    expect(texts(found.map((it) => [...it.crashing, ...it.omitting])).sort()).toEqual(
      texts(
        all.map((it) => [...it.map(([crash]) => crash!), ...it.map(([, omit]) => omit!)]),
      ).sort(),
    );
    for (const { crashing, omitting, cost } of found)
      expect(cost).toBe(
        sum(groups.map(({ isFaulty }, g) => (isFaulty ? 0 : crashing[g]! + omitting[g]!))),
      );
  },
);
