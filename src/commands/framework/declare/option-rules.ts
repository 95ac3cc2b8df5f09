import { list } from '../../../support/text/list.js';
import { usageError } from '../command-error.js';
import type { OptionTraits } from './option-traits.js';
import { type CommandSubject, SUBJECTS } from './subjects.js';

/** An option that the user has set to something other than its default, with its traits. */
export interface GivenOption extends Partial<OptionTraits> {
  readonly short?: string | undefined;
  readonly long: string;
  readonly value: unknown;
}

/**
 * Enforces what the given options declare about themselves (`option-traits.ts`). It judges only
 * what the user has typed, so a value that a command infers later never causes an error.
 */
export class OptionRules {
  readonly #given: readonly GivenOption[];

  /** @throws CommandError if an option lacks another one that it requires */
  constructor(given: readonly GivenOption[]) {
    this.#given = given;
    for (const { long, requires } of given) {
      if (requires && !requires.some((flag) => this.isGiven(flag))) {
        throw usageError(`${long} requires ${list(requires, 'or')}`);
      }
    }
  }

  isGiven(flag: string): boolean {
    return this.#given.some(({ long }) => long === flag);
  }

  /** @throws CommandError if a given option does not apply to this subject */
  assertApplicable(subject: CommandSubject): void {
    const option = this.#given.find((given) => isForbidden(given, subject));
    if (option) {
      const [error, hint]: readonly string[] = SUBJECTS[subject];
      throw usageError(`${option.short ?? option.long} ${error}`, hint);
    }
  }
}

function isForbidden(option: GivenOption, subject: CommandSubject): boolean {
  const { notFor = [], allowedValues, value } = option;
  return notFor.includes(subject) && !allowedValues?.[subject]?.includes(value);
}
