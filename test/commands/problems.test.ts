import { expect, test } from 'vitest';
import { sameview } from '../../src/app/cli/index.js';
import { slowTest } from '../law.js';

const UNANIMOUS = `sameview/chain 1
n=3 f=1
000 p0@1:p1
~p2 100 p0@1:p1
~p1 100
~p0 100 p1@1:p0
~p2 110 p1@1:p0
~p0 110 p2@1:p0
~p1 111 p2@1:p0
`;

const EARLY = `sameview/chain 3
n=3 f=2 rounds=3 uniform=1 deadline=1
000
~p1 000 p0@1:p1 p1@2
`;

const run = (line: string, chain = UNANIMOUS) => sameview(line, { files: { 'a.chain': chain } });

test('check suggests the problem for which a chain proves the lower bound', async () => {
  expect((await run('check a.chain')).stdout).toContain('(--problem consensus)');
  expect((await run('check a.chain --claim bound --validity unanimous')).exit).toBe(0);
  const { exit, stdout } = await run('check a.chain --claim bound --validity sender');
  expect([exit, stdout]).toEqual([1, expect.stringContaining('no decision because p0 is faulty')]);
});

test.each(['chain', 'json', 'ndjson'])('%s files store the problem options', async (format) => {
  const problem = '--validity sender --uniform --deadline 1,2';
  const { stdout } = await sameview(`generate -n 4 -f 2 -r 3 ${problem} --format ${format}`);
  expect((await run('check a.chain --claim bound', stdout)).data).toMatchObject({
    verdict: 'accepted',
    model: { problem: { validity: 'sender', uniform: true, deadline: [1, 2] } },
  });
  const older = stdout.replace(/(chain |"version":)3/, '$12');
  expect((await run('check a.chain', older)).exit).toBe(2);
});

test.each(['commit', 'sender', 'unanimous'])(
  'the generated chain proves the lower bound with --validity %s, even for n=30',
  async (validity) => {
    for (const model of ['-n 30 -f 1', '-n 4 -f 2', '-n 2 -f 1 -r 3 --failures message-loss'])
      expect((await sameview(`check ${model} --validity ${validity} --claim bound`)).exit).toBe(0);
  },
);

test.each([
  ['uniform=1 deadline=1', 'uniform=1', 'need not decide before the end of round 3'],
  ['uniform=1 deadline=1', 'deadline=1', 'only uniform agreement binds a faulty process'],
  ['p0@1:p1 p1@2', 'p0@1 p1@2', 'its views differ from round 1 on'],
])('a link with %s replaced by %s is rejected with a reason', async (from, to, reason) => {
  expect((await run('check a.chain --claim similar', EARLY)).exit).toBe(0);
  const { exit, stdout } = await run('check a.chain', EARLY.replace(from, to));
  expect([exit, stdout]).toEqual([1, expect.stringContaining(reason)]);
});

slowTest("a student's header cannot change an assignment's problem", async () => {
  const part = { name: 'a', model: { n: 3, f: 1, rounds: 1 }, claim: 'bound' };
  const grade = async (problem: object, header: string) => {
    const parts = [{ ...part, ...problem }];
    const files = {
      'hw.json': JSON.stringify({ format: 'sameview/assignment', version: 1, title: 'A', parts }),
      'in/a.chain': UNANIMOUS.replace('1\nn=3 f=1', `3\nn=3 f=1 ${header}`),
    };
    return (await sameview('grade hw.json in', { files })).exit;
  };
  expect(await grade({ validity: 'unanimous' }, '')).toBe(0);
  expect(await grade({}, 'validity=unanimous')).toBe(1);
  expect(await grade({ validity: 'commit' }, 'validity=unanimous')).toBe(1);
});

test.each([
  ['generate -n 3 -f 1 --uniform --format proof', 'the format proof'],
  ['generate -n 3 -f 1 --uniform --format coq', 'the format coq'],
  ['generate -n 5 -f 2 --uniform --agreement 2', 'k-set agreement'],
  ['generate -n 4 -f 1 -r 1 --uniform --failures byzantine', 'Byzantine'],
  ['generate -n 3 -f 1 --uniform --shard 1/2', 'shards'],
  ['generate -n 3 -f 3 --uniform', 'f must be less than n'],
  ['generate -n 3 -f 1 --uniform --values 3', 'only the inputs 0 and 1'],
  ['generate -n 3 -f 1 -r 2 --uniform', 'an algorithm exists'],
  ['generate -n 2 -f 1 --deadline 1 --failures message-loss', 'this model has none'],
  ['refute floodset -n 2 -f 1 --deadline 1 --failures message-loss', 'this model has none'],
  ['refute floodset -n 3 -f 1 --deadline 2,1', 'do not decrease'],
  ['similar 000 100 --uniform --failures clean-crash', 'clean crashes'],
  ['solve -n 4 -f 1 --uniform --failures byzantine', 'byzantine'],
])('the unsupported command "%s" is rejected with a reason', async (line, reason) => {
  const { exit, stderr } = await sameview(line);
  expect([exit, stderr]).toEqual([2, expect.stringContaining(reason)]);
});

test('similar and draw show a witness that decides and then crashes', async () => {
  const pair = "000 '000 p0@1:p1 p1@2' -f 2 -r 3";
  expect((await sameview(`similar ${pair} --deadline 1`)).exit).toBe(1);
  expect((await sameview(`similar ${pair} --deadline 1 --uniform`)).exit).toBe(0);
  expect((await sameview(`draw ${pair} --deadline 1 --uniform`)).stdout).toContain('[v]');
  expect((await run('draw a.chain', EARLY)).stdout).toContain('[0]');
});

test.each([
  ['-n 3 -f 1', 0, { verdict: 'solved', rounds: 2 }],
  ['-n 1 -f 0', 0, { verdict: 'solved', rounds: 0 }],
  ['-n 3 -f 1 -r 1', 1, { verdict: 'impossible' }],
  ['-n 3 -f 1 -r 5', 0, { verdict: 'possible', atMost: 2 }],
  ['-n 3 -f 2 --uniform --deadline 1', 1, { theorem: 'quiet-round' }],
  ['-n 8 -f 3 --deadline 1,1', 1, { theorem: 'quiet-round' }],
  ['-n 2 -f 1 --failures message-loss', 1, { theorem: 'message-loss' }],
  ['-n 3 -f 1 --failures byzantine', 1, { theorem: 'byzantine' }],
  [
    '-n 4 -f 1 --failures general-omission --problem commit --limit 2000',
    3,
    { verdict: 'incomplete', rounds: null, atMost: null },
  ],
  ['-n 6 -f 3 --failures general-omission --uniform', 1, { theorem: 'two-halves' }],
  ['-n 6 -f 2 --failures byzantine --problem broadcast', 1, { theorem: 'byzantine' }],
])(
  'solve %s exits with %d and reports what it found about the rounds needed',
  async (options, exit, data) => {
    expect(await sameview(`solve ${options}`)).toMatchObject({ exit, data });
  },
);

slowTest('solve writes a chain that check accepts, its figure, and the algorithm', async () => {
  const question = '-n 2 -f 1 --failures send-omission --uniform --validity commit';
  const { written } = await run(`solve ${question} --chain a.chain -o a.svg --algorithm a.mjs`);
  const textOf = (name: string) => Buffer.from(written[name]!).toString();
  expect((await run('check a.chain --claim bound', textOf('a.chain'))).exit).toBe(0);
  expect(textOf('a.svg')).toContain('an input is abort');
  expect(textOf('a.mjs')).toContain('export default');
});
