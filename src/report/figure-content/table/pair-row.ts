import type { TableRow } from '../../../draw/table/chain-table.js';
import type { Model } from '../../../kernel/model/model.js';
import { formatNamed } from '../../../model/notation/notation.js';
import type { Names } from '../../../support/text/names.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

type TitledStep = Pick<PlannedStep, 'execution' | 'index' | 'name'>;

/** Two executions side by side. By default, they have the messages that pass their change on. */
export function pairRow(
  model: Model,
  [before, after]: readonly TitledStep[],
  step: Pick<PlannedStep, 'relation' | 'marks'>,
  options: TableOptions,
): TableRow {
  const steps = [before!, { ...after!, marks: 'news' as const, ...step }];
  return tableRow({ role: 'stage', steps }, model, options);
}

/** `execution 4 = 0000 p0@2`, in the form that other commands take. */
export function notationLine({ name, execution }: TitledStep, names: Names | undefined): string {
  return `${name} = ${formatNamed(execution, { first: names?.first })}`;
}
