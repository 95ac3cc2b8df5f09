import { type Names, processName, valueName } from '../../../support/text/names.js';

/**
 * Text whose processes and values have no names yet. It is plain data, so the process that runs an
 * algorithm can build it once for the report, the figure and the JSON, whose names may all differ.
 */
export type Phrase =
  | string
  | number
  | { readonly process: number }
  | { readonly value: number | string }
  | readonly Phrase[];

/** A template tag, as in phrase`${{ process }} decides ${{ value }}`. */
export function phrase(texts: TemplateStringsArray, ...parts: readonly Phrase[]): Phrase {
  return texts.flatMap((text, i) => [text, parts[i] ?? '']);
}

/** @param last the separator before the last item */
export function joinPhrases(items: readonly Phrase[], separator: string, last = separator): Phrase {
  return items.map((item, i) => (i === 0 ? item : [i < items.length - 1 ? separator : last, item]));
}

export function phraseText(part: Phrase, names: Names): string {
  if (typeof part !== 'object') return String(part);
  if ('process' in part) return processName(names, part.process);
  if ('value' in part) return valueName(names, part.value);
  return part.map((it) => phraseText(it, names)).join('');
}

/** Lists the processes that a phrase names. */
export function processesIn(part: Phrase): readonly number[] {
  if (typeof part !== 'object' || 'value' in part) return [];
  return 'process' in part ? [part.process] : part.flatMap(processesIn);
}
