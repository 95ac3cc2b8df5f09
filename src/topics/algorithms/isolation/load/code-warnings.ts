/*
 * Each language's loader reports the definitions that sameview does not use. This file decides
 * which of them were probably meant as a part of the algorithm, and words the messages. None of
 * these guesses changes what is tested: they make `refute` stop, and leave a grade open.
 */

import { editDistance } from '../../../../support/text/closest.js';
import type { Unjudged } from '../../algorithm/fault.js';
import type { CodeWarning } from '../../engine/runtime/tested-code.js';

/** What a loader has found in the user's code besides the algorithm. */
export interface UnusedCode {
  /** Constants that are true and never read. Empty if `early` is set, to either value. */
  readonly flags: readonly Flag[];
  readonly functions: readonly UnusedFunction[];
}

export interface Flag {
  readonly name: string;
  /** The name with its place, such as `self.early`. */
  readonly label: string;
}

/** A function that neither sameview nor the user's own code calls. */
interface UnusedFunction {
  readonly name: string;
  /** The name with its place, such as `Process.recieve`. */
  readonly label: string;
  /** The functions of the algorithm that it could have been meant to replace. */
  readonly replaces: readonly string[];
}

const REMEDIES = {
  python: {
    early:
      'write "early = True" at the top level of the file, or "early = False" if only the last ' +
      'decision counts',
    place: (name: string): string =>
      name === 'rounds'
        ? 'define rounds(n, f) only once, at the top level of the file and after the imports'
        : `define ${name} directly in the class that is tested`,
  },
  javascript: {
    early:
      'put "early: true" next to the five functions, or "early: false" if only the last decision ' +
      'counts',
    place: (name: string): string => `make it the function ${name} of the algorithm that is tested`,
  },
} as const;

/**
 * The warnings about unused code that looks like the setting `early` or a required function.
 * @param isRead a last and more costly check, for the few functions that would get a warning
 */
export function ignoredCode(
  { flags, functions }: UnusedCode,
  language: keyof typeof REMEDIES,
  isRead: (name: string) => boolean = () => false,
): readonly CodeWarning[] {
  const remedies = REMEDIES[language];
  const earlyFlags = flags.filter(({ name }) => isMeantAsEarly(name));
  const earlyLabels = new Set(earlyFlags.map(({ label }) => label));
  const flagWarnings = [...earlyLabels].map((label) => ({
    reason: `${label} is not the setting "early", so early decisions are ignored`,
    hint: remedies.early,
  }));

  const functionWarnings = functions.flatMap(
    ({ name, label, replaces }): readonly CodeWarning[] => {
      const meant = replaces.find((required) => isSpellingOf(name, required));
      if (meant === undefined || isRead(name)) return [];
      return [
        {
          reason: `${label} is ignored in favour of another definition of ${meant}`,
          hint: name === meant ? remedies.place(meant) : `rename it to ${meant}`,
        },
      ];
    },
  );
  return [...flagWarnings, ...functionWarnings];
}

/** Whether a name suggests the setting `early`, such as `EARLY` or `decidesEarly`. */
export function isMeantAsEarly(name: string): boolean {
  const words = name.split(/_|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  const isEarly = (word: string): boolean =>
    word.startsWith('early') || (word.startsWith('e') && editDistance(word, 'early') === 1);
  return words.some(isEarly);
}

/** Words that are one edit away from a required function, but make good names for helpers. */
const ORDINARY_WORDS: ReadonlySet<string> = new Set([
  ...['decided', 'decider', 'decode', 'received', 'receiver'],
  ...['sent', 'seed', 'end', 'bounds', 'unit'],
]);

/** Whether `name` is the name of the required function, or a likely misspelling of it. */
export function isSpellingOf(name: string, required: string): boolean {
  const letters = (word: string): string => word.replaceAll('_', '').toLowerCase();
  return !ORDINARY_WORDS.has(letters(name)) && editDistance(letters(name), letters(required)) <= 1;
}

/** The error for code that has no effect, or undefined if there is none. */
export function ignoredFault(ignored: readonly CodeWarning[] = []): Unjudged | undefined {
  if (ignored.length === 0) return undefined;
  const reason = ignored.map((warning) => warning.reason).join('; ');
  const hint = [...new Set(ignored.map((warning) => warning.hint))].join('; ');
  return { kind: 'faulty', fault: { code: 'algorithm.ignored', reason, hint } };
}

export function asyncFunction(name: string): CodeWarning {
  return { reason: `${name} is async`, hint: 'remove async and await' };
}

export const OPTIONAL_COIN: CodeWarning = {
  reason: 'the fifth parameter of init receives the common coin, even if it is optional',
  hint: 'give it a default value, or name it "coin"',
};

export const RETURNED_STATE: CodeWarning = {
  reason: 'receive returns a value, which is ignored',
  hint: 'store the next state in self',
};

export const FIELD_AS_EARLY: CodeWarning = {
  reason: 'the process\'s own field "early" is read as the setting "early"',
  hint: 'rename the field, or write "early = False" or "early = True" at the top level of the file',
};
