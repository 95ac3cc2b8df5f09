import { resolve } from 'node:path';
import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { list } from '../../../support/text/list.js';
import { usageError } from '../command-error.js';
import type { Files } from '../host/files.js';
import { type GivenPath, pathsOf, traitsOf } from './option.js';
import { type CommandSubject, SUBJECTS } from './subjects.js';

/* Enforces what the options declare about themselves (`option.ts`). */

/** The key under which parsed options, and every copy of them, carry their declarations. */
const DECLARATIONS = Symbol('declarations');

/** Likewise for the subjects that the command has turned out to work on. */
const FOUND_SUBJECTS = Symbol('subjects');

/**
 * Checks the rules that do not depend on a command's subject, before the command runs.
 * @throws CommandError
 */
export async function checkOptions(command: CommandUnknownOpts, files: Files): Promise<void> {
  const carried = { [DECLARATIONS]: command.options, [FOUND_SUBJECTS]: new Set() };
  const given = givenIn(Object.assign(command.opts(), carried));
  for (const option of given) {
    const { requires } = traitsOf(option);
    if (requires && !given.some(({ long }) => requires.includes(long!)))
      throw usageError(`${option.long} requires ${list(requires, 'or')}`);
  }
  await assertDistinct(
    pathsOf(command).filter(({ kind }) => kind === 'output'),
    files,
  );
}

/** @throws CommandError if one of a command's parsed options does not apply to its subjects */
export function assertApplicable(options: object, ...subjects: readonly CommandSubject[]): void {
  for (const subject of subjects) {
    foundSubjects(options).add(subject);
    const option = givenIn(options).find((it) => traitsOf(it).notFor?.includes(subject));
    const [error, hint]: readonly string[] = SUBJECTS[subject];
    if (option) throw usageError(`${option.short ?? option.long} ${error}`, hint);
  }
}

/** Notes on the given options that are ignored for a subject passed to `assertApplicable`. */
export function inapplicableOptionNotes(options: object): readonly string[] {
  return givenIn(options).flatMap((option) => {
    const subject = traitsOf(option).ignoredFor?.find((it) => foundSubjects(options).has(it));
    return subject ? [`note: ${option.long} is ignored, because it ${SUBJECTS[subject][0]}\n`] : [];
  });
}

function foundSubjects(options: object): Set<CommandSubject> {
  return Reflect.get(options, FOUND_SUBJECTS);
}

/** The options whose value is not the default. */
function givenIn(options: object): readonly Option[] {
  const declared: readonly Option[] = Reflect.get(options, DECLARATIONS);
  return declared.filter(
    (it) => (Reflect.get(options, it.attributeName()) ?? it.defaultValue) !== it.defaultValue,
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
