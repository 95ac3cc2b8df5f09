import type { Model } from '../../kernel/index.js';
import type { Names } from '../../support/text/names.js';

export const FAILURE_FREE_NAME =
  'In α^i, nothing fails, the first i inputs are 1, and the rest are 0.';

/** Defines the textbook's names in a text, which a file can use without defining them. */
export function textbookDefinitions(
  text: string,
  { failures }: Model,
  { first }: Names,
): readonly string[] {
  if (!/[αβ][_^]/.test(text)) return [];
  if (!/α_|β[_^]/.test(text)) return [FAILURE_FREE_NAME];
  const p = first ? `p_{i+${first}}` : 'p_i';
  const cause = failures === 'message-loss' ? '' : `, because ${p} crashes (unless j=0)`;
  return [
    `${FAILURE_FREE_NAME} In α_j^i, the last j other processes miss ${p}’s round-1 ` +
      `message${cause}. β_j^i is the same, but ${p} has input 1.`,
  ];
}
