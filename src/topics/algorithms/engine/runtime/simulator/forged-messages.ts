import type { Execution } from '../../../../../kernel/model/execution.js';
import { forgeriesIn } from '../../../../../model/failures/adversary.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { safeSnippet } from '../../../algorithm/describe.js';
import { AlgorithmFaultError } from '../../../algorithm/fault.js';
import { readMessage } from '../message-text.js';

/**
 * Reads every forged message before the execution runs, so that a typing error is not blamed on the
 * algorithm.
 * @throws AlgorithmFaultError if the text of a message cannot be read
 */
export function checkForgedMessages(algorithm: Algorithm, execution: Execution): void {
  const checked = new Set<string>();
  for (const [i, { peers, forged }] of forgeriesIn(execution).entries())
    for (const to of peers) {
      const text = forged?.[to];
      if (text === undefined || checked.has(text)) continue;
      checked.add(text);
      const reason = readingError(algorithm, text);
      const path = ['omissions', i, 'forged', to];
      if (reason !== undefined)
        throw new AlgorithmFaultError({ code: 'execution.message', path, text, reason });
    }
}

function readingError(algorithm: Algorithm, text: string): string | undefined {
  try {
    readMessage(algorithm, text);
    return undefined;
  } catch (error) {
    if (error instanceof AlgorithmFaultError) throw error;
    return safeSnippet(() => String(Object(error).message ?? error));
  }
}
