import { list } from '../../../support/text/list.js';
import { usageError } from '../command-error.js';
import type { OptionTraits } from './option-traits.js';
import { type CommandSubject, SUBJECTS } from './subjects.js';

/* Enforces what the options declare about themselves (`option-traits.ts`). */

/** The key under which parsed options, and every copy of them, carry their declarations. */
const DECLARATIONS = Symbol('declarations');

/** Likewise for the subjects that the command has turned out to work on. */
const FOUND_SUBJECTS = Symbol('subjects');

/** An option's traits, its flags, and the field that holds its value. */
export interface OptionRule extends Partial<OptionTraits> {
  readonly field: string;
  readonly default?: unknown;
  readonly short?: string | undefined;
  readonly long: string;
}

/**
 * Makes parsed options carry their rules, for `assertApplicable`.
 * @throws CommandError if an option lacks another one that it requires
 */
export function attachRules(options: object, rules: readonly OptionRule[]): void {
  const given = givenIn(
    Object.assign(options, { [DECLARATIONS]: rules, [FOUND_SUBJECTS]: new Set() }),
  );
  for (const { long, requires } of given)
    if (requires && !given.some((it) => requires.includes(it.long)))
      throw usageError(`${long} requires ${list(requires, 'or')}`);
}

/** @throws CommandError if one of a command's parsed options does not apply to its subjects */
export function assertApplicable(options: object, ...subjects: readonly CommandSubject[]): void {
  for (const subject of subjects) {
    foundSubjects(options).add(subject);
    const option = givenIn(options).find((it) => it.notFor?.includes(subject));
    const [error, hint]: readonly string[] = SUBJECTS[subject];
    if (option) throw usageError(`${option.short ?? option.long} ${error}`, hint);
  }
}

/** Notes on the given options that are ignored for a subject passed to `assertApplicable`. */
export function inapplicableOptionNotes(options: object): readonly string[] {
  return givenIn(options).flatMap((option) => {
    const subject = option.ignoredFor?.find((it) => foundSubjects(options).has(it));
    return subject ? [`note: ${option.long} is ignored, because it ${SUBJECTS[subject][0]}\n`] : [];
  });
}

function foundSubjects(options: object): Set<CommandSubject> {
  return Reflect.get(options, FOUND_SUBJECTS);
}

/** The options whose value is not the default. */
function givenIn(options: object): readonly OptionRule[] {
  const declared: readonly OptionRule[] = Reflect.get(options, DECLARATIONS);
  return declared.filter((it) => (Reflect.get(options, it.field) ?? it.default) !== it.default);
}
