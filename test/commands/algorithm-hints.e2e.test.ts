import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';
import { sharedFolder } from '../folder.js';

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
  expect(cut.stdout).toMatch(/^refuted: late violates termination.*\n-r 1 ends the execution/);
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
