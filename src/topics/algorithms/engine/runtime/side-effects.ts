import type { Assumption } from '../../algorithm/assumption.js';
import type { PlainDifference } from '../../algorithm/fault.js';

/** What is known about an algorithm's use of anything other than its arguments. */
export interface SideEffects {
  /** A variable outside the processes' states that the algorithm changes, as in `memo`. */
  readonly changes?: string;
  /** True if all processes had to share that variable. Then nothing can be proven. */
  readonly isShared?: boolean;
  /**
   * Why the check was skipped: the caller waived it, the host does not support it, or the module is
   * too large or partly unreadable.
   */
  readonly unchecked?: 'waived' | 'host' | 'module';
  /** A source of randomness, time or I/O that the code can reach, as in `Math.random`. */
  readonly unrepeatable?: string;
  /**
   * Set for a program that speaks the line protocol. Its answers were cached by view, or merged by
   * the state that it prints.
   */
  readonly program?: 'views' | 'states';
  /** True if the loader saw `send` change its process's state. That is allowed, but often a bug. */
  readonly sendChangesState?: boolean;
  /** Everything that the code can reach, but that the check does not fully understand. */
  readonly unknown?: readonly Assumption[];
  /** Why the first search was discarded, so that only plain runs were searched. */
  readonly discarded?: { readonly reason: string; readonly difference?: PlainDifference };
  /** True if states were never copied, but rebuilt by replaying their histories. */
  readonly replays?: boolean;
}

/** The side effects of code that can reach these things, which the check does not understand. */
export function effectsOfUnknown(unknown: readonly Assumption[]): SideEffects {
  const unrepeatable = unknown.find(({ kind }) => kind === 'unrepeatable')?.subject;
  return { ...(unrepeatable && { unrepeatable }), ...(unknown.length > 0 && { unknown }) };
}

/** The `sideEffects` field of a result, omitted if there is nothing to report. */
export function reportedEffects(effects: SideEffects): { readonly sideEffects?: SideEffects } {
  return Object.keys(effects).length === 0 ? {} : { sideEffects: effects };
}

/** True if the complete check found that results depend on nothing but the execution. */
export function isDeterministic({ isShared, unchecked, unrepeatable }: SideEffects): boolean {
  return !isShared && unchecked === undefined && unrepeatable === undefined;
}

/** Why executions must be run one by one, or undefined if they can be merged. */
export function whyUnmerged({ changes, discarded, replays }: SideEffects): string | undefined {
  if (changes !== undefined) return `it changes ${changes}`;
  return replays ? undefined : discarded?.reason;
}

const UNCHECKED = {
  waived: 'You turned that check off',
  host: 'That cannot be checked here, but the sameview command checks it',
  module: 'The code uses too much data to check that, or data that cannot be read',
} as const;

/** What a claim about all executions assumes, given these side effects. */
export function assumptionsOf({
  unchecked,
  unknown = [],
  program,
}: SideEffects): readonly Assumption[] {
  const all = [...unknown];
  if (unchecked)
    all.push({ kind: 'unchecked', subject: 'the module', detail: UNCHECKED[unchecked] });
  if (program) all.push({ kind: 'program', subject: 'the program' });
  if (program === 'states') all.push({ kind: 'printed-state', subject: 'the program' });
  return all;
}
