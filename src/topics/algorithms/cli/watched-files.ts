import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { usageError } from '../../../commands/framework/command-error.js';
import type { WatchedFiles } from '../../../commands/framework/host/context.js';
import { commandOf, isExternal, isFile } from '../isolation/load/modules.js';
import { sourceOf } from '../isolation/load/reference.js';

/**
 * The files that an algorithm reference names. A module or a Python file reports the others as it
 * runs, but an arbitrary program cannot.
 * @throws CommandError if there are none
 */
export function algorithmFiles(reference: string): WatchedFiles {
  const command = commandOf(reference);
  if (command !== undefined) {
    const files = commandFiles(command, process.cwd());
    if (files.length > 0) return { title: files.join(', '), paths: files };
    throw usageError(
      '--watch found no file in the --exec command',
      'name the source file in the first command, as in --exec "cc mine.c -o mine && ./mine"',
    );
  }
  const source = sourceOf(reference, process.cwd());
  if (!isExternal(reference) && !isFile(source))
    throw usageError('--watch needs a file', 'give the path of your algorithm, such as ./mine.ts');
  return { title: `${source} and its imports`, paths: [source] };
}

/** An operator, or a word including its quotes. */
const TOKEN = /[&|;>]|(?:'[^']*'|"[^"]*"|[^\s'"&|;>])+/g;

/**
 * The existing files that a command line reads, as it names them. Watching a file that it writes
 * would rerun it forever, so this skips outputs and every command after the first.
 */
export function commandFiles(command: string, directory: string): readonly string[] {
  const tokens: readonly string[] = command.match(TOKEN) ?? [];
  const end = tokens.findIndex((it) => /^[&|;]$/.test(it));
  return tokens
    .slice(0, end < 0 ? undefined : end)
    .filter((_, i) => !['-o', '>'].includes(tokens[i - 1] ?? ''))
    .map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))
    .flatMap((word) => [word, `${word}.exe`, `${word}.class`])
    .filter((path) => isRegularFile(resolve(directory, path)));
}

function isRegularFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
