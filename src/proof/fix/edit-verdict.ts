import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import { openInput } from '../../support/input/input.js';
import { checkChain } from '../check/check-chain.js';
import type { CheckedSource } from '../check/checked-chain.js';
import { evidenceOf } from '../check/evidence.js';
import { fileVerdict } from '../verdict/file-verdict.js';
import { DEFAULT_GOAL } from '../verdict/goal.js';
import type { FinalVerdict } from '../verdict/judge.js';

/** The verdict that a chain would get after some edits. No hint may promise more than this. */
export async function verdictAfter(
  { source, lines }: { readonly source: CheckedSource; readonly lines: readonly string[] },
  edits: readonly FixEdit[],
): Promise<FinalVerdict> {
  const { reading, options, goal = DEFAULT_GOAL } = source;
  const input = await openInput(editedLines(lines, edits).join('\n'), reading.withoutNotes());
  const checked = await checkChain(input, { ...options, goal, keep: undefined, pool: undefined });
  return fileVerdict(await evidenceOf(checked), input.reading, goal);
}
