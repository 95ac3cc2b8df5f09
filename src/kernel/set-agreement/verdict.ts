import type { Execution, ExecutionFault, Value } from '../model/execution.js';
import type { Path } from '../model/model.js';
import type { SetAgreementModel } from './model.js';

/**
 * An execution and k + 1 distinct processes that are correct in it. Their views are the vertices of
 * the simplex.
 */
export interface Simplex {
  readonly execution: Execution;
  readonly processes: readonly number[];
}

/** A vertex of a face: a process and the values that it knows. */
export interface Vertex {
  readonly process: number;
  readonly knows: readonly Value[];
}

/**
 * Why a simplex is invalid. `path` locates the fault. It is relative to the simplex for a fault in
 * `processes`, and relative to the execution otherwise.
 */
export type SimplexFault =
  | ExecutionFault
  | {
      readonly code: 'simplices.process-count' | 'simplices.process-range';
      readonly path: Path;
      readonly found: number;
    }
  | {
      readonly code: 'simplices.process-twice' | 'simplices.process-faulty';
      readonly path: Path;
      readonly process: number;
    };

/**
 * Why a set of valid simplices is not a proof.
 * - `open-face`: a face knows all values 0 … `level`, but belongs to an odd number of simplices of
 * that dimension.
 * - `even`: the number of remaining views that know only 0, `found`, is even.
 */
export type SimplicesFault =
  | { readonly code: 'simplices.empty' }
  | {
      readonly code: 'simplices.open-face';
      readonly level: number;
      readonly vertices: readonly Vertex[];
    }
  | { readonly code: 'simplices.even'; readonly found: number };

/**
 * `index` (from 0) identifies the simplex that is invalid or has the open face. For a fault of the
 * whole set, it is the last simplex.
 */
export interface SimplicesRejected {
  readonly kind: 'rejected';
  readonly fault: SimplexFault | SimplicesFault;
  readonly index: number;
}

/** No algorithm solves k-set agreement in the model. */
export interface SimplicesAccepted {
  readonly kind: 'accepted';
  readonly claim: 'set-agreement';
  readonly model: SetAgreementModel;
  readonly simplices: number;
  readonly views: number;
}

export type SimplicesVerdict = SimplicesAccepted | SimplicesRejected;
