import type { AlgorithmModel } from '../../../../model/failures/adversary.js';
import { list } from '../../../../support/text/list.js';
import { INTEGRITY } from '../../algorithm/property.js';
import type { Judgement } from '../../analyses/plan/refutation.js';

const BOOLEANS = 'No process was seen to decide a number, so true and false count as 1 and 0.';
const MIXED = 'The algorithm also decides numbers, so true and false do not count as 1 and 0.';
const NULL = 'Here null counts as a decision. For no decision, return undefined from decide.';

/** Says how ambiguous results of `decide` were understood. */
export function readingWords({
  model,
  problem,
  decidesNull,
}: Pick<Judgement, 'model' | 'problem' | 'decidesNull'>): readonly string[] {
  const { reading }: AlgorithmModel = model;
  return [
    ...(reading === 'booleans' ? [BOOLEANS] : []),
    ...(reading === 'mixed' ? [MIXED] : []),
    ...(reading === 'valueless' ? [VALUELESS] : []),
    ...(decidesNull ? [NULL] : []),
    ...(problem.properties.includes(INTEGRITY) ? leftoverAsSenderFaulty(model) : []),
  ];
}

/** The names in `valueNames` for which the model has no input value. */
export function leftoverNames({ valueNames = [], values = 2 }: AlgorithmModel): readonly string[] {
  return valueNames.slice(values);
}

function leftoverAsSenderFaulty(model: AlgorithmModel): readonly string[] {
  const names = leftoverNames(model);
  if (names.length === 0) return [];
  return [`A decision of ${list(names, 'or')} counted as SF ("the sender is faulty").`];
}

const VALUELESS =
  'Integrity says nothing here, because even the decisions without failures count as "the sender ' +
  'is faulty". Return 0 or 1 from decide, or list their names in --value-names.';
