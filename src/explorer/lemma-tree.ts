import {
  type Derivation,
  length,
  linksOf,
  type Parts,
  partsOf,
  title,
} from '../lower-bound/chain/derivation.js';

/** What the reader has done to the tree. A part has the same key as its line. */
export interface TreeState {
  readonly opened: ReadonlySet<string>;
  readonly closed: ReadonlySet<string>;
  /** Parts that list all their parts, however many they are. */
  readonly full: ReadonlySet<string>;
}

/** The line of a lemma, or of a single link. */
export interface LemmaLine {
  readonly kind: 'part';
  /** The path to it from the root, as in `2.0.5`. */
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

/** A line for parts, or for levels, that are left out. */
interface OmittedLine {
  readonly kind: 'more' | 'levels';
  readonly key: string;
  readonly level: number;
  /** The number of the first one among its siblings, from 1. */
  readonly position: number;
  readonly count: number;
}

export type TreeLine = LemmaLine | OmittedLine;

/** All parts are listed if they are not more than this. */
const FEW = 8;

/** Of a deeper path to the current link, this many levels are shown above and below. */
const [TOP, BOTTOM] = [5, 5];

/** The key with which the reader asks for all levels of a deep path. */
const LEVELS = 'levels';

/** The divisions of this many lemmas are kept. */
const REMEMBERED = 5000;

/**
 * The lemmas of a chain as a list of lines. It is open along the path to the current link, and
 * wherever the reader has opened it.
 */
export class LemmaTree {
  readonly #divisions = new Map<string, Division>();
  readonly #root: Node;

  constructor(derivation: Derivation) {
    this.#root = { key: '', derivation, first: 1n, level: 1, position: 1, siblings: 1 };
  }

  lines(link: bigint, state: TreeState): readonly TreeLine[] {
    const path = this.#pathTo(link);
    const isDeep = path.length > TOP + BOTTOM + 2 && !state.full.has(LEVELS);
    const gap = isDeep ? gapIn(path) : undefined;
    const lines: TreeLine[] = [];
    this.#add(lines, { link, state, gap }, this.#root);
    return lines;
  }

  /** The lemmas that contain the link, from the root on, and the link. */
  #pathTo(link: bigint): readonly Node[] {
    const path = [this.#root];
    for (let node = this.#root; node.derivation.kind !== 'link'; path.push(node)) {
      const division = this.#divide(node);
      node = partOf(node, division, indexOf(link, division));
    }
    return path;
  }

  #divide({ key, derivation, first }: Node): Division {
    const known = this.#divisions.get(key);
    if (known !== undefined) return known;
    const parts = partsOf(derivation);
    let next = first;
    const firsts = Array.from({ length: parts.length }, (_, i) => {
      const start = next;
      next += linksOf(parts, i);
      return start;
    });
    if (this.#divisions.size > REMEMBERED) this.#divisions.clear();
    const division = { parts, firsts };
    this.#divisions.set(key, division);
    return division;
  }

  #add(lines: TreeLine[], query: Query, node: Node): void {
    const { key, derivation, first, level } = node;
    const { link, state, gap } = query;
    if (key === gap?.key) {
      lines.push({ kind: 'levels', key: LEVELS, level, position: 1, count: gap.count });
      this.#add(lines, query, gap.below);
      return;
    }
    const isWithin = link >= first && link < first + length(derivation);
    const isOpen = !state.closed.has(key) && (state.opened.has(key) || isWithin);
    const isExpanded = derivation.kind !== 'link' && isOpen;
    lines.push(lineOf(node, isWithin, isExpanded));
    if (isExpanded) this.#addParts(lines, query, node);
  }

  #addParts(lines: TreeLine[], query: Query, node: Node): void {
    const { key, level } = node;
    const division = this.#divide(node);
    let next = 0;
    for (const index of listedParts(division, query, key)) {
      if (index > next) {
        const count = index - next;
        lines.push({ kind: 'more', key, level: level + 1, position: next + 1, count });
      }
      this.#add(lines, query, partOf(node, division, index));
      next = index + 1;
    }
  }
}

/** What the lines depend on. */
interface Query {
  readonly link: bigint;
  readonly state: TreeState;
  readonly gap: Gap | undefined;
}

/** The levels of a deep path that are left out, from the lemma `key` on until `below`. */
interface Gap {
  readonly key: string;
  readonly count: number;
  readonly below: Node;
}

function gapIn(path: readonly Node[]): Gap {
  const count = path.length - TOP - BOTTOM;
  return { key: path[TOP]!.key, count, below: path.at(-BOTTOM)! };
}

interface Node {
  readonly key: string;
  readonly derivation: Derivation;
  readonly first: bigint;
  readonly level: number;
  readonly position: number;
  readonly siblings: number;
}

/**
 * Where the parts of a lemma begin. On the way to one link of a hundred processes there are
 * thousands of parts, so that only those are made that are listed.
 */
interface Division {
  readonly parts: Parts;
  /** The number of the first link of each part. */
  readonly firsts: readonly bigint[];
}

function partOf({ key, level }: Node, { parts, firsts }: Division, index: number): Node {
  return {
    key: key === '' ? String(index) : `${key}.${index}`,
    derivation: parts.at(index)!,
    first: firsts[index]!,
    level: level + 1,
    position: index + 1,
    siblings: parts.length,
  };
}

/** Which part contains a link, or is the nearest one. */
function indexOf(link: bigint, { firsts }: Division): number {
  return Math.max(
    0,
    firsts.findLastIndex((first) => first <= link),
  );
}

/** Of many parts: the first two, the last one, and those around the current link. */
function listedParts(division: Division, { link, state }: Query, key: string): readonly number[] {
  const current = indexOf(link, division);
  const indices = [...division.firsts.keys()];
  if (indices.length <= FEW || state.full.has(key)) return indices;
  return indices.filter(
    (index) => index < 2 || index === indices.length - 1 || Math.abs(index - current) <= 1,
  );
}

function lineOf(node: Node, isWithin: boolean, isExpanded: boolean): LemmaLine {
  const { derivation, ...place } = node;
  const isLink = derivation.kind === 'link';
  return {
    kind: 'part',
    ...place,
    title: outlineTitle(derivation),
    length: length(derivation),
    expanded: isLink ? undefined : isExpanded,
    current: isWithin ? (isLink ? 'here' : 'within') : undefined,
  };
}

/** What a part of a chain is called in the outline: a stretch by both of its ends, `α^0 ≈ α^1`. */
export function outlineTitle(derivation: Derivation): string {
  const words = title(derivation);
  const [, turn] = /^α\^(\d+)$/.exec(words) ?? [];
  if (turn !== undefined) return `α^${turn} ≈ α^${Number(turn) + 1}`;
  return words === 'α^0 to α^n' ? 'α^0 ≈ α^n' : words;
}
