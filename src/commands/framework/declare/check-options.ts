import { resolve } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { usageError } from '../command-error.js';
import type { Files } from '../host/files.js';
import { type GivenPath, pathsOf, traitsOf } from './option.js';
import { attachRules } from './option-rules.js';

/**
 * Checks the rules that do not depend on a command's subject, before the command runs.
 * @throws CommandError
 */
export async function checkOptions(command: CommandUnknownOpts, files: Files): Promise<void> {
  const rules = command.options.map((it) => ({
    ...traitsOf(it),
    field: it.attributeName(),
    default: it.defaultValue,
    short: it.short,
    long: it.long!,
  }));
  attachRules(command.opts(), rules);
  await assertDistinct(
    pathsOf(command).filter(({ kind }) => kind === 'output'),
    files,
  );
}

/** One output would silently replace the other. A device such as /dev/null can take both. */
async function assertDistinct(outputs: readonly GivenPath[], files: Files): Promise<void> {
  if (outputs.length < 2) return;
  const writers = new Map<string, string>();
  for (const { name, value } of outputs) {
    const status = await files.status(value).catch(() => undefined);
    const path = (await files.realPath?.(value)) ?? resolve(files.directory, value);
    if (writers.has(path) && status?.kind !== 'other')
      throw usageError(
        `${writers.get(path)} and ${name} both write to ${value}`,
        'give each output a file of its own',
      );
    writers.set(path, name);
  }
}
