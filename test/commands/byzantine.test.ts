import { expect, test } from 'vitest';
import { sameview as captured, sameview } from '../../src/app/cli/index.js';

const GENERATE = 'generate -n 3 -f 1 --failures lying';
const FOUR = '-n 4 -f 1 --failures byzantine';
const CARRIED = 'up to 1 Byzantine process.\nA Byzantine process can act as if it had crashed';
const { stdout: proof } = await sameview(GENERATE);
const files = {
  open: proof.replace('p0=1 p1=1 ', ''),
  headless: proof.replace(/.*\n/, ''),
  long: proof + 'p0=1 p1=1\n'.repeat(46),
  longer: proof + 'p0=1 p1=1\n'.repeat(998),
};

test.each([
  ['check open', 1, 'the last window contains p2=0'],
  ['check open --hints few', 1, '│ ^^^^\nrejected'],
  ['check open --hints few', 1, 'and all 1 at the other\n\n  11 │'],
  ['check open --all', 2, '--all does not apply'],
  ['draw open', 0, 'open:12:1: window.end'],
  ['check headless', 0, 'assumed the missing header "sameview/windows 1"'],
  ['check long', 0, '49 windows'],
  ['check long --failures crash', 1, 'claim.model'],
  ['draw long', 3, 'picture.too-large'],
  ['check longer', 2, 'at most 1000 windows'],
  [`${GENERATE} -r 7 | check - -r 9`, 0, 'for any number of rounds'],
  [`check ${FOUR} -r 1`, 0, CARRIED],
  [`check ${FOUR}`, 2, 'add -r 1'],
  [`check ${FOUR} -r 2`, 2, '2 rounds are enough to solve consensus with n > 3f'],
  [`generate ${FOUR} -r 1 | check - --failures byzantine`, 0, CARRIED],
  [`generate -n 4 -f 1 --format proof | check - ${FOUR}`, 0, CARRIED],
  ['generate -n 2 -f 1 --failures message-loss | check - --failures byzantine', 1, 'claim.model'],
  [`draw ${FOUR} -r 1`, 0, 'α^4'],
  [`${GENERATE} -o a.json`, 2, 'only the text format'],
  [`${GENERATE} | draw - --process-names A,B,C --value-names no,yes`, 0, '[A=yes]'],
  [`${GENERATE} | draw - --format mermaid`, 0, 'w2n3(["p0=1"]):::lit'],
])(
  'with Byzantine failures, the command "%s" exits with %i and explains the result',
  async (line, code, words) => {
    const { exit, stdout, stderr } = await sameview(line, { files });
    expect([exit, stdout + stderr]).toEqual([code, expect.stringContaining(words)]);
  },
);

test.each(['-n 3 -f 1', '-n 7 -f 3 --strategy short'])(
  'the three generals prove that a broadcast is impossible with %s, but not consensus',
  async (size) => {
    const { stdout: file } = await captured(
      `generate ${size} --failures byzantine --problem broadcast`,
    );
    const check = (options: string, text = file) =>
      captured(`check a ${options}`, { files: { a: text } });
    expect((await check('')).stdout).toContain('No algorithm without signatures solves broadcast');
    expect((await check('--failures byzantine')).stdout).toContain('claim.model');
    expect((await check('', file.replace(' validity=sender', ''))).stdout).toContain('window.end');
  },
);

test('the proof for consensus does not prove that a broadcast is impossible', async () => {
  const line = 'generate -n 3 -f 1 --failures byzantine | sameview check - --problem broadcast';
  expect((await captured(line)).stdout).toContain('window.no-sender');
});
