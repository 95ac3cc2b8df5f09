import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import { Mapper } from '../../../../src/topics/replication/trace/mapping.js';
import { EVENT_FIELDS } from '../../../../src/topics/replication/trace/paxos/shapes.js';
import { draws, slowLaw } from '../../../law.js';
import { outcome } from './log.js';

const parser = '^(?<server>\\w+) (?<event>\\w+) (?<rest>.*)';
const fields = {
  ballot: '{rest.n}.{server}',
  slot: 'rest.i',
  value: 'rest.v',
  'promise.ballot': 'rest.n',
  accepted: 'rest.had',
  slots: 'rest.for',
};
const mapping = { parser, fields };
const read = (event: string, rest: string) =>
  new Mapper(mapping, EVENT_FIELDS).eventIn({ server: 'a', rest }, event);

test.each([
  ['n=2 i=7 v=x=5', 'x=5'],
  ['n=2,i=7,v=1,2', '1,2'],
  ['n: 2, v: "put i=1", i: 7', 'put i=1'],
  ['&{n:2 v:{i:1 x:[2 3]} i:7}', '{i:1 x:[2 3]}'],
  ['{"n":2,"i":7,"v":5}', '5'],
  ['n=2 i=7 v=<nil>', null],
  ['n=2 i=7 v=9223372036854775807', '9223372036854775807'],
])('the mapping extracts ballot, slot and value from %s', (rest, value) => {
  expect(read('accept', rest)).toMatchObject({ ballot: '2.a', slot: 7, value });
});

test.each(["[(7, 1, 'x')]", '[{7 1 x}]', '[[7,1,"x"]]'])(
  'a promise’s accepted values are parsed from the text %s',
  (had) => {
    expect(read('promise', `n=2 for=[7 8] had=${had}`)).toMatchObject({
      ballot: 2,
      slots: [7, 8],
      accepted: [{ slot: 7, ballot: 1, value: 'x' }],
    });
  },
);

test('an error points at its capture group, after colour codes and a Docker prefix', async () => {
  const log = 'n-1 | a promise n=2\nhello\n\u001b[1mn-1 | a promise n=1\u001b[0m';
  expect(await checkTrace(log, { servers: ['a'], mapping })).toMatchObject({
    diagnostic: { code: 'trace.promise-not-higher', at: { line: 3, column: 21 } },
  });
});

test('a log is not accepted if its parser regex is invalid or matches no line', async () => {
  const header = { format: 'sameview/replication-trace', version: 1, servers: ['a'] };
  expect(await outcome('hello', { ...header, mapping })).toBe('1 trace.unchecked');
  expect(await outcome([{ ...header, mapping: { parser: '(' } }])).toBe('1 trace.mapping');
});

const rest = fc.string({
  unit: fc.constantFrom(...'()[]{}",1 \\x', ' i=', ' v=', ' had=', ' for=', 'null'),
  maxLength: 20,
});

slowLaw([fc.constantFrom('promise', 'accept'), rest], { numRuns: draws(1000) })(
  'arbitrary text in a log line gets a verdict and never crashes the checker',
  async (event, rest) => {
    expect(await outcome(`a ${event} n=0 ${rest}`, { servers: ['a'], mapping })).toMatch(
      /^(accepted|1 trace\.)/,
    );
  },
);

test.each([
  'put x 5',
  '&{Op:put Args:[x 5]}',
  "('put', ')', 5)",
  "Put{key='x', value=5}",
  'Put[key=x, value=5]',
  "it's 5) or 6",
  'get http://host/a b',
  'set n=5',
])('the unquoted command %s is read whole', (value) => {
  for (const rest of [`n=2 i=7 v=${value}`, `n=2 v=${value} i=7`, `n=2, v=${value}, i=7`])
    expect(read('accept', rest)).toMatchObject({ slot: 7, value });
});

test.each(['{n:2 i:7 v:put x 5} sent', "n=2 i=7 v='put x 5' sent", 'n=2 v=put x 5 at=9 i=7 ok'])(
  'a command ends at a bracket, quote or key: %s',
  (rest) => {
    expect(read('accept', rest)).toMatchObject({ slot: 7, value: 'put x 5' });
  },
);

test('the verdict notes when a logged key=value pair may be part of the command', async () => {
  const check = (v: string) => checkTrace(`a accept n=0 i=1 v=${v}`, { servers: ['a'], mapping });
  expect(await check('set x=5')).toMatchObject({ remarks: [expect.stringContaining('up to "x"')] });
  expect(await check('101 peer=2')).not.toHaveProperty('remarks');
});

test.each([
  ['7 from S0', '7'],
  ['{put x 5} (follower)', '{put x 5}'],
  ['<nil> from S1', null],
])('words after the complete command in %s are left out, with a remark', async (text, value) => {
  expect(read('accept', `n=2 i=7 v=${text}`)).toMatchObject({ value });
  const verdict = await checkTrace(`a accept n=0 i=1 v=${text}`, { servers: ['a'], mapping });
  expect(verdict).toMatchObject({ remarks: [expect.stringContaining('read only up to')] });
});

test.each([
  ['1, index: 3', 'accepted'],
  ['1, index: 4', '1 trace.vote-outdated'],
])("a vote in etcd's ordinary log is checked against the voter's term %s", async (own, verdict) => {
  const line = `b [logterm: ${own}, vote: 0] cast MsgVote for a [logterm: 1, index: 3] at term 2`;
  const parser =
    '^(?<server>\\w) .* (?<event>MsgVote) for (?<candidate>\\w) ' +
    '.logterm: (?<lastTerm>\\d), index: (?<lastIndex>\\d). at term (?<term>\\d)';
  const mapping = { parser, events: { MsgVote: 'vote' } } as const;
  const header = { protocol: 'raft', servers: ['a', 'b'], without: ['append'], mapping } as const;
  expect(await outcome(line, header)).toBe(verdict);
});
