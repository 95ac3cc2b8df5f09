import { type Derivation, titleIn } from '../lower-bound/chain/derivation.js';
import { DEFAULT_NAMES, type Names } from '../text/names.js';
import type { ChainPart } from './chain-part.js';

/** The parts that the reader has expanded or collapsed, identified by their lines' keys. */
export interface TreeState {
  readonly opened: ReadonlySet<string>;
  readonly closed: ReadonlySet<string>;
  /** Parts that list all their children, however many there are. */
  readonly full: ReadonlySet<string>;
}

/** The line of a lemma, or of a single link. */
export interface LemmaLine {
  readonly kind: 'part';
  /** The path from the root, as in `2.0.5`. */
  readonly key: string;
  readonly level: number;
  readonly title: string;
  /** The number of its first link, from 1. */
  readonly first: bigint;
  readonly length: bigint;
  /** Undefined for a single link, which has no parts. */
  readonly expanded: boolean | undefined;
  /** Whether it contains the current link, or is this link. */
  readonly current: 'within' | 'here' | undefined;
  /** Its number among its siblings, from 1. */
  readonly position: number;
  readonly siblings: number;
}

/** A placeholder line for omitted parts or levels. */
interface OmittedLine {
  readonly kind: 'more' | 'levels';
  readonly key: string;
  readonly level: number;
  /** The position of the first omitted part among its siblings, from 1. */
  readonly position: number;
  readonly count: number;
}

export type TreeLine = LemmaLine | OmittedLine;

/** Lemmas with at most this many parts are listed in full. */
const MAX_LISTED_PARTS = 8;

/** The number of levels shown at the top and bottom of a deep path to the current link. */
const [TOP, BOTTOM] = [5, 5];

/** The key of the line that expands all levels of a deep path. */
const ALL_LEVELS_KEY = 'levels';

/**
 * A chain's lemma tree as a list of lines. The tree is expanded along the path to the current link,
 * and wherever the reader has expanded it.
 */
export function treeLines(
  root: ChainPart,
  link: bigint,
  state: TreeState,
  names: Names = DEFAULT_NAMES,
): readonly TreeLine[] {
  const path = root.pathTo(link);
  const isDeep = path.length > TOP + BOTTOM + 2 && !state.full.has(ALL_LEVELS_KEY);
  const linesOf = (part: ChainPart): readonly TreeLine[] => {
    const line = lineOf(part, path.includes(part), state, names);
    const { key, level } = line;
    if (isDeep && part === path[TOP]) {
      const count = path.length - TOP - BOTTOM;
      return [
        { kind: 'levels', key: ALL_LEVELS_KEY, level, position: 1, count },
        ...linesOf(path.at(-BOTTOM)!),
      ];
    }
    const lines: TreeLine[] = [line];
    let next = 0;
    for (const index of line.expanded ? listedParts(part, link, state.full.has(key)) : []) {
      if (index > next)
        lines.push({
          kind: 'more',
          key,
          level: level + 1,
          position: next + 1,
          count: index - next,
        });
      lines.push(...linesOf(part.part(index)));
      next = index + 1;
    }
    return lines;
  };
  return linesOf(root);
}

/** If there are many parts, lists only the first two, the last, and those near the current link. */
function listedParts(lemma: ChainPart, link: bigint, isFull: boolean): readonly number[] {
  const current = lemma.indexOf(link);
  const indices = [...lemma.firsts.keys()];
  if (indices.length <= MAX_LISTED_PARTS || isFull) return indices;
  return indices.filter(
    (index) => index < 2 || index === indices.length - 1 || Math.abs(index - current) <= 1,
  );
}

function lineOf(
  part: ChainPart,
  isWithin: boolean,
  { opened, closed }: TreeState,
  names: Names,
): LemmaLine {
  const indices: number[] = [];
  for (let it = part; it.parent; it = it.parent) indices.unshift(it.index);
  const key = indices.join('.');
  const isLink = part.derivation.kind === 'link';
  return {
    kind: 'part',
    key,
    level: indices.length + 1,
    title: outlineTitle(part.derivation, names),
    first: part.first,
    length: part.length,
    expanded: isLink ? undefined : !closed.has(key) && (opened.has(key) || isWithin),
    current: isWithin ? (isLink ? 'here' : 'within') : undefined,
    position: part.index + 1,
    siblings: part.parent?.firsts.length ?? 1,
  };
}

/** A part's title in the outline. A segment is named after its two ends, as in `α^0 ≈ α^1`. */
export function outlineTitle(derivation: Derivation, names: Names = DEFAULT_NAMES): string {
  const words = titleIn(derivation, names);
  const [, turn] = /^α\^(\d+)$/.exec(words) ?? [];
  if (turn !== undefined) return `α^${turn} ≈ α^${Number(turn) + 1}`;
  return words === 'α^0 to α^n' ? 'α^0 ≈ α^n' : words;
}
