import { flow, padded, stack, textBlock } from '../../../../draw/layout/arrange.js';
import type { Block, Figure, Item, Point, Role, Room } from '../../../../draw/layout/figure.js';
import { box, text } from '../../../../draw/layout/items.js';
import { asRows } from '../../../../draw/layout/pages.js';
import { arrow } from '../../../../draw/layout/symbols.js';
import { measure, lines as wrap } from '../../../../draw/model/label.js';
import { type ConfigurationTree, nodeText, type TreeNode } from './configuration-tree.js';

/*
 * Draws the tree of configurations in a bivalence argument, with a level per round. Only one node
 * per level, the followed node, has its children drawn.
 */

/** Sizes are in pixels. The name column, on the left, holds each level's name. */
const [MARGIN, NAME_COLUMN_WIDTH, LINE_HEIGHT, FONT_SIZE, VALENCE_FONT_SIZE] = [
  16, 64, 16, 12.5, 12,
];
/** The gaps between initial configurations, between siblings, and between levels. */
const [INITIAL_GAP, SIBLING_GAP, LEVEL_GAP] = [5, 16, 36];
/** A tree this much larger than a slide still has 8-point text once it is scaled to fit. */
const SLIDE_FACTOR = 1.12;

/** In greyscale, these are a light box, a solid box and a box with a heavy border. */
const ROLES: Readonly<Record<TreeNode['tone'], Role>> = {
  zero: 'lemma',
  one: 'one',
  bivalent: 'change',
  other: 'value',
  none: 'more',
};

/** Draws the tree from the top down. Initial configurations wrap to fit `width`. */
export function treeFigure(tree: ConfigurationTree, width = 1280): Figure {
  return figureOf(tree, levelBlocks(tree, width));
}

/** One slide per level, each with the levels above it that fit. The caption may need one more. */
export function treeSlides(tree: ConfigurationTree, room: Room): readonly Figure[] {
  const blocks = levelBlocks(tree, SLIDE_FACTOR * room.width);
  const pruned = levelBlocks(withFollowedRoot(tree), SLIDE_FACTOR * room.width);
  const fits = (figure: Figure): boolean => figure.height <= SLIDE_FACTOR * room.height;
  const bare = { ...tree, caption: '' };
  const shown = blocks.map((_, last) => {
    if (last === 0) return blocks.slice(0, 1);
    const shorter = pruned.slice(0, last + 1).map((_, first) => pruned.slice(first, last + 1));
    const choices = [blocks.slice(0, last + 1), ...shorter];
    return choices.find((it) => fits(figureOf(bare, it))) ?? choices.at(-1)!;
  });
  const slides = shown.map((it) => figureOf(bare, it));
  const captioned = figureOf(tree, shown.at(-1)!);
  if (tree.caption === '' || fits(captioned)) return slides.with(-1, captioned);
  const lowest = pruned.map((_, first) => figureOf(tree, pruned.slice(first)));
  return [...slides, lowest.find(fits) ?? figureOf(tree, pruned.slice(-1))];
}

/** The tree without the initial configurations that it does not follow. */
function withFollowedRoot(tree: ConfigurationTree): ConfigurationTree {
  const [top, ...others] = tree.levels;
  if (top?.followed === undefined) return tree;
  const root = { ...top, nodes: [top.nodes[top.followed]!], followed: 0 };
  return { ...tree, levels: [root, ...others] };
}

function figureOf({ title, caption, levels }: ConfigurationTree, blocks: readonly Block[]): Figure {
  const body = stack(
    asRows(blocks, () => true),
    0,
    'left',
  );
  const words = caption === '' ? [] : [textBlock(caption, body.width, 13, 'caption')];
  const rows = levels.map(({ name, nodes }) => `${name}: ${nodes.map(nodeText).join(', ')}.`);
  return {
    title,
    description: [caption, ...rows].join(' '),
    stroke: 1,
    ...padded(stack([body, ...words], 14, 'centre'), MARGIN),
  };
}

interface SizedNode {
  readonly node: TreeNode;
  readonly width: number;
  readonly isFollowed: boolean;
}

/** A level's nodes in rows. `relation` is drawn between the two nodes of the level. */
interface SizedLevel {
  readonly name: string;
  readonly rows: readonly (readonly SizedNode[])[];
  readonly gap: number;
  readonly relation?: string | undefined;
}

/** Blocks of equal width. Each includes the arrows from the level above. */
function levelBlocks({ levels, relation }: ConfigurationTree, maxWidth: number): readonly Block[] {
  const sizedLevels = levels.map(({ name, nodes, followed }, level): SizedLevel => {
    const room = maxWidth - NAME_COLUMN_WIDTH - 2 * MARGIN;
    const row = (level === 0 ? nodes : narrowed(nodes, room)).map((node, i) => ({
      node,
      width: widthOf(node),
      isFollowed: i === followed,
    }));
    if (level === 0)
      return {
        name,
        rows: wrapped(row, room),
        gap: INITIAL_GAP,
      };
    return relation && level === levels.length - 1
      ? { name, rows: [row], gap: measure(relation, 15) + SIBLING_GAP, relation }
      : { name, rows: [row], gap: SIBLING_GAP };
  });
  const spans = sizedLevels.flatMap(({ rows, gap }) => rows.map((row) => rowWidth(row, gap)));
  let parentX: number | undefined;
  return sizedLevels.map((level) => {
    const { followed, ...block } = levelBlock(level, Math.max(300, ...spans), parentX);
    parentX = followed;
    return block;
  });
}

