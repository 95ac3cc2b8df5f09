import type { Model } from '../../../kernel/model/model.js';
import { isProvenInCoq } from '../../../lower-bound/chain/format/coq.js';
import { FAILURES, failuresOf } from '../../../lower-bound/failures/failure-kinds.js';
import { usageError } from '../../refusal.js';
import type { GenerateOptions } from './options.js';

/** The kinds of failures that formal/Model.v does not have. */
const UNPROVEN = FAILURES.filter((failures) => failuresOf({ failures }).coq === undefined);

/** @throws Refusal if Coq could not prove the theorem from what the options ask for */
export function refusePart(model: Model, { from, count, shard }: GenerateOptions): void {
  if (!isProvenInCoq(model))
    throw usageError(
      'the theorem in Coq is about crashes, omissions, and the inputs 0 and 1',
      `leave out --values and --failures ${UNPROVEN.join(' or ')}, or choose another format`,
    );
  if ((from ?? count ?? shard) !== undefined)
    throw usageError(
      'the theorem in Coq needs the whole chain: leave out --from, --count and --shard',
    );
}
