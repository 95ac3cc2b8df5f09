/*
 * Finds the first difference between what a search computed for an execution and its plain run, in
 * which processes share nothing and states are never copied. Any difference discards the search.
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import { byzantineOf } from '../../../../model/failures/adversary.js';
import { quotedExecution } from '../../../../model/notation/notation.js';
import { describe, safeSnippet } from '../../algorithm/describe.js';
import {
  AlgorithmFaultError,
  nondeterminism,
  type PlainDifference,
} from '../../algorithm/fault.js';
import { copyMessage, sameData } from '../../algorithm/message.js';
import { describeDecision } from '../../algorithm/outcome.js';
import { varyingText } from '../runtime/plain-program.js';
import type { Simulator, Trial } from '../runtime/simulator/simulator.js';
import { runWatched } from '../runtime/simulator/watched.js';
import { unpackDecision } from '../search/tables/packed-decision.js';
import type { StepTables } from '../search/tables/step-tables.js';

/** What the processes do in one execution. The lists are indexed by round − 1, then by process. */
export interface Transcript {
  readonly execution: Execution;
  readonly trial: Trial;
  /** The message to each receiver. Missing for a process that has crashed before the round. */
  readonly sent: readonly (readonly (readonly unknown[] | undefined)[])[];
  /** The senders in the inbox. Missing for a process that does not complete the round. */
  readonly heard: readonly (readonly (readonly number[] | undefined)[])[];
}

export function transcriptOf(simulator: Simulator, execution: Execution): Transcript {
  const sent: unknown[][][] = Array.from({ length: simulator.model.rounds }, () => []);
  const heard: number[][][] = sent.map(() => []);
  let [last, copy]: unknown[] = [];
  const trial = runWatched(simulator, execution, {
    sent(process, round, to, message) {
      // The first receiver is p0, or p1 if p0 is the sender.
      const isFirst = to === Number(process === 0);
      if (isFirst) sent[round - 1]![process] = [];
      // The simulator notices if one object changes between two receivers.
      if (isFirst || message !== last) [last, copy] = [message, copyMessage(message)];
      sent[round - 1]![process]![to] = copy;
    },
    stepped(process, round, inbox) {
      if (round > 0) heard[round - 1]![process] = inbox.map(({ from }) => from);
    },
  });
  return { execution, trial, sent, heard };
}

/**
 * What the tables say about the execution of a plain run. That run only supplies which messages
 * arrive, and what the Byzantine processes send.
 * @throws whatever the tables throw
 */
export function transcriptByTables(tables: StepTables, plain: Transcript): Transcript {
  const { execution, heard } = plain;
  const byzantine = byzantineOf(tables.model, execution);
  // The tables use numbers for local states and for messages, with 0 for no message.
  const locals = execution.inputs.map((it, p) =>
    byzantine.has(p) ? undefined : tables.begin(p, it),
  );
  const sent = heard.map((inboxes, i) => {
    const numbers = locals.map((local, p) => {
      const plainSent = plain.sent[i]![p];
      // A crashed process sends nothing, and a Byzantine one sends the same as in the plain run.
      if (plainSent === undefined || local === undefined)
        return plainSent?.map((it) => (it === undefined ? 0 : tables.numberOfMessage(it)));
      const outbox = tables.send(local, p, i + 1);
      locals[p] = tables.afterSending(outbox);
      return plainSent.map((_, to) => tables.messageIn(outbox, to));
    });
    for (const [p, local] of locals.entries()) {
      if (local === undefined || inboxes[p] === undefined) continue;
      const inbox = new Int32Array(tables.model.n);
      for (const from of inboxes[p]) inbox[from] = numbers[from]![p]!;
      // Anonymous tables ignore the senders, and expect the messages in decreasing order.
      if (tables.isAnonymous) inbox.sort().reverse();
      locals[p] = tables.receive(local, i + 1, inbox, p);
    }
    return numbers.map((all) => all && messagesOf(tables, all));
  });
  const decisions = locals.map((it) =>
    unpackDecision(it === undefined ? 0 : tables.decisionOf(it)),
  );
  return { execution, trial: { kind: 'ran', execution, decisions }, sent, heard };
}

