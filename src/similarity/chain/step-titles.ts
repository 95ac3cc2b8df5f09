import type { Crash, Omission } from '../../kernel/model/execution.js';
import { lostBy } from '../../model/failures/omissions.js';
import { BoundedCache } from '../../support/collections/bounded-cache.js';
import { plural } from '../../support/text/count.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';
import type { Change } from './change.js';
import type { StepAction, TextbookAction } from './step-action.js';

/** The fields of a link or lemma that performs an action. */
export function titled(action: StepAction): {
  readonly title: string;
  readonly action: StepAction;
} {
  return { title: actionTitle(action, DEFAULT_NAMES), action };
}

/**
 * An action in words, as outlines, levels and figures show it. `generated-comment.ts` recognises
 * the titles of links in a saved chain, so it must follow any change to them.
 */
export function actionTitle(action: StepAction, names: Names): string {
  switch (action.kind) {
    case 'silence':
    case 'restore':
    case 'drop':
    case 'resend': {
      const titles = titlesIn(names);
      const key = keyOf(action);
      return titles.get(key) ?? titles.set(key, textbookTitle(action, names));
    }
    case 'changes':
      return action.changes.length === 1
        ? changeTitle(action.changes[0]!, names)
        : action.changes.map((it) => changeTitle(it, names)).join(', ');
    case 'propose': {
      const verb = plural(action.processes.length, 'proposes', 'propose');
      return `${groupName(action.processes, names)} ${verb} ${valueName(names, action.value)}`;
    }
    case 'lose':
    case 'regain': {
      const verb = action.kind === 'lose' ? 'lose' : 'restore';
      return `${verb} ${messagesName(action.senders, action.receivers, action.round, names)}`;
    }
    case 'mute':
    case 'unmute': {
      const verb = action.kind === 'mute' ? 'silence' : 'restore';
      return `${verb} ${processName(names, action.process)} in round ${action.round}`;
    }
    case 'crash':
      return `${whoCrashes(action.incoming, action.outgoing, names)} in round ${action.round}`;
    case 'hide':
    case 'unhide': {
      const cover = processName(names, action.behind);
      return `${action.kind} ${processName(names, action.process)} behind ${cover}`;
    }
    case 'leave':
      return `${processName(names, action.process)} decides and crashes`;
    case 'stay':
      return `${processName(names, action.process)} decides and stays`;
    case 'named':
      return action.name(names);
    case 'undo':
      return `undo ${action.name(names)}`;
  }
}

function textbookTitle(action: TextbookAction, names: Names): string {
  const { process, round } = action;
  if (!('to' in action)) return `${action.kind} ${processName(names, process)} from round ${round}`;
  const kind = action.kind === 'drop' ? 'lose' : 'regain';
  return actionTitle({ kind, senders: [process], receivers: [action.to], round }, names);
}

function whoCrashes(
  incoming: readonly number[],
  outgoing: readonly number[],
  names: Names,
): string {
  const verb = plural(incoming.length || outgoing.length, 'crashes', 'crash');
  if (incoming.length === 0) return `${groupName(outgoing, names)} no longer ${verb}`;
  const crash = `${groupName(incoming, names)} ${verb}`;
  return outgoing.length === 0 ? crash : `${crash} instead of ${groupName(outgoing, names)}`;
}

/**
 * The titles that a long chain repeats millions of times. Equal titles are the same string object,
 * which is several times faster to compare and to write than a freshly concatenated one.
 */
type TitleCache = BoundedCache<number, string>;

const defaultTitles: TitleCache = new BoundedCache();
const namedTitles = new WeakMap<Names, TitleCache>();

function titlesIn(names: Names): TitleCache {
  if (names === DEFAULT_NAMES) return defaultTitles;
  return namedTitles.get(names) ?? namedTitles.set(names, new BoundedCache()).get(names)!;
}

/** Greater than any process or round number. */
const RADIX = 1024;

function keyOf(action: TextbookAction): number {
  // No process sends a message to itself, so that key is free for all of its messages.
  const receiver = 'to' in action ? action.to : action.process;
  const key = (action.round * RADIX + action.process) * RADIX + receiver;
  return action.kind === 'silence' || action.kind === 'drop' ? key : -key;
}

/** `p0→p1,p2 in round 1` */
function messagesName(
  senders: readonly number[],
  receivers: readonly number[],
  round: number,
  names: Names,
): string {
  return `${groupName(senders, names)}→${groupName(receivers, names)} in round ${round}`;
}

/** The processes as a title lists them: `p0,p2`. */
function groupName(processes: readonly number[], names: Names): string {
  return processes.map((p) => processName(names, p)).join(',');
}

/** Describes one change, such as `lose p0→p2 in round 1`. */
function changeTitle(change: Change, names: Names): string {
  if (change.kind === 'omissions') return omissionsTitle(change.from, change.to, names);
  const { process } = change;
  if (change.kind === 'input')
    return actionTitle({ kind: 'propose', processes: [process], value: change.to }, names);
  const { receiver, from, to } = change;
  if (receiver !== undefined) {
    // A message is lost in the round of the new crash, and restored in that of the old one.
    const kind = removesMessages(from, to) ? 'drop' : 'resend';
    const { round } = kind === 'drop' ? to! : from!;
    return actionTitle({ kind, process, to: receiver, round }, names);
  }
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
