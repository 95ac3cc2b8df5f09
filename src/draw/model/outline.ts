import { groupedCount } from '../../support/text/count.js';

/**
 * A part of a chain, titled by its lemma. `length` counts links, and a single link has no parts.
 */
export interface ChainOutline {
  readonly title: string;
  readonly length: bigint;
  readonly parts: () => readonly ChainOutline[];
}

/** An outline as a figure. The library's functions take a `ChainOutline`, which needs no `kind`. */
export interface DrawnOutline extends ChainOutline {
  readonly kind: 'outline';
}

/** A visible part. If `isRest` is set, it replaces several omitted parts. */
export interface OutlineEntry extends ChainOutline {
  readonly isRest?: true;
}

/** Up to `ALL` parts are shown in full. With more, only the first and last ones are shown. */
const [ALL, FIRST, LAST] = [8, 4, 1];

/** The visible parts of a lemma, and the index of the one to expand (−1 if none has parts). */
export interface OutlineLevel {
  readonly entries: readonly OutlineEntry[];
  readonly opened: number;
}

/**
 * Lists a lemma's parts and picks the one to expand. Parts of equal length repeat one argument, so
 * the first of them stands for all, and the argument with the most links in total is expanded. In
 * the textbook chain, this follows the recursion: silencing a process loses its messages one by
 * one, and losing a message first silences its receiver.
 */
export function outlineLevel(outline: ChainOutline): OutlineLevel {
  const parts = outline.parts();
  const totals = new Map<bigint, bigint>();
  for (const { length } of parts) totals.set(length, (totals.get(length) ?? 0n) + length);
  const entries = abridged(parts);
  const weights = entries.map((it) => (it.parts().length > 0 ? totals.get(it.length)! : 0n));
  const opened = weights.findIndex((it) => it > 0n && weights.every((other) => other <= it));
  return { entries, opened };
}

function abridged(parts: readonly ChainOutline[]): readonly OutlineEntry[] {
  if (parts.length <= ALL) return parts;
  const left = parts.slice(FIRST, -LAST);
  const length = left.reduce((sum, part) => sum + part.length, 0n);
  const rest = { title: `… ${left.length} more`, length, parts: () => [], isRest: true } as const;
  return [...parts.slice(0, FIRST), rest, ...parts.slice(-LAST)];
}

/** A line of an outline. For each level, `path` says whether the entry is the last sibling. */
export interface OutlineLine {
  readonly title: string;
  readonly length: bigint;
  readonly path: readonly boolean[];
}

/** The outline as lines, at most `depth` levels deep, with one part expanded in each level. */
export function outlineLines(
  outline: ChainOutline,
  depth: number,
  path: readonly boolean[] = [],
): readonly OutlineLine[] {
  const own = { title: outline.title, length: outline.length, path };
  if (path.length === depth) return [own];
  const { entries, opened } = outlineLevel(outline);
  const below = entries.flatMap((entry, i): readonly OutlineLine[] => {
    const here = [...path, i === entries.length - 1];
    if (i === opened) return outlineLines(entry, depth, here);
    return [{ title: entry.title, length: entry.length, path: here }];
  });
  return [own, ...below];
}

/** The note below an outline in which some parts are collapsed. */
export const OPENED_NOTE = 'one part of each lemma is expanded';

/** `1 link`, `26,166 links`. */
export function linkCount(length: bigint): string {
  return groupedCount(length, 'link');
}
