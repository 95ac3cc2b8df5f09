import { type Dialect, dialectFor } from '../../class/table.js';
import type { Assignment } from '../../grading/assignment.js';
import type { EarlierTable } from './earlier-table.js';

/** Returns the separator and the decimal sign with which the instructor has saved a table. */
export function dialectOf(
  { separator, language, rows }: EarlierTable,
  { texts }: Assignment,
): Dialect {
  const usual = dialectFor(texts.decimalSign);
  // Commas are what a table has by default, so adding `--language` must be able to change them.
  if (separator === ',' && usual.separator !== ',' && language !== texts.language) {
    return usual;
  }

  const scores = rows.flatMap(({ total, parts, maximum }) => [total, ...parts.values(), maximum]);
  const shown = /\d([.,])\d/.exec(scores.join(' '))?.[1];
  const implied = { ',': '.', ';': ',' }[separator];
  return { separator, decimalSign: shown ?? implied ?? usual.decimalSign };
}
