import type { Execution, Value } from '../../../kernel/model/execution.js';
import type { Validity } from '../../../model/problem/problem.js';

/** A delivered message. It is frozen, so the receiver can read it but not modify it. */
export interface Received<Message> {
  readonly from: number;
  readonly message: Message;
}

/**
 * The result of an execution. Arrays are indexed by process. A custom property receives every
 * field, including the optional ones.
 */
export interface Summary<Decided = Value>
  extends Partial<Pick<RoundSnapshot, 'round' | 'correct' | 'decidedAfter'>> {
  readonly inputs: readonly Value[];
  /** Undefined for a process that does not decide. */
  readonly decisions: readonly (Decided | undefined)[];
  /** True for a process that neither crashes nor omits a message. */
  readonly isCorrect: readonly boolean[];
  /** True if the network loses a message, which does not make any process faulty. */
  readonly isMessageLost?: boolean;
}

/** A custom property. Returns true if it holds, or false or a reason if it is violated. */
export type Predicate<Decided = Value> = (summary: Summary<Decided>) => boolean | string;

/** What an algorithm can learn about the problem that it must solve. */
export interface ProblemParameters {
  /** Maximum number of distinct decisions: k for k-set agreement, and 1 for consensus. */
  readonly agreement: number;
  /** The number of possible inputs, which range from 0 to `values` − 1. */
  readonly values: number;
  /** The validity condition, such as `sender` for a broadcast. Undefined for the default. */
  readonly validity?: Validity | undefined;
}

export type ForProblem<State = unknown, Message = unknown, Decided = Value> = (
  problem: ProblemParameters,
) => Partial<
  Pick<Algorithm<State, Message, Decided>, 'rounds' | 'init' | 'send' | 'receive' | 'decide'>
>;

/**
 * A synchronous consensus algorithm, written as plain functions. Processes count from 0 and rounds
 * from 1. Every function must be deterministic and depend only on its arguments, so that equal
 * views lead to equal decisions.
 *
 * In round k, every process that has not yet crashed sends its messages. Then every process that
 * survives round k receives the messages that reached it. A process with omission failures takes
 * the same steps, but some messages from or to it are lost.
 */
export interface Algorithm<State = unknown, Message = unknown, Decided = Value> {
  readonly name: string;
  /**
   * Set this if the algorithm may decide early. `decide` is then called after `init` and after
   * every round until it returns a value. That decision is final, but the process keeps sending and
   * receiving. By default, `decide` is called once, after the last round.
   */
  readonly early?: boolean;
  /**
   * Whether `init` receives the common coin. By default it does if its fifth parameter is named
   * `coin` or has no default value.
   */
  readonly usesCoin?: boolean;
  /** The number of rounds for `n` processes and up to `f` failures: a non-negative integer. */
  rounds(n: number, f: number): number;
  /**
   * The initial state of process `p`. States are never copied: a function may modify its own
   * process's state, but no other.
   * @param coin a number in [0, 1) shared by all processes, drawn after the failures are fixed
   */
  init(p: number, n: number, f: number, input: Value, coin?: number): State;
  /**
   * The message to process `to` in `round`, or undefined to send nothing. Messages consist of null,
   * booleans, numbers, strings, arrays and plain objects. Called once for every other process, even
   * if the message will be lost.
   */
  send(state: State, round: number, to: number): Message | undefined;
  /** The state after `round`. `inbox` holds the delivered messages, sorted by sender. */
  receive(state: State, round: number, inbox: readonly Received<Message>[]): State;
  /**
   * The decision in this state, or undefined if there is none yet. It must be a possible input,
   * unless the validity is `sender` or a custom property is selected. Then it may be any data that
   * a message may be.
   */
  decide(state: State): Decided | undefined;
  /** Custom properties, which can be selected by name. */
  readonly properties?: Readonly<Record<string, Predicate<Decided>>>;
  // The second type lets `{ ...algorithm, init }` use a different state type.
  /** Invariants (`always`) and reachability checks (`sometimes`), which are always checked. */
  readonly checks?: readonly (
    | AlgorithmCheck<State, Decided>
    | Pick<AlgorithmCheck, 'kind' | 'name'>
  )[];
  /**
   * Adapts the algorithm to the problem, before any other call. The functions that it returns
   * replace those of the same name. As with `checks`, the second type is for copies.
   */
  readonly forProblem?: ForProblem<State, Message, Decided> | CallableFunction;
  /** Returns true if this size is supported, or else false or a requirement such as "n > 3f". */
  supportsSize?(n: number, f: number): boolean | string;
  /**
   * Additional messages that the Byzantine process `p` may send in `round`, such as malformed ones.
   * It can always send those that the setting's `forge` selects.
   */
  byzantineMessages?(p: number, n: number, f: number, round: number): readonly unknown[];
  /**
   * How Byzantine messages are written in an execution. The text must have matching brackets and
   * quotes, and no comma or space outside them. By default it is JSON with optional quotes.
   */
  readonly messageText?: { write(message: unknown): string; read(text: string): unknown };
  // As with `checks`, the second type lets a copy of an algorithm use different types.
  /** The text of a state in traces, diagrams and pages. By default it is like `console.log`'s. */
  readonly showState?: ((state: State) => string) | CallableFunction;
  /** The text of a message in traces, diagrams, pages and reports of Byzantine messages. */
  readonly showMessage?: ((message: Message) => string) | CallableFunction;
}

