import {
  type SetAgreementModel,
  setAgreementModelFault,
} from '../../kernel/set-agreement/model.js';
import type { Simplex } from '../../kernel/set-agreement/verdict.js';
import { explainSetAgreementModelFault } from '../../proof/set-agreement/explain.js';
import { simplexLine, simplicesHeader } from '../../proof/set-agreement/format.js';
import { notProvable } from '../../proof/set-agreement/provable.js';
import { subdivision } from '../../proof/set-agreement/subdivision.js';
import type { ChunkedText } from '../../report/answer.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { groupedCount } from '../../support/text/count.js';
import { LimitReached } from '../../support/work.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { performWithinLimit } from '../framework/host/perform.js';
import type { GenerateOptions } from './options.js';

/**
 * A proof that k-set agreement takes more than the given number of rounds, by default ⌊f/k⌋. Each
 * of its simplices consists of the views of k+1 correct processes in one execution.
 * @param agreement k
 * @throws CommandError if the bound does not hold
 */
export async function simplicesText(
  context: Context,
  agreement: number,
  options: GenerateOptions,
): Promise<ChunkedText> {
  context.assertApplicable('simplices');
  const model = modelOf(agreement, options);
  const whyNotProvable = notProvable(model);
  if (whyNotProvable) throw new CommandError(whyNotProvable);
  const simplices = await performWithinLimit(context, { doing: 'generating' }, subdivision(model));
  if (simplices instanceof LimitReached)
    throw new CommandError(diagnosticOf('simplices.too-large', undefined, simplices.message));
  const task = { doing: 'written', unit: 'simplices', total: simplices.length };
  const size = {
    contents: groupedCount(simplices.length, 'simplex', 'simplices'),
    // A line has k+1 processes with a separator each, the inputs and a line break.
    minBytes: () => BigInt(simplices.length * (3 * (agreement + 1) + model.n + 1)),
  };
  return { task, chunks: linesOf(model, simplices), size };
}

function* linesOf(model: SetAgreementModel, simplices: readonly Simplex[]): Generator<string> {
  yield simplicesHeader(model);
  for (const simplex of simplices) yield simplexLine(simplex);
}

function modelOf(agreement: number, options: GenerateOptions): SetAgreementModel {
  const { processes: n, faulty: f, rounds = Math.floor(f / agreement), failures } = options;
  const size = { n, f, agreement, rounds };
  const model = failures === undefined || failures === 'crash' ? size : { ...size, failures };
  const fault = setAgreementModelFault(model);
  if (fault)
    throw new CommandError({
      code: fault.code,
      at: undefined,
      ...explainSetAgreementModelFault(fault, model),
    });
  return model;
}
