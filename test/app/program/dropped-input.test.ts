import type { Option } from '@commander-js/extra-typings';
import { describe, expect, test } from 'vitest';
import { shellHost } from '../../../src/app/cli/node-host.js';
import { type ParsedLine, parseCommandLine } from '../../../src/app/program/parse-command-line.js';
import type { UsageContext } from '../../../src/app/program/usage/suggestion.js';
import { traitsOf } from '../../../src/commands/framework/declare/option.js';
import { everyCommand } from '../../commands/every-command.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { testIo } from '../../io.js';
import { slowTest } from '../../law.js';
import { sameview } from '../cli/sameview.js';

const write = writerIn(sharedFolder());
const SAMPLES = '3 2 1 0 5 0.5 1/2 2/2 witness next uncoordinated coordinated'.split(' ');
const PARSERS = ['(?<event>a)(?<host>b)(?<clock>c)', '(?<event>d)(?<host>e)(?<clock>f)'];

/** Two values that the option accepts, unless it has only one. */
function valuesFor({ argChoices, parseArg, flags }: Option): readonly string[] {
  const accepts = (text: string) => {
    try {
      parseArg?.(text, undefined);
      return true;
    } catch {
      return false;
    }
  };
  return (argChoices ?? (flags.includes('regex') ? PARSERS : SAMPLES)).filter(accepts).slice(0, 2);
}

/** The values that an option has kept, or else the error. */
function fateOf(parsed: ParsedLine, option: Option): string {
  return parsed.kind === 'action'
    ? String(parsed.action.command.getOptionValue(option.attributeName()))
    : String(Object(parsed).error);
}

slowTest('if any option is given twice, both values count or there is a usage error', async () => {
  const { commands: hostCommands } = await shellHost(testIo());
  let tried = 0;
  for (const [name, command] of await everyCommand()) {
    const operands = command.registeredArguments
      .filter((it) => it.required)
      .map((it) => it.argChoices?.[0] ?? 'a');
    for (const option of command.options.filter((it) => it.required)) {
      const values = valuesFor(option);
      if (option.argChoices?.length === 1) continue;
      const mandatory = command.options
        .filter((it) => it.mandatory && it.name() !== option.name())
        .map((it) => `${it.long}=1`);
      const twice = values.flatMap((value) => [option.long ?? '', value]);
      const argv = [...name.split(' '), ...operands, ...mandatory, ...twice];

      const parsed = await parseCommandLine(argv, {} as UsageContext, hostCommands);
      const collects = option.variadic || /set|repeated/.test(String(traitsOf(option).multiple));
      expect.soft(values, argv.join(' ')).toHaveLength(2);
      expect
        .soft(fateOf(parsed, option), argv.join(' '))
        .toMatch(collects ? /^[^,]+,[^,]+$/ : /two different values/);
      tried++;
    }
  }
  expect(tried).toBeGreaterThan(300);
});

test('an option that takes a set collects its values', async () => {
  const run = write('a.run', 'p0: [] a!\np1: a? []\np2: []\n');
  const listed = await sameview(`recover ${run} --crash p0,p2`);
  expect(await sameview(`recover ${run} --crash p0 --crash p2 --crash p0`)).toEqual(listed);
  expect(await sameview(`recover ${run} --crash p2`)).not.toEqual(listed);
});

test.each([
  ['check -f 1 --n 4 -n 3', /two different values, 4 and 3\n.*to keep 3, remove -n 4/],
  ['generate -n 3 -f 1 --format proof --json', /--json is short for --format json/],
  ['check -n 4 -f 2 --deadline 1 --deadline 2', /write the list as --deadline 1,2/],
  ['draw -n 3 -f 1 --title --blank-witnesses', /--title needs a value.*--title=--blank-wit/s],
  ['draw -f 1 --title -n3', /--title needs a value, but the option -n follows it/],
  ['check -n -f 1', /-n needs a value, but the option -f follows it/],
])('%s is a usage error', async (line, error) => {
  const { exit, stdout, stderr } = await sameview(line);
  expect([exit, stdout, stderr]).toEqual([2, '', expect.stringMatching(error)]);
});

test.each(['--title=--blank-witnesses', '--title --no-such-option'])(
  'the value in %s is text',
  async (option) => {
    const { exit, stdout } = await sameview(`draw -n 3 -f 1 --strip 0..1 ${option}`);
    expect([exit, stdout]).toEqual([0, expect.stringContaining(option.slice('--title='.length))]);
  },
);

