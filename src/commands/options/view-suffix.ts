import { usageError } from '../framework/command-error.js';

/** Splits the slides' `α|p2`, which may be typed as in TeX, into its execution and its process. */
export function withoutProcess(
  text: string,
  option: number | undefined,
  flag = '--process',
): { readonly text: string; readonly process: number | undefined } {
  const [suffix, digits] = /(?:[|∣]|\\mid)[ _{]*p[_{]*([\d₀-₉]+)\}*(?=[ $]*$)/i.exec(text) ?? [];
  if (suffix === undefined) return { text, process: option };
  const process = Number(digits!.normalize('NFKC'));
  if (process !== (option ?? process))
    throw usageError(`${flag} p${option} contradicts |p${process}`, 'remove one of them');
  return { text: text.replace(suffix, ''), process };
}
