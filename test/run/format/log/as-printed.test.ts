import fc from 'fast-check';
import { expect, test } from 'vitest';
import { law } from '../../../law.js';
import { told } from '../run-in.js';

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
const LAYOUTS = ['tH C E', 'H tC E', 't[H] C E', 'tE H C', 'tE\ntH C', 'tH C\ntE'];
const PREFIXES = ['', 'H-1  | ', '\u001b[36mH_1 |\u001b[0m 2024-03-28T10:00:00.123456789Z '];

const any = (texts: readonly string[]) => fc.constantFrom(...texts);

law([any(CLOCKS), any(TIMES), any(LAYOUTS), any(PREFIXES)], { numRuns: 400 })(
  'a log tells the same run, however its clocks and lines are printed',
  async (clock, time, layout, prefix) => {
    const lines = EVENTS.map(([H, a, b, E]) => {
      const parts = { H, E, t: time, C: clock.replace('A', `${a}`).replace('B', `${b}`) };
      return layout.replace(/^/gm, prefix).replace(/[HEtC]/g, (it) => parts[it as 'H']);
    });
    expect(await told(lines.join('\n'), {})).toContain(RUN);
  },
);

const OBJECTS = EVENTS.map(([host, a, b, text]) => ({ host, clock: { a, b }, msg: `${text} "}` }));

test.each([
  JSON.stringify(OBJECTS),
  JSON.stringify(OBJECTS, null, 2),
  OBJECTS.map((it) => JSON.stringify(it, null, '\t')).join('\n'),
])('events in JSON may stand in a list or on several lines (%#)', async (log) => {
  expect(await told(log, {})).toContain(RUN);
  expect(await told(log, {})).not.toContain('ignored');
});

test('the lines of containers may be mixed, and keep their places', async () => {
  const log = 'a-1 | sent\nb-1 | checkpoint\na-1 | a {"a":1}\nup\nb-1 | b {"a":1,"b":1}';
  expect(await told(log, {})).toMatch(/p1 b: m1\? \[\]\n.*line 4 "up"/s);
  expect(await told(log.replace('"a":1}', '"a":2}'), {})).toMatch(/^3:9 log.clock-gap/);
});

test('a text before a bar is kept where the log can be read with it', async () => {
  expect(await told('checkpoint | a {"a":1}\nstop | a {"a":2}', {})).toContain('p0 a: [] .');
});