/** An algorithm with any type of decision. */
// biome-ignore lint/suspicious/noExplicitAny: decisions are both returned and passed to properties
export type AnyAlgorithm<State = unknown> = Algorithm<State, unknown, any>;

/** The functions that every algorithm must have. */
export const FUNCTIONS = ['rounds', 'init', 'send', 'receive', 'decide'] as const;

/** Explains why an exported value is not an algorithm. Returns undefined if it is one. */
export function shapeFault(candidate: unknown, { needsName = true } = {}): string | undefined {
  if (candidate === null || candidate === undefined) return `it is ${candidate}, not an object`;
  if (typeof candidate !== 'object') return `it is a ${typeof candidate}, not an object`;
  const fields: Partial<Readonly<Record<keyof Algorithm, unknown>>> = candidate;
  const mayLackName = !needsName && fields.name === undefined;
  if (typeof fields.name !== 'string' && !mayLackName) return 'it has no "name"';
  const missing = FUNCTIONS.find((name) => typeof fields[name] !== 'function');
  if (missing !== undefined) return `it has no function "${missing}"`;
  const wrong = (['early', 'usesCoin'] as const).find(
    (name) => fields[name] !== undefined && typeof fields[name] !== 'boolean',
  );
  return wrong && `"${wrong}" is not true or false`;
}

/**
 * An execution after one of its rounds. Arrays are indexed by process. It does not record which
 * messages were lost, because searches merge executions that differ only in that.
 */
export interface RoundSnapshot<State = unknown, Decided = Value> {
  /** The round that just ended, or 0 before the first round. */
  readonly round: number;
  /** Each process's state, or undefined if it has crashed or is Byzantine. Do not modify them. */
  readonly states: readonly (State | undefined)[];
  /** The processes that are not Byzantine, and have not crashed or omitted a message so far. */
  readonly correct: readonly number[];
  /** Whether each process is in `correct`. A check always receives this field. */
  readonly isCorrect?: readonly boolean[];
  readonly inputs: readonly Value[];
  /** Each process's decision, even if it crashed later. Undefined until it decides. */
  readonly decisions: readonly (Decided | undefined)[];
  /** The round after which each process decided. */
  readonly decidedAfter: readonly (number | undefined)[];
  /** True if the network has lost a message, or would have if one had been sent. */
  readonly isMessageLost: boolean;
}

/** The result of `always` or `sometimes`. Put it in the algorithm's `checks`. */
export interface AlgorithmCheck<State = unknown, Decided = Value> {
  readonly kind: 'always' | 'sometimes';
  readonly name: string;
  holds(snapshot: RoundSnapshot<State, Decided>): boolean | string;
}

/**
 * An invariant: `holds` must return true initially and after every round of every execution. It may
 * return a string that describes the violation.
 */
export function always<State, Decided = Value>(
  holds: AlgorithmCheck<State, Decided>['holds'],
): AlgorithmCheck<State, Decided>;
/** An invariant with a name for reports. */
export function always<State, Decided = Value>(
  name: string,
  holds: AlgorithmCheck<State, Decided>['holds'],
): AlgorithmCheck<State, Decided>;
export function always(
  first: string | AlgorithmCheck['holds'],
  second?: AlgorithmCheck['holds'],
): AlgorithmCheck {
  const [name, holds] = typeof first === 'string' ? [first, second!] : ['invariant', first];
  return { kind: 'always', name, holds };
}

/** A reachability check: a proof requires `holds` to be true at the end of some execution. */
export function sometimes<State, Decided = Value>(
  name: string,
  holds: (execution: RoundSnapshot<State, Decided>) => boolean,
): AlgorithmCheck<State, Decided> {
  return { kind: 'sometimes', name, holds };
}

/** The result of a `sometimes` check: reached, never reached, or not seen in a partial search. */
export type Reachability = { readonly name: string } & (
  | { readonly status: 'reached'; readonly execution: Execution; readonly coin?: number }
  | { readonly status: 'never' | 'not-seen' }
);
