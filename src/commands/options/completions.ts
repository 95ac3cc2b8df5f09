import type { Argument, Option } from '@commander-js/extra-typings';
import type { Files } from '../framework/host/files.js';

/** Use a function if the words are slow to compute, or depend on the user's files. */
export type CompletionWords =
  readonly string[] | ((files: Files) => readonly string[] | Promise<readonly string[]>);

/** Shell completions for arguments and options that also accept other values. */
const COMPLETIONS = new WeakMap<object, CompletionWords>();

/** Lets a shell complete the value of this argument or option to one of these words. */
export function withCompletions<T extends object>(to: T, words: CompletionWords): T {
  COMPLETIONS.set(to, words);
  return to;
}

/** The words that an argument or option may be completed to. */
export async function completionsFor(
  it: Argument | Option,
  files: Files,
): Promise<readonly string[]> {
  const words = it.argChoices ?? COMPLETIONS.get(it) ?? [];
  return typeof words === 'function' ? words(files) : words;
}
