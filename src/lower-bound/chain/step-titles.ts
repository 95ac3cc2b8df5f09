import { BoundedCache } from '../../collections/bounded-cache.js';

/*
 * The titles that a long chain repeats millions of times. Equal titles are the same string object,
 * which is several times faster to compare and to write than a freshly concatenated one.
 */

const messages = new BoundedCache<number, string>();
const silences = new BoundedCache<number, string>();
const opposites = new BoundedCache<string, string>();

/** Greater than any process or round number. */
const RADIX = 1024;

export function messageTitle(
  verb: 'lose' | 'restore',
  sender: number,
  receiver: number,
  round: number,
): string {
  const message = (round * RADIX + sender) * RADIX + receiver;
  const key = verb === 'lose' ? message : -1 - message;
  return (
    messages.get(key) ?? messages.set(key, `${verb} p${sender}→p${receiver} in round ${round}`)
  );
}

export function silenceTitle(process: number, round: number): string {
  const key = round * RADIX + process;
  return silences.get(key) ?? silences.set(key, `silence p${process} from round ${round}`);
}

/** Title prefixes and their opposites. Only message titles contain an arrow. */
const OPPOSITES: readonly (readonly [RegExp, string])[] = [
  [/^lose /, 'restore '],
  [/^restore (?=\S+→)/, 'lose '],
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
