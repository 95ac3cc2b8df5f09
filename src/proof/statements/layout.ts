import type { ClauseCondition } from '../../model/notation/clause.js';
import { typedSpan } from '../../support/input/lines.js';
import { titleOf } from '../read/markup/markup.js';
import type { ParsedTerm } from '../read/terms.js';
import type { ChainStatement } from './statement.js';
import { conditionsIn } from './statement.js';

/** How far a row is from the one above it. A title counts like a blank line. */
const DISTANCE = { adjacent: 0, comment: 1, blankLine: 2, noNeighbour: 3 } as const;

/** A line with steps, or consecutive lines that have only clauses, up to the end of a sentence. */
interface Row {
  readonly index: number;
  readonly terms: ParsedTerm[];
  readonly isClause: boolean;
  readonly distance: number;
  readonly indent: number;
  /** The index of the first row of its paragraph. */
  readonly paragraph: number;
  /** The nearest row above it that has only clauses. */
  readonly clauseAbove: Row | undefined;
}

/** What the arrangement of a file's lines says about the statement that a clause is meant for. */
export class ClauseLayout {
  readonly #rows: Row[] = [];
  readonly #byLine = new Map<number, Row>();
  /** The lines of the clauses that have a block, and so leave no doubt about their statements. */
  readonly #headings = new Set<number | undefined>();
  #lastLine = 0;
  /** The number of lines since then that are neither blank nor have terms. */
  #otherLines = 0;

  /** Takes each line that is not blank. A comment or a line of markup has no terms. */
  add(terms: readonly ParsedTerm[]): void {
    const [first] = terms;
    if (first === undefined) return void this.#otherLines++;
    const { line } = first;
    const above = this.#rows.at(-1);
    const distance = above ? this.#distanceTo(first) : DISTANCE.noNeighbour;
    const isClause = terms.every((it) => it.value.kind === 'clause');
    const goesOn = above?.isClause && distance === DISTANCE.adjacent && !endsSentence(above.terms);
    if (isClause && goesOn) above.terms.push(...terms);
    else {
      const index = this.#rows.length;
      const indent = typedSpan(line, line.indent).typed.search(/\S/);
      const paragraph = distance < DISTANCE.blankLine ? above!.paragraph : index;
      const clauseAbove = above?.isClause ? above : above?.clauseAbove;
      const row = { index, terms: [...terms], isClause, distance, indent, paragraph, clauseAbove };
      this.#rows.push(row);
    }
    this.#byLine.set(line.number, this.#rows.at(-1)!);
    this.#lastLine = line.number + (line.wraps ?? 0);
    this.#otherLines = 0;
  }

  addHeading({ line }: ParsedTerm): void {
    this.#headings.add(line.number);
  }

  isInHeading({ line }: ClauseCondition): boolean {
    return this.#headings.has(line);
  }

  #distanceTo({ line }: ParsedTerm): number {
    const between = line.number - this.#lastLine - 1;
    if (between > this.#otherLines || titleOf(line) !== undefined) return DISTANCE.blankLine;
    return between > 0 ? DISTANCE.comment : DISTANCE.adjacent;
  }

  /**
   * Whether a statement's condition is clearly meant for it: it is in a heading, on one of its
   * lines, or alone next to it and no other. Any other is borrowed, like this by the first line:
   *
   *     α_j^i ~ β_j^i
   *     β_j^i ~ β_{j-1}^i for j = n-1
   */
  isOwn(condition: ClauseCondition, statement: ChainStatement): boolean {
    if (this.isInHeading(condition)) {
      return true;
    }
    const row = this.#byLine.get(condition.line!)!;
    const [first, last] = this.#endsOf(statement);
    if (first.index <= row.index && row.index <= last.index) return true;
    if (!row.isClause) return false;
    const side = this.#sideOf(row);
    return side === 'above'
      ? row.index === last.index + 1
      : side === 'below' && row.index === first.index - 1;
  }

  /**
   * The clause above a statement in its paragraph, unless that has a block or clearly ends another
   * statement:
   *
   *     For all q ≠ k:
   *     A_k ~p_q B_k
   */
  conditionsAbove(statement: ChainStatement): readonly ClauseCondition[] {
    const [{ clauseAbove: row, paragraph }] = this.#endsOf(statement);
    if (row?.paragraph !== paragraph || this.#sideOf(row) === 'above') {
      return [];
    }
    return conditionsIn(row.terms).filter((condition) => !this.isInHeading(condition));
  }

  /**
   * The conditions of each clause that may be meant for this statement too: the nearest ones that
   * stand alone, and those that start a line above it or end one below it in its paragraph.
   */
  neighboursOf(statement: ChainStatement): readonly (readonly ClauseCondition[])[] {
    const [first, last] = this.#endsOf(statement);
    const above = this.#rows.slice(first.paragraph, first.index);
    const below = this.#rows.slice(last.index + 1);
    const endsWithClause = (row: Row): boolean => row.terms.at(-1)!.value.kind === 'clause';
    const rows = [
      first.clauseAbove,
      below.find((it) => it.isClause),
      above.findLast((it) => it.terms[0]!.isLeading),
      below.find((it) => it.paragraph === last.paragraph && endsWithClause(it)),
    ];
    return [...new Set(rows)].flatMap((row) => {
      const each =
        row?.terms.map((term) => conditionsIn([term])).filter((it) => it.length > 0) ?? [];
      return each.length > 1 ? [each[0]!, each.at(-1)!, each.flat()] : each;
    });
  }

  /** On which side of a row of clauses their statement is, if that is clear. */
  #sideOf({ index, terms, distance, indent }: Row): 'above' | 'below' | undefined {
    const next = this.#rows[index + 1];
    if (next === undefined || endsSentence(terms)) return 'above';
    if (terms[0]!.isLeading || distance > next.distance) return 'below';
    if (distance < next.distance) return 'above';
    // Of several clauses, some may end the statement above while others lead the one below.
    if (terms.length > 1 || indent === next.indent) return undefined;
    return indent < next.indent ? 'below' : 'above';
  }

  /** The first and last row of a statement, without a line that only repeats an execution. */
  #endsOf({ terms }: ChainStatement): readonly [Row, Row] {
    const isInStep = (term: ParsedTerm, i: number): boolean =>
      Boolean(term.sign ?? terms[i + 1]?.sign) ||
      [terms[i - 1], terms[i + 1]].some((it) => it?.value.kind === 'ellipsis');
    const rowOf = (term = terms[0]!): Row => this.#byLine.get(term.line.number)!;
    return [rowOf(terms.find(isInStep)), rowOf(terms.findLast(isInStep))];
  }
}

function endsSentence(terms: readonly ParsedTerm[]): boolean {
  return terms.at(-1)!.text.endsWith('.');
}
