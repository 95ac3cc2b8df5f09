import type { Crash, Omission, Value } from '../../kernel/model/execution.js';

/**
 * One change that a link makes: to a process's input, to its crash (undefined means no crash), or
 * to the omissions of all processes. `receiver` is set if the change only removes or restores the
 * message from `process` to that receiver.
 */
export type Change =
  | { readonly kind: 'input'; readonly process: number; readonly from: Value; readonly to: Value }
  | {
      readonly kind: 'omissions';
      readonly from: readonly Omission[];
      readonly to: readonly Omission[];
    }
  | {
      readonly kind: 'crash';
      readonly process: number;
      readonly receiver: number | undefined;
      readonly from: Crash | undefined;
      readonly to: Crash | undefined;
    };

/** The changes that undo these. */
export function inverted(changes: readonly Change[]): readonly Change[] {
  return changes.map(inverse).reverse();
}

function inverse(change: Change): Change {
  if (change.kind !== 'crash') return { ...change, from: change.to, to: change.from } as Change;
  // Half of all links take this path, and object spread is slow.
  const { process, receiver, from, to } = change;
  return { kind: 'crash', process, receiver, from: to, to: from };
}

/** The changes of these processes' inputs from 0 to 1. */
export function flips(processes: readonly number[]): readonly Change[] {
  return processes.map((process) => ({ kind: 'input', process, from: 0, to: 1 }));
}
