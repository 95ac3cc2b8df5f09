import type { Argument, Option } from '@commander-js/extra-typings';

/** Use a function if the words are slow to compute. */
type Words = readonly string[] | (() => readonly string[]);

/** Shell completions for arguments and options that also accept other values. */
const COMPLETIONS = new WeakMap<object, Words>();

/** Lets a shell complete the value of this argument or option to one of these words. */
export function withCompletions<T extends object>(to: T, words: Words): T {
  COMPLETIONS.set(to, words);
  return to;
}

/** The words that an argument or option may be completed to. */
export function completionsFor(it: Argument | Option): readonly string[] {
  const words = it.argChoices ?? COMPLETIONS.get(it) ?? [];
  return typeof words === 'function' ? words() : words;
}
