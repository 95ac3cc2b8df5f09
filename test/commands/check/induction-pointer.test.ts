import { describe, expect, test } from 'vitest';
import { sameview as inMemory } from '../../../src/app/cli/index.js';
import { sameview } from '../../app/cli/sameview.js';

const POINTER = 'sameview new proof -o mine.proof';
const ONE_LINE = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}';
const LEMMA = 'Lemma. Let α be a failure-sparse execution, and let p be a process.';

async function outputFor(command: string, model: string, body: string) {
  const { stdout } = await sameview(command, { stdin: `sameview/chain 1\n${model}\n${body}\n` });
  return stdout;
}

describe.each(['check -', 'verify -'])('%s', (command) => {
  test.each([
    ['a lemma in words', 'n=4 f=2', LEMMA],
    ['a title above the model line', 'Proof by induction\nn=4 f=2', 'α^0'],
    ['a gap with variables', 'n=4 f=2', 'α^i ≈ α^{i+1}'],
    ['the proof for one round', 'n=4 f=2', ONE_LINE],
    ['that proof with its own rounds', 'n=4 f=2 rounds=1', ONE_LINE],
  ])('leads %s to the induction, unless hints are few', async (_, model, body) => {
    const output = await outputFor(command, model, body);
    const [before] = output.split(POINTER);
    expect(output.split(POINTER)).toHaveLength(2);
    expect(output).toContain('"The lemma for every f" in the manual (docs/general-proofs.md)');
    expect(before).not.toContain('expand');

    expect(await outputFor(`${command} --hints few`, model, body)).not.toContain('new proof -o');
  });

  test.each([
    ['a lemma for one round', 'n=3 f=1', LEMMA],
    ['a lemma for n = f+1, which has one round', 'n=3 f=2', LEMMA],
    ['a title above a model with one round', 'My claim\nn=3 f=1', 'α^0'],
    ['a gap with variables for one round', 'n=3 f=1', 'α^i ≈ α^{i+1}'],
    ['a gap without variables', 'n=4 f=2', 'α^0 ≈ α^4'],
    ['other words', 'n=4 f=2', 'We start with all zeros.'],
    ['a false link', 'n=4 f=2', '# Lemma\nα^0 ~ α^4'],
  ])('does not lead %s there', async (_, model, body) => {
    const output = await outputFor(command, model, body);
    expect(output).toMatch(/^(invalid|rejected|unfinished):/m);
    expect(output).not.toContain(POINTER);
  });
});

test('the pointer suggests a file name that is free', async () => {
  const files = { 'draft.chain': `sameview/chain 1\nn=4 f=2\n${LEMMA}\n`, 'mine.proof': '' };
  const { stdout } = await inMemory(['check', 'draft.chain'], { files });
  expect(stdout).toContain('sameview new proof -o mine-2.proof');
});

test('a sketch in quotes is unfinished for verify, and is not called a file', async () => {
  const verified = await sameview(`verify 'α^0 ≈ α^4' -n 4 -f 1`);
  expect(verified.exit).toBe(1);
  expect(verified.stdout).toMatch(/^unfinished:/m);

  const oneRound = `n=4 f=2 rounds=1\n${ONE_LINE}`;
  for (const line of [
    ['check', 'α^0 ≈ α^4', '-n', '4', '-f', '2'],
    ['check', 'n=4 f=2 rounds=1\nα^0 ≈ α^4'],
    ['check', 'n=4 f=2 rounds=1\nα^0 ~ α_1^0'],
    ['check', oneRound],
    ['check', oneRound, '-f', '1'],
    ['check', '000 ~ 000 p0@1-p1', '-n', '3..4', '-f', '1'],
    ['verify', 'α^0 ~ α_1^0', '-n', '4', '-f', '1'],
    ['verify', oneRound],
  ]) {
    const { stdout, stderr } = await sameview(line);
    expect(stdout, line.join(' ')).toMatch(/^(sketch|rejected|unfinished)/m);
    expect(stdout + stderr).not.toMatch(/\bth(e|is) file/i);
  }
});

test.each(['draw', 'expand'])('%s does not call a chain in quotes a file', async (command) => {
  const { stderr } = await sameview([command, `n=4 f=2 rounds=1\n${ONE_LINE}`]);
  expect(stderr).toContain('unfinished, because the chain is about 1 round');
});

test('a sketch in a file is still called a file', async () => {
  const files = { 'draft.chain': 'sameview/chain 1\nn=3 f=1\nα^0 ≈ α^3\n' };
  const { stdout } = await inMemory(['check', 'draft.chain'], { files });
  expect(stdout).toContain('Run "sameview expand" on the file');
});

test.each([
  ['-n 3 -f 2 -r 1', true],
  ['-n 4 -f 3 -r 2', true],
  ['-n 4 -f 3 -r 1', false],
  ['-n 4 -f 2 -r 1', false],
])('"check %s" explains f−1 rounds: %s', async (options, isExplained) => {
  const { exit, stdout } = await sameview(`check ${options}`);
  expect(exit).toBe(0);
  expect(stdout.includes('rules out f−1 rounds and not f')).toBe(isExplained);
});
