import { type Derivation, titleIn } from '../lower-bound/chain/derivation.js';
import { DEFAULT_NAMES, type Names, processName } from '../text/names.js';
import type { ChainPart } from './chain-part.js';
import { positionText } from './position.js';

/**
 * Derives a link's purpose from the lemma tree: either a process is silenced to hide a later link
 * that it will notice, or it resumes sending afterwards. Undefined for other links.
 */
export function purposeOf(
  root: ChainPart,
  link: bigint,
  names: Names = DEFAULT_NAMES,
): string | undefined {
  const path = root.pathTo(link);
  const own = messageOf(path.at(-1)!.derivation);
  if (own === undefined) return undefined;
  for (const lemma of path.toReversed()) {
    const noticed = noticedIn(lemma, own, names);
    if (noticed.length === 0) continue;
    const goal = own.isLost
      ? noticed.find(({ at }) => at > link)
      : noticed.findLast(({ at }) => at < link);
    if (goal === undefined) return undefined;
    const where = `link ${positionText(goal.at)}`;
    const sender = processName(names, own.from);
    return own.isLost
      ? `${sender} is being silenced to hide that it ${goal.event} in ${where}.`
      : `${sender} can send again, because it was silenced only to hide ${where}.`;
  }
  return undefined;
}

/** The recursion around a link, from the outside in: `silence p0`, `silence p3`. */
export function recursionAt(
  root: ChainPart,
  link: bigint,
  names: Names = DEFAULT_NAMES,
): readonly string[] {
  const levels = root
    .pathTo(link)
    .flatMap(
      (it) => /^(?:silence|restore) p\d+(?= from)/.exec(titleIn(it.derivation, names)) ?? [],
    );
  return levels.filter((name, i) => name !== levels[i - 1]);
}

interface ChangedMessage {
  readonly from: number;
  readonly to: number;
  readonly round: number;
  readonly isLost: boolean;
}

/** The message that a link drops or restores, if that is its only change. */
function messageOf(part: Derivation): ChangedMessage | undefined {
  const [change, other] = part.kind === 'link' ? part.changes : [];
  if (other !== undefined || change?.kind !== 'crash' || change.receiver === undefined)
    return undefined;
  const { process, receiver, from, to } = change;
  const round = Math.min(from?.round ?? Infinity, to?.round ?? Infinity);
  const isLost = to?.round === round && !to.reaches.includes(receiver);
  return { from: process, to: receiver, round, isLost };
}

/** The links directly under a lemma that the sender of `own` notices before sending it. */
function noticedIn(
  lemma: ChainPart,
  own: ChangedMessage,
  names: Names,
): { at: bigint; event: string }[] {
  return lemma.links().flatMap(({ derivation, first }) => {
    const event = eventOf(derivation, own, names);
    return event === undefined ? [] : [{ at: first, event }];
  });
}

function eventOf(
  part: Derivation,
  { from, round }: ChangedMessage,
  names: Names,
): string | undefined {
  const [change] = part.kind === 'link' ? part.changes : [];
  if (change?.kind === 'input' && change.process === from) return `gets input ${change.to}`;
  const message = messageOf(part);
  if (message?.to !== from || message.round >= round) return undefined;
  return `${message.isLost ? 'misses' : 'regains'} ${processName(names, message.from)}’s message`;
}
