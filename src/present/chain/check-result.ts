import type { Diagnostic } from '../../input/diagnostic.js';
import type { Accepted, Rejected } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import type { SimplicesAccepted } from '../../kernel/set-agreement/verdict.js';
import type { AcceptedLong, Merged } from '../../lower-bound/chain/shard/merge.js';
import type { Shard } from '../../lower-bound/chain/shard/shard.js';

/** An accepted chain, or a proof that stands for one. `shard` says which part of a chain it is. */
export type ProvenChain = (Accepted | AcceptedLong | Merged | ProofAccepted) & {
  readonly shard?: Shard;
};

/** The result of checking a file, or of merging several. */
export type CheckResult =
  | {
      readonly kind: 'accepted';
      readonly file: string;
      readonly verdict: ProvenChain;
      readonly first?: number;
    }
  /** Simplices were accepted, not a chain. */
  | { readonly kind: 'simplices'; readonly file: string; readonly verdict: SimplicesAccepted }
  /** A proof about processes that lie was accepted, or rejected. */
  | {
      readonly kind: 'windows';
      readonly file: string;
      readonly verdict: object;
      readonly sentences: readonly string[];
    }
  | {
      readonly kind: 'rejected-windows';
      readonly file: string;
      readonly model: object;
      readonly diagnostic: Diagnostic;
    }
  | RejectedFile
  /** The file is not a chain, or not what `expected` names. Nothing was judged. */
  | {
      readonly kind: 'invalid';
      readonly file: string;
      readonly diagnostic: Diagnostic;
      readonly expected?: string;
    }
  /** A limit was reached before an answer, or parts of the chain have not been checked yet. */
  | { readonly kind: 'incomplete'; readonly file: string; readonly diagnostic: Diagnostic };

/**
 * `links` hold before the fault, or in the whole chain if all of it was judged. `rejected` is left
 * out where the reader is to find the reason.
 */
export interface RejectedFile {
  readonly kind: 'rejected';
  readonly file: string;
  readonly diagnostic: Diagnostic;
  readonly model: Model;
  readonly rejected: Rejected | undefined;
  readonly links: number;
  /** The number of the first process in the file. */
  readonly first?: number | undefined;
  /** Given if the whole chain was judged, not only up to the first fault. */
  readonly all?: AllFaults;
}

/** The first faults of a chain, how many more it has, and how many links. */
export interface AllFaults {
  readonly diagnostics: readonly Diagnostic[];
  readonly more: number;
  readonly links: number;
}
