import { describe, expect, test } from 'vitest';
import {
  algorithmDecisions,
  brokenConclusion,
  forcedDecisions,
} from '../../../src/explorer/views/decisions.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { x } from '../../notation.js';

const ZEROS = { inputs: [0, 0, 0], crashes: [] };

describe('a constant decision', () => {
  test.each([
    ['0', 'first', undefined],
    ['0', undefined, undefined],
    ['0', 'last', '1'],
    ['1', 'first', '0'],
    ['1', undefined, undefined],
    ['1', 'last', undefined],
  ] as const)(
    'of %s, at the chain’s end "%s", violates validity only if another value is required (%s)',
    (choice, end, demanded) => {
      const { decisions, wrong } = forcedDecisions(choice, ZEROS, end);
      expect(decisions).toEqual([choice, choice, choice]);
      expect(wrong?.demanded).toBe(demanded);
    },
  );
});

describe('the decisions of an algorithm', () => {
  const decided = (value: number) => ({ value, round: 1 });
  const algorithm = {
    name: 'floodset',
    verdict: '',
    samples: [
      { index: '1', decides: '0' },
      { index: '2', decides: 'broken' },
    ] as const,
    tipping: {
      link: '5',
      before: [decided(0), decided(1), decided(0)],
      after: [decided(1), null, decided(1)],
    },
  };

  test('are shown for the executions on which it was run, and as "?" elsewhere', () => {
    expect(algorithmDecisions(algorithm, ZEROS, 1n, 0)).toEqual({ decisions: ['0', '0', '0'] });
    expect(algorithmDecisions(algorithm, ZEROS, 2n, 0)).toEqual({ decisions: ['?', '?', '?'] });
    expect(algorithmDecisions(algorithm, ZEROS, 3n, 0)).toEqual({ decisions: ['?', '?', '?'] });
  });

  test('highlight a process that violates agreement, unless that process crashes', () => {
    const { decisions, wrong } = algorithmDecisions(algorithm, ZEROS, 4n, 0);
    expect(decisions).toEqual(['0', '1', '0']);
    expect(wrong?.processes).toEqual([1]);
    const crashes = [{ process: 1, round: 1, reaches: [] }];
    expect(algorithmDecisions(algorithm, { ...ZEROS, crashes }, 5n, 0).wrong).toBeUndefined();
    expect(algorithmDecisions(algorithm, ZEROS, 5n, 0).wrong?.processes).toEqual([1]);
  });
});

const comparison = compare({ n: 4, f: 2, rounds: 1 }, x('0000 p0@1:p1'), x('0000 p0@1'));

const conclusionOf = (before: string, after: string) => {
  const execution = (name: string, values: string) => ({
    name,
    decisions: [...values].map((it) => (it === '-' ? null : { value: Number(it), round: 1 })),
  });
  return brokenConclusion(comparison, 2, [execution('one', before), execution('two', after)], {});
};

const SAME = 'p2 is correct in both and has the same view';

test.each([
  [
    '-000',
    '-100',
    `${SAME}, so it decides 0 in both. But p1 decides 1 in two, which violates agreement.`,
  ],
  ['-000', '1000', `${SAME}, so it decides 0 in both.`],
  [
    '-00-',
    '-000',
    `${SAME}, so it decides 0 in both. But p3 does not decide in one, which violates termination.`,
  ],
  ['-0-0', '-0-0', `${SAME}, but it never decides, which violates termination.`],
])(
  'a link with the decisions %s before and %s after is explained as "%s"',
  (before, after, expected) => {
    expect(conclusionOf(before, after)).toBe(expected);
  },
);
