import { expect, test } from 'vitest';
import { readRun } from '../../../src/topics/rollback-recovery/index.js';
import { sameview } from '../../app/cli/sameview.js';
import { told } from './format/run-in.js';

const logEndingWith = (text: string) =>
  [
    'shop {"shop":1} checkpoint 1 saved',
    'shop {"shop":2} checkpoint 2 saved',
    'shop {"shop":3} send pay',
    'bank {"shop":3,"bank":1} receive pay',
    `shop {"shop":4} ${text}`,
    '',
  ].join('\n');

test.each([
  'checkpoint 3 failed',
  'could not write checkpoint',
  'restored from checkpoint 1',
  'checkpoint saved, failed=0',
  'checkpoint saved=0',
  'ERROR checkpoint 2',
  'checkpointer=on',
  'checkpoint_saved',
  'checkpoint 2/5 done',
  'checkpoint saved?',
  '3 checkpoint',
])('"%s" is asked about, unless the user gives a pattern', async (text) => {
  const stdin = logEndingWith(text);
  const { exit, stderr } = await sameview('recover - --log --crash shop', { stdin });
  expect(exit).toBe(2);
  expect(stderr).toContain(`"${text}" (1 time), "checkpoint 1 saved" (1 time)`);
  expect(stderr).toContain('use --checkpoint-event with a pattern');
  expect(await readRun(stdin, {})).toMatchObject({ diagnostic: { code: 'log.checkpoint' } });

  const command = 'recover - --log --crash shop --checkpoint-event checkpoint';
  const { stdout } = await sameview(command, { stdin });
  expect(stdout).toMatch(/bank +its current state.*discarded:.*shop\.1/s);
});

test.each(['Checkpointed', '[INFO] took a checkpoint #3', 'checkpoint: written to disk.'])(
  '"%s" is a checkpoint',
  async (text) => {
    const stdin = logEndingWith(text);
    const { stdout } = await sameview('recover - --log --crash shop', { stdin });
    expect(stdout).toMatch(/bank +its current state/);
  },
);

const withBanner = (text: string) => `Demo\na {"a":1}\n${text}\na {"a":2}\nidle\n`;

test('two readings are shown if they move a checkpoint or a crash', async () => {
  const stdin = withBanner('checkpoint');
  const { exit, stderr } = await sameview('recover - --log', { stdin });
  expect(exit).toBe(2);
  expect(stderr).toContain('"Demo" above it, or to "checkpoint" below it');
  expect(stderr.match(/use --parser/g)).toHaveLength(2);

  const result = await readRun(stdin, {});
  const { above = '', below = '' } = (result.kind === 'invalid' && result.parsers) || {};
  expect(await told(stdin, { parser: new RegExp(above) })).toContain('p0 a: . []\n');
  expect(await told(stdin, { parser: new RegExp(below) })).toContain('p0 a: [] .\n');
  expect(await told(withBanner('work'), { crash: /idle/ })).toContain('two readings');
  expect(await told(withBanner('work'), {})).toContain('p0 a: . .\n');
});

function spansEndingWith(last: object): string {
  const span = (id: number, service: string, fields: object) => ({
    traceId: 'a',
    id: `${id}`,
    timestamp: 10 * id,
    duration: 1,
    localEndpoint: { serviceName: service },
    ...fields,
  });
  return JSON.stringify([
    span(1, 'shop', { name: 'pay', kind: 'PRODUCER' }),
    span(2, 'bank', { name: 'pay', kind: 'CONSUMER', parentId: '1' }),
    span(3, 'shop', last),
  ]);
}

const FAILED = { tags: { error: 'disk full' } };
const annotated = (value: string) => ({ annotations: [{ timestamp: 30, value }] });

test.each([
  [{ name: 'checkpoint' }, 'current'],
  [{ name: 'checkpoint', tags: { error: 'disk full' } }, 'initial'],
  [{ name: 'checkpoint', tags: { error: '', 'http.status_code': '507' } }, 'initial'],
  [{ name: 'work', annotations: [{ timestamp: 30, value: 'checkpoint' }] }, 'current'],
  [{ name: 'work', ...annotated('"checkpoint":{"pages":3}') }, 'current'],
  [{ name: 'checkpoint', ...FAILED, ...annotated('"exception":{"at":"checkpoint()"}') }, 'initial'],
])('after the span %j, the bank keeps its %s state', async (last, state) => {
  const stdin = spansEndingWith(last);
  const { stdout, stderr } = await sameview('recover - --crash shop', { stdin });
  expect(stdout).toMatch(new RegExp(`bank +its ${state} state`));
  expect(stderr.includes('skipped 1 checkpoint')).toBe(state === 'initial');
});

