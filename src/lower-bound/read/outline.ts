import { type ChainHeading, fullName } from '../chain/heading.js';

/** The number of spaces by which a comment is indented for each enclosing lemma. */
export const OUTLINE_INDENT = 2;

/**
 * Rebuilds the names of executions from a chain's comments. The comments form an outline: an
 * indented comment belongs to the last one that is indented one level less.
 */
export class OutlineReader {
  #last: ChainHeading | undefined;
  #comment = '';

  /** Takes the text after `#`, from a comment line or from the end of an execution's line. */
  add(comment: string): void {
    const level = (comment.search(/[^ ]|$/) - 1) / OUTLINE_INDENT;
    let parent = this.#last;
    while (parent && parent.depth !== level - 1) parent = parent.parent;
    this.#last = { title: comment.trim(), parent, depth: parent ? level : 0 };
    this.#comment = comment;
  }

  /** The last comment, preceded by the titles that it belongs to. */
  get name(): string {
    return this.#last?.parent ? fullName(this.#last) : this.#comment;
  }
}
