import { describe, expect, test } from 'vitest';
import { LAYOUTS } from '../../../../src/run/format/log/known-layouts.js';
import { readRun } from '../../../../src/run/format/read.js';
import { formatRun } from '../../../../src/run/format/write.js';
import { found } from '../../../refusals.js';
import { HOST_FIRST, SAMPLES, TEXT_FIRST } from './samples.js';

test('every known layout has a sample', () => {
  const layouts = new Set(SAMPLES.map(({ layout }) => layout));
  expect(LAYOUTS.filter(({ title }) => !layouts.has(title))).toEqual([]);
});

test.each(SAMPLES)('$name: tells the run, the layout and the checkpoints', async (sample) => {
  const { layout, checkpoints = '"checkpoint written to disk"', log } = sample;
  const result = await readRun([Buffer.from(log)], {});
  if (result.kind === 'invalid') throw new Error(JSON.stringify(result.diagnostic));
  expect(formatRun(result.run)).toBe('sameview/run 1\np0: . [] m2! m1?\np1: m2? [] m1!\n');
  expect(result.names).toEqual(['bank', 'shop']);
  expect(result.notes.slice(0, 2)).toEqual([
    `layout: ${layout} (7 events)`,
    `2 events are checkpoints: ${checkpoints}`,
  ]);
});

describe('the layout of a log', () => {
  const read = (text: string) => readRun([Buffer.from(text)], {});

  test.each([
    ['went\na {"a":1}\ncame\na {"a":2}\nwe', TEXT_FIRST, 'line 5 "we"'],
    ['went\na {"a":1}\ncame\na {"a', TEXT_FIRST, 'line 3 "came", line 4'],
    ['a {"a":1}\nwent\na {"a":2}\ncame\na {"a":3}', HOST_FIRST, 'below is assumed'],
    ['== shop ==\na {"a":1}\nwent\na {"a":2}\ncame', HOST_FIRST, 'line 1 "== shop =="'],
    ['hello\na {"a":1}\nwent\nb {"a":1,"b":1}\nreceived it', HOST_FIRST, 'line 1 "hello"'],
    ['hello\na {"a":1}\nInitialization Complete', HOST_FIRST, 'going by their words'],
  ])('is found with a line more or less: %j', async (log, layout, note) => {
    const notes = expect.arrayContaining([layout, note].map((it) => expect.stringContaining(it)));
    expect(await read(log)).toMatchObject({ notes });
  });

  test('is found in a log that begins with much noise', async () => {
    const result = await read(`${'noise\n'.repeat(50_000)}a {"a":1} x\na {"a":2} x\n`);
    expect(result).toMatchObject({
      notes: { 0: 'layout: host, clock and text on one line (2 events)' },
    });
  });

  test('is found in a log of any length, also if its middle is noise', async () => {
    const events = (from: number) =>
      Array.from({ length: 4000 }, (_, i) => `a {"a":${from + i}}\nstep ${from + i}\n`).join('');
    const result = await read(`${events(1)}${'noise\n'.repeat(50_000)}${events(4001)}`);
    expect(result).toMatchObject({
      kind: 'run',
      notes: [
        `layout: ${HOST_FIRST} (8000 events)`,
        'no event is a checkpoint',
        '50000 lines belong to no event and were ignored: line 8001 "noise", ' +
          'line 8002 "noise", line 8003 "noise" and 49997 more',
      ],
    });
  });
});

describe('the head of a log that is made for an upload to ShiViz', () => {
  const HEAD = '(?<host>\\S*) (?<clock>{.*}) (?<event>.*)';
  const read = async (text: string, execution?: string) => {
    const result = await readRun([Buffer.from(text)], { execution });
    return result.kind === 'run' ? formatRun(result.run) : found(result.diagnostic);
  };

  test('may have an expression for what separates two executions', async () => {
    const log = '=== one ===\na {"a":1} x\n=== two ===\nb {"b":1} y\nb {"b":2} z\n';
    const text = `${HEAD}\n=== (?<trace>.*) ===\n${log}`;
    expect(await read(text)).toMatchObject({ code: 'log.execution', at: '1:1' });
    expect(await read(text, 'two')).toBe('sameview/run 1\np0: . .\n');
  });

  test('may lack its second line', async () => {
    expect(await read(`${HEAD}\na {"a":1} x\na {"a":2} y\n`)).toBe('sameview/run 1\np0: . .\n');
  });

  test.each([
    ['(?<host>\\S*) (?<clock>{.*})', '1:1'],
    [`${HEAD})`, '1:1'],
    [`${HEAD}\n(`, '2:1'],
  ])('is refused if an expression is wrong: %s', async (head, at) => {
    expect(await read(`${head}\na {"a":1} x\n`)).toMatchObject({ code: 'log.expression', at });
  });
});

test('a checkpoint is an event with this word, not with a longer one', async () => {
  const texts = ['Checkpoint 3', 'checkpointed', 'checkpointer=on', 'checkpoint-interval 5'];
  const log = texts.map((text, i) => `${text}\na {"a":${i + 1}}\n`).join('');
  const result = await readRun([Buffer.from(log)], {});
  expect(result).toMatchObject({
    kind: 'run',
    notes: [
      `layout: ${TEXT_FIRST} (4 events)`,
      '2 events are checkpoints: "Checkpoint 3", "checkpointed"',
    ],
  });
});
