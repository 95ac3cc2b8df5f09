import type { ChainTable } from '../../../draw/table/table.js';
import type { Names } from '../../../support/text/names.js';
import { sheetTable, stepCells } from '../exercises/step-tables.js';
import type { SheetTexts } from '../texts/en.js';

/** Shows which messages a cell leaves out. */
export function readingExample(
  { paper }: SheetTexts,
  names: Names,
  { hasSpare }: { readonly hasSpare: boolean },
): ChainTable {
  const model = { n: 3, f: 1, rounds: 1 };
  const execution = { inputs: [1, 0, 1], crashes: [{ process: 0, round: 1, reaches: [1] }] };
  const step = { execution, index: 0n, witness: undefined };
  const table = sheetTable(model, [
    ...stepCells(model, [{ ...step, name: paper.inFull }], {
      links: 'none',
      messages: 'all',
      names,
    }),
    ...stepCells(model, [{ ...step, name: paper.asDrawn }], { links: 'none', names }),
  ]);
  const rows = table.rows.map((row) => ({
    ...row,
    role: 'aside' as const,
    list: [...paper.reading, ...(hasSpare ? paper.aboutSpare : [])],
  }));
  return { ...table, rows, penCells: 5 };
}
