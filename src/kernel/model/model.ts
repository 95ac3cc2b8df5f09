/**
 * The failure model (Hadzilacos and Toueg 1994).
 * - `crash`: a faulty process stops.
 * - `one-per-round`: the same, with at most one crash per round.
 * - Omissions: a faulty process may crash, and may also fail to send or receive messages.
 * - `message-loss`: no process is faulty, but up to f messages are lost in each round (Santoro and
 * Widmayer 1989).
 */
export type Failures =
  | 'crash'
  | 'one-per-round'
  | 'send-omission'
  | 'receive-omission'
  | 'general-omission'
  | 'message-loss';

/** Who drops a message: its sender, its receiver or the network. */
export type OmissionKind = 'send' | 'receive' | 'network';

/** The kinds of omission that each failure model allows. */
export const OMISSIONS: Readonly<Record<Failures, readonly OmissionKind[]>> = {
  crash: [],
  'one-per-round': [],
  'send-omission': ['send'],
  'receive-omission': ['receive'],
  'general-omission': ['send', 'receive'],
  'message-loss': ['network'],
};

/** The maximum number of crashes per round, for the failure models that limit it. */
export const CRASHES_AT_ONCE: Readonly<Partial<Record<Failures, number>>> = { 'one-per-round': 1 };

/**
 * The synchronous model: `n` processes p0 … p(n−1), up to `f` of which are faulty, and `rounds`
 * rounds, numbered from 1. Inputs are 0 … `values` − 1. The defaults are crash failures and two
 * values. With `message-loss`, `f` is the maximum number of lost messages per round.
 */
export interface Model {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
  readonly failures?: Failures;
  readonly values?: number;
  /** The problem that a chain is about, if it is not textbook consensus. */
  readonly problem?: AgreementProblem;
}

/** The validity conditions. `forcedValue` says what each of them requires. */
export const VALIDITIES = ['proposed', 'unanimous', 'commit', 'weak', 'sender'] as const;

/**
 * A variant of binary consensus. Textbook consensus has `weak` validity, non-uniform agreement and
 * no deadline.
 */
export interface AgreementProblem {
  readonly validity: (typeof VALIDITIES)[number];
  /** Whether agreement also binds faulty processes. */
  readonly uniform?: boolean;
  /**
   * Entry e is the round by which the correct processes decide if e processes are faulty. Without
   * an entry, they decide by the last round.
   */
  readonly deadline?: readonly number[];
}

/** Limits on the size of a model. */
export const MAX_PROCESSES = 1000;
export const MAX_ROUNDS = 1000;
export const MAX_VALUES = 10;

/** The path to a nested value, such as `["crashes", 0, "round"]`. */
export type Path = readonly (string | number)[];

/** Why a model is invalid: `found` is out of range, or is an unknown failure model. */
export interface ModelFault {
  readonly code:
    | 'model.processes'
    | 'model.faulty'
    | 'model.rounds'
    | 'model.failures'
    | 'model.values'
    | 'model.problem';
  readonly path: Path;
  readonly found: number | string;
}

/**
 * Returns why `model` is invalid, or undefined if it is valid. A valid model has integers with 1 ≤
 * n ≤ 1000, 0 ≤ f ≤ n, 0 ≤ rounds ≤ 1000 and 2 ≤ values ≤ 10. With `message-loss`, f may be up to
 * n(n−1).
 */
export function modelFault(model: Model): ModelFault | undefined {
  const { n, f, rounds, failures = 'crash', values = 2 } = model;
  if (!isWithin(n, 1, MAX_PROCESSES)) return { code: 'model.processes', path: ['n'], found: n };
  const maxF = failures === 'message-loss' ? n * (n - 1) : n;
  if (!isWithin(f, 0, maxF)) return { code: 'model.faulty', path: ['f'], found: f };
  if (!isWithin(rounds, 0, MAX_ROUNDS))
    return { code: 'model.rounds', path: ['rounds'], found: rounds };
  if (!Object.keys(OMISSIONS).includes(failures))
    return { code: 'model.failures', path: ['failures'], found: failures };
  if (!isWithin(values, 2, MAX_VALUES))
    return { code: 'model.values', path: ['values'], found: values };
  if (model.problem === undefined) return undefined;
  const { validity, deadline } = model.problem;
  if (!VALIDITIES.includes(validity)) return problemFault('validity', validity);
  if (values !== 2) return problemFault('values', values);
  // The argument needs a correct process in every execution.
  if (failures !== 'message-loss' && f === n) return problemFault('f', f);
  return deadlineFault(deadline, failures);
}

/** More failures cannot mean an earlier deadline. With message loss, no process is faulty. */
export function deadlineFault(
  deadline: readonly number[] = [],
  failures?: string,
): ModelFault | undefined {
  const isValid = deadline.every((round, e) => isWithin(round, deadline[e - 1] ?? 0, MAX_ROUNDS));
  if (!isValid) return problemFault('deadline', deadline.join());
  const isUseless = deadline.length > 0 && failures === 'message-loss';
  return isUseless ? problemFault('failures', failures) : undefined;
}

function problemFault(key: string, found: number | string): ModelFault {
  return { code: 'model.problem', path: [key], found };
}

/** Whether `value` is an integer between `low` and `high`, inclusive. */
export function isWithin(value: number, low: number, high: number): boolean {
  return Number.isInteger(value) && value >= low && value <= high;
}
