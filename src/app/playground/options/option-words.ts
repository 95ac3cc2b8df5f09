import { OPTION_ALIASES } from '../../../support/input/command-aliases.js';
import type { DeclaredOption } from './declared.js';

type Words = readonly string[];

type OptionName = Pick<DeclaredOption, 'long' | 'short' | 'isSwitch'>;

/** The value of an option in a command: undefined if it is absent, and empty for a switch. */
export function optionValue(words: Words, option: OptionName): string | undefined {
  return find(words, option)?.value;
}

/** Sets an option in a command, or removes it if the value is undefined. */
export function withOption(words: Words, option: OptionName, value: string | undefined): Words {
  const { start = words.length, length = 0 } = find(words, option) ?? {};
  const flag = option.short ?? option.long;
  const added = value === undefined ? [] : [flag, ...(option.isSwitch ? [] : [value])];
  return words.toSpliced(start, length, ...added);
}

/** Finds the last occurrence, in a form such as `-n 3`, `-n3` or `--processes=3`. */
function find(
  words: Words,
  { long, short, isSwitch }: OptionName,
): { readonly start: number; readonly length: number; readonly value: string } | undefined {
  const alias = short && OPTION_ALIASES.get(short);
  for (const [start, word] of [...words.entries()].reverse()) {
    if (word === long || word === short || word === alias)
      return { start, length: isSwitch ? 1 : 2, value: isSwitch ? '' : (words[start + 1] ?? '') };
    const prefix = [`${long}=`, alias && `${alias}=`, short].find(
      (it) => it && word.startsWith(it),
    );
    if (prefix) return { start, length: 1, value: word.slice(prefix.length) };
  }
  return undefined;
}
