import { BoundedCache } from '../../collections/bounded-cache.js';
import { DEFAULT_NAMES, type Names, processName } from '../../text/names.js';

/** A title in whichever names the reader uses. */
export type TitleWording = (names: Names) => string;

/** The fields of a link or lemma whose title mentions processes or values. */
export function titled(wording: TitleWording): {
  readonly title: string;
  readonly wording: TitleWording;
} {
  return { title: wording(DEFAULT_NAMES), wording };
}

/**
 * The titles that a long chain repeats millions of times. Equal titles are the same string object,
 * which is several times faster to compare and to write than a freshly concatenated one.
 */
type TitleCache = BoundedCache<number, string>;

const defaultTitles: TitleCache = new BoundedCache();
const namedTitles = new WeakMap<Names, TitleCache>();
const opposites = new BoundedCache<string, string>();

function titlesIn(names: Names): TitleCache {
  if (names === DEFAULT_NAMES) return defaultTitles;
  return namedTitles.get(names) ?? namedTitles.set(names, new BoundedCache()).get(names)!;
}

/** Greater than any process or round number. */
const RADIX = 1024;

export function messageTitle(
  verb: 'lose' | 'restore',
  sender: number,
  receiver: number,
  round: number,
  names: Names = DEFAULT_NAMES,
): string {
  const titles = titlesIn(names);
  const key = messageKey(sender, receiver, round) * (verb === 'lose' ? 1 : -1);
  return (
    titles.get(key) ??
    titles.set(key, `${verb} ${messagesName([sender], [receiver], round, names)}`)
  );
}

export function silenceTitle(process: number, round: number, names: Names = DEFAULT_NAMES): string {
  const titles = titlesIn(names);
  // This key is free, because no process sends a message to itself.
  const key = messageKey(process, process, round);
  return (
    titles.get(key) ?? titles.set(key, `silence ${processName(names, process)} from round ${round}`)
  );
}

function messageKey(sender: number, receiver: number, round: number): number {
  return (round * RADIX + sender) * RADIX + receiver;
}

/** `p0→p1,p2 in round 1` */
export function messagesName(
  senders: readonly number[],
  receivers: readonly number[],
  round: number,
  names: Names,
): string {
  return `${groupName(senders, names)}→${groupName(receivers, names)} in round ${round}`;
}

/** The processes as a title lists them: `p0,p2`. */
export function groupName(processes: readonly number[], names: Names): string {
  return processes.map((p) => processName(names, p)).join(',');
}

/** Title prefixes and their opposites. Only message titles contain an arrow. */
const OPPOSITES: readonly (readonly [RegExp, string])[] = [
  [/^lose /, 'restore '],
  [/^restore (?=.+→.+ in round \d+$)/, 'lose '],
  [/^silence /, 'restore '],
  [/^restore /, 'silence '],
  [/^hide /, 'unhide '],
  [/^unhide /, 'hide '],
  [/decides and crashes$/, 'decides and stays'],
  [/decides and stays$/, 'decides and crashes'],
  [/^undo /, ''],
  [/^/, 'undo '],
];

/** The title of a step or lemma that runs backwards. */
export function oppositeTitle(title: string): string {
  const known = opposites.get(title);
  if (known !== undefined) return known;
  const [start, opposite] = OPPOSITES.find(([it]) => it.test(title))!;
  return opposites.set(title, title.replace(start, opposite));
}
