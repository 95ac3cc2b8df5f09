import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { hasSameMessages, isSame } from '../../../src/model/notation/same-execution.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { everyExecution } from '../../oracle/enumerate.js';

const ROUNDS = 3;
const PATTERNS = everyExecution({ n: 3, f: 2, rounds: ROUNDS }).filter(
  ({ inputs }) => inputs.join('') === '000',
);

const LOST = PATTERNS.map(lostIn);

/** All messages that the execution loses, also those of processes that crashed before. */
function lostIn({ crashes }: Execution): string {
  const rounds = Array.from({ length: ROUNDS }, (_, i) => i + 1);
  return crashes
    .flatMap(({ process, round, reaches }) =>
      rounds.flatMap((k) =>
        [0, 1, 2]
          .filter((to) => to !== process && (k > round || (k === round && !reaches.includes(to))))
          .map((to) => `${process}${to}${k}`),
      ),
    )
    .sort()
    .join();
}

const faultyIn = ({ crashes }: Execution) =>
  crashes
    .map(({ process }) => process)
    .sort()
    .join();

law([fc.constantFrom(...PATTERNS)], { numRuns: draws(100) })(
  'executions are the same if the same processes are faulty and the same messages are lost',
  (one) => {
    const [lost, faulty] = [lostIn(one), faultyIn(one)];
    const alike = PATTERNS.filter((_, i) => LOST[i] === lost);
    expect(PATTERNS.filter((it) => hasSameMessages(one, it, ROUNDS))).toEqual(alike);
    expect(PATTERNS.filter((it) => isSame(one, it, ROUNDS))).toEqual(
      alike.filter((it) => faultyIn(it) === faulty),
    );
  },
);

test('a process that crashes after its last message is still faulty', () => {
  expect(isSame(x('0000 p3@1-'), x('0000 p3@2'), 2)).toBe(true);
  expect(isSame(x('1100 p1@1-'), x('1100'), 1)).toBe(false);
  expect(hasSameMessages(x('1100 p1@1-'), x('1100'), 1)).toBe(true);
  expect(hasSameMessages(x('1000'), x('1100'), 1)).toBe(false);
});
