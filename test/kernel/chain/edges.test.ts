import { expect, test } from 'vitest';
import { forcedValue } from '../../../src/kernel/chain/problem.js';
import { type Similarity, similarity } from '../../../src/kernel/chain/similarity.js';
import { x } from '../../notation.js';

/** The similarity of two executions in notation; n is read off the inputs. */
function compare(
  f: number,
  rounds: number,
  a: string,
  b: string,
): Extract<Similarity, { kind: 'compared' }> {
  const [first, second] = [x(a), x(b)];
  const answer = similarity({ n: first.inputs.length, f, rounds }, first, second);
  if (answer.kind === 'invalid') throw new Error(answer.fault.code);
  return answer;
}

test('if p0 crashes and only p3 misses its message, p1 and p2 keep their views', () => {
  const { standings, witnesses } = compare(1, 1, '0000', '0000 p0@1-p3');
  expect(witnesses).toEqual([1, 2]);
  expect(standings).toEqual([
    { process: 0, faulty: 'second', difference: undefined, witness: false },
    { process: 1, faulty: undefined, difference: undefined, witness: true },
    { process: 2, faulty: undefined, difference: undefined, witness: true },
    {
      process: 3,
      faulty: undefined,
      difference: { round: 1, cause: { kind: 'only', sender: 0, side: 'first' } },
      witness: false,
    },
  ]);
});

test(
  'a process that is faulty in only one of two executions is not a witness, even if its ' +
    'views are equal until it crashes',
  () => {
    expect(compare(1, 1, '000', '000 p0@1-').witnesses).toEqual([1, 2]);
    expect(compare(1, 1, '000 p0@1-', '000').witnesses).toEqual([1, 2]);
    expect(compare(1, 1, '000', '000 p0@1-').standings[0]).toMatchObject({
      faulty: 'second',
      difference: undefined,
    });
    expect(compare(1, 1, '000 p0@1-', '000').standings[0]).toMatchObject({
      faulty: 'first',
      difference: undefined,
    });
  },
);

test('views differ when a difference in round 1 is only relayed by other processes', () => {
  // In both, every process hears the same senders in rounds 2 and 3. Only p3 can have heard p0 in
  // round 1; it tells p1, which tells p2.
  const { standings, witnesses } = compare(2, 3, '0000 p0@1:p3 p3@2:p1', '0000 p0@1 p3@2:p1');
  expect(witnesses).toEqual([]);
  expect(standings.map(({ difference }) => difference)).toEqual([
    undefined,
    { round: 2, cause: { kind: 'told', sender: 3 } },
    { round: 3, cause: { kind: 'told', sender: 1 } },
    { round: 1, cause: { kind: 'only', sender: 0, side: 'first' } },
  ]);
});

test('a difference stays hidden if the only process that knows it crashes in time', () => {
  expect(compare(2, 3, '0000 p0@1:p3 p3@2', '0000 p0@1 p3@2').witnesses).toEqual([1, 2]);
});

test('a changed input is noticed by its own process and by every process that hears it', () => {
  const { standings, witnesses } = compare(1, 1, '000 p0@1:p1', '100 p0@1:p1');
  expect(witnesses).toEqual([2]);
  expect(standings[0]?.difference).toEqual({ round: 0, cause: { kind: 'input' } });
  expect(standings[1]?.difference).toEqual({ round: 1, cause: { kind: 'told', sender: 0 } });
});

test('a difference is never attributed to a sender whose message did not arrive', () => {
  const { standings } = compare(1, 1, '000 p0@1', '101 p0@1');
  expect(standings.map(({ difference }) => difference)).toEqual([
    { round: 0, cause: { kind: 'input' } },
    { round: 1, cause: { kind: 'told', sender: 2 } },
    { round: 0, cause: { kind: 'input' } },
  ]);
});

