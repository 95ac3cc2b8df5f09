import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { drawCommands, exploreCommands } from '../../../../src/app/playground/result/drawing.js';
import { commandsOf } from '../../../../src/scenario/command-line.js';
import { slowTest } from '../../../law.js';

const files = {
  'a.chain': 'n=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n',
  'a.proof': readFileSync(
    new URL('../../../../examples/lemmas/by-hand.proof', import.meta.url),
    'utf8',
  ),
};

async function outputOf(commands: ReturnType<typeof exploreCommands>) {
  return (await sameview(commands!.map((it) => it.join(' ')).join(' | '), { files })).stdout;
}

test.each([
  'check a.chain',
  'check --claim similar a.chain',
  'check -n 3 -f 1 a.proof',
  'check a.proof -n 3 -f 1 --reporter=json',
  'check -n 3 -f 1',
  'generate -n 3 -f 1 --failures byzantine',
])('the playground can draw and explore the chain of "%s"', async (line) => {
  expect(await outputOf(drawCommands(commandsOf(line), undefined, 800))).toMatch(/^<svg/);
  expect(await outputOf(exploreCommands(commandsOf(line)))).toMatch(/^<!doctype html/i);
});

slowTest('the figure for solve shows the chain whose links its verdict counts', async () => {
  const line = 'solve -n 3 -f 1';
  const { stdout } = await sameview(line);
  const [solve] = drawCommands(commandsOf(line), undefined, 800)!;
  const { written } = await sameview(solve!.join(' '), { files: {} });
  const links = Buffer.from(written['solved.chain']!).toString().match(/^~/gm)!.length;
  expect(stdout).toContain(`a chain of ${links} links`);
});
