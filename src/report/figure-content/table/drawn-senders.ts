import type { Execution } from '../../../kernel/model/execution.js';
import { crashRound, type MessageSlot } from '../../../model/failures/delivery.js';
import { lostBy } from '../../../model/failures/omissions.js';
import type { LinkChange } from '../../../similarity/link/link-reason.js';
import { groupBy } from '../../../support/collections/groups.js';

/** All the messages of one sender in one round. A cell draws all of them, or none. */
export type Broadcast = Pick<MessageSlot, 'from' | 'round'>;

/** A visible execution of a row, and how it differs from the previous one if that is visible. */
export interface VisibleCell {
  readonly execution: Execution;
  readonly changes: readonly LinkChange[];
}

/**
 * Chooses the messages for each cell of a row. A cell draws the broadcasts that fail in it, and
 * those that its step has restored. A process that stays silent is just a cross. If a round has
 * only one such sender in the whole row, every cell draws it, so that only real changes stand out.
 * @param row undefined stands for a blank, on which nothing may depend
 * @param shared further broadcasts for every cell
 */
export function drawnSenders(
  row: readonly (VisibleCell | undefined)[],
  shared: readonly Broadcast[],
): readonly BroadcastSet[] {
  const changed = row.map((it) => new BroadcastSet((it?.changes ?? []).flatMap(broadcastsOf)));
  const changing = new BroadcastSet(changed.flatMap((it) => it.all));
  const failing = row.map((cell) =>
    cell
      ? failingIn(cell.execution).filter((it) => changing.has(it) || !isSilent(cell.execution, it))
      : [],
  );
  const byRound = groupBy(new BroadcastSet(failing.flat()).all, (it) => it.round);
  const alone = [...byRound.values()].filter((it) => it.length === 1).flat();
  return failing.map((own, i) => {
    const restored = (failing[i - 1] ?? []).filter((it) => changed[i]!.has(it));
    const busy = new Set([...own, ...restored].map((it) => it.round));
    // A round that is still empty shows the messages that the next step loses.
    const next = (failing[i + 1] ?? []).filter(
      (it) => changed[i + 1]!.has(it) && !busy.has(it.round),
    );
    return new BroadcastSet([...own, ...restored, ...next, ...alone, ...shared]);
  });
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
  if (change.kind === 'input') return [{ from: change.process, round: 1 }];
  return change.kind === 'fault' ? [] : change.messages;
}

/** Whether the sender crashes before it reaches any running process. */
function isSilent(execution: Execution, { from, round }: Broadcast): boolean {
  const crash = execution.crashes.find((it) => it.process === from && it.round === round);
  return crash?.reaches.every((to) => crashRound(execution, to) <= round) ?? false;
}
