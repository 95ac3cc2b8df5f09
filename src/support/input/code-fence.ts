export const FENCE_NOTE = 'ignored the code fence ```';

/** An optional list marker, the fence itself, and its info string, as CommonMark defines them. */
const FENCE = /^\s*(?:(?:[-+*]|\d+[.)])\s+)?(`{3,}(?=[^`]*$)|~{3,})\s*(.*)$/s;

/**
 * Text that is notation and not an info string. Backticks may quote notation on the same line, and
 * tildes are spaces in LaTeX, as in `~~~\sim 100`.
 */
const NOTATION: readonly RegExp[] = [
  /[~∼≈]|:=/,
  // LaTeX, or a sign at the start of a line
  /^(?:[\\$=:≔…]|\{\\)/,
  // A witness, inputs, a name or a model
  /^(?:p?\d+(?:\s|$)|\S[_^]|\S\s*=)/iu,
  /^(?:sameview\/\S+\s+\d|(?:lemma|theorem)\s)/i,
];

/** Returns the backticks or tildes of a line that is a Markdown code fence. */
export function fenceIn(line: string): string | undefined {
  const [, fence, info = ''] = FENCE.exec(line) ?? [];
  const isPlainFence = /^\s*```\w*$/.test(line);
  return isPlainFence || !NOTATION.some((pattern) => pattern.test(info)) ? fence : undefined;
}

/** Follows the code blocks of a Markdown text. A block may quote one that has another fence. */
export class CodeBlocks {
  /** The line of the latest fence, if that fence has closed a block. */
  closedAt: number | undefined;
  /** The fences of the open blocks, outermost first. */
  readonly #open: string[] = [];

  add(fence: string, line: number): void {
    const closed = this.#open.findIndex((opening) => fence.startsWith(opening));
    if (closed < 0) {
      this.#open.push(fence);
      this.closedAt = undefined;
    } else {
      this.#open.length = closed;
      this.closedAt = line;
    }
  }
}
