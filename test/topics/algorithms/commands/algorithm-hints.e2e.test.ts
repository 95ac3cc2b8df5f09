import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';

searchInTestProcess();

const folder = sharedFolder();

const DECIDES_AFTER_TWO_ROUNDS = `export default {
  rounds: () => 2,
  init: (p, n, f, input) => ({ least: input, round: 0 }),
  send: ({ least }) => least,
  receive: ({ least }, round, inbox) =>
    ({ least: Math.min(least, ...inbox.map((it) => it.message)), round }),
  decide: ({ least, round }) => (round === 2 ? least : undefined),
};`;

test('refute explains that -r does not make an algorithm decide earlier', async () => {
  writeFileSync(`${folder}/late.mjs`, DECIDES_AFTER_TWO_ROUNDS);
  const cut = await sameview(['refute', `${folder}/late.mjs`, ...'-n 3 -f 1 -r 1'.split(' ')]);
  expect(cut.stdout).toMatch(
    /^refuted: late violates termination.*\nNo algorithm.*\n-r 1 ends the execution/,
  );
  const disagreeing = await sameview('refute floodset -n 3 -f 1 -r 1');
  expect(disagreeing.stdout).not.toContain('ends the execution');
});

test('run says that it added rounds if a crash is after the algorithm’s last round', async () => {
  const { stdout } = await sameview(['run', 'floodmin', '0111 p0@3', '-f2', '--agreement', '2']);
  expect(stdout).toContain('takes 2 rounds here, but ran for 3');
});

test.each([
  ['a missing message', 'inbox[2].message', true],
  ['anything else', 'inbox.values.nothing()', false],
])(
  'the hint that the inbox lacks a process’s own message is given only if relevant (error on %s)',
  async (name, code, isHinted) => {
    const file = `${folder}/${name}.mjs`;
    writeFileSync(file, DECIDES_AFTER_TWO_ROUNDS.replace('Math.min(least,', `Math.min(${code},`));
    const { stderr } = await sameview(['refute', file, '-n3', '-f1']);
    expect(stderr).toContain('algorithm.threw');
    expect(stderr.includes('its own message')).toBe(isHinted);
  },
);

const refuteChanged = (change: string, options: string) =>
  sameview(['refute', algorithmFile(folder, 'changed', change), ...options.split(' ')]);

test.each([
  ['inbox.length === 3 ? 0 : undefined', true],
  ['undefined', false],
])('without failures, own messages are mentioned only if they help: %s', async (code, isHinted) => {
  const change = `receive: (own, round, inbox) => ({ value: ${code} }), decide: (it) => it.value`;
  const { stdout } = await refuteChanged(change, '-n3 -f0 --property termination');
  expect(stdout).toMatch(/^refuted/);
  expect(stdout.includes('its own message')).toBe(isHinted);
});

test.each([
  ['floodset -n 3 -f 1 -r 1', 'consensus in so few rounds'],
  ['commit-bit -n 4 -f 2 -r 2 --problem commit', 'atomic commit in so few rounds'],
  ['floodset -n 4 -f 2 -r 2 --uniform', 'uniform consensus in so few rounds'],
  ['floodset -n 2 -f 1 --failures message-loss', 'consensus in any number of rounds'],
  ['floodset -n 3 -f 1 -r 1 --property agreement', undefined],
  ['own-value -n 3 -f 1 -r 2', undefined],
])('refute %s says first whether any algorithm could do better', async (line, claim) => {
  const { stdout } = await sameview(`refute ${line}`);
  const [verdict, next] = stdout.replace(/^The problem is .*\n/m, '').split('\n');
  expect(verdict).toMatch(/^refuted/);
  expect(/^No algorithm solves (.*),/.exec(next!)?.[1]).toBe(claim);
});

test('an impossible decision is a counterexample only with a Byzantine process', async () => {
  const options = '-n4 -f1 --failures byzantine --property validity';
  const gullible = 'receive: (own, round, inbox) => (inbox.length === 3 ? own : 7)';
  expect((await refuteChanged(gullible, options)).stdout).toMatch(
    /^refuted.*decides 7, which is not a possible input/s,
  );
  expect((await refuteChanged('receive: () => 7', options)).stderr).toContain('algorithm.decision');
});

test('a decision before round 1 is drawn to the left of that round', async () => {
  const { stdout } = await refuteChanged('early: true', '-n3 -f0');
  expect(stdout).toMatch(/p0 0 +─\[0\]─+●/);
});

test('a forged number is explained if the diagram shows it as something else', async () => {
  const { stdout } = await sameview('refute floodset -n 4 -f 1 --failures byzantine');
  expect(stdout).toContain("In the execution, 1 stands for '{0}'.");
});

test('an execution that a "sometimes" check finds is drawn, and can be run', async () => {
  const check = "{ kind: 'sometimes', name: 'mixed', holds: (it) => new Set(it.inputs).size > 1 }";
  const options = `-n3 -f0 --property validity -o ${folder}/mixed.svg`;
  const { exit, stdout } = await refuteChanged(`checks: [${check}]`, options);
  expect([exit, stdout]).toEqual([
    0,
    expect.stringMatching(/reached in (\d+)\n +sameview run .* \1/),
  ]);
  expect(readFileSync(`${folder}/mixed.svg`, 'utf8')).toContain('mine reaches');
});
