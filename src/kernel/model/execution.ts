import type { OmissionKind, Path } from './model.js';

/** A value that a process proposes: 0 … `values` − 1. */
export type Value = number;

/**
 * One crash. Before `round` the process sends to all others, in `round` only to those in `reaches`,
 * and afterwards to none. From `round` on it takes no computation step. `reaches` is a set: its
 * order does not matter.
 */
export interface Crash {
  readonly process: number;
  readonly round: number;
  readonly reaches: readonly number[];
}

/**
 * In `round` the faulty `process` does not send to `peers`, or does not receive from them, and then
 * goes on. With no peers nothing is lost, but the process is faulty all the same. The kind
 * `network` makes no process faulty: the messages of `process` to `peers` are lost on the way.
 */
export interface Omission {
  readonly process: number;
  readonly round: number;
  readonly kind: OmissionKind;
  readonly peers: readonly number[];
}

/**
 * An execution of the full-information protocol: the inputs, p0 first, and the crashes and
 * omissions, both in any order. A process that neither crashes nor omits is correct. An execution
 * never changes, so two of them may share parts.
 */
export interface Execution {
  readonly inputs: readonly Value[];
  readonly crashes: readonly Crash[];
  /** Left out if there are none. */
  readonly omissions?: readonly Omission[];
}

/**
 * Why some data is not an execution of the model. `path` leads from the execution to the fault, and
 * `found` is what stands there.
 */
export type ExecutionFault = { readonly path: Path } & (
  | {
      readonly code:
        | 'execution.inputs-length'
        | 'execution.process-range'
        | 'execution.too-many-crashes'
        | 'execution.too-many-faulty';
      readonly found: number;
    }
  | {
      readonly code:
        | 'execution.input-value'
        | 'execution.crashed-twice'
        | 'execution.reaches-itself';
      readonly process: number;
    }
  | {
      readonly code: 'execution.round-range';
      readonly process: number;
      readonly found: number;
    }
  | {
      readonly code: 'execution.reached-twice';
      readonly process: number;
      readonly reached: number;
    }
  | {
      readonly code: 'execution.omission-kind';
      readonly process: number;
      readonly kind: OmissionKind;
    }
  | {
      readonly code: 'execution.crash-round-taken' | 'execution.omits-twice';
      readonly process: number;
      readonly round: number;
    }
  | { readonly code: 'execution.too-many-lost'; readonly round: number; readonly found: number }
);

/** True if all propose `value` and nothing fails: α^0 for value 0, and α^n for value 1. */
export function isUnanimous({ inputs, crashes, omissions }: Execution, value: Value): boolean {
  return (
    crashes.length === 0 &&
    (omissions === undefined || omissions.length === 0) &&
    inputs.every((input) => input === value)
  );
}
