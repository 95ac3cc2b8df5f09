import { groupBy } from '../collections/groups.js';
import type { ProcessComparison } from '../kernel/chain/standing.js';
import { faultyWords } from '../lower-bound/chain/explain-standing.js';
import type { Comparison } from '../lower-bound/link/comparison.js';

/** Processes with the same role in a link, and in words what they have in common. */
export interface ProcessGroup {
  readonly role: 'witness' | 'differs' | 'faulty';
  readonly processes: readonly number[];
  readonly words: string;
}

/** All processes by their role in a link. The faulty ones are grouped by what they do wrong. */
export function processGroups({
  standings,
  witnesses,
  first,
  second,
}: Comparison): readonly ProcessGroup[] {
  const those = (isMeant: (it: ProcessComparison) => boolean): readonly number[] =>
    standings.filter(isMeant).map((it) => it.process);
  const differing = those((it) => it.faulty === undefined && !it.witness);
  const faulty = (['both', 'first', 'second'] as const).flatMap((side) =>
    those((it) => it.faulty === side),
  );
  return [
    ...grouped('witness', witnesses, () => 'correct in both, and sees the same'),
    ...grouped('differs', differing, () => 'correct in both, but sees a difference'),
    ...grouped('faulty', faulty, (p) => faultyWords(p, first.execution, second.execution)),
  ];
}

function grouped(
  role: ProcessGroup['role'],
  processes: readonly number[],
  wordsOf: (process: number) => string,
): readonly ProcessGroup[] {
  return [...groupBy(processes, wordsOf)].map(([words, members]) => ({
    role,
    processes: members,
    words: members.length === 1 ? words : ofSeveral(words),
  }));
}

/** What is said of one process, as it is said of several: `sees` becomes `see`. */
function ofSeveral(words: string): string {
  return words.replace(/\b(see|hear|propose|crash|omit)e?s\b/g, '$1');
}
