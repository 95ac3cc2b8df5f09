import { isByzantine } from '../../../model/failures/adversary.js';
import type { NotFound, Proven } from '../analyses/plan/refutation.js';
import { assumptionSentences } from '../report/refute/assumptions.js';
import {
  missingText,
  propertyNames,
  searchedText,
  searchScope,
} from '../report/refute/judgement.js';
import { sideEffectWords } from '../report/refute/side-effects.js';

/** What the page says about a search of all executions that found no counterexample. */
export function describeSearch(result: Proven | NotFound): string {
  if (result.kind === 'not-found')
    return `The properties hold ${searchedText(result)}. ${missingText(result)}`;
  return [
    `Proven: every ${result.forgeries ? 'searched ' : ''}execution satisfies ` +
      `${propertyNames(result.problem)}.`,
    ...(isByzantine(result.model) ? searchScope(result) : []),
    ...assumptionSentences(result.assumptions),
    ...sideEffectWords(result),
  ].join(' ');
}
