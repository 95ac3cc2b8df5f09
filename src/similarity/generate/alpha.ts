import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { hasTextbookExecution, textbookExecution } from '../../model/notation/textbook-name.js';
import { withRounds } from '../../model/variant.js';
import { assertCall } from '../../support/input/wrong-call.js';

/**
 * The lecture's execution α_j^i. The first i inputs are 1, and p_i crashes in round 1 without
 * reaching the j highest-numbered other processes. With j = 0, this is α^i, in which nothing fails.
 * @throws RangeError if the model has no such execution
 */
export function alpha(
  given: Omit<Model, 'rounds'> & Partial<Model>,
  indices: { i: number; j?: number },
): Execution {
  assertCall('alpha', given?.n !== undefined && indices?.i !== undefined);
  const { i, j = 0 } = indices;
  const model = withRounds(given);
  const name = { letter: 'α', i, j } as const;
  if ([i, j].every(Number.isInteger) && hasTextbookExecution(name, model))
    return textbookExecution(name, model);
  throw new RangeError(`there is no execution α_${j}^${i} with n=${model.n}`);
}
