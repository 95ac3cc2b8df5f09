import { expect, test } from 'vitest';
import type { AgreementProblem, Model } from '../../../../../src/kernel/model/model.js';
import {
  type AlgorithmFailures,
  failureFields,
} from '../../../../../src/model/failures/adversary.js';
import { length } from '../../../../../src/similarity/chain/derivation.js';
import {
  DEFAULT_SEARCH_LIMIT,
  searchShortest,
} from '../../../../../src/similarity/problem-search/search.js';
import { type AsyncWork, runToEnd } from '../../../../../src/support/work.js';
import { Budget } from '../../../../../src/topics/algorithms/analyses/solve/budget.js';
import { earliestDeadlines } from '../../../../../src/topics/algorithms/analyses/solve/earliest.js';
import {
  checkedChain,
  provenTable,
} from '../../../../../src/topics/algorithms/analyses/solve/evidence.js';
import { solve } from '../../../../../src/topics/algorithms/analyses/solve/solve.js';
import { sampled } from '../../../../law.js';

const VALIDITIES = ['proposed', 'commit', 'sender'] as const;

/**
 * The failures, n, f, whether agreement is uniform, and whether one more round is enough. Then, for
 * each validity, the lengths of the shortest chains for 1, 2, … rounds. A search that lists every
 * execution has found these, and a separate checker has accepted its chains.
 */
const SHORTEST: [AlgorithmFailures, number, number, boolean, boolean, ...number[][]][] = [
  ['crash', 2, 1, false, true, [], [], []],
  ['crash', 2, 1, true, true, [], [], []],
  ['crash', 3, 1, false, true, [6], [2], [3]],
  ['crash', 3, 1, true, true, [6], [2], [3]],
  ['crash', 3, 2, false, true, [6], [2], [3]],
  ['crash', 3, 2, true, true, [6], [2], [3]],
  ['crash', 4, 2, false, true, [4, 31], [2, 7], [3, 13]],
  ['crash', 4, 2, true, true, [4, 31], [2, 7], [3, 13]],
  ['clean-crash', 2, 1, false, true, [], [], []],
  ['clean-crash', 2, 1, true, true, [], [], []],
  ['clean-crash', 3, 1, false, true, [], [], []],
  ['clean-crash', 3, 1, true, true, [], [], []],
  ['clean-crash', 3, 2, false, true, [], [], []],
  ['clean-crash', 3, 2, true, true, [], [], []],
  ['clean-crash', 4, 2, false, true, [], [], []],
  ['clean-crash', 4, 2, true, true, [], [], []],
  ['send-omission', 2, 1, false, true, [], [], []],
  ['send-omission', 2, 1, true, true, [4], [2], [3]],
  ['send-omission', 3, 1, false, true, [6], [2], [3]],
  ['send-omission', 3, 1, true, true, [5], [2], [3]],
  ['send-omission', 3, 2, false, true, [6], [2], [3]],
  ['send-omission', 3, 2, true, true, [3, 10], [2, 4], [3, 5]],
  ['general-omission', 2, 1, false, true, [], [], []],
  ['general-omission', 2, 1, true, false, [2, 2, 2, 2], [2, 3, 4, 5], [2, 2, 2, 2]],
  ['general-omission', 3, 1, false, true, [6], [2], [3]],
  ['general-omission', 3, 1, true, true, [3], [2], [2]],
  ['general-omission', 3, 2, false, true, [6], [2], [3]],
  ['general-omission', 3, 2, true, false, [2, 2], [2, 3], [2, 2]],
  ['message-loss', 2, 1, false, false, [4, 10, 28, 82], [2, 5, 14, 41], [1, 1, 1, 1]],
  ['message-loss', 2, 2, false, false, [2, 2, 2, 2], [2, 3, 4, 5], [1, 1, 1, 1]],
  ['message-loss', 3, 1, false, true, [5], [2], [1]],
  ['message-loss', 3, 2, false, false, [3, 5, 9], [2, 4, 8], [1, 1, 1]],
];

