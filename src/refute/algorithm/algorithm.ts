import type { Execution, Value } from '../../kernel/model/execution.js';

/**
 * A message as it arrives. Both are frozen: what has been sent is the receiver's to read, not to
 * change.
 */
export interface Received<Message> {
  readonly from: number;
  readonly message: Message;
}

/** What an execution comes to, per process, p0 first. */
export interface Summary {
  readonly inputs: readonly Value[];
  /** Undefined where a process decides nothing. */
  readonly decisions: readonly (Value | undefined)[];
  /** True for a process that neither crashes nor omits a message. */
  readonly isCorrect: readonly boolean[];
  /** True if the network loses a message, which makes no process faulty; otherwise left out. */
  readonly isMessageLost?: boolean;
}

/** A property of one's own: does it hold? A text says why not. */
export type Predicate = (summary: Summary) => boolean | string;

/**
 * A synchronous consensus algorithm as a module of plain functions. Processes count from 0, rounds
 * from 1. Every function must depend on its arguments alone (L1: equal views give equal decisions);
 * what it answers to the same arguments twice must be the same.
 *
 * In round k every process that has not crashed before sends, then every process that does not
 * crash in round k or before receives what reached it. An omitting process does all of this, but
 * some messages from it or to it do not arrive.
 */
export interface Algorithm<State = unknown, Message = unknown> {
  readonly name: string;
  /**
   * When `decide` is asked. Left out or false: once, after the last round. True, for an algorithm
   * that may decide early: after `init` and after every round until it answers; its first answer is
   * final, and the process goes on sending and receiving.
   */
  readonly early?: boolean;
  /**
   * Whether `init` gets the common coin. Left out: it does if its fifth parameter has no default
   * value, or is called `coin`.
   */
  readonly usesCoin?: boolean;
  /**
   * How many rounds it takes among `n` processes of which at most `f` are faulty: a whole number
   * from 0.
   */
  rounds(n: number, f: number): number;
  /**
   * The state in which process `p` begins, proposing `input`. States are never copied: a function
   * may change its own, but no other process's.
   * @param coin from 0 to below 1, the same for all processes, drawn after the failures are fixed
   */
  init(p: number, n: number, f: number, input: Value, coin?: number): State;
  /**
   * What it sends to process `to` (never itself) in `round`: null, booleans, numbers, strings, and
   * arrays and plain objects of these. Undefined: nothing, and then `to` receives nothing from it.
   * It is asked for every other process in turn, also where the message will be lost.
   */
  send(state: State, round: number, to: number): Message | undefined;
  /**
   * Its state after `round`, given the messages that reached it, in increasing order of their
   * senders.
   */
  receive(state: State, round: number, inbox: readonly Received<Message>[]): State;
  /** What it decides in this state; undefined: nothing yet. */
  decide(state: State): Value | undefined;
  /** Properties of one's own that it can be held to, by name. */
  readonly properties?: Readonly<Record<string, Predicate>>;
  // The second type lets `{ ...algorithm, init }` have another type of state.
  /** Invariants (`always`) and things to reach (`sometimes`), beside whatever else is asked. */
  readonly checks?: readonly (AlgorithmCheck<State> | Pick<AlgorithmCheck, 'kind' | 'name'>)[];
  /** Whether it is meant for this size; a text says what it needs, as in "n > 3f". Default: yes. */
  supportsSize?(n: number, f: number): boolean | string;
}

/** What an algorithm must be able to do. */
export const FUNCTIONS = ['rounds', 'init', 'send', 'receive', 'decide'] as const;

/** Why a value that a user's module exports is not an algorithm; undefined if it is one. */
export function shapeFault(candidate: unknown): string | undefined {
  if (candidate === null || candidate === undefined) return `it is ${candidate}, not an object`;
  if (typeof candidate !== 'object') return `it is a ${typeof candidate}, not an object`;
  const fields: Partial<Readonly<Record<keyof Algorithm, unknown>>> = candidate;
  if (typeof fields.name !== 'string') return 'it has no "name"';
  const missing = FUNCTIONS.find((name) => typeof fields[name] !== 'function');
  if (missing !== undefined) return `it has no function "${missing}"`;
  const wrong = (['early', 'usesCoin'] as const).find(
    (name) => fields[name] !== undefined && typeof fields[name] !== 'boolean',
  );
  return wrong && `"${wrong}" is not true or false`;
}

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
