import type { Execution, Omission, Value } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';

/**
 * The character for each kind of omission. Diagrams also use the send and receive characters to
 * mark a faulty process and, in text, an omitted message.
 */
export const OMISSION_SIGNS: Readonly<Record<OmissionKind, string>> = {
  send: '!',
  receive: '?',
  network: '/',
};

/** The omission kinds, in the order in which they are listed in text. */
export const OMISSION_KINDS = Object.keys(OMISSION_SIGNS) as readonly OmissionKind[];

/** A regular expression for the character of a crash or of any omission. */
export const FAILURE_SIGN = `[@${Object.values(OMISSION_SIGNS).join('')}]`;

/** The omissions that make their process faulty. Any other kind is a lost message. */
const FAULT_KINDS = ['send', 'receive'] as const;

export function isFault(kind: string | undefined): kind is (typeof FAULT_KINDS)[number] {
  return FAULT_KINDS.some((it) => it === kind);
}

/**
 * The messages that an omission loses. Its process is their sender, or their receiver for a receive
 * omission.
 */
export function lostBy({ process, kind, peers }: Omission): readonly [from: number, to: number][] {
  return peers.map((peer) => (kind === 'receive' ? [peer, process] : [process, peer]));
}

/** The processes whose decisions do not count, because they crash or omit. */
export function faultyIn({ crashes, omissions = [] }: Execution): ReadonlySet<number> {
  const faults = omissions.filter(({ kind }) => isFault(kind));
  return new Set([...crashes, ...faults].map(({ process }) => process));
}

/** The kinds of omissions that a process has: send, receive, both or neither. */
export function omittedBy(process: number, { omissions = [] }: Execution): readonly OmissionKind[] {
  return FAULT_KINDS.filter((kind) =>
    omissions.some((it) => it.process === process && it.kind === kind),
  );
}

/** The execution without the failures after `round`. */
export function upToRound(
  { inputs, crashes, omissions = [] }: Execution,
  round: number,
): Execution {
  const isPast = (it: { readonly round: number }) => it.round <= round;
  return withFailures(inputs, crashes.filter(isPast), omissions.filter(isPast));
}

/** Builds an execution, leaving out the `omissions` field if it would be empty. */
export function withFailures(
  inputs: Execution['inputs'],
  crashes: Execution['crashes'],
  omissions: readonly Omission[],
): Execution {
  return omissions.length === 0 ? { inputs, crashes } : { inputs, crashes, omissions };
}

/** The failure-free execution in which all inputs are `value`: α^0 for 0, α^n for 1. */
export function allPropose(n: number, value: Value): Execution {
  return { inputs: new Array<Value>(n).fill(value), crashes: [] };
}

/** Whether no process is faulty and no message is lost. */
export function isFailureFree({ crashes, omissions = [] }: Execution): boolean {
  return crashes.length === 0 && omissions.length === 0;
}
