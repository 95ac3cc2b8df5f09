import { expect } from 'vitest';
import type { World } from '../../io.js';
import { sameview } from './sameview.js';

/** The help of a command, and those of its subcommands. */
export async function helpsOf(
  command: string,
  world: World = {},
): Promise<readonly (readonly [string, string])[]> {
  const { exit, stdout } = await sameview(`${command} --help`, world);
  expect(exit).toBe(0);
  const [, list = ''] = /^Commands:\n((?: {2}.*\n)+)/m.exec(stdout) ?? [];
  const names = Array.from(list.matchAll(/^ {2}([a-z]+) /gm), ([, name]) => name!);
  const below = names
    .filter((name) => name !== 'help')
    .map((name) => helpsOf(`${command} ${name}`, world));
  return [[command, stdout] as const, ...(await Promise.all(below)).flat()];
}
