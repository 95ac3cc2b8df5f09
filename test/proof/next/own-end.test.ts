import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const HEADER = 'sameview/chain 1\nn=4 f=2\n';

async function report(stdin: string, ...options: string[]) {
  return JSON.parse((await sameview(['check', '-', '--json', ...options], { stdin })).stdout);
}

test('the end of the proof, named by --to, has the same goals as no --to', async () => {
  const stdin = `${HEADER}0000\n~p1 0000 p0@2-p3\n`;
  expect((await report(stdin, '--to', '1111')).next).toEqual((await report(stdin)).next);
});

slowTest.each([
  ['0000', '0000 p0@2'],
  ['0000', '0000 p0@1-p3'],
  ['1000 p0@1', '1000'],
  ['1111', '0111'],
])('the next lines lead from %s to %s', async (start, end) => {
  let stdin = `${HEADER}${start}\n`;
  for (let lines = 0; lines < 60; lines++) {
    const { next } = await report(stdin, '--to', end, '--next');
    if (!next) {
      break;
    }
    stdin += `${next.fix.lines.at(-1).text}\n`;
  }
  expect((await report(stdin, '--to', end)).verdict).toBe('accepted');
});

test('a goal that lies beyond --to is not listed', async () => {
  const { next } = await report(`${HEADER}0000\n`, '--to', '0000 p0@1');
  expect(next.inputsLeft).toEqual([]);
  expect(next.goals[0]).toMatchObject({ kind: 'silence', process: 0, round: 1 });
});

test('an end that the induction does not pass gets no goals', async () => {
  expect((await report(`${HEADER}0000\n`, '--to', '0101 p1@1-p2')).next).toBeUndefined();
});

test.each(['0000 p0@2-p2,p3', '0000 p0@2:p1'])(
  'the goals quote %s as it is written',
  async (end) => {
    const { stdout } = await sameview('check -', {
      stdin: `${HEADER}0000 ~ 0000 p0@2-p3\n~ ${end}\n`,
    });
    expect(stdout).toContain(`Continue from ${end} on line 4`);
  },
);

test('the next line does not list a crashed process as a receiver', async () => {
  const stdin = `${HEADER}0000\n~ 0000 p0@2:p1,p2\n~ 0000 p0@2:p1\n~ 0000 p0@2\n`;
  expect((await report(stdin, '--next')).next.fix.lines.at(-1).text).toBe('~ 0000 p0@2 p3@2-p2');
});

test('a valid chain for another problem gets the fix that verify offers', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1\n111\n~p1 111 p0@1-p2\n~p2 111 p0@1\n';
  const editBy = async (command: string) =>
    (await sameview(`${command} - --problem commit`, { stdin })).stdout.match(/^ +\d [-+] .*/gm);
  expect(await editBy('check')).toHaveLength(2);
  expect(await editBy('check')).toEqual(await editBy('verify'));
});