describe('a note names what has no effect, and the result stays the same', () => {
  const question = 'draw -n 3 -f 1 --strip 0..1 --blank-witnesses';
  const sheet = 'worksheet --edition 4 --seed 7 --salt s --format moodle --exercises witness,line';

  test.each([
    ['check -f 1', '-n 3', '-n 03', /^$/],
    ['check -n 3 -f 1', '--json', '--reporter sarif', /--json has no effect with --reporter sarif/],
    ['check -n 3 -f 1', '--reporter human', '--json', /--reporter has no effect with --json/],
    ['check -n 3 -f 1', '--json', '--reporter json', /^$/],
    [sheet, '--points 10,2 --partial', '--first 0', /--points and --partial have no effect/],
  ])('%s %s %s', async (command, dropped, kept, note) => {
    const [given, plain] = [
      await sameview(`${command} ${dropped} ${kept}`),
      await sameview(`${command} ${kept}`),
    ];
    expect(given.stderr.replace(plain.stderr, '')).toMatch(note);
    expect([given.exit, given.stdout]).toEqual([plain.exit, plain.stdout]);
  });

  test.each([
    ['--solution --blank', /--solution has no effect on the diagrams/],
    ['--caption Aufgabe', /--caption replaces the question's task/],
    ['--caption Lösung --solution', /^$/],
  ])('a question with %s', async (options, note) => {
    expect(await sameview(`${question} ${options}`)).toMatchObject({
      exit: 0,
      stderr: expect.stringMatching(note),
    });
  });

  test.each([
    ['name,varient', /the column "varient" is ignored; did you mean "variant"/],
    ['name,variant,Variante', /the variant in column 3 counts only if column 2 is empty/],
    ['name,variant,number', /^(?!.*note)/s],
  ])('a roster with the columns %s', async (header, note) => {
    const roster = write(
      'class.csv',
      `${header}\n${header.replace('name', 'Ina').replace(/,\w+/g, ',1')}\n`,
    );
    const { exit, stderr } = await sameview(`${sheet} --roster ${roster}`);
    expect([exit, stderr]).toEqual([0, expect.stringMatching(note)]);
  });
});

describe("a log's mapping", () => {
  const log = write(
    'app.log',
    [
      '{"event":"lead","node":"a","term":1}',
      '{"event":"append","node":"a","index":1,"term":1,"cmd":"x=5"}',
    ].join('\n'),
  );
  const trace = (fields: object, path = log) => {
    const format = { format: 'sameview/replication-trace', version: 1, protocol: 'raft' };
    const header = JSON.stringify({ ...format, servers: ['a'], mapping: { fields } });
    return sameview(`replicate trace ${path} --header ${write('header.json', header)}`);
  };

  test('claims nothing about commands that it does not map', async () => {
    const { exit, stdout } = await trace({ server: 'node' });
    expect([exit, stdout]).toEqual([0, expect.stringContaining('Not checked without "value"')]);
    expect(stdout).not.toContain('executed commands');

    const found = await trace({ server: 'node', 'append.value': 'cmd' });
    expect(found.stdout).toContain('executed commands');
    expect(found.stdout).not.toMatch(/Not checked|unknown key/);
  });

  test.each([
    [{ server: 'node', vaule: 'cmd' }, /"vaule".*nearest known key is "value"/s],
    [{ servr: 'node' }, /"servr".*nearest known key is "server"/s],
    [{ server: 'node', value: 'command' }, /:2:1: .*"command", which no event has/s],
    [{ server: 'node', 'append.value': 'op', value: 'cmd' }, /"op", which no event has/s],
  ])('is an error with the fields %j', async (fields, message) => {
    const { exit, stdout, stderr } = await trace(fields);
    expect([exit, stdout + stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  test('may map a value if the log has only elections', async () => {
    const elections = write('elections.log', '{"event":"lead","node":"a","term":1}');
    expect((await trace({ server: 'node', value: 'cmd' }, elections)).exit).toBe(0);
  });
});

test.each([
  ['scenarios slide', /did you mean "sameview scenarios slides"/],
  ['generate -n 3 -f 1 --latex', /"sameview draw -n 3 -f 1 --format tikz"/],
  ['draw -n 3 -f 1 --view p1', /"sameview draw -n 3 -f 1 --highlight p1"/],
  ['draw -n 3 -f 1 --one-based', /"sameview draw -n 3 -f 1 --first-process 1"/],
  ['draw -n 3 -f 1 --variants 2', /"sameview worksheet -n 3 -f 1 --variants 2"/],
  ['draw proof.chain --variants 2', /hint: for several versions of a worksheet/],
  ['chain 4 1', /did you mean "sameview generate -n 4 -f 1"/],
  ['worksheet --agreement 2', /hint: run "sameview worksheet --help"/],
  ['check --agreement 2', /states its own k/],
])('%s gets a hint that fits', async (line, hint) => {
  expect((await sameview(line)).stderr).toMatch(hint);
});

test.each(['check', 'draw'])('%s rejects --strategy for a file', async (command) => {
  const chain = write('written.chain', 'n=3 f=1\nα^0 ~ α_1^0\n');
  const { exit, stderr } = await sameview(`${command} ${chain} --strategy short`);
  expect([exit, stderr]).toEqual([2, expect.stringContaining('usage: --strategy')]);
});
