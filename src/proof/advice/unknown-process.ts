import { IndexSum, modelValues } from '../../model/notation/index-expression.js';
import { processRangeHint } from '../../model/notation/range-hint.js';
import { unknownProcess } from '../faults/explain-fault.js';
import { type FaultyDraft, termTokens, tokensOf } from '../fix/draft.js';
import type { FaultCause } from './cause.js';

/** A process does not exist, and counting from p1 would not help, because the text has a p0. */
export function unknownProcessCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, model, at, terms, failing, checked } = draft;
  if (unknownProcess(fault) === undefined) return undefined;

  const values = { ...modelValues(model), ...at.variables };
  for (const { kind, text } of at.variables ? termTokens(terms[failing]!) : []) {
    const isProcess = kind === 'process' || kind === 'witness';
    const hint = isProcess && processRangeHint(new IndexSum(text), values, model, checked.first);
    if (hint) return { hint };
  }

  const namesP0 = tokensOf(draft, 'process', 'witness').some(({ text }) => text === '0');
  const isOneTooHigh = checked.first === 0 && unknownProcess(fault) === model.n;
  return namesP0 && isOneTooHigh
    ? { hint: `this chain counts from p0, so its last process is p${model.n - 1}` }
    : undefined;
}
