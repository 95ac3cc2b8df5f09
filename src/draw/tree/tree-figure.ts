import { flow, padded, stack, textBlock } from '../layout/arrange.js';
import type { Block, Figure, Item, Point, Role } from '../layout/figure.js';
import { box, text } from '../layout/items.js';
import { arrow } from '../layout/symbols.js';
import { measure } from '../model/label.js';
import { type ConfigurationTree, nodeText, type TreeNode } from './configuration-tree.js';

/*
 * Draws the tree of configurations in a bivalence argument, with a level per round. Only one node
 * per level, the followed node, has its children drawn.
 */

const [MARGIN, NAMES, LINE, FONT, SMALL] = [16, 64, 16, 12.5, 10.5];
/** The gaps between initial configurations, between siblings, and between levels. */
const [TIGHT, GAP, DROP] = [5, 16, 36];
/** The number of levels that fit on a slide. */
const LEVELS_PER_SLIDE = 4;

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

/** One slide per level, each with the levels just above it. */
export function treeSlides(tree: ConfigurationTree, width: number): readonly Figure[] {
  const blocks = levelBlocks(tree, 1.5 * width);
  return blocks.map((_, i) =>
    figureOf(
      i === blocks.length - 1 ? tree : { ...tree, caption: '' },
      blocks.slice(Math.max(0, i + 1 - LEVELS_PER_SLIDE), i + 1),
    ),
  );
}

function figureOf({ title, caption, levels }: ConfigurationTree, blocks: readonly Block[]): Figure {
  const body = stack(blocks, 0, 'left');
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
    const row = nodes.map((node, i) => ({
      node,
      width: widthOf(node),
      isFollowed: i === followed,
    }));
    if (level === 0) return { name, rows: wrapped(row, maxWidth - NAMES - 2 * MARGIN), gap: TIGHT };
    return relation && level === levels.length - 1
      ? { name, rows: [row], gap: measure(relation, 15) + GAP, relation }
      : { name, rows: [row], gap: GAP };
  });
  const spans = sizedLevels.flatMap(({ rows, gap }) => rows.map((row) => spanOf(row, gap)));
  let parent: number | undefined;
  return sizedLevels.map((level) => {
    const { followed, ...block } = levelBlock(level, Math.max(300, ...spans), parent);
    parent = followed;
    return block;
  });
}

/**
 * Nodes that do not fit in one row are grouped by valence. The followed node's row comes last, so
 * that its arrows cross no other row.
 */
function wrapped(nodes: readonly SizedNode[], width: number): SizedLevel['rows'] {
  if (spanOf(nodes, TIGHT) <= width) return [nodes];
  const tone = nodes.find((it) => it.isFollowed)?.node.tone;
  const groups = [false, true].map((isSame) =>
    nodes.filter((it) => (it.node.tone === tone) === isSame),
  );
  const isLast = (row: readonly SizedNode[]) => Number(row.some((it) => it.isFollowed));
  return groups.flatMap((it) => flow(it, width, TIGHT)).toSorted((a, b) => isLast(a) - isLast(b));
}

function spanOf(row: readonly SizedNode[], gap: number): number {
  return row.reduce((sum, it) => sum + it.width, (row.length - 1) * gap);
}

/** Centres a level below the x coordinate `parent`, and returns that of its followed node. */
function levelBlock(
  { name, rows, gap, relation }: SizedLevel,
  room: number,
  parent: number | undefined,
): Block & { readonly followed: number | undefined } {
  const height = LINE * (1 + Math.max(...rows.flat().map((it) => it.node.lines.length))) + 8;
  const top = parent === undefined ? 0 : DROP;
  const placed = rows.flatMap((row, r) => {
    const span = spanOf(row, gap);
    const left = Math.max(NAMES, Math.min(NAMES + room - span, (parent ?? 0) - span / 2));
    const y = top + r * (height + TIGHT) + height / 2;
    return row.map((it, i) => ({
      ...it,
      at: { x: left + spanOf(row.slice(0, i + 1), gap) - it.width / 2, y },
    }));
  });
  const arrowTo = ({ at, isFollowed }: (typeof placed)[number]) =>
    arrow(
      { x: parent!, y: 0 },
      { x: at.x, y: top - 2 },
      isFollowed || relation ? 'changed' : 'plain',
    );
  const { at, width } = placed[0]!;
  const between = { x: at.x + (width + gap) / 2, y: at.y };
  return {
    width: NAMES + room,
    height: top + rows.length * (height + TIGHT) - TIGHT + 1,
    followed: placed.find((it) => it.isFollowed)?.at.x,
    items: [
      text({ x: 0, y: at.y }, 'start', name, 12, 'round'),
      ...(parent === undefined ? [] : placed.map(arrowTo)),
      ...placed.flatMap((it) => nodeItems(it.node, it.at, it.width, height)),
      ...(relation ? [text(between, 'middle', relation, 15, 'relation')] : []),
    ],
  };
}

function widthOf({ lines, valence }: TreeNode): number {
  return 12 + Math.max(measure(valence, SMALL), ...lines.map((it) => measure(it, FONT)));
}

function nodeItems(node: TreeNode, at: Point, width: number, height: number): readonly Item[] {
  const { lines, valence, tone } = node;
  const role = tone === 'one' ? 'inverse' : 'label';
  const lineAt = (i: number) => ({ x: at.x, y: at.y + LINE * (i - lines.length / 2) });
  return [
    box(at, width, height, 6, ROLES[tone], tone === 'one' ? 'lit' : 'plain'),
    ...lines.map((it, i) => text(lineAt(i), 'middle', it, FONT, role)),
    text(lineAt(lines.length), 'middle', valence, SMALL, role),
  ];
}
