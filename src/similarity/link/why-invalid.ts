import { type Names, processName } from '../../support/text/names.js';
import type { Comparison } from './comparison.js';
import { hasMoreWitnesses, whyNoWitness } from './deadline-witness.js';
import { describePropagation, faultyText } from './explain-difference.js';

/**
 * Why two executions do not form a link, as a clause that can follow "because".
 * @param witness the process that the author has named, if any
 */
export function whyInvalid(
  { model, first, second, comparisons }: Comparison,
  witness: number | undefined,
  names: Names,
): string {
  const pair = [first.execution, second.execution] as const;
  const candidate =
    witness === undefined ? comparisons.find((it) => !it.faulty) : comparisons[witness];
  if (candidate === undefined)
    return witness === undefined
      ? 'no process is correct in both executions'
      : `there is no process ${processName(names, witness)}`;
  if (hasMoreWitnesses(model)) {
    const reason = whyNoWitness(model, pair, candidate, names);
    return witness === undefined ? `no process is a witness; for example, ${reason}` : reason;
  }
  const { process, faulty } = candidate;
  const name = processName(names, process);
  if (faulty) return `a witness must be correct, but ${name} ${faultyText(process, ...pair)}`;
  const cause = describePropagation(process, comparisons, names, pair);
  return witness === undefined
    ? `every correct process can distinguish the executions; for example, ${cause}`
    : `${name} can distinguish the executions: ${cause}`;
}
