import type { Execution } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';
import { withFailures } from './omissions.js';

/** Identifies a message in an execution. */
export interface MessageSlot {
  readonly from: number;
  readonly to: number;
  readonly round: number;
}

/** A message that was sent. `text` shows its content if the sender is Byzantine. */
export interface SentMessage extends MessageSlot {
  readonly text?: string;
}

/** The round in which a process crashes, or Infinity if it never does. */
export function crashRound({ crashes }: Execution, p: number): number {
  return crashes.find(({ process }) => process === p)?.round ?? Number.POSITIVE_INFINITY;
}

/** The cause of a lost message, or undefined if the message arrives. */
export function lossAt(
  { crashes, omissions = [] }: Execution,
  slot: MessageSlot,
): 'crash' | OmissionKind | undefined {
  const { from, to, round } = slot;
  const crash = crashes.find((it) => it.process === from && it.round <= round);
  if (crash && (crash.round < round || !crash.reaches.includes(to))) return 'crash';
  return omissions.find((it) => {
    const [process, peer] = endsOf(it.kind, slot);
    return it.round === round && it.process === process && it.peers.includes(peer);
  })?.kind;
}

/** Returns the execution with this message delivered. The same processes stay faulty. */
export function withDelivered(
  { inputs, crashes, omissions = [] }: Execution,
  slot: MessageSlot,
): Execution {
  const { from, to, round } = slot;
  return withFailures(
    inputs,
    crashes.map((it) =>
      it.process === from && it.round === round
        ? { ...it, reaches: [...new Set([...it.reaches, to])] }
        : it,
    ),
    omissions.map((it) => {
      const [process, peer] = endsOf(it.kind, slot);
      const isMatch = it.process === process && it.round === round;
      return isMatch ? { ...it, peers: it.peers.filter((p) => p !== peer) } : it;
    }),
  );
}

/** The process that an omission of this kind belongs to, and its peer. */
export function endsOf(kind: OmissionKind, { from, to }: MessageSlot): readonly [number, number] {
  return kind === 'receive' ? [to, from] : [from, to];
}
