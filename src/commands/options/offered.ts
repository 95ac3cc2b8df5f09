import type { Argument, Option } from '@commander-js/extra-typings';

/** A function where it takes time to find them. */
type Words = readonly string[] | (() => readonly string[]);

/** Values that are offered to a shell, of arguments and options that also take others. */
const OFFERED = new WeakMap<object, Words>();

/** Lets a shell complete the value of this argument or option to one of these words. */
export function offering<T extends object>(to: T, words: Words): T {
  OFFERED.set(to, words);
  return to;
}

/** The words that an argument or option may be completed to. */
export function offeredFor(it: Argument | Option): readonly string[] {
  const words = it.argChoices ?? OFFERED.get(it) ?? [];
  return typeof words === 'function' ? words() : words;
}
