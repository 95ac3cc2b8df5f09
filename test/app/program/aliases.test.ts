import { expect, test } from 'vitest';
import { sameview as inProcess } from '../../../src/app/cli/index.js';
import { optionValue, withOption } from '../../../src/app/playground/options/option-words.js';
import { commandsOf } from '../../../src/scenario/command-line.js';
import { sameview } from '../cli/sameview.js';
import { subjects } from '../playground/subject-commands.js';

test.each([
  ['diagram --n 3 --f 1', 'draw -n 3 -f 1'],
  ['render 011 --format svg', 'draw 011 --format svg'],
  ['compare alpha^0 alpha_1^0 --n=3', 'similar alpha^0 alpha_1^0 -n 3'],
  ['validate --n 3 --f 1', 'verify -n 3 -f 1'],
  ['validate missing.chain --json', 'verify missing.chain --json'],
  ['completion bash -- validate --hints f', 'completion bash -- verify --hints f'],
  ['completion bash -- refute --n 4 maj', 'completion bash -- refute -n 4 maj'],
  ['help render', 'help draw'],
  ['compare --help', 'similar --help'],
  ['generate --f=1', 'generate -f 1'],
  ['generate --n 4 --f 1', 'generate -n 4 -f 1'],
  ['generate -n 5 --f 1 --n 4', 'generate -n 5 -f 1 -n 4'],
  ['check --why --n 3..4 --f 1', 'check --why -n 3..4 -f 1'],
  ['check --n three --f 1 --json', 'check -n three -f 1 --json'],
  ['diagram 011 --nonsense --reporter json', 'draw 011 --nonsense --reporter json'],
])('"%s" does the same as "%s"', async (alias, standard) => {
  const expected = await sameview(standard);
  expect(await sameview(alias)).toEqual(expected);

  const { exit, stdout } = expected;
  expect(await inProcess(alias)).toMatchObject({ exit, stdout });
  expect(await inProcess(alias.split(' '))).toMatchObject({ exit, stdout });
});

test.each(['--n', '--f=1', 'render'])(
  '%s stays as it is in the value of an option',
  async (word) => {
    expect((await sameview(['diagram', '011', `--title=${word}`])).stdout).toContain(word);
  },
);

test.each(['--n', 'compare'])('%s is a file name after --', async (word) => {
  const files = { [word]: 'n=3 f=1\n000 ~ 000 p0@1-p1\n' };
  expect((await inProcess(['check', '--claim', 'similar', '--', word], { files })).exit).toBe(0);
});

test('the help lists no alias', async () => {
  const { stdout: commands } = await sameview('--help');
  expect(commands).toMatch(/^ +verify\b/m);
  expect(commands).not.toMatch(/^ +(validate|diagram|render|compare)\b/m);

  const { stdout: options } = await sameview('draw --help');
  expect(options).toContain('--processes');
  expect(options).not.toMatch(/--[nf]\b/);
});

test('every command of a pipeline is resolved, for scenarios and the playground', () => {
  expect(commandsOf('sameview validate render | npx sameview render -')).toEqual([
    ['verify', 'render'],
    ['draw', '-'],
  ]);
});

test("the playground's fields and diagrams understand --n", () => {
  const processes = { long: '--processes', short: '-n', isSwitch: false };
  expect(optionValue(['check', '--n=3'], processes)).toBe('3');
  expect(withOption(['check', '--n', '3'], processes, '4')).toEqual(['check', '-n', '4']);
  expect(subjects.draw(commandsOf('check a.chain --n 3'), undefined, 400)?.[0]).toContain('--n');
});
