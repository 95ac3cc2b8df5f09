import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';

const MODEL = { n: 3, f: 1, rounds: 1 };
const { stdout } = await sameview('generate -n 3 -f 1 --no-names');
const EXECUTIONS = stdout.match(/\b[01]{3}\b.*/g)!;

const chain = (executions: readonly string[], fields = 'f=1') =>
  `sameview/chain 3\nn=3 rounds=1 ${fields}\n${executions.join('\n~ ')}\n`;

const WITH_CRASH = chain(EXECUTIONS.slice(0, -2));
const LAST_TURN = EXECUTIONS.slice(10);

test.each([
  ['a reversed chain', {}, chain(EXECUTIONS.toReversed()), 'right'],
  ['a reversed chain', { from: '000', claim: 'bound' }, chain(EXECUTIONS.toReversed()), 'right'],
  ['a reversed chain', { witnesses: true }, chain(EXECUTIONS.toReversed()), 'wrong'],
  ['a reversed sketch', {}, chain(['111 ≈ 000']), 'wrong'],
  ['a whole chain for commit', {}, chain(EXECUTIONS, 'f=1 validity=commit'), 'right'],
  ['one turn for commit', { problem: 'commit' }, chain(LAST_TURN, 'f=1 validity=commit'), 'right'],
  ['one turn for commit', {}, chain(LAST_TURN, 'f=1 validity=commit'), 'wrong'],
  ['links that need a deadline', {}, chain(['000', '100', '111'], 'f=1 deadline=0'), 'wrong'],
  ['a chain for another model', {}, chain(EXECUTIONS, 'f=2'), 'wrong'],
  [
    'a chain for another model',
    { problem: 'commit' },
    chain(EXECUTIONS, 'f=3 validity=weak'),
    'wrong',
  ],
  ['an end with a crash', {}, WITH_CRASH, 'open'],
  ['an end with a crash', { problem: 'consensus' }, WITH_CRASH, 'right'],
  ['an end with a crash', { validity: 'weak' }, WITH_CRASH, 'wrong'],
])('the grade of %s in a part with %j follows what it proves', async (_, part, text, status) => {
  const parts = [{ name: 'proof', model: MODEL, ...part }];
  const assignment = JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'T',
    parts,
  });
  const files = { 'hw.json': assignment, 'class/ada/proof.chain': text };
  const graded = await sameview('grade hw.json class', { files });
  expect(graded.stdout).toMatch(new RegExp(`proof +${status}`));
});

test.each([
  ['', 0],
  ['--claim bound', 1],
])('check %s explains a chain that needs standard validity', async (option, exit) => {
  const checked = await sameview(`check '${EXECUTIONS.slice(0, -2).join(' ~ ')}' -f 1 ${option}`);
  expect(checked).toMatchObject({
    exit,
    stdout: expect.stringContaining('but not under weak validity'),
  });
  expect(checked.stdout).not.toContain('not the lower bound');
});
