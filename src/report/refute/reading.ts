import type { AlgorithmModel } from '../../model/failures/adversary.js';
import type { Judgement } from '../../refute/plan/refutation.js';

const BOOLEANS = 'No process was seen to decide a number, so true and false count as 1 and 0.';
const MIXED = 'The algorithm also decides numbers, so true and false do not count as 1 and 0.';
const NULL = 'Here null counts as a decision. For no decision, return undefined from decide.';

/** Says how ambiguous results of `decide` were understood. */
export function readingWords({
  model,
  decidesNull,
}: Pick<Judgement, 'model' | 'decidesNull'>): readonly string[] {
  const { reading }: AlgorithmModel = model;
  return [
    ...(reading === 'booleans' ? [BOOLEANS] : []),
    ...(reading === 'mixed' ? [MIXED] : []),
    ...(reading === 'valueless' ? [VALUELESS] : []),
    ...(decidesNull ? [NULL] : []),
  ];
}

const VALUELESS =
  'Integrity says nothing here, because even the decisions without failures count as "the sender ' +
  'is faulty". Return 0 or 1 from decide, or list their names in --value-names.';
