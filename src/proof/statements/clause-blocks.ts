import { type Invalid, invalid } from '../../support/input/diagnostic.js';
import { type TextLine, typedPosition, typedSpan } from '../../support/input/lines.js';
import type { ParsedTerm } from '../read/terms.js';

/*
 * A clause on a line of its own is the heading of a block: the lines that are indented below it.
 * Blocks nest like loops, and neither a blank line nor a comment ends one:
 *
 *     for 0 ≤ i < n:
 *       for 0 ≤ j < n-1:
 *         α_j^i ~ α_{j+1}^i
 *       α_{n-1}^i ~ β_{n-1}^i
 */

/** An indentation must mean the same with each of these tab widths. */
const TAB_WIDTHS = [2, 4, 8] as const;

interface Heading {
  readonly clauses: readonly ParsedTerm[];
  readonly line: TextLine;
  /** Whether it directly follows a statement, and so ends that unless it has a block itself. */
  readonly mayEndStatement: boolean;
}

/** Follows the indentation of a text, line by line. */
export class ClauseBlocks {
  /** The headings of the blocks that the latest line is in, the outermost first. */
  #open: readonly Heading[] = [];
  /** The latest clauses, which are a heading if the next line is indented below them. */
  #candidate: Heading | undefined;
  /** The number of the line directly below the latest one that is not a clause. */
  #lineAfterStatement = 0;

  /** The clauses of all blocks that the latest line is in. */
  get clauses(): readonly ParsedTerm[] {
    return this.#open.flatMap((heading) => heading.clauses);
  }

  /**
   * Takes the next line, and returns the clauses whose block it starts, if there are any.
   * @param terms none if the line has only markup, such as `\[`
   */
  add(line: TextLine, terms: readonly ParsedTerm[]): readonly ParsedTerm[] | Invalid {
    const [first] = terms;
    const candidate = this.#candidate;
    // A line that starts with a sign continues a statement, however it is aligned.
    const isContinuation = first?.sign !== undefined && first.sign !== 'for';
    if (isContinuation && !candidate?.clauses[0]?.isLeading) {
      this.#passStatement(line);
      return [];
    }

    const headings = candidate ? [...this.#open, candidate] : this.#open;
    const unclear = headings.find((heading) => isBelow(line, heading.line) === 'unclear');
    if (unclear) {
      return mixedIndentation(line, unclear.line);
    }
    const enclosing = headings.filter((heading) => isBelow(line, heading.line));
    const startsBlock = candidate !== undefined && enclosing.includes(candidate);
    // Markup can end a block, but only a statement or a clause can start one.
    if (startsBlock && first === undefined) {
      return [];
    }

    const isInSameBlock = enclosing.at(-1) === this.#open.at(-1);
    this.#open = enclosing;
    if (first && terms.every(({ sign }) => sign === 'for')) {
      this.#candidate = isInSameBlock
        ? this.#nextCandidate(first, terms)
        : { clauses: terms, line, mayEndStatement: false };
    } else {
      this.#passStatement(line);
    }
    return startsBlock ? candidate.clauses : [];
  }

  #passStatement({ number, wraps = 0 }: TextLine): void {
    this.#candidate = undefined;
    this.#lineAfterStatement = number + wraps + 1;
  }

  /** A clause is no heading if its full stop ends the statement directly above it. */
  #nextCandidate(first: ParsedTerm, terms: readonly ParsedTerm[]): Heading | undefined {
    const { line, text, isLeading } = first;
    const mayEndStatement = line.number === this.#lineAfterStatement && !isLeading;
    if (mayEndStatement && text.endsWith('.')) {
      return undefined;
    }
    const above = this.#candidate;
    const clauses = above && isStackedOn(above, line) ? [...above.clauses, ...terms] : terms;
    return { clauses, line, mayEndStatement };
  }
}

/** Whether a clause is aligned with the one directly above it, so that both share a block. */
function isStackedOn(above: Heading, line: TextLine): boolean {
  const isAdjacent = line.number === above.line.number + 1;
  return isAdjacent && !above.mayEndStatement && !isBelow(above.line, line);
}

/** Whether a line is indented further than another one. */
function isBelow(line: TextLine, heading: TextLine): boolean | 'unclear' {
  const answers = TAB_WIDTHS.map((width) => depthOf(line, width) > depthOf(heading, width));
  return new Set(answers).size > 1 ? 'unclear' : answers.includes(true);
}

function depthOf(line: TextLine, tabWidth: number): number {
  const { typed } = typedSpan(line, line.indent);
  let depth = 0;
  for (const space of typed.slice(0, typed.search(/\S/))) {
    depth += space === '\t' ? tabWidth - (depth % tabWidth) : 1;
  }
  return depth;
}

function mixedIndentation(line: TextLine, heading: TextLine): Invalid {
  return invalid(
    'format.syntax',
    typedPosition(line, line.indent),
    `whether the clause on line ${heading.number} covers this line depends on the width of a tab`,
    'indent both lines with spaces, or both with tabs',
  );
}
