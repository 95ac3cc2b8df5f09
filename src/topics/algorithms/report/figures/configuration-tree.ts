/**
 * The tree of configurations (global states) in a bivalence argument. It is pruned so that only one
 * node per level has children.
 */
export interface ConfigurationTree {
  readonly kind: 'tree';
  readonly title: string;
  readonly caption: string;
  readonly levels: readonly TreeLevel[];
  /** The relation between the two nodes of the last level, such as `~p2`. */
  readonly relation?: string | undefined;
}

/** The configurations after one round. The next level holds the children of `nodes[followed]`. */
interface TreeLevel {
  readonly name: string;
  readonly nodes: readonly TreeNode[];
  readonly followed: number | undefined;
}

export interface TreeNode {
  /** The inputs, or one line for each failure in the round. */
  readonly lines: readonly string[];
  /** The valence in words, so that no format depends on colour. */
  readonly valence: string;
  /** `other` is univalent for a value above 1, and `none` has no decision. */
  readonly tone: 'zero' | 'one' | 'other' | 'bivalent' | 'none';
}

/** A node as one line of text. */
export function nodeText({ lines, valence }: TreeNode): string {
  return `${lines.join('; ')}: ${valence}`;
}
