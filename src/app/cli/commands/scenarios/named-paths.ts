import { dirname, resolve } from 'node:path';
import { pathsOf } from '../../../../commands/framework/declare/option.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { commandsOf } from '../../../../scenario/command-line.js';
import { realPathOf } from '../../../../scenario/permissions.js';
import { parseCommandLine } from '../../../program/parse-command-line.js';
import { statusOf } from '../../watch/file-version.js';
import type { ReadFile } from './read.js';

/** A file or folder that a scenario's command names. Both paths are absolute. */
export interface NamedPath {
  readonly command: string;
  readonly path: string;
  readonly realPath: string;
}

/**
 * Returns the paths that scenarios name in their commands. A scenario that is itself another one's
 * input may never run, so its own inputs do not count.
 */
export async function inputsOf(
  context: Context,
  files: readonly ReadFile[],
): Promise<readonly NamedPath[]> {
  const byScenario = await Promise.all(
    files.map(async (file) => ({
      scenario: resolve(file.path),
      inputs: await pathsNamedBy(context, file),
    })),
  );

  const named = new Set(byScenario.flatMap(({ inputs }) => inputs.map(({ path }) => path)));
  return byScenario.flatMap(({ scenario, inputs }) => (named.has(scenario) ? [] : inputs));
}

async function pathsNamedBy(context: Context, file: ReadFile): Promise<readonly NamedPath[]> {
  if (file.contents?.kind !== 'scenario') {
    return [];
  }

  const { run, directory = '.' } = file.contents.scenario;
  const folder = resolve(dirname(file.path), directory);
  const named: NamedPath[] = [];
  for (const words of commandsOf(run)) {
    const [command = ''] = words;
    const values = [
      ...words.filter(isEvidentPath),
      ...(await otherFilesIn(context, words, folder)),
    ];
    for (const value of values) {
      const path = resolve(folder, withoutOption(value));
      named.push({ command, path, realPath: await realPathOf(path) });
    }
  }
  return named;
}

const OPTION_PREFIX = /^--[\w-]+=/;

function withoutOption(word: string): string {
  return word.replace(OPTION_PREFIX, '');
}

/**
 * A command's name or a word after an option counts only if it is written like a path. Otherwise
 * `--failures omission` would seem to check the proofs in a folder called `omission`.
 */
function isEvidentPath(word: string, index: number, words: readonly string[]): boolean {
  const previous = words[index - 1];
  const mayBeValue = OPTION_PREFIX.test(word) || /^--?[a-z-]+$/.test(previous ?? '');
  return (previous !== undefined && !mayBeValue) || /[./\\]/.test(word);
}

/** If another word names a file, as in `check --all mine`, the command is asked about it. */
async function otherFilesIn(
  context: Context,
  words: readonly string[],
  folder: string,
): Promise<readonly string[]> {
  const candidates = words
    .filter((word, index) => !isEvidentPath(word, index, words))
    .map(withoutOption)
    .filter((word) => statusOf(resolve(folder, word))?.isFile());
  if (candidates.length === 0) {
    return [];
  }

  const usageContext = { ...context, dryRun: async () => undefined };
  const parsed = await parseCommandLine(words, usageContext, undefined);
  const declared = parsed.kind === 'action' ? pathsOf(parsed.action.command) : [];
  return candidates.filter((word) => declared.some(({ value }) => value === word));
}
