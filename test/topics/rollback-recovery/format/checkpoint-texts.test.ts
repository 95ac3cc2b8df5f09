import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { told } from './run-in.js';

const QUESTION = 'cannot tell which of these events are saved checkpoints';

test('the plain texts in the manual are checkpoints, and the doubtful ones are not', async () => {
  const page = readFileSync(new URL('../../../../docs/more/recovery.md', import.meta.url), 'utf8');
  const rows = [...page.matchAll(/^\| `(?<plain>.+)` +\| `(?<doubtful>.+)` +\|$/gm)];
  expect(rows).not.toHaveLength(0);

  for (const [, plain, doubtful] of rows) {
    expect(await told(`a {"a":1} ${plain}\n`, {})).toContain('p0 a: []\n');
    expect(await told(`a {"a":1} ${doubtful}\n`, {})).toContain(`${QUESTION}: "${doubtful}"`);
  }
});

describe('a level outside the text', () => {
  test.each([
    ['before the host', '12:00:01 LEVEL R {"R":1} checkpoint', undefined],
    ['on the line above', '12:00:01 [LEVEL] R {"R":1}\ncheckpoint', undefined],
    ['in an Akka log', '[LEVEL] [akka://Shop/user/R] {"R" : 1} checkpoint', undefined],
    ['in a free-form line', '12:00:01 LEVEL R checkpoint {"R":1} saved', undefined],
    [
      "before the match of the user's expression",
      'LEVEL:root:R {"R":1} checkpoint',
      /(?<host>\w+) (?<clock>\{.*\}) (?<event>.*)/,
    ],
  ])('is kept if it is above INFO, and is %s', async (_, line, parser) => {
    const info = line.replace('LEVEL', 'INFO');
    const error = line.replace('LEVEL', 'ERROR');
    const checkpoint = /^checkpoint/;

    expect(await told(info, { parser })).toContain('p0 R: []\n');
    expect(await told(error, { parser })).toContain(`${QUESTION}: "ERROR checkpoint`);
    expect(await told(error, { parser, checkpoint })).toContain('p0 R: .\n');
  });

  test('is not taken from the name of a host, or from another line', async () => {
    const log = 'ERROR disk is slow\nerror-handler {"error-handler":1} checkpoint\n';
    expect(await told(log, {})).toContain('p0 error-handler: []\n');
  });
});

describe('a JSON record', () => {
  const record = (fields: object): string =>
    JSON.stringify({ host: 'a', clock: { a: 1 }, event: 'checkpoint', ...fields });

  test.each([
    [{ status: 'failed' }, 'checkpoint status=failed'],
    [{ level: 'error', error: 'disk full' }, 'checkpoint level=error error=disk full'],
    [{ level: 50 }, 'checkpoint level=50'],
    [{ level: 3 }, 'checkpoint level=3'],
    [{ level: 'info', is_saved: false }, 'checkpoint is_saved=false'],
    [{ msg: 'failed', id: 7 }, 'checkpoint msg=failed id=7'],
    [{ result: { ok: 0 } }, 'checkpoint result={"ok":0}'],
  ])('with %j is asked about, and a pattern sees "%s"', async (fields, text) => {
    const log = record(fields);
    const checkpoint = new RegExp(`^${text}$`);

    expect(await told(log, {})).toContain(`${QUESTION}: ${JSON.stringify(text)}`);
    expect(await told(log, { checkpoint })).toContain('p0 a: []\n');
    expect(await told(log, { checkpoint: /^checkpoint$/ })).toContain('p0 a: .\n');
  });

  test.each([
    { level: 'DEBUG', '@timestamp': '2027-01-10T12:00:01Z' },
    { level: 30, time: 1_799_582_401_000, pid: 7, hostname: 'box' },
  ])('with %j is a plain checkpoint', async (fields) => {
    expect(await told(record(fields), {})).toContain('p0 a: []\n');
  });

  test('keeps a text that does not mention a checkpoint as it is', async () => {
    const log = record({ event: 'saved', pages: 3 });
    expect(await told(log, { checkpoint: /^saved$/ })).toContain('p0 a: []\n');
  });
});
