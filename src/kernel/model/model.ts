/**
 * What a faulty process may do (Hadzilacos and Toueg 1994). `crash`: it stops. `one-per-round`: it
 * stops, and no two processes crash in the same round. Omissions: it may crash, and before that it
 * may lose some of the messages that it sends, or that are sent to it, or both. With `message-loss`
 * no process is faulty, but each round may lose up to f messages (Santoro and Widmayer 1989).
 */
export type Failures =
  | 'crash'
  | 'one-per-round'
  | 'send-omission'
  | 'receive-omission'
  | 'general-omission'
  | 'message-loss';

/** What loses a message: its sender, its receiver, or the network between them. */
export type OmissionKind = 'send' | 'receive' | 'network';

/** The omissions that an execution may have. */
export const OMISSIONS: Readonly<Record<Failures, readonly OmissionKind[]>> = {
  crash: [],
  'one-per-round': [],
  'send-omission': ['send'],
  'receive-omission': ['receive'],
  'general-omission': ['send', 'receive'],
  'message-loss': ['network'],
};

/** The most crashes in one round, for the kinds that limit them. */
export const CRASHES_AT_ONCE: Readonly<Partial<Record<Failures, number>>> = { 'one-per-round': 1 };

/**
 * The synchronous model: `n` processes p0 … p(n−1), of which at most `f` are faulty, and `rounds`
 * rounds, counted from 1. The defaults are those of the slides: faulty processes crash, and there
 * are two values. Values are the numbers 0 … `values` − 1. With `message-loss`, `f` counts the lost
 * messages of a round instead.
 */
export interface Model {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
  readonly failures?: Failures;
  readonly values?: number;
}

/** The largest model that is judged. */
export const MAX_PROCESSES = 1000;
export const MAX_ROUNDS = 1000;
export const MAX_VALUES = 10;

/** The keys that lead to a part of some data: `["crashes", 0, "round"]`. */
export type Path = readonly (string | number)[];

/** Why some data is not a model: `found` is out of range, or not a known kind of failures. */
export interface ModelFault {
  readonly code:
    | 'model.processes'
    | 'model.faulty'
    | 'model.rounds'
    | 'model.failures'
    | 'model.values';
  readonly path: Path;
  readonly found: number | string;
}

/**
 * Why `model` is not a model; undefined if it is one: 1 ≤ n ≤ 1000, 0 ≤ f ≤ n, 0 ≤ rounds ≤ 1000
 * and 2 ≤ values ≤ 10, all of them whole numbers. Where f counts messages, f ≤ n(n−1).
 */
export function modelFault(model: Model): ModelFault | undefined {
  const { n, f, rounds, failures = 'crash', values = 2 } = model;
  if (!isWithin(n, 1, MAX_PROCESSES)) return { code: 'model.processes', path: ['n'], found: n };
  const most = failures === 'message-loss' ? n * (n - 1) : n;
  if (!isWithin(f, 0, most)) return { code: 'model.faulty', path: ['f'], found: f };
  if (!isWithin(rounds, 0, MAX_ROUNDS))
    return { code: 'model.rounds', path: ['rounds'], found: rounds };
  if (!Object.keys(OMISSIONS).includes(failures))
    return { code: 'model.failures', path: ['failures'], found: failures };
  if (!isWithin(values, 2, MAX_VALUES))
    return { code: 'model.values', path: ['values'], found: values };
  return undefined;
}

/** Whether `value` is a whole number from `low` to `high`. */
export function isWithin(value: number, low: number, high: number): boolean {
  return Number.isInteger(value) && value >= low && value <= high;
}
