import type { Diagnostic } from '../../../support/input/diagnostic.js';
import type { ChainPart } from './assignment.js';
import { leaveOpen, type Marking } from './grade.js';

/**
 * Marks an answer for each size of its part. It is right if it is right for all of them, and
 * otherwise has the marking for the smallest size that fails.
 */
export async function markEachSize(
  part: ChainPart,
  mark: (sized: ChainPart) => Promise<Marking>,
): Promise<Marking> {
  const { sizes, isPartial } = part;
  if (sizes === undefined) {
    const marking = await mark(part);
    return marking.isResized ? withSizeNamed(marking, part) : marking;
  }

  const range = `for each n from ${sizeOf(part)} to ${sizeOf(sizes.at(-1)!)}`;
  let content: Marking['content'];
  for (const [i, sized] of sizes.entries()) {
    const marking = await mark(sized);
    if (marking.status !== 'right') {
      const lacksOnlyWitnesses =
        marking.lacksOnlyWitnesses === true && (await areAllValid(sizes.slice(i + 1), mark));
      const failed = {
        ...withSizeNamed(marking, sized, range),
        lacksOnlyWitnesses,
        isResized: false,
      };

      // The valid links for one size do not say how much of a general proof is right.
      return isPartial || failed.status === 'open' ? leaveOpen(failed) : failed;
    }
    content = marking.content;
  }
  return { status: 'right', faults: () => [], proven: [`a valid chain ${range}.`], content };
}

/** Whether an answer solves a part for each of these sizes, apart from naming its witnesses. */
async function areAllValid(
  sizes: readonly ChainPart[],
  mark: (sized: ChainPart) => Promise<Marking>,
): Promise<boolean> {
  for (const sized of sizes) {
    const { status, lacksOnlyWitnesses } = await mark(sized);
    if (status !== 'right' && !lacksOnlyWitnesses) return false;
  }
  return true;
}

/** Says for which n an error occurs. */
export function namingSize(diagnostic: Diagnostic, n: number): Diagnostic {
  return { ...diagnostic, message: `n=${n}: ${diagnostic.message}` };
}

/** Says for which n each error occurs, or why that n is required if the chain is for another. */
function withSizeNamed(marking: Marking, part: ChainPart, range?: string): Marking {
  const reason = range && marking.hasWrongSize ? `, because the proof must hold ${range}` : '';
  const named = (fault: Diagnostic): Diagnostic =>
    fault.code === 'claim.model'
      ? { ...fault, message: fault.message + reason }
      : namingSize(fault, sizeOf(part));
  return { ...marking, faults: (hints) => marking.faults(hints).map(named) };
}

function sizeOf({ requirements }: ChainPart): number {
  return requirements.model!.n!;
}
