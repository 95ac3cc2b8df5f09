import type { Model } from '../../kernel/index.js';
import { type Names, valueName } from '../../support/text/names.js';

export function failureFreeName(names: Names): string {
  const [zero, one] = [0, 1].map((it) => valueName(names, it));
  return `In α^i, nothing fails, the first i inputs are ${one}, and the rest are ${zero}.`;
}

/** Defines the textbook's names in a text, which a file can use without defining them. */
export function textbookDefinitions(
  text: string,
  { failures }: Model,
  names: Names,
): readonly string[] {
  if (!/[αβ][_^]/.test(text)) return [];
  if (!/α_|β[_^]/.test(text)) return [failureFreeName(names)];
  const { first, processes } = names;
  const p = processes ? 'process i+1' : first ? `p_{i+${first}}` : 'p_i';
  const exception = /[αβ]_(?![1-9])/.test(text) ? ' (unless j=0)' : '';
  const cause = failures === 'message-loss' ? '' : `, because ${p} crashes${exception}`;
  return [
    `${failureFreeName(names)} In α_j^i, the last j other processes miss ${p}’s round-1 ` +
      `message${cause}. β_j^i is the same, but ${p} has input ${valueName(names, 1)}.`,
  ];
}