/**
 * Nodes that do not fit in one row are grouped by valence. The followed node's row comes last, so
 * that its arrows cross no other row.
 */
function wrapped(nodes: readonly SizedNode[], width: number): SizedLevel['rows'] {
  if (rowWidth(nodes, INITIAL_GAP) <= width) return [nodes];
  const tone = nodes.find((it) => it.isFollowed)?.node.tone;
  const groups = [false, true].map((isSame) =>
    nodes.filter((it) => (it.node.tone === tone) === isSame),
  );
  const sortKey = (row: readonly SizedNode[]) => Number(row.some((it) => it.isFollowed));
  return groups
    .flatMap((it) => flow(it, width, INITIAL_GAP))
    .toSorted((a, b) => sortKey(a) - sortKey(b));
}

/** Siblings stay in one row, so their labels wrap if that row is too wide. */
function narrowed(nodes: readonly TreeNode[], width: number): readonly TreeNode[] {
  const share = width / nodes.length - 2 * SIBLING_GAP;
  if (nodes.reduce((sum, it) => sum + widthOf(it) + SIBLING_GAP, 0) <= width) return nodes;
  return nodes.map((node) => ({
    ...node,
    lines: node.lines.flatMap((it) => wrap(it, share, FONT_SIZE)),
  }));
}

function rowWidth(row: readonly SizedNode[], gap: number): number {
  return row.reduce((sum, it) => sum + it.width, (row.length - 1) * gap);
}

/**
 * Centres a level's rows below `parentX`, as far as `treeWidth` allows. The top level has no parent
 * and is left-aligned. `followed` is the x coordinate of the followed node's centre.
 */
function levelBlock(
  { name, rows, gap, relation }: SizedLevel,
  treeWidth: number,
  parentX: number | undefined,
): Block & { readonly followed: number | undefined } {
  // Each box fits the longest label, one more line for the valence, and padding.
  const height = LINE_HEIGHT * (1 + Math.max(...rows.flat().map((it) => it.node.lines.length))) + 8;
  const top = parentX === undefined ? 0 : LEVEL_GAP;
  const placed = rows.flatMap((row, r) => {
    // A node's position `at` is its centre.
    const span = rowWidth(row, gap);
    const left = Math.max(
      NAME_COLUMN_WIDTH,
      Math.min(NAME_COLUMN_WIDTH + treeWidth - span, (parentX ?? 0) - span / 2),
    );
    const y = top + r * (height + INITIAL_GAP) + height / 2;
    return row.map((it, i) => ({
      ...it,
      at: { x: left + rowWidth(row.slice(0, i + 1), gap) - it.width / 2, y },
    }));
  });
  const arrowTo = ({ at, isFollowed }: (typeof placed)[number]) =>
    arrow(
      { x: parentX!, y: 0 },
      { x: at.x, y: top - 2 },
      isFollowed || relation ? 'changed' : 'plain',
    );
  const { at, width } = placed[0]!;
  const relationAt = { x: at.x + (width + gap) / 2, y: at.y };
  return {
    width: NAME_COLUMN_WIDTH + treeWidth,
    height: top + rows.length * (height + INITIAL_GAP) - INITIAL_GAP + 1,
    followed: placed.find((it) => it.isFollowed)?.at.x,
    items: [
      text({ x: 0, y: at.y }, 'start', name, 12, 'round'),
      ...(parentX === undefined ? [] : placed.map(arrowTo)),
      ...placed.flatMap((it) => nodeItems(it.node, it.at, it.width, height)),
      ...(relation ? [text(relationAt, 'middle', relation, 15, 'relation')] : []),
    ],
  };
}

function widthOf({ lines, valence }: TreeNode): number {
  return (
    12 + Math.max(measure(valence, VALENCE_FONT_SIZE), ...lines.map((it) => measure(it, FONT_SIZE)))
  );
}

function nodeItems(node: TreeNode, at: Point, width: number, height: number): readonly Item[] {
  const { lines, valence, tone } = node;
  // A 1-valent node is a solid box, so its text is inverted.
  const role = tone === 'one' ? 'inverse' : 'label';
  const lineAt = (i: number) => ({ x: at.x, y: at.y + LINE_HEIGHT * (i - lines.length / 2) });
  return [
    box(at, width, height, 6, ROLES[tone], tone === 'one' ? 'lit' : 'plain'),
    ...lines.map((it, i) => text(lineAt(i), 'middle', it, FONT_SIZE, role)),
    text(lineAt(lines.length), 'middle', valence, VALENCE_FONT_SIZE, role),
  ];
}
