import type { Diagnostic } from '../../input/diagnostic.js';
import type { ChainTask } from './assignment.js';
import type { Marking } from './grade.js';

/**
 * Marks an answer for each size of its part. It is right if it is right for all of them, and
 * otherwise has the marking for the smallest size that fails.
 */
export async function markEachSize(
  part: ChainTask,
  mark: (task: ChainTask) => Promise<Marking>,
): Promise<Marking> {
  const { sizes, isPartial } = part;
  if (sizes === undefined) {
    const marking = await mark(part);
    return marking.isResized ? withSizeNamed(marking, part) : marking;
  }
  let content: Marking['content'];
  for (const task of sizes) {
    const marking = await mark(task);
    if (marking.status !== 'right') {
      // The valid links for one size do not say how much of a general proof is right.
      const status = isPartial ? 'open' : marking.status;
      return { ...withSizeNamed(marking, task), status, isResized: false };
    }
    content = marking.content;
  }
  const proven = [`a valid chain for each n from ${sizeOf(part)} to ${sizeOf(sizes.at(-1)!)}.`];
  return { status: 'right', faults: () => [], proven, content };
}

/** Says for which n an error occurs, unless the error is that the model is another one. */
export function namingSize(diagnostic: Diagnostic, n: number): Diagnostic {
  return diagnostic.code === 'claim.model'
    ? diagnostic
    : { ...diagnostic, message: `n=${n}: ${diagnostic.message}` };
}

function withSizeNamed(marking: Marking, task: ChainTask): Marking {
  const n = sizeOf(task);
  return { ...marking, faults: (hints) => marking.faults(hints).map((it) => namingSize(it, n)) };
}

function sizeOf({ requirements }: ChainTask): number {
  return requirements.model!.n!;
}
