import type { Model } from '../../kernel/index.js';
import { type IndexSum, modelValues, variablesOf } from '../../model/notation/index-expression.js';
import { textbookNameIn } from '../../model/notation/parse.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import { list } from '../../support/text/list.js';
import type { Names } from '../../support/text/names.js';

type TitledExecution = Pick<NumberedStep, 'name' | 'execution'>;

/**
 * The values for which titles such as α_j^i are the names of their executions, so that a reader can
 * find p_i among the numbered rows. Undefined if the titles have no variables, if no values fit
 * them all, or if the user has named the rows.
 */
export function titleValues(
  model: Model,
  titled: readonly TitledExecution[],
  names: Names = {},
): string | undefined {
  if (names.processes) return undefined;
  const indices = titled.flatMap(indicesOf);
  const values = { ...modelValues(model) };
  for (const { sum, value } of indices) {
    const [variable, other] = sum.variables;
    if (variable === undefined || other !== undefined) continue;
    // An index is linear in its variable.
    const at = (it: number): number => sum.valueIn({ ...values, [variable]: it });
    values[variable] ??= (value - at(0)) / (at(1) - at(0));
  }
  if (!indices.every(({ sum, value }) => sum.valueIn(values) === value)) return undefined;
  const variables = variablesOf(indices.map(({ sum }) => sum));
  if (variables.length === 0) return undefined;
  return list(['n', ...variables].map((it) => `${it}=${values[it]}`));
}

/** An index in a title, and the number that it is in the execution below that title. */
interface TitleIndex {
  readonly sum: IndexSum;
  readonly value: number;
}

function indicesOf({ name = '', execution }: TitledExecution): readonly TitleIndex[] {
  const general = textbookNameIn(name);
  const numbered = general && textbookNameIn(textbookNameOf(execution) ?? '');
  if (!general || !numbered || general.letter !== numbered.letter) return [];
  // The standard name leaves out a subscript 0.
  return (['upper', 'lower'] as const).flatMap((place) =>
    general[place].map((sum) => ({ sum, value: numbered[place][0]?.valueIn({}) ?? 0 })),
  );
}
