import { range } from '../../support/text/count.js';
import { usageError } from '../framework/command-error.js';
import type { ExecutionStyle } from './picture.js';

/**
 * The process that `--highlight` names, counted from 0.
 * @throws CommandError if there is no such process
 */
export function highlightedProcess(
  { highlight, first = 0 }: ExecutionStyle & { readonly first?: number | undefined },
  n: number,
): number | undefined {
  if (highlight === undefined) return undefined;
  if (highlight < first || highlight - first >= n)
    throw usageError(`--highlight p${highlight}: ${range('process', first, first + n - 1)}`);
  return highlight - first;
}
