import { expect, test } from 'vitest';
import { commandsOf } from '../../../src/scenario/command-line.js';
import { FORMATS, type FormatName } from '../../../src/support/input/format.js';
import { minimalDocument } from '../../../src/support/input/json/minimal-documents.js';
import { everyCommand } from '../../commands/every-command.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { pipeline } from './pipeline.js';
import { sameview } from './sameview.js';

searchInTestProcess();

const folder = emptyFolder();
const write = writerIn(folder);
const typed = (line: string) => pipeline(commandsOf(line), folder);

/** These commands need no argument, and take a while. */
const COMPLETE = /^(scenarios|lsp|lesson|explore|\w+ (simulate|explore|live|duel|schedules))$/;
const NAMES = [...(await everyCommand()).keys()].filter((it) => !COMPLETE.test(it));

test.each([
  ...NAMES,
  'recover',
  'replicate',
  'generate n=4',
  'check n=4 f=1',
  'draw n=3, t=1',
  'draw --inputs 110',
  'replicate --chosen 1',
  'draw -n 3 -f 1 --from 1 --to 5',
])('in an empty folder, every command in the hint for "%s" works as printed', async (line) => {
  const { exit, stderr } = await typed(line);
  if (exit === 2) expect(stderr).toContain('hint: ');
  const hints = stderr.match(/(?<=")sameview [^"]*|(?<=: )sameview .*/g) ?? [];
  for (const hint of hints.filter((it) => !/\b[A-Z]{3}/.test(it))) {
    const followed = await typed(hint);
    expect(followed.exit, `${hint}: ${followed.stderr}`).toBeLessThan(2);
  }
});

test.each([
  ['draw a.chain --from 1 --to 5', 'sameview draw a.chain --strip 1..5'],
  ['view a.chain --step 2', 'sameview draw a.chain --at INDEX'],
  ['view a.chain α^1 --proces 1', '--process'],
  ['view a.chain --proces 1 α^1', '--process'],
  ['similar a.chain', 'sameview similar a.chain NAME NAME'],
  ['similar a.chain 2 3', 'sameview draw a.chain --link INDEX'],
  ['grade a.chain -n 3 -f 1', 'sameview check a.chain'],
  ['check a.chain --junit results.xml', 'sameview check a.chain --reporter junit > results.xml'],
])('the hint for "%s" is "%s"', async (line, hint) => {
  await typed('generate -n 3 -f 1 -o a.chain');
  expect((await typed(line)).stderr).toContain(hint);
});

test('a model that is written as in a file is turned into options', async () => {
  expect((await typed('generate n=5 f=2')).stderr).toContain('"sameview generate -n 5 -f 2"');
});

test.each(['generate', 'check'])('%s takes both spellings of JSON', async (command) => {
  const short = await sameview(`${command} -n 3 -f 1 --json`);
  expect(JSON.parse(short.stdout).model).toMatchObject({ n: 3 });
  expect(await sameview(`${command} -n 3 -f 1 --format json`)).toEqual(short);
});

test('a JSON file learns of all its missing fields at once', async () => {
  const { stdout } = await sameview('check -', { stdin: '{"model": {"n": 3}, "executions": []}' });
  expect(stdout).toContain('"format", "version", "model.f" and "model.rounds"');
});

test.each((Object.keys(FORMATS) as FormatName[]).filter(minimalDocument))(
  'the minimal file in the hint for an incomplete %s can be read',
  async (format) => {
    write('class/ada/proof.chain', 'n=3 f=1\n000\n');
    const line = `${FORMATS[format].readBy[0]} a.json ${format === 'assignment' ? 'class' : ''}`;
    write('a.json', { format: `sameview/${format}` });
    const { stdout, stderr } = await typed(line);
    write('a.json', /a minimal file is (\{.*\})/.exec(stdout + stderr)![1]!);
    const again = await typed(line);
    expect(again.exit, again.stdout + again.stderr).not.toBe(2);
  },
);

test('a list of executions keeps the signs of its links, and claims no others', async () => {
  const slide = await sameview("draw 'α^i' -n 3");
  expect(slide.stdout.match(/α\^\d(?! decides)/g)).toEqual(['α^0', 'α^1', 'α^2', 'α^3']);
  const mixed = await sameview('draw α^0 α_1^0 α^3 -n 3 --format svg');
  expect(mixed.stdout).toContain('preserves the decision');
  expect(JSON.stringify([slide, mixed])).not.toMatch(/≁|invalid/);
});
