import { describe, expect, test } from 'vitest';
import { KIND_OPTIONS } from '../../src/draw/output/drawable.js';
import { sameview } from '../app/cli/sameview.js';
import type { KindName } from '../draw/output/figure-kinds.js';
import { searchInTestProcess } from '../topics/algorithms/isolation/in-test-process.js';

searchInTestProcess();

const STORY = 'scenarios/replication/replicate-slides/slides.json';
const COMMANDS: Record<KindName, string> = {
  diagrams: 'refute floodset -n 4 -f 2 -r 2',
  'chain-table': 'draw -n 3 -f 1 --strip 0..3',
  detour: 'draw -n 4 -f 2 --detour',
  outline: 'draw -n 4 -f 2 --outline',
  argument: 'draw -n 4 -f 2',
  general: 'draw -n any',
  induction: 'draw -f any',
  ring: 'draw -n 3 -f 1 --failures byzantine',
  tree: 'valence floodset -n 3 -f 1',
  graph: 'graph -n 3 -f 1',
  'slot-tables': `replicate ${STORY} --table 1`,
  phases: `replicate ${STORY}`,
  levels: 'draw -n 3 -f 1 --levels',
};
const PAIR = 'draw -n 4 -f 2 --strip 0..1';
const TABLES = [
  PAIR,
  COMMANDS.detour,
  COMMANDS['chain-table'],
  COMMANDS.argument,
  COMMANDS.levels,
  COMMANDS.induction,
];
const ARGUMENTS: Record<string, string> = {
  '--title': 'Mine',
  '--caption': 'Mine',
  '--width': '150',
  '--scale': '2',
  '--theme': 'dark',
  '--process-names': 'a,b,c,d',
  '--first-process': '1',
  '--value-names': 'no,yes',
  '--highlight': 'p1',
  '--lost': 'hide',
  '--messages': 'silenced',
};
const FLAGS = new Set([...Object.keys(ARGUMENTS), ...KIND_OPTIONS]);

describe.each([...Object.values(COMMANDS), PAIR])('%s', (command) => {
  test('each option changes the figure, causes a note, or is rejected', async () => {
    const plain = await sameview(`${command} --format svg`);
    expect(plain.stdout).toContain('<svg');
    for (const flag of FLAGS) {
      const isDefault = flag === '--messages' && TABLES.includes(command);
      const { exit, stdout, stderr } = await sameview(
        `${command} --format svg ${flag} ${isDefault ? 'all' : (ARGUMENTS[flag] ?? '')}`,
      );
      if (exit === 2) expect.soft(stderr).toContain(flag);
      else
        expect
          .soft(stderr.includes(`note: ${flag} has no effect`), flag)
          .toBe(stdout === plain.stdout);
    }
  });

  test('the mono theme has only greys', async () => {
    for (const format of ['svg', 'tikz']) {
      const { stdout } = await sameview(`${command} --format ${format} --theme mono`);
      const colours = stdout.match(/(?<=(?:fill|stroke)="#|\{HTML\}\{)\w{6}/g)!;
      expect(colours.filter((it) => !/^(..)\1\1$/.test(it))).toEqual([]);
    }
  });

  test('each format shows the title and the caption as typed, or says why not', async () => {
    for (const format of ['text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid']) {
      const { stdout, stderr } = await sameview(
        `${command} --format ${format} --first-process 1 --title 'Top p7@1' --caption 'Low p7@1'`,
      );
      if (/--format|no effect without a diagram/.test(stderr)) continue;
      expect.soft(/Top.{1,40}p7/.test(stdout) && /Low.{1,40}p7/.test(stdout), format).toBe(true);
    }
  });
});

test.each([
  "'011 p1@1'",
  "'011 p1@1' '001 p1@1'",
  "'011 p1@1' '001 p1@1' --blank",
  "'011 p1!1-p2' '011 p1?1-p0' 001",
  "'110 p2*1:p1=0'",
  '-n 3 -f 1',
  '-n 3 -f 1 --animate',
  '-n 3 -f 1 --ends',
  '-n 3 -f 1 --problem broadcast',
  '-n 4 -f 2',
  '-n 4 -f 2 --levels',
  '-n 4 -f 2 --detour',
  '-n 4 -f 2 --link 5',
  '-n 4 -f 2 --strip 16..22 --blank-executions 17',
  '-n 4 -f 2 --strategy short --at 9',
  '-n 2 -f 1 --failures message-loss',
])('draw %s uses only the given names', async (line) => {
  const { stdout } = await sameview(
    `draw ${line} --format svg --process-names Ann,Bob,Cy,Di --value-names no,yes`,
  );
  const words = stdout.replace(/<style.*?<\/style>|<\/?tspan.*?>/gs, '').replace(/<.*?>/gs, ' ');
  expect(words).toContain('Bob');
  expect(
    words.match(/\bp\d.{0,30}|(input|inputs are|proposes|decides|requires|instead of) \d/g),
  ).toBeNull();
});
