import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { traceSlots } from '../../../../src/topics/replication/report/trace-slots.js';
import { checkTrace, readTraceHeader } from '../../../../src/topics/replication/trace/check.js';
import type { TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { withExactIntegers } from '../../../../src/topics/replication/trace/large-integers.js';
import { TraceChecker } from '../../../../src/topics/replication/trace/paxos/checker.js';
import { draws, law } from '../../../law.js';
import { ndjson, outcome, paxos, recording } from './log.js';
import { mutated } from './mutated.js';

/** Neighbours that round to the same double. */
const [LOW, HIGH] = ['1712159891576784622', '1712159891576784623'];

const digitsInText = fc.string({ unit: fc.constantFrom('"', '\\', ' ', LOW) });
const large = fc
  .bigInt({ min: 2n ** 53n, max: 2n ** 130n })
  .chain((it) => fc.constantFrom(it, -it));
const fraction = fc.double({ min: -1e15, max: 1e15, noNaN: true });

law([digitsInText, large, fraction, fc.maxSafeInteger()], { numRuns: draws(100) })(
  'parsing JSON keeps large integers exact as strings, and leaves other values unchanged',
  (text, integer, ...numbers) => {
    const [key, others] = [JSON.stringify(text), JSON.stringify([...numbers, 1.2345678912345e300])];
    const json = `[{${key}:${integer}},${others},${LOW}.5]`;
    const [, ...rest] = JSON.parse(json);
    expect(withExactIntegers(json, JSON.parse(json))).toEqual([{ [text]: `${integer}` }, ...rest]);
  },
);

law(
  [
    mutated,
    fc.constantFrom(2n ** 53n - 8n, BigInt(LOW), 10n ** 30n),
    fc.constantFrom<Partial<TraceHeader>>({}, { order: 'servers' }, { order: 'received' }),
    fc.boolean(),
  ],
  { numRuns: draws(300) },
)(
  'adding a large number to every ballot changes no verdict',
  async (trace, shift, more, isMapped) => {
    const header = { ...trace.header, ...more, ...(isMapped && { mapping: {} }) };
    const log = ndjson(trace.events);
    const shifted = log.replace(/(?<="ballot":"?)\d+/g, (round) => `${BigInt(round) + shift}`);
    expect(await outcome(shifted, header)).toBe(await outcome(log, header));
  },
);

const parser = '^(?<server>a) (?<event>\\w+) (?<rest>.*)';
const fields = { ballot: 'rest.n', slot: 'rest.i', value: 'rest.v', accepted: 'rest.had' };
const json = (event: string, rest: string) => `{"server":"a","event":"${event}",${rest}}`;

/** Each form gives a promise for the ballot `N` that reports x in the ballot `M`, and its vote. */
describe.each([
  [
    'native JSON',
    undefined,
    json('accept', '"ballot":M,"slot":1,"value":"x"'),
    json('promise', '"ballot":N,"accepted":[{"slot":1,"ballot":M,"value":"x"}]'),
  ],
  [
    'quotes',
    undefined,
    json('accept', '"ballot":"M","slot":1,"value":"x"'),
    json('promise', '"ballot":"N","accepted":[{"slot":1,"ballot":M,"value":"x"}]'),
  ],
  [
    'mapped JSON with tuples',
    { fields },
    json('accept', '"rest":{"n":M,"i":1,"v":"x"}'),
    json('promise', '"rest":{"n":N,\n"had":[[1,M,"x"]]}'),
  ],
  ['text', { parser, fields }, 'a accept n=0M i=1 v=x', 'a promise n=N had=[(1, M, x)]'],
  [
    'JSON in text',
    { parser, fields },
    'a accept {"n":M,"i":1,"v":"x"}',
    'a promise {"n":N,"had":[[1,M,"x"]]}',
  ],
])('large ballots in %s', (_, mapping, vote, promise) => {
  const check = (first: string, ballot: string, reported: string) =>
    checkTrace(
      `${vote.replace('M', first)}\n${promise.replace('N', ballot).replace('M', reported)}`,
      {
        servers: ['a'],
        firstBallot: first,
        ...(mapping && { mapping }),
      },
    );

  test('are distinguished even if they round to the same double', async () => {
    expect(await check(LOW, HIGH, LOW)).toMatchObject({
      kind: 'accepted',
      summary: { ballots: 2 },
    });
    expect(await check(LOW, HIGH, HIGH)).toMatchObject({
      diagnostic: { code: 'trace.promise-reports-unaccepted' },
    });
  });

  test('are compared and printed exactly', async () => {
    expect(await check(HIGH, LOW, HIGH)).toMatchObject({
      diagnostic: { message: expect.stringContaining(`ballot ${LOW} is below ballot ${HIGH}`) },
    });
  });
});

test('a mapping template keeps every digit of a large round number', async () => {
  const log = [HIGH, LOW].map((round) => json('promise', `"round":${round}`)).join('\n');
  const mapping = { fields: { ballot: '{round}.{server}' } };
  expect(await outcome(log, { servers: ['a'], mapping })).toBe('2 trace.promise-not-higher');
});

test('a large firstBallot keeps every digit, in an inline or a separate header', async () => {
  const format = '"format":"sameview/replication-trace","version":1';
  const first = `{${format},"servers":["a"],"firstBallot":${HIGH}}`;
  expect(await readTraceHeader(first)).toMatchObject({ header: { firstBallot: HIGH } });
  expect(await readTraceHeader(`\ufeff${first}`)).toMatchObject({ header: { firstBallot: HIGH } });
  const log = `${first}\n${json('promise', `"ballot":${LOW}`)}`;
  expect(await outcome(log)).toBe('2 trace.ballot-below-first');
});

test('commands that differ only in a large integer are different values', async () => {
  const log = [LOW, HIGH].map((id) => json('accept', `"ballot":0,"slot":1,"value":{"id":${id}}`));
  const header = { servers: ['a'], mapping: {} };
  expect(await outcome(log.join('\n'), header)).toBe('2 trace.two-values-in-ballot');
});

test.each([
  [json('accept', `"ballot":${LOW},"slot":${LOW},"value":"x"`), 'slot must be at most'],
  [json('accept', `"ballot":0,"slot":1,"value":${LOW}`), 'value must be a string'],
  [json('promise', `"ballot":-${LOW}`), 'ballot must be at least 0'],
  [json('promise', '"ballot":1e999'), 'ballot must be an integer'],
])('the trace line %s is invalid', async (line, message) => {
  expect(await checkTrace(line, { servers: ['a'] })).toMatchObject({
    kind: 'invalid',
    diagnostic: { message: expect.stringContaining(message) },
  });
});

test('TraceChecker treats an integer and the string of its digits as the same ballot', () => {
  const checker = new TraceChecker({ servers: ['a'] });
  for (const ballot of [7, '7', 2 ** 60, `${2n ** 60n}`])
    expect(checker.push({ event: 'promise', server: 'a', ballot })).toBeUndefined();
  expect(checker.summary.ballots).toBe(2);
});

test('the slot table shows every digit of a ballot', async () => {
  const log = paxos('a promise 1').map((it) => ({ ...it, ballot: HIGH }));
  const { steps } = traceSlots(await recording(log, { servers: ['a'] }), {});
  expect(steps.at(-1)?.standings).toEqual([`promised ${HIGH}`]);
});
