import { groupedCount } from '../../text/count.js';

/**
 * A part of a chain, titled by its lemma. `length` counts links, and a single link has no parts.
 */
export interface ChainOutline {
  readonly title: string;
  readonly length: bigint;
  readonly parts: () => readonly ChainOutline[];
}

/** A visible part. If `isRest` is set, it replaces several omitted parts. */
export interface OutlineEntry extends ChainOutline {
  readonly isRest?: true;
}

/** Up to `ALL` parts are shown in full. With more, only the first and last ones are shown. */
const [ALL, FIRST, LAST] = [8, 4, 1];

export function outlineEntries(outline: ChainOutline): readonly OutlineEntry[] {
  const parts = outline.parts();
  if (parts.length <= ALL) return parts;
  const left = parts.slice(FIRST, -LAST);
  const length = left.reduce((sum, part) => sum + part.length, 0n);
  const rest = { title: `… ${left.length} more`, length, parts: () => [], isRest: true } as const;
  return [...parts.slice(0, FIRST), rest, ...parts.slice(-LAST)];
}

/** Whether an entry has parts that can be shown. */
export function isOpened(entry: OutlineEntry): boolean {
  return entry.parts().length > 0;
}

/** A line of an outline. For each level, `path` says whether the entry is the last sibling. */
export interface OutlineLine {
  readonly title: string;
  readonly length: bigint;
  readonly path: readonly boolean[];
}

/**
 * The outline as lines, at most `depth` levels deep. Only the first sibling that has parts is
 * expanded, because the others are similar.
 */
export function outlineLines(
  outline: ChainOutline,
  depth: number,
  path: readonly boolean[] = [],
): readonly OutlineLine[] {
  const own = { title: outline.title, length: outline.length, path };
  if (path.length === depth) return [own];
  const entries = outlineEntries(outline);
  const opened = entries.findIndex(isOpened);
  const below = entries.flatMap((entry, i): readonly OutlineLine[] => {
    const here = [...path, i === entries.length - 1];
    if (i === opened) return outlineLines(entry, depth, here);
    return [{ title: entry.title, length: entry.length, path: here }];
  });
  return [own, ...below];
}

/** The note below an outline in which some parts are collapsed. */
export const OPENED_NOTE = 'repeated parts are expanded only once';

/** `1 link`, `26,166 links`. */
export function linkCount(length: bigint): string {
  return groupedCount(length, 'link');
}
