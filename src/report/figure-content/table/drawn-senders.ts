import type { Execution } from '../../../kernel/model/execution.js';
import { crashRound, type MessageSlot } from '../../../model/failures/delivery.js';
import { lostBy } from '../../../model/failures/omissions.js';
import { type LinkChange, messagesOf } from '../../../similarity/link/link-reason.js';
import { groupBy } from '../../../support/collections/groups.js';

/** All the messages of one sender in one round. A cell draws them together. */
export type Broadcast = Pick<MessageSlot, 'from' | 'round'>;

/** A visible execution of a row, and how it differs from the previous one if that is visible. */
export interface VisibleCell {
  readonly execution: Execution;
  readonly changes: readonly LinkChange[];
  /** Whether those changes are meant as one link, and not as a ≈. */
  readonly isLink: boolean;
  /** What the words about the step rely on. Both of its cells draw these. */
  readonly explained: readonly Broadcast[];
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
    const restored = [
      ...(failing[i - 1] ?? []).filter((it) => changed[i]!.has(it)),
      ...linkMessages(row[i]),
    ];
    const after = row[i + 1];
    // A sender that has crashed in an earlier round has no arrows that could be drawn as lost.
    const vanishing = linkMessages(after).filter(
      (it) => crashRound(after!.execution, it.from) < it.round,
    );
    const explained = [row[i], after].flatMap((it) => it?.explained ?? []);
    const busy = new Set([...own, ...restored].map((it) => it.round));
    // A round that is still empty shows the messages that the next step loses.
    const next = (failing[i + 1] ?? []).filter(
      (it) => changed[i + 1]!.has(it) && !busy.has(it.round),
    );
    return new BroadcastSet([own, restored, vanishing, explained, next, alone, shared].flat());
  });
}

function linkMessages(cell: VisibleCell | undefined): readonly Broadcast[] {
  return cell?.isLink ? cell.changes.flatMap(messagesOf) : [];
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
function isSilent(execution: Execution, { from, round }: Broadcast): boolean {
  const crash = execution.crashes.find((it) => it.process === from && it.round === round);
  return crash?.reaches.every((to) => crashRound(execution, to) <= round) ?? false;
}
