import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { usageError } from '../command-error.js';
import { type Files, realPathIn } from '../host/files.js';
import { type GivenPath, pathsOf, traitsOf } from './option.js';
import { type GivenOption, OptionRules } from './option-rules.js';

/**
 * Checks the rules that do not depend on a command's subject, before the command runs, and returns
 * those that do.
 * @throws CommandError
 */
export async function checkOptions(
  command: CommandUnknownOpts,
  files: Files,
): Promise<OptionRules> {
  const rules = new OptionRules(givenOptions(command));
  const outputs = pathsOf(command).filter(({ kind }) => kind === 'output');
  await assertDistinct(outputs, files);
  return rules;
}

function givenOptions(command: CommandUnknownOpts): readonly GivenOption[] {
  return command.options.flatMap((option) => {
    const { short, long = option.flags, defaultValue } = option;
    const value = command.getOptionValue(option.attributeName()) ?? defaultValue;
    return value === defaultValue ? [] : { ...traitsOf(option), short, long, value };
  });
}

/** One output would silently replace the other. A device such as /dev/null can take both. */
async function assertDistinct(outputs: readonly GivenPath[], files: Files): Promise<void> {
  if (outputs.length < 2) {
    return;
  }

  const writers = new Map<string, string>();
  for (const { name, value } of outputs) {
    const status = await files.status(value).catch(() => undefined);
    const path = await realPathIn(files, value);
    if (writers.has(path) && status?.kind !== 'other') {
      throw usageError(
        `${writers.get(path)} and ${name} both write to ${value}`,
        'give each output a file of its own',
      );
    }
    writers.set(path, name);
  }
}
