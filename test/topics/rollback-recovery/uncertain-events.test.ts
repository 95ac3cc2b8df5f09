import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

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
  'starting checkpoint',
  'checkpoint aborted',
  'Skipped checkpoint',
  'checkpoint error: disk full',
  'checkpoint timed out',
  'checkpoint could not be saved',
  'checkpoint started, not completed',
])('"%s" is no checkpoint, unless the user says so', async (text) => {
  const stdin = logEndingWith(text);
  const { stdout, stderr } = await sameview('recover - --log --crash shop', { stdin });
  expect(stdout).toMatch(/bank +its initial state/);
  expect(stdout).not.toMatch(/discarded:.*shop/);
  expect(stderr).toContain(`"${text}"; to choose the checkpoints yourself, use --checkpoint-event`);

  const told = await sameview('recover - --log --crash shop --checkpoint-event checkpoint', {
    stdin,
  });
  expect(told.stdout).toMatch(/bank +its current state.*discarded:.*shop\.1/s);
});

const SAVED = ['checkpoint started at 9:00, completed', 'checkpoint saved without error'];

test.each(SAVED)('"%s" is a checkpoint', async (text) => {
  const stdin = logEndingWith(text);
  const { stdout } = await sameview('recover - --log --crash shop', { stdin });
  expect(stdout).toMatch(/bank +its current state/);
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

test.each([
  [{ name: 'checkpoint' }, 'current'],
  [{ name: 'checkpoint', tags: { error: 'disk full' } }, 'initial'],
  [{ name: 'checkpoint', tags: { error: '', 'http.status_code': '507' } }, 'initial'],
  [{ name: 'work', annotations: [{ timestamp: 30, value: 'checkpoint' }] }, 'current'],
  [{ name: 'work', annotations: [{ timestamp: 30, value: 'checkpoint failed' }] }, 'initial'],
])('after the span %j, the bank keeps its %s state', async (last, state) => {
  const stdin = spansEndingWith(last);
  const { stdout, stderr } = await sameview('recover - --crash shop', { stdin });
  expect(stdout).toMatch(new RegExp(`bank +its ${state} state`));
  expect(stderr.includes('skipped 1 checkpoint')).toBe(state === 'initial');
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
