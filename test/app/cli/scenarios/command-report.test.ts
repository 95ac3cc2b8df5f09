import { expect, test } from 'vitest';
import { shellHost } from '../../../../src/app/cli/node-host.js';
import { commandReport } from '../../../../src/app/cli/scenarios/worker/command-report.js';
import { respond } from '../../../../src/app/program/respond.js';
import type { Facts } from '../../../../src/report/answer.js';
import { differences } from '../../../../src/scenario/replay/differences.js';
import type { CommandReport } from '../../../../src/scenario/replay/pipeline.js';
import { differenceLines } from '../../../../src/scenario/report/difference-text.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { testIo } from '../../../io.js';
import { slowTest } from '../../../law.js';

const folder = sharedFolder();
const file = writerIn(folder);

/** What a command tells its scenario, if each FILE is a file with this text. */
async function reportOn(line: string, text: string): Promise<CommandReport> {
  const path = file('a.chain', text);
  const words = line.split(' ').map((it) => (it === 'FILE' ? path : it));
  return commandReport(await respond(words, await shellHost(testIo())));
}

async function differencesFrom(result: Facts, line: string, text: string): Promise<string[]> {
  const run = { exit: 0, stdout: '', stderr: '', reports: [await reportOn(line, text)] };
  return [...differenceLines(differences(run, { exit: 0, result }))];
}

async function changes(line: string, before: string, after: string): Promise<string[]> {
  return differencesFrom((await reportOn(line, before)).facts!, line, after);
}

const WRONG = 'n=3 f=1\n000\n~p1 000 p0@1\n';
const STATEMENTS = 'n=3 f=1\nC_k := 1^k 0^{n-k}\nC_k ~ C_{k+1}\n';
const commented = (text: string) => text.replaceAll('\n', ' # why\n\n# a remark\n  ');

slowTest.each([
  ['check FILE', WRONG],
  ['check FILE FILE', WRONG],
  ['check FILE --all', `${WRONG}~p0 111\n`],
  ['check FILE --claim bound', 'n=3 f=1\n000 ~p1 000 p0@1-p2\n'],
  ['check FILE', 'n=3 f=1\n000 ~ ?\n'],
  ['check FILE -n 3..4', STATEMENTS],
  ['expand FILE', WRONG],
  ['draw FILE --levels', WRONG],
])('comments do not change the errors that %s records', async (line, text) => {
  expect(JSON.stringify((await reportOn(line, text)).facts)).toMatch(/"(link|statement)":/);
  expect(await changes(line, text, commented(text))).toEqual([]);
});

test('an error in a statement is recorded with the values of its variables', async () => {
  expect((await reportOn('check FILE', STATEMENTS)).facts!['errors']).toEqual([
    { code: 'link.no-witness', link: 'C_k ~ C_{k+1}', variables: { k: 0 } },
  ]);
});

slowTest('the same error at another link of the line is a difference', async () => {
  const chain = (witness: string) => `n=3 f=1\n000 ~${witness} 000 p0@1-p2 ~p1 000 p0@1\n`;
  expect(await changes('check FILE', chain('p1'), chain('p2'))).toEqual([
    '"link" of item 1 of "errors" is "000 ~p2 000 p0@1-p2", expected "000 p0@1-p2 ~p1 000 p0@1"',
  ]);
});

test('an error in a log is identified by its event, and not only by the field', async () => {
  const header = '{"format":"sameview/replication-trace","version":1,"servers":["p0"]}';
  const promise = (ballot: number) => `{"event":"promise","server":"p0","ballot":${ballot}}`;
  const log = (...ballots: number[]) => `${[header, ...ballots.map(promise)].join('\n')}\n`;
  const line = 'replicate trace FILE';
  expect(await changes(line, log(3, 1), log(3, 1).replaceAll('\n', '\n\n'))).toEqual([]);
  expect((await changes(line, log(3, 1), log(3, 4, 2))).join()).toContain(
    '"statement" of item 1 of "errors"',
  );
});

slowTest('a stored scenario that expects an error’s line still requires that line', async () => {
  const diagnostics = [{ code: 'link.view-differs', at: { line: 3 } }];
  const one = { verdict: 'rejected', model: { n: 3, f: 1, rounds: 1 }, diagnostics };
  for (const [line, result] of [
    ['check FILE', one],
    ['check FILE FILE', { files: [one] }],
  ] as const) {
    expect(await differencesFrom(result, line, WRONG)).toEqual([]);
    const [moved] = await differencesFrom(result, line, `\n${WRONG}`);
    expect(moved).toContain('"line" of "at" of item 1 of "diagnostics" is 4, expected 3');
  }
});

test.each(['check FILE', 'check FILE FILE', 'expand FILE', 'draw FILE', 'draw FILE --levels'])(
  'the differences of %s number the processes as the file does',
  async (line) => {
    const chain = (receiver: string) => `n=4 f=2 first=1\n0000 ~p2 0000 p1@2-${receiver}\n`;
    const [first] = await changes(line, chain('p4'), chain('p3'));
    expect(first).toMatch(/is "(~p2 )?0000 p1@2-p3", expected "(~p2 )?0000 p1@2-p4"/);
  },
);

test.each([
  ['execution', '0000 ≈ 1000 ≈ 1100 ≈ 1110 ≈ 1111', '1110', '1101'],
  ['witness', '0000 ~p1 0000 p0@1-p3', '~p1', '~p2'],
])('a recording of levels holds each %s', async (_, chain, from, to) => {
  const text = `n=4 f=1\n${chain}\n`;
  const [first] = await changes('draw FILE --levels', text, text.replace(from, to));
  expect(first).toMatch(
    new RegExp(`^item \\d of item 1 of "rows" is ".*${to}.*", expected ".*${from}`),
  );
});
