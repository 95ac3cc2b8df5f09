import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../src/commands/command-list.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { sharedFolder } from '../folder.js';
import { pipeline } from './pipeline.js';
import { sameview } from './sameview.js';

const folder = sharedFolder();

/** The help of a command, and those of its subcommands. */
async function helpsOf(command: string): Promise<readonly (readonly [string, string])[]> {
  const { exit, stdout } = await sameview(`${command} --help`);
  expect(exit).toBe(0);
  const [, list = ''] = /^Commands:\n((?: {2}.*\n)+)/m.exec(stdout) ?? [];
  const names = Array.from(list.matchAll(/^ {2}([a-z]+) /gm), ([, name]) => name!);
  const below = names
    .filter((name) => name !== 'help')
    .map((name) => helpsOf(`${command} ${name}`));
  return [[command, stdout] as const, ...(await Promise.all(below)).flat()];
}

/** The lines below "Examples:", up to an empty line. */
function examplesIn(help: string): readonly string[] {
  const [, examples = ''] = /^Examples?:\n((?: {2}.*\n?)+)/m.exec(help) ?? [];
  return examples.split('\n').flatMap((line) => (line === '' ? [] : [line.trim()]));
}

/** What an example writes, be it to standard output or to a file. */
async function written(example: string): Promise<string> {
  const outputs: string[] = [];
  for (const line of example.split(' && ')) {
    const { exit, stdout } = await pipeline(commandsOf(line), folder);
    expect(exit, line).toBeLessThanOrEqual(1);
    const [, file] = / -o (\S+)$/.exec(line) ?? [];
    outputs.push(file === undefined ? stdout : readFileSync(join(folder, file), 'utf8'));
  }
  return outputs.join('');
}

// Each of the bundled scenarios has a test of its own, and only an editor talks to the server.
const names = COMMANDS.map(({ name }) => name).filter(
  (name) => !['scenarios', 'lsp'].includes(name),
);

test.each(names)('the examples in the help of %s run as they stand', async (name) => {
  for (const [command, help] of await helpsOf(name)) {
    const examples = examplesIn(help);
    expect(examples.length, command).toBeGreaterThan(0);
    for (const example of examples) expect(await written(example), example).not.toBe('');
  }
});
