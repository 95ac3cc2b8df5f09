import type { Crash, Omission, Value } from '../../kernel/model/execution.js';
import { lostBy } from '../../model/failures/omissions.js';
import { type Names, processName, valueName } from '../../text/names.js';
import { messagesName, messageTitle } from './step-titles.js';

/**
 * One change that a link makes: to a process's input, to its crash (undefined means no crash), or
 * to the omissions of all processes. `receiver` is set if the change only removes or restores the
 * message from `process` to that receiver.
 */
export type Change =
  | { readonly kind: 'input'; readonly process: number; readonly from: Value; readonly to: Value }
  | {
      readonly kind: 'omissions';
      readonly from: readonly Omission[];
      readonly to: readonly Omission[];
    }
  | {
      readonly kind: 'crash';
      readonly process: number;
      readonly receiver: number | undefined;
      readonly from: Crash | undefined;
      readonly to: Crash | undefined;
    };

/** Describes one change, such as `lose p0→p2 in round 1`. */
export function changeTitle(change: Change, names: Names): string {
  if (change.kind === 'omissions') return omissionsTitle(change.from, change.to, names);
  const { process } = change;
  if (change.kind === 'input')
    return `${processName(names, process)} proposes ${valueName(names, change.to)}`;
  const { receiver, from, to } = change;
  if (receiver !== undefined) return receiverTitle(process, receiver, from, to, names);
  if (to === undefined) return `${processName(names, process)} is correct`;
  if (from?.round !== to.round)
    return `${processName(names, process)} crashes in round ${to.round}`;
  const [lost, regained] = [except(from.reaches, to.reaches), except(to.reaches, from.reaches)];
  const titles = (verb: string, receivers: readonly number[]): readonly string[] =>
    receivers.length === 0
      ? []
      : [`${verb} ${messagesName([process], receivers, to.round, names)}`];
  return [...titles('lose', lost), ...titles('restore', regained)].join(', ');
}

/** A message is lost in the round of the new crash, and restored in that of the old one. */
function receiverTitle(
  process: number,
  receiver: number,
  from: Crash | undefined,
  to: Crash | undefined,
  names: Names,
): string {
  return removesMessages(from, to)
    ? messageTitle('lose', process, receiver, to!.round, names)
    : messageTitle('restore', process, receiver, from!.round, names);
}

/**
 * Lists the messages that are lost or restored when the omissions `from` are replaced with `to`.
 */
function omissionsTitle(from: readonly Omission[], to: readonly Omission[], names: Names): string {
  const [before, after] = [lossesOf(from, names), lossesOf(to, names)];
  const lost = [...after].filter((loss) => !before.has(loss)).map((loss) => `lose ${loss}`);
  const regained = [...before].filter((loss) => !after.has(loss)).map((loss) => `restore ${loss}`);
  const titles = [...lost, ...regained];
  // If the same messages are lost, only the processes that are blamed for them have changed.
  return titles.length === 0 ? 'others omit' : titles.join(', ');
}

function lossesOf(omissions: readonly Omission[], names: Names): ReadonlySet<string> {
  return new Set(
    omissions.flatMap((it) => lostBy(it).map(([p, q]) => messagesName([p], [q], it.round, names))),
  );
}

function except(some: readonly number[], others: readonly number[]): readonly number[] {
  return some.filter((p) => !others.includes(p));
}

/** Whether replacing one crash with the other removes messages. */
function removesMessages(from: Crash | undefined, to: Crash | undefined): boolean {
  if (from === undefined || to === undefined) return from === undefined;
  return (
    to.round < from.round || (to.round === from.round && to.reaches.length < from.reaches.length)
  );
}
