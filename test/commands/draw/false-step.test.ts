import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { draw } from '../../../src/index.js';
import { sameview } from '../../app/cli/sameview.js';

const chain = (text: string) => `sameview/chain 1\n${text}\n`;
const EARLY_INPUT = chain('n=4 f=1\nα_j^i ~ β_j^i');

describe.each([
  ['link.no-witness', EARLY_INPUT, '', /α_0\^0 +≁ +β_0\^0/],
  ['link.no-witness', EARLY_INPUT, '--levels', /α_0\^0 +≁ +β_0\^0/],
  ['link.witness-faulty', chain('n=4 f=1 first=1\nα_j^i ~p_{i+1} α_{j+1}^i'), '', /≁p1 +α_1\^0/],
  ['chain.not-connected', chain('n=4 f=1 rounds=2\nα_j^i ≈ β_j^i'), '', /≁ .*No chain/s],
  [
    'witness',
    readFileSync('examples/lemmas/shorter.proof', 'utf8'),
    '-n 3 -f 2 -r 2',
    /≁.*not a\slink/s,
  ],
])('a false statement (%#)', (code, stdin, options, figure) => {
  test('is drawn as its failing instance, and keeps its error', async () => {
    const { exit, stdout, stderr } = await sameview(`draw - ${options}`, { stdin });
    expect(stdout).toMatch(figure);
    expect(stderr).toContain(code);
    expect(exit).toBe(2);
  });

  test('looks true without marks, apart from a note', async () => {
    const { exit, stdout, stderr } = await sameview(`draw - ${options} --no-marks`, { stdin });
    expect(stdout).toMatch(/~p\d|≈/);
    expect(stdout).not.toMatch(/≁|≠|reveals|not a/);
    expect(stderr).toContain('note: this step is false');
    expect(exit).toBe(0);
  });
});

test.each(['--link 2', '--ends', '--highlight p9'])(
  'with %s, only the error remains',
  async (option) => {
    expect(await sameview(`draw - ${option}`, { stdin: EARLY_INPUT })).toMatchObject({
      exit: 2,
      stdout: '',
      stderr: expect.stringContaining('link.no-witness'),
    });
  },
);

test('the library still throws the error, unless the figure is a question', async () => {
  await expect(draw(EARLY_INPUT)).rejects.toThrow('has no witness');
  expect(await draw(EARLY_INPUT, { marks: false })).toContain('β_0^0');
});
