import type { OmissionKind, Path } from './model.js';

/** An input value: 0 … `values` − 1. */
export type Value = number;

/**
 * A crash. The process sends to everyone before `round`, only to `reaches` in `round`, and to
 * nobody afterwards. It takes no computation step from `round` on. The order of `reaches` does not
 * matter.
 */
export interface Crash {
  readonly process: number;
  readonly round: number;
  readonly reaches: readonly number[];
}

/**
 * In `round`, `process` fails to send to `peers`, or to receive from them, and keeps running. It is
 * faulty even if `peers` is empty. With the kind `network`, no process is faulty: the network loses
 * the messages from `process` to `peers`.
 */
export interface Omission {
  readonly process: number;
  readonly round: number;
  readonly kind: OmissionKind;
  readonly peers: readonly number[];
}

/**
 * An execution of the full-information protocol: the inputs, starting with p0's, and the crashes
 * and omissions in any order. A process is correct if it neither crashes nor omits. Executions are
 * immutable, so they may share parts.
 */
export interface Execution {
  readonly inputs: readonly Value[];
  readonly crashes: readonly Crash[];
  /** Absent if there are none. */
  readonly omissions?: readonly Omission[];
}

/**
 * Why an execution is invalid in a model. `path` locates the fault within the execution, and
 * `found` is the offending value.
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

/** Whether all inputs are `value` and nothing fails. This is α^0 for 0, and α^n for 1. */
export function isUnanimous({ inputs, crashes, omissions }: Execution, value: Value): boolean {
  return (
    crashes.length === 0 &&
    (omissions === undefined || omissions.length === 0) &&
    inputs.every((input) => input === value)
  );
}