test.each([
  { name: 'checkpoint failed' },
  { name: 'work', ...annotated('checkpoint failed') },
  { name: 'work', ...FAILED, ...annotated('checkpoint') },
])('the span %j is asked about, and counts if the pattern matches', async (last) => {
  const stdin = spansEndingWith(last);
  const { exit, stderr } = await sameview('recover - --crash shop', { stdin });
  expect(exit).toBe(2);
  expect(stderr).toContain('use --checkpoint-event');

  const { stdout } = await sameview('recover - --crash shop --checkpoint-event check', { stdin });
  expect(stdout).toMatch(/bank +its current state/);
});

test.each([
  ['a send in its millisecond', 'PRODUCER', 10_000, 2000, '[] m1!', true],
  ['a send in the millisecond before', 'PRODUCER', 9000, 2000, 'm1! []', false],
  ['a send with a precise time', 'PRODUCER', 9999, 2000, 'm1! []', false],
  ['a send at the same precise time', 'PRODUCER', 10_400, 2000, '[] m1!', true],
  ['a reply less than a millisecond later', 'CLIENT', 8000, 2900, 'm1! m2? []', true],
  ['a call and its reply', 'CLIENT', 10_000, 900, 'm1! m2?', true],
])('a checkpoint is safely placed next to %s', async (_, kind, timestamp, duration, run, says) => {
  const at = (serviceName: string) => ({ traceId: 'a', localEndpoint: { serviceName } });
  const answer = await told(
    JSON.stringify([
      { ...at('shop'), id: '1', name: 'checkpoint', timestamp: 10_000, duration: 400 },
      { ...at('shop'), id: '2', kind, timestamp, duration },
      { ...at('bank'), id: '3', parentId: '2', kind: 'SERVER', timestamp: 1, duration: 1 },
    ]),
  );
  expect(answer).toContain(`p0 shop: ${run}\n`);
  expect(answer.includes('the order that rolls back further')).toBe(says);
});

test.each([
  ['a send', { kind: 'PRODUCER' }, '[] m1!', true],
  ['a call and its reply', { kind: 'CLIENT' }, 'm1! m2?', true],
  ['its own call', { kind: 'CLIENT', parentId: '1' }, '. m1! m2? []', false],
  ['a call from its child span', { kind: 'CLIENT', parentId: '4' }, '. m1! m2? []', false],
])('a checkpoint span is safely placed if it overlaps %s', async (_, call, run, isNoted) => {
  const at = (serviceName: string) => ({ traceId: 'a', localEndpoint: { serviceName } });
  const child = { ...at('shop'), id: '4', parentId: '1', timestamp: 11, duration: 1 };
  const answer = await told(
    JSON.stringify([
      { ...at('shop'), id: '1', name: 'checkpoint', timestamp: 10, duration: 90 },
      { ...at('shop'), id: '2', ...call, timestamp: 20, duration: 10 },
      { ...at('bank'), id: '3', parentId: '2', kind: 'SERVER', timestamp: 1, duration: 1 },
      ...('parentId' in call ? [child] : []),
    ]),
  );
  expect(answer).toContain(`p0 shop: ${run}\n`);
  expect(answer.includes('the order that rolls back further')).toBe(isNoted);
});

const OVERTAKEN = [
  'shop {"shop":1} send charge',
  'shop {"shop":2} send ping',
  'bank {"shop":2,"bank":1} receive ping',
  'bank {"shop":2,"bank":2} receive charge',
  'bank {"shop":2,"bank":3} send receipt',
  'web {"shop":2,"bank":3,"web":1} receive receipt',
  '',
].join('\n');

test.each([
  ['3', 'initial'],
  ['4', 'initial'],
  ['3,4', 'current'],
])('with an overtaken message and --logged %s, web keeps its %s state', async (lines, state) => {
  const command = `recover - --log --crash bank --logged ${lines}`;
  const { stdout, stderr } = await sameview(command, { stdin: OVERTAKEN });
  expect(stdout).toMatch(new RegExp(`web +its ${state} state`));
  expect(stderr.includes('the safe recovery line')).toBe(lines === '3');
});

test('JSON says that the list of lost messages may be incomplete', async () => {
  const { stdout } = await sameview('recover - --log --crash bank --json', { stdin: OVERTAKEN });
  expect(JSON.parse(stdout).hasUnknownMessages).toBe(true);
});
