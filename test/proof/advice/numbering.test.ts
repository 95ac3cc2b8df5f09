import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { inserting } from '../../../src/proof/fix/draft.js';
import { EditGate } from '../../../src/proof/fix/gate.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { openInput } from '../../../src/support/input/input.js';
import { Reading } from '../../../src/support/input/reading.js';
import { sameview } from '../../app/cli/sameview.js';

/** The hint for a draft, and its lines after the edit that `--fix` would write. */
async function advised(lines: readonly string[], options = '') {
  const stdin = lines.join('\n');
  const { stdout } = await sameview(`check - --json ${options}`.trim(), { stdin });
  const { diagnostics, next } = JSON.parse(stdout);
  const edits = (diagnostics[0]?.fix ?? next?.fix)?.edits ?? [];
  return { hint: diagnostics[0]?.hint, edited: editedLines(lines, edits) };
}

/** With the processes p1 to p3, each link loses one message. With p0 to p2, p2 hears p1's input. */
const FROM_ONE = [
  'α^0',
  '~p2 000 p1@1:p2',
  '~ 000 p1@1',
  '~p2 100 p1@1',
  '~ α^1 p1@1:p2',
  '~p2 α^1',
];

test.each(['', '--next', '--claim bound', '--claim bound --next'])(
  'a draft that is only valid from p1 gets first=1, with the options "%s"',
  async (options) => {
    const { hint, edited } = await advised(['n=3 f=1', ...FROM_ONE], options);
    expect(hint).toMatch(/count from p1.*add first=1/);
    expect(edited).toEqual(['n=3 f=1 first=1', ...FROM_ONE]);
  },
);

test('a later slip does not hide the numbering', async () => {
  const lines = [...FROM_ONE.slice(0, 4), '~p2 101 p1@1'];
  expect((await advised(['n=3 f=1', ...lines])).edited).toEqual(['n=3 f=1 first=1', ...lines]);
});

test('the numbering comes first, even if the first false link is false from p1 too', async () => {
  const lines = FROM_ONE.with(2, '~p2 000 p1@1');
  const { hint, edited } = await advised(['n=3 f=1', ...lines]);
  expect(hint).toContain('This error remains');
  expect(edited).toEqual(['n=3 f=1 first=1', ...lines]);
});

test('without a model line, the hint names the option and nothing is edited', async () => {
  const { hint, edited } = await advised(FROM_ONE, '-n 3 -f 1 --next');
  expect(hint).toContain('add --first 1');
  expect(edited).toEqual(FROM_ONE);
});

test.each([
  ['names p_n', 'n=3 f=1\n000 ~p3 000 p2@1-p1', 0],
  ['is valid either way, and starts with p1', 'n=3 f=1\n000 ~p2 000 p1@1:p2', 0],
  ['says first=1', 'n=3 f=1 first=1\n000 p2@1', 0],
  ['is read from p1', 'n=3 f=1\n000 p2@1', 1],
])('the gate keeps p0 out of a draft that %s', async (_name, text, first) => {
  const checked = await checkChain(await openInput(text, new Reading(false, first)), {
    gaps: 'reject',
  });
  const { source, model } = 'source' in checked ? checked : {};
  const lines = text.split('\n');
  const gate = new EditGate({ source: source!, lines, model: model! });

  const edit = inserting(2, lines[1]!.length, '\n~ 100 p1@1:p_1..p_0');
  expect(await gate.objectionTo([edit])).toEqual({ kind: 'names-p0' });
});

test('--next asks for the numbering if its line would name p0', async () => {
  const stdin = 'n=3 f=1\n000\n~p2 000 p1@1:p2\n';
  const { stdout, stderr } = await sameview('check - --next', { stdin });
  expect(stdout + stderr).toMatch(/first=1\s+or\s+first=0/);
});

test.each([
  ['says first=0', ['n=3 f=1 first=0', ...FROM_ONE.slice(0, 2)], '--next'],
  ['names p0 elsewhere', ['n=3 f=1', '000', '~p2 000 p1@1-p2', '~p2 000 p1@1-p0,p2'], ''],
  ['is as wrong from p1', ['n=3 f=1', '000', '~p2 000 p1@1-p2'], ''],
  ['names no process', ['n=3 f=1', '000'], '--next'],
])('a draft that %s still gets an edit with p0', async (_name, lines, options) => {
  const { edited } = await advised(lines, options);
  expect(edited.filter((line) => !lines.includes(line)).join()).toContain('p0');
});
