import type { Execution, Value } from '../../../../../kernel/model/execution.js';
import { hasSignatures } from '../../../../../model/failures/adversary.js';
import { forgeryTo } from '../../../../../model/failures/forgery.js';
import { withFailures } from '../../../../../model/failures/omissions.js';
import type { Algorithm, Received } from '../../../algorithm/algorithm.js';
import { copyMessage } from '../../../algorithm/message.js';
import { type SigningPower, unforgeableIn } from '../../../algorithm/messages/signatures.js';
import type { MessageTerm } from '../../../algorithm/messages/term.js';
import { termOf, writeMessage } from '../../runtime/message-text.js';
import type { Simulator, Trial } from '../../runtime/simulator/simulator.js';

/**
 * The message that a Byzantine process sends, as a frozen copy, or undefined for none.
 * @param power what the adversary can sign, if the model has signatures
 */
export type Script = (from: number, round: number, to: number, power?: SigningPower) => unknown;

/** An execution whose forged messages are chosen while it runs. */
export interface AttackPlan {
  readonly inputs: readonly Value[];
  readonly byzantine: readonly number[];
  readonly script: Script;
}

/** What happened in an attack. */
export interface AttackRun {
  readonly execution: Execution;
  readonly trial: Trial;
  /** The messages of the correct processes, indexed by round, sender and receiver. */
  readonly sent: readonly (readonly (readonly unknown[] | undefined)[] | undefined)[];
}

/** A larger attack would take longer to record after every round than to run. */
const MAX_RECORDED_STEPS = 200;

/**
 * Runs an attack once. In each round, the script chooses after all correct processes have sent, so
 * it can use their signatures. A message that it cannot sign is not sent.
 * @throws AlgorithmFaultError
 */
export function runAttack(
  simulator: Simulator,
  { inputs, byzantine, script }: AttackPlan,
): AttackRun {
  const { algorithm, model, recorder } = simulator;
  const correct = [...inputs.keys()].filter((p) => !byzantine.includes(p));
  const forgeries = Array.from({ length: model.rounds }, (_, i) =>
    byzantine.map((q) => forgeryTo(q, i + 1, correct, () => undefined)),
  );
  const executionSoFar = () => withFailures(inputs, [], forgeries.flat());
  const isRecorded = model.n * model.rounds <= MAX_RECORDED_STEPS;
  const known = new Map<string, MessageTerm>();
  const power = hasSignatures(model) ? { byzantine, known } : undefined;
  const sent: unknown[][][] = [];
  const textOf = memoizePerMessage((message) =>
    power && unforgeableIn(termOf(algorithm, message), power)
      ? undefined
      : writeMessage(algorithm, message),
  );
  /** For each round so far, the forged part of each inbox. */
  const forged: Received<unknown>[][][] = [];
  const forge = (round: number): Received<unknown>[][] => {
    const inboxes = inputs.map((): Received<unknown>[] => []);
    const textTo = (from: number) => (to: number) => {
      const message = script(from, round, to, power);
      const text = message === undefined ? undefined : textOf(message, round);
      if (text !== undefined) inboxes[to]!.push(Object.freeze({ from, message }));
      return text;
    };
    forgeries[round - 1] = byzantine.map((q) => forgeryTo(q, round, correct, textTo(q)));
    // If a forged message causes an infinite loop, the report needs the execution.
    if (byzantine.length > 0) recorder.update(isRecorded ? executionSoFar() : undefined);
    return inboxes;
  };
  let [last, copy]: [unknown, unknown] = [undefined, undefined];
  const note = (from: number, round: number, to: number, message: unknown): void => {
    sent[round] ??= [];
    if (!sent[round][from] || !Object.is(message, last)) {
      [last, copy] = [message, copyMessage(message)];
      if (power) for (const it of termOf(algorithm, copy).signatures) known.set(it.key, it);
    }
    sent[round][from] ??= new Array(model.n);
    sent[round][from][to] = copy;
  };
  const attacked = (base: Algorithm): Algorithm => ({
    ...base,
    send(state, round, to) {
      const [message, from] = [base.send(state, round, to), recorder.process];
      if (message !== undefined && !byzantine.includes(from)) note(from, round, to, message);
      return message;
    },
    receive(state, round, inbox) {
      forged[round] ??= forge(round);
      const added = forged[round][recorder.process]!;
      const all = added.length === 0 ? inbox : [...inbox, ...added].sort((a, b) => a.from - b.from);
      return base.receive(state, round, all);
    },
  });
  const trial = simulator.watchedBy(attacked).observe(executionSoFar());
  return { execution: executionSoFar(), trial, sent };
}

/** Computes a result once for each message of a round. */
function memoizePerMessage<T>(
  compute: (message: unknown) => T,
): (message: unknown, round: number) => T {
  const known: Map<unknown, T>[] = [];
  return (message, round) => {
    // A Map treats −0 as 0, but an algorithm can distinguish them.
    if (Object.is(message, -0)) return compute(message);
    known[round] ??= new Map();
    if (!known[round].has(message)) known[round].set(message, compute(message));
    return known[round].get(message)!;
  };
}
