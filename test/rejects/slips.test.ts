import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { testMessages } from '../refusals.js';
import { judged } from './judged.js';

const START = 'sameview/chain 1\nn=3 f=1\n000\n';

/** Each slip is the rest of a file that starts with `START`. */
const SLIPS: readonly (readonly [slip: string, lines: string])[] = [
  ['the ~ is missing before a witness', 'p2 000 p0@1-p1'],
  ['the ~ and the witness are missing', '000 p0@1-p1'],
  ['output is pasted below the chain', '~p1 000 p0@1-p2\nQED, as required'],
  ['a space follows the ~', '~ p1 000 p0@1-p2'],
  ['the inputs are separated', '~p1 0 0 0 p0@1-p2'],
  ['the letter O is used for zero', '~p1 0O0 p0@1-p2'],
  ['a process lacks its p', '~p1 000 0@1-2'],
  ['an arrow marks the receiver', '~p1 000 p0@1->p1'],
  ['the round is missing', '~p1 000 p0@-p2'],
  ['a comment starts with //', '~p1 000 p0@1-p2 // p2 notices'],
  ['the second link on a line is mistyped', '~p1 000 p0@1-p2 ~p2 000 p0 @1'],
  ['an input is missing', '~p1 00 p0@1'],
  ['processes are numbered from 1', '~p2 000 p1@1-p3'],
  ['rounds are numbered from 0', '~p1 000 p0@0-p2'],
  ['a crashed process is not restored', '~p1 000 p0@1-p2\n~p2 000 p0@1\n~p2 000 p0@1 p1@1:p2'],
  ['an omission is used in the crash model', '~p1 000 p0!1-p2'],
  ['the witness is the process that notices', '~p2 000 p0@1-p2'],
  ['the witness crashes', '~p0 000 p0@1-p2'],
  ['an input changes too early', '~p1 000 p0@1-p2\n~p1 100 p0@1-p2'],
  ['too much changes in one link', '~ 100'],
];

const check = (text: string) => sameview('check -', { stdin: `${text}\n` });

testMessages(
  'typical slips',
  SLIPS.map(([slip, lines]) => [
    `${slip} (${lines.split('\n').at(-1)})`,
    async () => {
      const { exit, stdout } = await check(START + lines);
      expect(exit).not.toBe(0);
      return stdout.replace(/\n(?=.)/g, '\n  ');
    },
  ]),
);

test.each(['p2 000 p0@1-p1', 'P2 000 p0@1-p1', '2 000 p0@1-p1', '000 p0@1-p1'])(
  'the link "%s", which lacks its ~, gets a hint with the corrected line',
  async (line) => {
    const { stdout } = await check(START + line);
    const [, fixed] = /hint: (?:write "|did you.*\n\n.*\n.*\+ )([^"\n]*)/.exec(stdout) ?? [];
    expect(stdout).toContain(`before "${line}"`);
    expect(fixed).toMatch(/^~(p2)? 000 p0@1-p1$/);
    expect((await check(START + fixed)).stdout).toMatch(/^unfinished: 1 link/);
  },
);

test('a syntax error quotes the text as typed, without normalising dashes or case', async () => {
  expect((await check(`${START}~p1 000 p0@X–P2`)).stdout).toContain('found "X–P2"');
});

test.each([1, 2])(
  'in version %i of the chain format, the number of rounds defaults to f',
  async (version) => {
    const chain = `sameview/chain ${version}\nn=4 f=2\n0000\n~p1 0000 p0@2-p3\n`;
    expect(await judged('-', ['-r', '2'], chain)).toMatchObject({ kind: 'accepted', links: 1 });
  },
);

test('the error for a faulty witness notes its unchanged view, unless it has crashed', async () => {
  const model = 'sameview/chain 2\nn=2 f=1 rounds=1 failures=general-omission\n';
  const hint = 'p0 has the same view in both';
  expect((await check(`${model}00 p0?1\n~p0 01 p1@1`)).stdout).toContain(hint);
  expect((await check(`${model}00 p0@1\n~p0 01 p1@1`)).stdout).not.toContain(hint);
});
