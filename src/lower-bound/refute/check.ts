import type { Execution, Value } from '../../kernel/model/execution.js';

/**
 * An execution after one of its rounds. Lists by process begin with p0. It does not say which
 * messages were lost: a search merges executions that differ only in that.
 */
export interface RoundSnapshot<State = unknown> {
  /** 0 is the beginning, before any message. */
  readonly round: number;
  /** By process; undefined for one that has crashed. A check must not change them. */
  readonly states: readonly (State | undefined)[];
  /** The numbers of the processes that have neither crashed nor begun to omit so far. */
  readonly correct: readonly number[];
  readonly inputs: readonly Value[];
  /** By process, also for one that crashed later; undefined if it has not decided. */
  readonly decisions: readonly (Value | undefined)[];
  /** By process, the round after which it decided. */
  readonly decidedAfter: readonly (number | undefined)[];
  /** True if the network has lost a message, or would have if one had been sent. */
  readonly isMessageLost: boolean;
}

/** What `always` and `sometimes` return; it belongs in a list called `checks`. */
export interface AlgorithmCheck<State = unknown> {
  readonly kind: 'always' | 'sometimes';
  readonly name: string;
  holds(snapshot: RoundSnapshot<State>): boolean | string;
}

/**
 * An invariant: `holds` must return true at the beginning and after every round of every execution.
 * A text says what is wrong.
 */
export function always<State>(holds: AlgorithmCheck<State>['holds']): AlgorithmCheck<State>;
/** An invariant with a name for reports. */
export function always<State>(
  name: string,
  holds: AlgorithmCheck<State>['holds'],
): AlgorithmCheck<State>;
export function always(
  first: string | AlgorithmCheck['holds'],
  second?: AlgorithmCheck['holds'],
): AlgorithmCheck {
  const [name, holds] = typeof first === 'string' ? [first, second!] : ['invariant', first];
  return { kind: 'always', name, holds };
}

/** Something that must be true at the end of some execution; otherwise nothing is proven. */
export function sometimes<State>(
  name: string,
  holds: (execution: RoundSnapshot<State>) => boolean,
): AlgorithmCheck<State> {
  return { kind: 'sometimes', name, holds };
}

/** What came of a `sometimes`: an execution reaches it, none does, or none of those tried. */
export type Reachability = { readonly name: string } & (
  | { readonly status: 'reached'; readonly execution: Execution; readonly coin?: number }
  | { readonly status: 'never' | 'not-seen' }
);
