import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { draws, law } from '../../law.js';
import { shareScenarioWorker } from '../../scenario/shared-worker.js';

shareScenarioWorker();

const folder = emptyFolder();
const write = writerIn(folder);
const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const MARKER = '<<<<<<< HEAD';
const PROOF = await generated('-n 3 -f 1');
const WRONG = PROOF.replace('~p1 000', '~p2 000');

const TEXTS = [
  [PROOF, ['check', 'verify', 'draw', 'expand']],
  [`Sheet 3\n\`\`\`\n${PROOF}\`\`\`\nBye\n`, ['check', 'verify', 'draw', 'expand']],
  [WRONG, ['check', 'verify', 'draw']],
  [await generated('-n 3 -f 1 --json'), ['check', 'verify', 'draw']],
  [await generated('-n 3 -f 1 --format proof'), ['check', 'verify', 'draw', 'expand']],
  [await generated('-n 3 -f 1 --failures byzantine'), ['check', 'verify', 'draw']],
  [await generated('-n 3 -f 1 --agreement 2'), ['check', 'verify']],
] as const;

law([fc.constantFrom(...TEXTS), fc.nat()], { numRuns: draws(200) })(
  'a conflict marker on any line of a proof is an error in every command',
  async ([text, commands], place) => {
    const lines = text.split('\n');
    const index = place % lines.length;
    const path = write('a.txt', lines.toSpliced(index, 0, MARKER).join('\n'));
    for (const command of commands) {
      const { exit, stdout, stderr } = await sameview([command, path]);
      expect(exit).toBe(2);
      expect(stdout + stderr).toContain(`a.txt:${index + 1}:1: format.conflict`);
    }
  },
);

test('a conflict is found far behind the first error of a long chain', async () => {
  const text = (await generated('-n 6 -f 3')).replace(/^~p\d/m, '~p0');
  const { exit, stdout } = await sameview(['check', write('a.chain', `${text}${MARKER}\n`)]);
  expect([exit, stdout]).toEqual([2, expect.stringContaining('format.conflict')]);
});

test.each([
  { 'a.chain': `# expect: rejected\n${WRONG}${MARKER}\n` },
  { 'a.chain': `# expect: invalid format.conflict\n${MARKER}\n${PROOF}` },
  { 'a.json': `${MARKER}\n{ "format": "sameview/scenario", "run": "check", "expect": {} }` },
  { 'a.txt': `${MARKER}\n${PROOF}`, 'scenario.json': { run: 'check a.txt', expect: { exit: 2 } } },
])('no expectation or update accepts a conflict (%#)', async (files) => {
  for (const [name, content] of Object.entries(files)) {
    write(name, content);
  }
  for (const options of [[], ['--update', '--no-strict', '--no-forbid-unchecked']]) {
    const { exit, stdout } = await sameview(['scenarios', folder, ...options]);
    expect(exit).not.toBe(0);
    expect(stdout).toContain('merge conflict');
  }
});
