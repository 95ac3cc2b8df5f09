import type { Model } from '../../kernel/model/model.js';
import { explainExecution } from '../../model/notation/explain-execution.js';
import { type Diagnostic, namingInstance } from '../../support/input/diagnostic.js';
import type { InvalidExecution } from '../read/step.js';

/**
 * Returns a chain reader's diagnostic with processes numbered from `first`. Only a diagnostic with
 * a `cause` names processes. The others quote the input, so they keep their words.
 */
export function explainUnreadable(
  { diagnostic, cause }: { readonly diagnostic: Diagnostic; readonly cause?: InvalidExecution },
  model: Model | undefined,
  first: number,
): Diagnostic {
  const renumbered = cause && explainExecution(cause.index, cause.fault, model, first);
  return namingInstance({ ...diagnostic, ...renumbered });
}
