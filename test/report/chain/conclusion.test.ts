import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import {
  randomisedBoundData,
  randomisedBoundText,
  shortestData,
} from '../../../src/report/chain/conclusion.js';
import { NONE } from '../../../src/similarity/graph/execution-tree.js';
import { distancesFrom, similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

test.each([
  ['check -n 3 -f 1 --why', /probability at least 1\/16,/],
  ['graph -n 4 -f 2 --why', /at least 1\/44,.*at least 1\/42 apart.*Both bounds are tight/s],
])(
  'the command "%s" bounds a randomised algorithm’s error probability by the chain’s length',
  async (line, words) => {
    expect((await sameview(line)).stdout).toMatch(words);
  },
);

test.each([
  ['check -n 3 -f 1 --shard 1/2 --why', /randomised|chance/],
  ['graph -n 3 -f 1 -r 2 --why', /randomised|chance|approximate/],
  ['graph -n 3 -f 1 --values 3 --why', /are tight|true/],
])(
  'the command "%s" claims no unproven bound for randomised or approximate agreement',
  async (line, words) => {
    for (const form of ['', line.startsWith('check') ? ' --reporter json' : ' --json']) {
      const { exit, stdout } = await sameview(line + form);
      expect(exit).toBe(0);
      expect(stdout).not.toMatch(words);
    }
  },
);

test('a length with many digits is exact in JSON, and not repeated in the text', () => {
  expect(randomisedBoundData(10n ** 20n)).toEqual({ failsOneIn: '100000000000000000001' });
  expect(randomisedBoundText({ n: 30, f: 20, rounds: 20 }, 10n ** 20n)).toContain('1/(links+1)');
});

slowTest.each<Model>([
  { n: 4, f: 2, rounds: 2 },
  { n: 2, f: 1, rounds: 2, failures: 'message-loss' },
])(
  'deciding by distance in the similarity graph attains the reported bounds for ' +
    'randomised and approximate agreement in %o',
  (model) => {
    const graph = runToEnd(similarityGraph(model));
    const distances = distancesFrom(graph, graph.zero);
    const links = distances[graph.one]!;
    // For how many of the links + 1 throws of the coin a view decides 1.
    const ones = (view: number): number => {
      const facets = graph.facets.subarray(graph.first[view], graph.first[view + 1]);
      return 1 + Math.min(links, ...facets.map((x) => distances[x]!).filter((it) => it !== NONE));
    };
    const onesIn = (x: number) =>
      graph.views
        .subarray(x * model.n, (x + 1) * model.n)
        .filter((it) => it !== NONE)
        .map(ones);
    const gap = Math.max(
      ...distances.map((_, x) => Math.max(...onesIn(x)) - Math.min(...onesIn(x))),
    );
    const [low, high] = [Math.max(...onesIn(graph.zero)), Math.min(...onesIn(graph.one))];
    expect(shortestData(model, links)).toMatchObject({
      chance: { failsOneIn: (links + 1) / Math.max(gap, low, links + 1 - high) },
      approximateAgreement: { apartOneIn: (high - low) / gap },
    });
  },
);

test.each([
  ['check -n 20 -f 1', `780 links from ${'0'.repeat(20)} to ${'1'.repeat(20)} `],
  ['check -n 21 -f 1', '861 links from all-0 to all-1 '],
  ['check -n 100 -f 98', '4.38 · 10^191 links from all-0 to all-1 '],
  ['check α^0≈α^1 -n 21 -f 1', `from all-0 to 1${'0'.repeat(20)}`],
])('"%s" abbreviates only counts and equal inputs of more than 20 digits', async (line, words) => {
  expect((await sameview(line)).stdout).toContain(words);
});

slowTest('JSON keeps long counts and inputs whole, also in its conclusion', async () => {
  const { links, start, conclusion } = JSON.parse(
    (await sameview('check -n 100 -f 98 --json')).stdout,
  );

  expect([links.length, start]).toEqual([192, '0'.repeat(100)]);
  expect(conclusion).toContain(`${links} links (192 digits) from ${start} to`);
});

test("JSON keeps the ends of a sketch whole in the sketch's conclusion", async () => {
  const { conclusion } = JSON.parse((await sameview('check α^0≈α^21 -n 21 -f 1 --json')).stdout);

  expect(conclusion).toContain(`from ${'0'.repeat(21)} to ${'1'.repeat(21)}`);
});
