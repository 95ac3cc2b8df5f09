import type { Execution } from '../../../kernel/model/execution.js';
import { crashRound, type MessageSlot } from '../../../model/failures/delivery.js';
import { lostBy } from '../../../model/failures/omissions.js';
import { type LinkChange, messagesOf } from '../../../similarity/link/link-reason.js';

/** All the messages of one sender in one round. A cell draws them together. */
export type Broadcast = Pick<MessageSlot, 'from' | 'round'>;

/** A visible execution of a row, and how it differs from the previous one if that is visible. */
export interface VisibleCell {
  readonly execution: Execution;
  readonly changes: readonly LinkChange[];
  /** Whether those changes are meant as one link, and not as a ≈. */
  readonly isLink: boolean;
  /** What the words about the step rely on. */
  readonly explained: readonly Broadcast[];
}

/**
 * Chooses the broadcasts that every cell of a row draws, so that an arrow differs between two cells
 * only if the executions do. These are the broadcasts that fail in a cell, that a link changes, or
 * that explain a step. A process that stays silent is just a cross.
 * @param cells the row without its blanks, on which nothing may depend
 * @param planned further broadcasts to draw
 */
export function drawnSenders(
  cells: readonly VisibleCell[],
  planned: readonly Broadcast[],
): BroadcastSet {
  const changing = new BroadcastSet(cells.flatMap(({ changes }) => changes.flatMap(broadcastsOf)));
  const failing = cells.flatMap(({ execution }) =>
    failingIn(execution).filter((it) => changing.has(it) || !isSilent(execution, it)),
  );
  const linked = cells.flatMap(({ isLink, changes }) =>
    isLink ? changes.flatMap(messagesOf) : [],
  );
  const explained = cells.flatMap((cell) => cell.explained);
  return new BroadcastSet([...failing, ...linked, ...explained, ...planned]);
}

export class BroadcastSet {
  readonly #members: ReadonlyMap<string, Broadcast>;

  constructor(broadcasts: readonly Broadcast[]) {
    this.#members = new Map(broadcasts.map((it) => [keyOf(it), it]));
  }

  get all(): readonly Broadcast[] {
    return [...this.#members.values()];
  }

  has(broadcast: Broadcast): boolean {
    return this.#members.has(keyOf(broadcast));
  }
}

function keyOf({ from, round }: Broadcast): string {
  return `${from} ${round}`;
}

/** The broadcasts during which the sender crashes, or of which a message is lost. */
export function failingIn({ crashes, omissions = [] }: Execution): readonly Broadcast[] {
  return [
    ...crashes.map(({ process, round }) => ({ from: process, round })),
    ...omissions.flatMap((it) => lostBy(it).map(([from]) => ({ from, round: it.round }))),
  ];
}

/** A new input changes what its process sends in round 1. */
function broadcastsOf(change: LinkChange): readonly Broadcast[] {
  return change.kind === 'input' ? [{ from: change.process, round: 1 }] : messagesOf(change);
}

/** Whether the sender crashes before it reaches any running process. */
export function isSilent(execution: Execution, { from, round }: Broadcast): boolean {
  const crash = execution.crashes.find((it) => it.process === from && it.round === round);
  return crash?.reaches.every((to) => crashRound(execution, to) <= round) ?? false;
}