const QUESTIONS = SHORTEST.flatMap(([failures, n, f, uniform, isSolved, ...links]) =>
  VALIDITIES.map((validity, i) => ({
    failures,
    n,
    f,
    validity,
    uniform,
    isSolved,
    links: links[i]!,
  })),
);

function modelOf(
  failures: AlgorithmFailures,
  n: number,
  f: number,
  problem: AgreementProblem,
  rounds = 0,
): Model {
  return { n, f, rounds, ...failureFields(failures), problem };
}

async function finish<T>(work: AsyncWork<T>): Promise<T> {
  for (;;) {
    const step = await work.next();
    if (step.done) return step.value;
  }
}

test.each([
  ...QUESTIONS.filter(({ f }) => f === 1),
  ...sampled(QUESTIONS.filter(({ f }) => f !== 1)),
])(
  'with $failures failures, n=$n, f=$f, $validity validity and uniform=$uniform, the ' +
    'shortest chains for 1, 2, … rounds have $links links',
  async ({ failures, n, f, validity, uniform, isSolved, links }) => {
    const at = (rounds: number) => modelOf(failures, n, f, { validity, uniform }, rounds);
    const search = (rounds: number) => runToEnd(searchShortest(at(rounds), DEFAULT_SEARCH_LIMIT));
    for (const [i, expected] of links.entries()) {
      const found = search(i + 1);
      if (found.kind !== 'chain') throw new Error(`no chain for ${i + 1} rounds`);
      expect(length(found.chain.derivation)).toBe(BigInt(expected));
      expect(runToEnd(checkedChain(found.chain)).rounds).toBe(i + 1);
    }
    const least = links.length + 1;
    const { impossible, possible } = await finish(
      solve(at(0), new Budget(DEFAULT_SEARCH_LIMIT), isSolved ? undefined : least - 1),
    );
    expect(possible?.rounds).toBe(isSolved ? least : undefined);
    if (!isSolved) return;
    expect(impossible?.rounds).toBe(least - 1);
    const found = search(least);
    if (found.kind !== 'table') throw new Error('a chain exists next to an algorithm');
    expect(runToEnd(provenTable(found.table))).toBeDefined();
  },
);

/** n, f, and the earliest deadlines with crashes and f+1 rounds, without and with uniformity. */
const EARLIEST = [
  [3, 1, [1, 2], [1, 2]],
  [3, 2, [1, 2, 2], [2, 2, 2]],
  [4, 1, [1, 2], [1, 2]],
  [4, 2, [1, 2, 3], [2, 2, 3]],
] as const;

const DEADLINES = EARLIEST.flatMap(([n, f, ...deadlines]) =>
  VALIDITIES.flatMap((validity) =>
    deadlines.map((deadline, i) => ({ n, f, validity, uniform: i === 1, deadline })),
  ),
);

test.each(sampled(DEADLINES))(
  'with n=$n, f=$f, $validity validity and uniform=$uniform, the earliest decision rounds ' +
    'for 0, 1, … crashes are $deadline, and one algorithm meets them all',
  async ({ n, f, validity, uniform, deadline }) => {
    const model = modelOf('crash', n, f, { validity, uniform }, f + 1);
    const { rows, together } = await finish(
      earliestDeadlines(model, new Budget(DEFAULT_SEARCH_LIMIT)),
    );
    expect(rows.map(({ round }) => round)).toEqual(deadline);
    expect(together?.kind).toBe('possible');
  },
);

test('a decision table with one wrong entry is not proven', () => {
  const model = modelOf('crash', 3, 1, { validity: 'commit' }, 2);
  const found = runToEnd(searchShortest(model, DEFAULT_SEARCH_LIMIT));
  if (found.kind !== 'table') throw new Error('no algorithm');
  const { views, decisionOf } = found.table;
  const wrong = [...Array(views.size).keys()].find((view) => decisionOf(view) === 0);
  const table = {
    ...found.table,
    decisionOf: (view: number) => (view === wrong ? 1 : decisionOf(view)),
  };
  expect(runToEnd(provenTable(table))).toBeUndefined();
});
