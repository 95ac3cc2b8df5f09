import { expect, test } from 'vitest';
import { processGroups } from '../../src/explorer/process-groups.js';
import { compare } from '../../src/lower-bound/link/comparison.js';
import { x } from '../notation.js';

const general = { n: 4, f: 4, rounds: 3, failures: 'general-omission' } as const;

test('the witnesses come first, then those that see a difference, then the faulty', () => {
  const comparison = compare({ n: 4, f: 1, rounds: 1 }, x('0000 p0@1-p3'), x('0000 p0@1'));
  expect(processGroups(comparison)).toEqual([
    { role: 'witness', processes: [3], words: 'correct in both, and has the same view' },
    { role: 'differs', processes: [1, 2], words: 'correct in both, but can distinguish them' },
    { role: 'faulty', processes: [0], words: 'crashes in both executions' },
  ]);
});

test('faulty processes are grouped by how they fail and in which execution', () => {
  const comparison = compare(
    general,
    x('0000 p0@1 p1!1 p2?1-p0'),
    x('0000 p0@1 p1@1 p1!1 p2!1 p2?2 p3!1'),
  );
  const faulty = processGroups(comparison).filter(({ role }) => role === 'faulty');
  expect(faulty.map(({ processes, words }) => `${processes} ${words}`)).toEqual([
    '0 crashes in both executions',
    '1 omits to send in the first execution, crashes and omits to send in the second execution',
    '2 omits to receive in the first execution, omits to send and to receive in the second ' +
      'execution',
    '3 omits to send in the second execution',
  ]);
});
