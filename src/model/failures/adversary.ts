import type { Execution, Omission } from '../../kernel/model/execution.js';
import type { AgreementProblem, Failures, Model } from '../../kernel/model/model.js';
import { faultyIn } from './omissions.js';

/*
 * Failure models that algorithms can be run in, but that the kernel does not know. Each is a model
 * of the kernel with a stronger or weaker adversary, so its executions have the same form.
 */

/**
 * `byzantine`: a faulty process may send anything. `clean-crash`: a crashing process's last message
 * reaches all processes or none.
 */
export type Adversary = 'byzantine' | 'clean-crash';

/** The name of any failure model that an algorithm can be run in. */
export type AlgorithmFailures = Failures | Adversary;

/**
 * What a Byzantine process may send, besides nothing and the algorithm's declared messages. `own`:
 * what it would send in that round if it were correct. `well-formed`: what any correct process
 * sends in that round, and mixtures of the parts of those messages. `malformed`: the well-formed
 * messages, and a fixed list of damaged ones.
 */
export type Forge = 'well-formed' | 'own' | 'malformed';

export const FORGES: readonly Forge[] = ['well-formed', 'own', 'malformed'];

/** An algorithm's model. With an `adversary`, `failures` is the closest kernel model. */
export interface AlgorithmModel extends Model {
  readonly adversary?: Adversary;
  /** A selected custom property, if there is one. A decision may then be any plain data. */
  readonly customProperty?: string;
  /**
   * The problem, if the user has stated any part of it. It describes results and names decisions,
   * whereas `problem` would change what the kernel accepts.
   */
  readonly statedProblem?: AgreementProblem;
  /** Set for a broadcast, which also allows any decision, such as "SF" for a faulty sender. */
  readonly isBroadcast?: true;
  /** The strings that count as the values 0, 1, … in decisions. */
  readonly valueNames?: readonly string[];
  /** Set if a custom property or a check sees the decisions, so names and enum members are kept. */
  readonly keepsNames?: true;
  /**
   * What ambiguous results of `decide` have turned out to mean. `booleans`: validity takes `false`
   * and `true` for 0 and 1, and no process may decide a number. `mixed`: both are decided, so they
   * differ. `nullable`: `null` means no decision, even with Byzantine failures. `valueless`: the
   * processes decide no value when nothing fails, so integrity takes that for a faulty sender.
   */
  readonly reading?: 'booleans' | 'mixed' | 'nullable' | 'valueless' | undefined;
  /** With Byzantine failures: the messages that are tried. Default: `well-formed`. */
  readonly forge?: Forge;
  /** With Byzantine failures: whether a record with a field `signer` is a signature. */
  readonly signatures?: true;
}

export function forgeOf({ forge = 'well-formed' }: AlgorithmModel): Forge {
  return forge;
}

export function hasSignatures({ signatures }: AlgorithmModel): boolean {
  return signatures === true;
}

const KERNEL_FAILURES: Readonly<Record<Adversary, Failures>> = {
  byzantine: 'send-omission',
  'clean-crash': 'crash',
};

/** The name that selects a model's failures, as in `--failures`. */
export function failuresName(model: {
  readonly failures?: AlgorithmFailures | undefined;
  readonly adversary?: Adversary | undefined;
}): AlgorithmFailures {
  return model.adversary ?? model.failures ?? 'crash';
}

/** The fields of a model that has these failures. */
export function failureFields(
  name: AlgorithmFailures,
): Pick<AlgorithmModel, 'failures' | 'adversary'> {
  return isAdversary(name)
    ? { failures: KERNEL_FAILURES[name], adversary: name }
    : { failures: name };
}

/** Whether only algorithms can be run in this failure model, since the kernel does not know it. */
export function isAdversary(name: AlgorithmFailures): name is Adversary {
  return Object.hasOwn(KERNEL_FAILURES, name);
}

export function isByzantine(model: Parameters<typeof failuresName>[0]): boolean {
  return failuresName(model) === 'byzantine';
}

export function isCleanCrash(model: Parameters<typeof failuresName>[0]): boolean {
  return failuresName(model) === 'clean-crash';
}

/**
 * What a Byzantine process does in one round: a send omission in which some of the `peers` get a
 * forged message instead of none. In all other respects the process follows the algorithm.
 */
export interface Forgery extends Omission {
  /** The text of the message to each peer that gets one. Other entries are ignored. */
  readonly forged?: Readonly<Record<number, string>>;
}

/** The forgeries and plain omissions of an execution. */
export function forgeriesIn({ omissions = [] }: Execution): readonly Forgery[] {
  return omissions;
}

/** The processes that an execution marks as Byzantine, rather than as crashing or omitting. */
export function byzantineIn(execution: Execution): ReadonlySet<number> {
  return new Set(forgeriesIn(execution).flatMap((it) => (it.forged ? it.process : [])));
}

/** The processes that are Byzantine in an execution of this model, even if they only withhold. */
export function byzantineOf(model: Model, execution: Execution): ReadonlySet<number> {
  return isByzantine(model) ? faultyIn(execution) : new Set();
}

/** The execution in which every forged message counts as delivered. */
export function withForgeriesDelivered(execution: Execution): Execution {
  if (forgeriesIn(execution).every(({ forged }) => forged === undefined)) return execution;
  const omissions = forgeriesIn(execution).map(({ forged, ...it }) => ({
    ...it,
    peers: it.peers.filter((to) => forged?.[to] === undefined),
  }));
  return { ...execution, omissions };
}

/** Whether up to f processes may crash in any way, and perhaps omit messages. */
export function allowsAnyCrashes(model: AlgorithmModel): boolean {
  const failures = failuresName(model);
  return failures === 'crash' || failures.endsWith('-omission');
}