test('a crash that reaches everyone is similar to a silent crash in the next round', () => {
  expect(compare(1, 2, '000 p0@1-', '000 p0@2').witnesses).toEqual([1, 2]);
  expect(compare(1, 2, '000 p0@1', '000 p0@2').witnesses).toEqual([]);
});

test('no process can tell whether a message reached an already crashed process', () => {
  expect(compare(2, 1, '0000 p0@1:p1 p1@1', '0000 p0@1 p1@1').witnesses).toEqual([2, 3]);
  expect(compare(2, 2, '0000 p0@2:p1 p1@1', '0000 p0@2 p1@1').witnesses).toEqual([2, 3]);
  expect(compare(2, 2, '0000 p0@1:p1 p1@2', '0000 p0@1 p1@2').witnesses).toEqual([2, 3]);
  expect(compare(2, 2, '0000 p0@1:p1 p1@2-', '0000 p0@1 p1@2-').witnesses).toEqual([]);
});

test(
  'equal executions are indistinguishable to every correct process, in whatever order their ' +
    'crashes are written',
  () => {
    expect(compare(2, 2, '0101 p0@1:p1,p2 p3@2', '0101 p3@2 p0@1:p2,p1').witnesses).toEqual([1, 2]);
  },
);

test('with n=1, the view consists only of the process’s own input', () => {
  expect(compare(1, 1, '0', '0').witnesses).toEqual([0]);
  expect(compare(1, 1, '0', '1').witnesses).toEqual([]);
  expect(compare(1, 1, '0 p0@1', '1 p0@1').witnesses).toEqual([]);
});

test('with no rounds every process is a witness if its own input is the same', () => {
  expect(compare(0, 0, '0011', '0101').witnesses).toEqual([0, 3]);
});

test('there is no witness if no process is correct in both executions', () => {
  expect(compare(2, 1, '00 p0@1 p1@1', '00 p0@1 p1@1').witnesses).toEqual([]);
  expect(compare(2, 1, '00 p0@1', '00 p1@1').witnesses).toEqual([]);
});

test.each([31, 32, 33, 64, 65, 100])(
  'with n=%i, a change that involves the highest-numbered process gives the right witnesses',
  (n) => {
    const [zeros, last] = ['0'.repeat(n), n - 1];
    const others = Array.from({ length: n - 1 }, (_, p) => p);
    expect(compare(1, 1, zeros, `${zeros} p0@1-p${last}`).witnesses).toEqual(others.slice(1));
    expect(
      compare(1, 1, `${zeros} p${last}@1`, `${'0'.repeat(n - 1)}1 p${last}@1`).witnesses,
    ).toEqual(others);
    expect(
      compare(
        1,
        1,
        `${zeros} p${last}@1:p${last - 1}`,
        `${'0'.repeat(n - 1)}1 p${last}@1:p${last - 1}`,
      ).witnesses,
    ).toEqual(others.slice(0, -1));
    expect(compare(1, 2, `${zeros} p0@1:p${last}`, `${zeros} p0@1`).witnesses).toEqual([]);
  },
);

test('similarity reports an invalid execution, checking the first one first', () => {
  const model = { n: 2, f: 1, rounds: 1 };
  const fault = { code: 'execution.inputs-length', path: ['inputs'], found: 3 };
  expect(similarity(model, x('000'), x('00'))).toEqual({ kind: 'invalid', side: 'first', fault });
  expect(similarity(model, x('00'), x('000'))).toEqual({ kind: 'invalid', side: 'second', fault });
  expect(similarity(model, x('000'), x('0000'))).toEqual({ kind: 'invalid', side: 'first', fault });
});

test.each([
  ['message-loss', '100 p0/1', 1],
  ['send-omission', '100 p0!1', undefined],
] as const)('in a broadcast with %s, validity in %s forces %s', (failures, execution, value) => {
  const problem = { validity: 'sender' } as const;
  expect(forcedValue({ n: 3, f: 2, rounds: 1, failures, problem }, x(execution))).toBe(value);
});
