import { groupBy } from '../collections/groups.js';
import type { ProcessComparison } from '../kernel/chain/process-comparison.js';
import type { Comparison } from '../lower-bound/link/comparison.js';
import { faultyText } from '../lower-bound/link/explain-difference.js';
import { plural } from '../text/count.js';

/** Processes with the same role in a link, and a description of what they have in common. */
export interface ProcessGroup {
  readonly role: 'witness' | 'differs' | 'faulty';
  readonly processes: readonly number[];
  readonly words: string;
}

/** Groups all processes by their role in a link. Faulty processes are grouped by how they fail. */
export function processGroups({
  standings,
  witnesses,
  first,
  second,
}: Comparison): readonly ProcessGroup[] {
  const processesWhere = (predicate: (it: ProcessComparison) => boolean): readonly number[] =>
    standings.filter(predicate).map((it) => it.process);
  const differing = processesWhere((it) => it.faulty === undefined && !it.witness);
  const faulty = (['both', 'first', 'second'] as const).flatMap((side) =>
    processesWhere((it) => it.faulty === side),
  );
  return [
    ...grouped(
      'witness',
      witnesses,
      (_, size) => `correct in both, and ${plural(size, 'has', 'have')} the same view`,
    ),
    ...grouped('differs', differing, () => 'correct in both, but can distinguish them'),
    ...grouped('faulty', faulty, (p, size) =>
      faultyText(p, first.execution, second.execution, size),
    ),
  ];
}

function grouped(
  role: ProcessGroup['role'],
  processes: readonly number[],
  wordsOf: (process: number, groupSize: number) => string,
): readonly ProcessGroup[] {
  return [...groupBy(processes, (p) => wordsOf(p, 1)).values()].map((members) => ({
    role,
    processes: members,
    words: wordsOf(members[0]!, members.length),
  }));
}