function messagesOf(tables: StepTables, numbers: readonly number[]): readonly unknown[] {
  const copies = new Map<number, unknown>([[0, undefined]]);
  return numbers.map((it) =>
    (copies.has(it) ? copies : copies.set(it, tables.copyOfMessage(it))).get(it),
  );
}

/** The earliest message of a correct process that differs, or else a decision that differs. */
export function differenceBetween(
  simulator: Simulator,
  plain: Transcript,
  searched: Transcript,
): PlainDifference | undefined {
  const { execution } = plain;
  const byzantine = byzantineOf(simulator.model, execution);
  for (const [i, outboxes] of plain.sent.entries())
    for (const [process, plainSent] of outboxes.entries()) {
      const other = searched.sent[i]![process];
      if (!plainSent || !other || byzantine.has(process)) continue;
      const to = plainSent.findIndex(
        (it, q) => q !== process && !isSameMessage(simulator, it, other[q]),
      );
      if (to < 0) continue;
      const [a, b] = [plainSent[to], other[to]].map((it) => `sends ${messageText(simulator, it)}`);
      return { execution, process, message: { round: i + 1, to }, plain: a!, searched: b! };
    }
  return differenceInOutcome(plain.trial, searched.trial);
}

/** Whether two messages are equal, or differ only in a way that the language leaves undefined. */
export function isSameMessage({ plain }: Simulator, one: unknown, other: unknown): boolean {
  if (sameData(one, other)) return true;
  return one !== undefined && other !== undefined && plain?.isSameMessage?.(one, other) === true;
}

export function messageText({ algorithm: { showMessage } }: Simulator, message: unknown): string {
  if (message === undefined) return 'nothing';
  return showMessage
    ? safeSnippet(() => String(Reflect.apply(showMessage, undefined, [message])), 200)
    : describe(message);
}

/** A process that decides differently, or that breaks a rule in only one of the two runs. */
export function differenceInOutcome(plain: Trial, searched: Trial): PlainDifference | undefined {
  const fault = [plain, searched].find((it) => it.kind === 'faulty')?.fault;
  if (fault && plain.kind === searched.kind) return undefined;
  const found =
    fault ?? (plain.kind === 'ran' && searched.kind === 'ran' && nondeterminism(plain, searched));
  if (!found) return undefined;
  const process = 'call' in found ? found.call.process : found.process;
  const words = (trial: Trial): string => {
    if (trial.kind === 'ran') return `decides ${describeDecision(trial.decisions[process])}`;
    return 'error' in trial.fault
      ? `throws ${trial.fault.error}`
      : `fails with ${trial.fault.code}`;
  };
  return { execution: found.execution, process, plain: words(plain), searched: words(searched) };
}

/** The exception that discards a search. Its reason describes the difference. */
export function discardError(
  simulator: Simulator,
  difference: PlainDifference,
): AlgorithmFaultError {
  const { execution, process, message, plain, searched } = difference;
  const what = message ? ` to p${message.to} in round ${message.round}` : '';
  const reason =
    `p${process} ${plain}${what} in the plain run of execution ${quotedExecution(execution)}, ` +
    `but ${searched} in the search`;
  return discardErrorFor(simulator, reason, difference);
}

/** Like `discardError`, for a difference that need not be part of a known execution. */
export function discardErrorFor(
  { plain }: Simulator,
  reason: string,
  difference?: PlainDifference,
): AlgorithmFaultError {
  const varying = plain?.varyingVariable?.();
  return new AlgorithmFaultError({
    code: 'algorithm.not-comparable',
    reason: varying === undefined ? reason : `${reason}. ${varyingText(varying)}`,
    hint: "keep all data in the process's state, as plain values",
    needsPlainRuns: true,
    ...(difference && { difference }),
  });
}
