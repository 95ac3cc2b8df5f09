import type { Model } from '../../kernel/model/model.js';
import type { AlgorithmModel } from '../../model/failures/adversary.js';
import type { FailureKind } from '../../model/failures/failure-kind.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import type { Chain } from '../chain/chain.js';
import { CONSTRUCTIONS } from './textbook.js';

/** A failure model with its textbook chain, which the layer that defines the model cannot build. */
interface FailureKindWithChain extends FailureKind {
  /** The chain from α^0 to α^n. Requires that one exists and that `unbuilt` returns undefined. */
  chain(model: Model): Chain;
}

const WITH_CHAIN = new Map<FailureKind, FailureKindWithChain>();

/** What may fail in a model. Models with the same kind of failures get the same object. */
export function failureModelOf(model: Partial<AlgorithmModel>): FailureKindWithChain {
  const kind = failuresOf(model);
  const result = WITH_CHAIN.get(kind) ?? { ...kind, chain: CONSTRUCTIONS[kind.construction] };
  WITH_CHAIN.set(kind, result);
  return result;
}
