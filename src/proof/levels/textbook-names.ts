import type { Model } from '../../kernel/index.js';
import { type Names, valueName } from '../../support/text/names.js';

export function failureFreeName(names: Names): string {
  const [zero, one] = [0, 1].map((it) => valueName(names, it));
  return `In α^i, nothing fails, the first i inputs are ${one}, and the rest are ${zero}.`;
}

/** Defines the textbook's names in a text, which a file can use without defining them. */
export function textbookDefinitions(text: string, model: Model, names: Names): readonly string[] {
  if (!/[αβ][_^]/.test(text)) return [];
  if (!/α_|β[_^]/.test(text)) return [failureFreeName(names)];
  const alpha = crashedName(model, names, /[αβ]_(?![1-9])/.test(text));
  return [`${failureFreeName(names)} ${alpha} ${flippedName(names, 'the same')}`];
}

export function crashedName({ failures }: Model, names: Names, mayBeZero = false): string {
  const p = senderName(names);
  const exception = mayBeZero ? ' (unless j=0)' : '';
  const cause = failures === 'message-loss' ? '' : `, because ${p} crashes${exception}`;
  return `In α_j^i, the last j other processes miss ${p}’s round-1 message${cause}.`;
}

export function flippedName(names: Names, original = 'like α_j^i'): string {
  return `β_j^i is ${original}, but ${senderName(names)} has input ${valueName(names, 1)}.`;
}

/** Returns what the figure calls p_i, whose messages are lost in α_j^i. */
export function senderName({ first, processes }: Names): string {
  return processes ? 'process i+1' : first ? `p_{i+${first}}` : 'p_i';
}
