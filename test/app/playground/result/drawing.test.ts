import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { commandsOf } from '../../../../src/scenario/command-line.js';
import { slowTest } from '../../../law.js';
import { subjects } from '../subject-commands.js';

const files = {
  'a.chain': 'n=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n',
  'c.chain': 'n=3 f=1\nC_k := 1^k 0^{n-k}\nC_0 ≈ C_3\n',
  'a.proof': readFileSync(
    new URL('../../../../examples/lemmas/by-hand.proof', import.meta.url),
    'utf8',
  ),
};

async function outputOf(commands: ReturnType<typeof subjects.explore>) {
  return (await sameview(commands!.map((it) => it.join(' ')).join(' | '), { files })).stdout;
}

test.each([
  'check a.chain',
  'check --claim similar a.chain',
  'check -n 3 -f 1 a.proof',
  'check a.proof -n 3 -f 1 --reporter=json',
  'check -n 3 -f 1',
  'check -n 3 -f 1 --why',
  'check -n 3..5 -f 1',
  'check --processes=3 -f1 --hints few -v',
  'check --why a.proof -n 3..4 -f 1 --from 000',
  'generate -n 3 -f 1 --failures byzantine',
])('the playground can draw and explore the chain of "%s"', async (line) => {
  expect(await outputOf(subjects.draw(commandsOf(line), undefined, 800))).toMatch(/^<svg/);
  expect(await outputOf(subjects.explore(commandsOf(line)))).toMatch(/^<!doctype html/i);
});

test.each(['view 000 p1', 'view -p 1 000', 'similar 000 100 --json', 'similar c.chain C_0 C_1'])(
  'the playground can draw the executions of "%s"',
  async (line) => {
    expect(await outputOf(subjects.draw(commandsOf(line), undefined, 800))).toMatch(/^<svg/);
  },
);

test.each(['view 000 p1', 'view -p p1 000'])('the figure of "%s" highlights p1', (line) => {
  expect(subjects.draw(commandsOf(line), undefined, 800)![0]!.join(' ')).toMatch(/--highlight p1/);
});

slowTest('the figure for solve shows the chain whose links its verdict counts', async () => {
  const line = 'solve -n 3 -f 1';
  const { stdout } = await sameview(line);
  const [solve] = subjects.draw(commandsOf(line), undefined, 800)!;
  const { written } = await sameview(solve!.join(' '), { files: {} });
  const links = Buffer.from(written['solved.chain']!).toString().match(/^~/gm)!.length;
  expect(stdout).toContain(`a chain of ${links} links`);
});
