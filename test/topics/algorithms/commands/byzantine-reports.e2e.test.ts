import { expect, test } from 'vitest';
import { parseByzantineExecution } from '../../../../src/model/notation/notation.js';
import { describeByzantineSends } from '../../../../src/topics/algorithms/report/refute/byzantine-sends.js';
import {
  refutationSchema,
  runResultSchema,
} from '../../../../src/topics/algorithms/report/refute/refutation-schema.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';
import { resultChecker } from './result-schema.js';

searchInTestProcess();

const folder = sharedFolder();
const BYZANTINE = ['-f', '1', '--failures', 'byzantine'];

const run = (execution: string, flags = '', algorithm = 'floodmin') =>
  sameview(['run', algorithm, execution, ...BYZANTINE, ...flags.split(' ').filter(Boolean)]);

const MIXED = '1111 p0*2:p1=0,p2=nothing';

test('a report lists what a Byzantine process sent to each receiver, forged or not', async () => {
  const { stdout } = await run(MIXED, '--why');
  expect(stdout).toContain("In round 2, p0 tells p1 '0', tells p2 nothing and tells p3 '1'.");
  expect(stdout).toContain('p1 decides 0, although every correct process has input 1.');
  expect(stdout).toContain('p1 decides 0 because p0 forged its round-2 message to p1.');
  expect(stdout).toMatch(/p0 +input 1 +Byzantine/);
  expect(stdout).not.toMatch(/omit|crash|lost/);
});

test.each([
  ['text', [/p0\* 1/, /p1 .*◊0/, /p2 .*ø/, /p3 .*▼1/, /ø withheld +\* Byzantine +◊ forged/]],
  ['mermaid', [/p0: Byzantine/, /p0-->>p1: 0, forged/, /p0--xp2: withheld/, /p0->>p3: 1/]],
  ['svg', [/class="sv-forged sv-head"/, /withholds its round-2 message to p2/, />forged</]],
  ['tikz', [/\\draw\[sv forged head line\]/, /withheld/, /Byzantine/]],
])('a %s diagram shows forged and withheld messages', async (format, patterns) => {
  const { stdout } = await run(MIXED, `--format ${format}`);
  for (const pattern of patterns) expect(stdout).toMatch(pattern);
  expect(stdout).not.toContain('omits');
});

test('reports format messages with showMessage, and fall back if it throws', async () => {
  const show = "send: () => [7], decide: () => 0, showMessage: (it) => 'vote ' + it.join()";
  const { stdout } = await run('000 p0*1:p1=5', '', algorithmFile(folder, 'shows', show));
  expect(stdout).toContain("p0 tells p1 '5' but tells p2 'vote 7'.");
});

test.each(['', '--format text', '--reporter github'])(
  '--first does not rename a process in message text (%s)',
  async (flags) => {
    const file = algorithmFile(folder, 'stubborn', 'decide: () => 1');
    const { stdout } = await run('000 p1*1=p7', `--first 1 ${flags}`, file);
    expect(stdout).toContain(flags === '--format text' ? "tells p2 and p3 'p7'" : '000 p1*1=p7');
    expect(stdout.replaceAll(folder, '')).not.toContain('p8');
  },
);

test.each([
  ['111 p0*1:p7=1', '1:10: execution.process-range'],
  ['111 p0*1:p1=1 p0*1:p2,p1=0', '1:23: execution.reached-twice: p0 sends p1 two messages'],
  ['111 p0*3=1', '1:8: execution.round-range: p0 deviates'],
  ['111 p0* p1*', '1:9: execution.too-many-faulty: 2 processes are Byzantine'],
  ['111 p0*1:p1=0,p2={a}', '1:18: execution.message'],
  ['111 p0*1:p1=0;p2=1', '1:13: execution.message'],
  ['111 p0*:p1=0', '1:8: format.syntax: expected a round number'],
  ['111 p0*1=[1', '1:10: format.syntax: expected a message'],
])('the execution %s is rejected with the error %s', async (execution, error) => {
  const { exit, stderr } = await run(execution, '-r 2');
  expect(exit).toBe(2);
  expect(stderr).toContain(error);
});

test('a forged message without --failures byzantine gets a hint to add the option', async () => {
  const { stderr } = await sameview("run floodmin '111 p0*1=0' -f 1");
  expect(stderr).toContain('with --failures byzantine');
});

test('a pasted execution is read from standard input', async () => {
  const stdin = '\ufeff“111 P0∗1:p1=−1, p₂=‘a b’\r\np0*2=0”\r\n';
  const { stdout } = await sameview(['run', 'own-value', '-', '-r', '2', ...BYZANTINE], { stdin });
  expect(stdout).toContain("111 p0*1:p1=-1,p2='a b' p0*2=0");
});

test('a counterexample that is too long to print is reproduced through a pipe', async () => {
  const file = algorithmFile(
    folder,
    'gullible',
    "init: () => 0, byzantineMessages: () => ['m'.repeat(2000)], " +
      'receive: (own, round, inbox) => Number(inbox.some((it) => it.message !== 0))',
  );
  const refute = `refute ${file} -n 4 -f 1 --failures byzantine --property agreement`;
  const [, command = ''] = /field to\n +sameview (.*)/.exec((await sameview(refute)).stdout) ?? [];
  const { shrunk } = JSON.parse((await sameview(`${refute} --json`)).stdout);
  const { stdout } = await sameview(`${command} --json`, { stdin: shrunk.execution });
  expect(JSON.parse(stdout).violations).toContainEqual(shrunk.violation);
});

test('the description of a huge Byzantine execution is truncated', () => {
  const round = (r: number) =>
    `p0*${r}:${Array.from({ length: 50 }, (_, q) => `p${q + 1}=${'m'.repeat(200)}${q}`)}`;
  const rounds = Array.from({ length: 20 }, (_, r) => round(r + 1));
  const notation = parseByzantineExecution(`${'0'.repeat(51)} ${rounds.join(' ')}`);
  const told =
    notation.kind === 'parsed' ? describeByzantineSends(notation.execution, undefined, {}) : [];
  expect(told.at(-1)).toBe('400 more messages are forged or withheld.');
  expect(told.join('').length).toBeLessThan(5000);
});

test('a proof says which Byzantine messages it covers', async () => {
  const proof = async (name: string, more: string, failures = 'byzantine') => {
    const file = algorithmFile(folder, name, `decide: () => 0, ${more}`);
    const flags = ['-n', '4', '-f', '1', '--failures', failures, '--property', 'agreement'];
    return (await sameview(['refute', file, ...flags])).stdout;
  };
  expect(await proof('plain', '')).toContain('each Byzantine message is missing or well-formed');
  expect(await proof('adds', 'byzantineMessages: () => [9]')).toContain(
    'that the algorithm declares',
  );
  expect(await proof('plain', '', 'crash')).toContain('Byzantine failures were not tried');
});

test('JSON reports match their schemas', async () => {
  const replayed = JSON.parse((await run(MIXED, '--json')).stdout);
  const line = 'refute phase-king -n 4 -f 1 --failures byzantine --smallest --json';
  const refuted = JSON.parse((await sameview(line)).stdout);
  for (const [schema, data] of [
    [runResultSchema, replayed],
    [refutationSchema, refuted],
  ]) {
    expect(data).toMatchObject({ model: { failures: 'byzantine' }, told: expect.any(Array) });
    resultChecker(schema)(data);
  }
});
