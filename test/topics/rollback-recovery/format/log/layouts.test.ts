import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LAYOUTS } from '../../../../../src/topics/rollback-recovery/format/log/known-layouts.js';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';
import { formatRun } from '../../../../../src/topics/rollback-recovery/format/write.js';
import { draws, law, slowLaw, slowTest } from '../../../../law.js';
import { readIn, told } from '../run-in.js';
import { HOST_FIRST, SAMPLES, TEXT_FIRST } from './samples.js';

test('every supported log layout has a test case', () => {
  const layouts = new Set(SAMPLES.map(({ layout }) => layout));
  expect(LAYOUTS.filter(({ title }) => !layouts.has(title))).toEqual([]);
});

test.each(SAMPLES)(
  'the layout, events and checkpoints of a log are detected: $name',
  async (sample) => {
    const { layout, checkpoints = '"checkpoint written to disk"', log } = sample;
    const result = await readIn(log, sample.options ?? {});
    expect(formatRun(result.run)).toBe('sameview/run 1\np0: . [] m2! m1?\np1: m2? [] m1!\n');
    expect(result.names).toEqual(['bank', 'shop']);
    expect(result.notes.slice(0, 2)).toEqual([
      `layout: ${layout} (7 events)`,
      `found 2 checkpoint events: ${checkpoints}`,
    ]);
  },
);

describe('the layout of a log', () => {
  const read = (text: string) => readRun([Buffer.from(text)], {});

  test.each([
    ['went\na {"a":1}\ncame\na {"a":2}\nwe', TEXT_FIRST, 'line 5 "we"'],
    ['went\na {"a":1}\ncame\na {"a', TEXT_FIRST, 'line 3 "came", line 4'],
    ['a {"a":1}\nwent\na {"a":2}\ncame\na {"a":3}', HOST_FIRST, 'text is below its clock'],
    ['== shop ==\na {"a":1}\nwent\na {"a":2}\ncame', HOST_FIRST, 'line 1 "== shop =="'],
    ['hello\na {"a":1}\nwent\nb {"a":1,"b":1}\nreceived it', HOST_FIRST, 'line 1 "hello"'],
    ['hello\na {"a":1}\nInitialization Complete', HOST_FIRST, 'based on its wording'],
  ])('is detected despite an extra or a missing line: %j', async (log, layout, note) => {
    const notes = expect.arrayContaining([layout, note].map((it) => expect.stringContaining(it)));
    expect(await read(log)).toMatchObject({ notes });
  });

  slowTest('is detected in a log that begins with many unrelated lines', async () => {
    const result = await read(
      `${`${'noise'.repeat(20)}\n`.repeat(1500)}a {"a":1} x\na {"a":2} x\n`,
    );
    expect(result).toMatchObject({
      notes: { 0: 'layout: host, clock and text on one line (2 events)' },
    });
  });

  slowTest('is detected in a long log with many unrelated lines in the middle', async () => {
    const events = (from: number) =>
      Array.from({ length: 600 }, (_, i) => `a {"a":${from + i}}\n${'x'.repeat(99)}\n`).join('');
    const result = await read(`${events(1)}${'noise\n'.repeat(5000)}${events(601)}`);
    expect(result).toMatchObject({
      kind: 'run',
      notes: [
        `layout: ${HOST_FIRST} (1200 events)`,
        'no checkpoint events found',
        'ignored 5000 lines outside any event: line 1201 "noise", ' +
          'line 1202 "noise", line 1203 "noise" and 4997 more',
      ],
    });
  });
});

test('the delimiter on the second line of a ShiViz file can name the executions', async () => {
  const head = '(?<host>.) (?<clock>{.*}) (?<event>.*)\n== (?<trace>.*)';
  const log = `${head}\n== one\na {"a":1} x\n== two\nb {"b":1} y`;
  expect(await told(log, {})).toContain('1:1 log.execution');
  expect(await told(log, { execution: 'two' })).toContain('p0 b: .\n');
});

const EVENTS = [
  ['a', 1, 0, 'start'],
  ['b', 0, 1, 'checkpoint'],
  ['a', 2, 0, 'sent'],
  ['a', 2, 0, 'checkpoint'],
  ['b', 2, 2, 'got it'],
] as const;
const RUN = 'p0 a: . m1! []\np1 b: [] m1?\n';

const CLOCKS = [
  '{"a":A,"b":B}',
  'A,B',
  '<A, B>',
  '[A B]',
  'vc=[A, B]',
  'map[a:A b:B]',
  '%{a: A, b: B}',
  '%{"a" => A, "b" => B}',
  "Counter({'a': A, 'b': B})",
  "defaultdict(<class 'int'>, {'a': A, 'b': B})",
];
const TIMES = ['', '2024/03/28 10:00:00 ', '[10:00:00.123] ', '2024-03-28 10:00:00,123 INFO '];
const ORDERS = ['tH C E', 'H tC E', 't[H] C E', 'tE H C', 'tE\ntH C', 'tH C\ntE'];
const PREFIXES = ['', 'H-1  | ', '\u001b[36mH_1 |\u001b[0m 2024-03-28T10:00:00.123456789Z '];

const any = (texts: readonly string[]) => fc.constantFrom(...texts);

slowLaw([any(CLOCKS), any(TIMES), any(ORDERS), any(PREFIXES)], { numRuns: draws(400) })(
  'a log parses to the same run however its clocks and lines are formatted',
  async (clock, time, layout, prefix) => {
    const lines = EVENTS.map(([H, a, b, E]) => {
      const parts = { H, E, t: time, C: clock.replace('A', `${a}`).replace('B', `${b}`) };
      return layout.replace(/^/gm, prefix).replace(/[HEtC]/g, (it) => parts[it as 'H']);
    });
    expect(await told(lines.join('\n'), { checkpoint: /checkpoint/ })).toContain(RUN);
  },
);

const OBJECTS = EVENTS.map(([host, a, b, text]) => ({ host, clock: { a, b }, msg: `${text} "}` }));

test.each([
  JSON.stringify(OBJECTS),
  JSON.stringify(OBJECTS, null, 2),
  OBJECTS.map((it) => JSON.stringify(it, null, '\t')).join('\n'),
])('JSON events may be in an array or span several lines (%#)', async (log) => {
  const answer = await told(log, { checkpoint: /checkpoint/ });
  expect(answer).toContain(RUN);
  expect(answer).not.toContain('ignored');
});

test('interleaved container logs are parsed, and errors keep their positions', async () => {
  const log = 'a-1 | sent\nb-1 | checkpoint\na-1 | a {"a":1}\nup\nb-1 | b {"a":1,"b":1}';
  expect(await told(log, {})).toMatch(/p1 b: m1\? \[\]\n.*line 4 "up"/s);
  expect(await told(log.replace('"a":1}', '"a":2}'), {})).toMatch(/^3:9 log.clock-gap/);
});

test('text before a "|" is not stripped as a prefix if the log parses with it', async () => {
  const log = 'checkpoint | a {"a":1}\nstop | a {"a":2}';
  expect(await told(log, { checkpoint: /checkpoint/ })).toContain('p0 a: [] .');
});

const SPACES = [...'\u00a0\u1680\u2000\u2003\u2006\u200a\u202f\u205f\u3000', ' \u200b', '\u2060 '];

law([fc.constantFrom(...SAMPLES), fc.infiniteStream(any([' ', ...SPACES]))], {
  numRuns: draws(100),
})('a log parses to the same run with any kind of Unicode space', async ({ log }, spaces) => {
  const pasted = log.replaceAll(' ', () => spaces.next().value);
  expect(await told(pasted, {})).toBe(await told(log, {}));
});

test.each([
  ['a\u00a0{"a":1} sent\nb {"a":1,"b":1} got it', 'log.unknown-event', 'a non-breaking space'],
  ['a{"a":1} sent\na {"a":2} sent', 'log.clock-gap', 'does not match the layout'],
])(
  'an error about a missing event points to the log line that was ignored: %j',
  async (log, code, cause) => {
    const error = await told(`starting\n${log}`, {
      parser: /^(?<host>\S+) (?<clock>\{.*\}) (?<event>.*)/,
    });
    expect(error).toMatch(new RegExp(`${code}: .*; line 2 was ignored .*${cause}`));
  },
);
