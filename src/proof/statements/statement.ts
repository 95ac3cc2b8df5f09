import type { ClauseCondition } from '../../model/notation/clause.js';
import type { Definition } from '../../model/notation/definitions.js';
import { variablesOf } from '../../model/notation/index-expression.js';
import { asPattern } from '../../model/notation/parse.js';
import type { ExecutionPattern, NamePattern } from '../../model/notation/pattern.js';
import { type Invalid, invalid, type Position } from '../../support/input/diagnostic.js';
import { typedPosition, typedSpan } from '../../support/input/lines.js';
import type { ReadingGuess } from '../../support/input/reading.js';
import { titleOf } from '../read/markup/markup.js';
import type { ParsedTerm } from '../read/terms.js';

/* What a statement consists of, and which lines and conditions belong to it. */

/** One chain of ~, ≈ and =, which stands for each assignment of its variables. */
export interface ChainStatement {
  readonly terms: readonly ParsedTerm[];
  /** The execution of each term. An ellipsis has none. */
  readonly patterns: readonly (ExecutionPattern | undefined)[];
  /** In the order in which they first occur, followed by those that only its clauses have. */
  readonly variables: readonly string[];
  /** The headings that restrict it, and then its own clauses. */
  readonly clauses: readonly ParsedTerm[];
  /** Those of its own clauses, and those of other lines that lack the condition's variables. */
  readonly conditions: readonly ClauseCondition[];
  /** Those that narrow it without asking for an instance, such as those of a clause below it. */
  readonly inherited: readonly ClauseCondition[];
  /**
   * Whether it follows the previous statement of its group without a blank line, comment or title.
   */
  readonly isDirectlyBelow: boolean;
  /** The comment lines between it and the previous statement, and those at its lines' ends. */
  readonly comments: readonly string[];
  /** Set if it only defines a name, and claims nothing. */
  readonly definition?: Definition | undefined;
}

export interface WrittenStatement {
  readonly terms: ParsedTerm[];
  readonly clauses: ParsedTerm[];
  readonly comments: string[];
  /** The block in which it starts, if there is one. */
  block?: EnclosingBlock | undefined;
}

export interface EnclosingBlock {
  /** Its own heading, and those of the blocks around it. */
  readonly headings: readonly ParsedTerm[];
  /** Whether no values satisfy them all. */
  readonly isEmpty: boolean;
}

export function statementOf(
  written: WrittenStatement,
  previous: WrittenStatement | undefined,
): ChainStatement {
  const { terms, clauses, comments, block } = written;
  const outer = outerConditions(written);
  const headings = (block?.headings ?? []).filter((heading) =>
    conditionsIn([heading]).some((condition) => outer.includes(condition)),
  );
  return {
    terms,
    comments,
    patterns: terms.map(patternOf),
    variables: variablesOf([{ variables: variablesWrittenIn(terms) }, ...outer]),
    clauses: [...headings, ...clauses],
    conditions: [...outer, ...conditionsIn(clauses)],
    inherited: [],
    isDirectlyBelow: terms[0] !== undefined && followsDirectly(terms[0], endsOf(previous)),
  };
}

function variablesWrittenIn(terms: readonly ParsedTerm[]): readonly string[] {
  return variablesOf(terms.flatMap((term) => [term.witness ?? [], patternOf(term) ?? []].flat()));
}

/**
 * The conditions of a statement's headings, without those that would only repeat its instances.
 * Here, the condition on i stays because j depends on it, but the one on k does not:
 *
 *     for i < 2, k < n:
 *       α_j^0 ~ α_{j+1}^0 for j ≤ i
 */
function outerConditions({ terms, clauses, block }: WrittenStatement): readonly ClauseCondition[] {
  const all = conditionsIn(block?.headings ?? []);
  if (block === undefined || block.isEmpty) {
    return all;
  }

  const related = new Set([...variablesWrittenIn(terms), ...variablesOf(conditionsIn(clauses))]);
  // The loop also visits the variables that it adds.
  for (const variable of related) {
    for (const other of variablesOf(all.filter(({ variables }) => variables.includes(variable)))) {
      related.add(other);
    }
  }
  return all.filter(({ variables }) => variables.some((variable) => related.has(variable)));
}

export function conditionsIn(terms: readonly ParsedTerm[]): readonly ClauseCondition[] {
  return terms.flatMap(({ value }) => (value.kind === 'clause' ? value.conditions : []));
}

/** The conditions among these that have no other variables than the statement. */
export function applicable(
  conditions: readonly ClauseCondition[],
  { variables }: ChainStatement,
): readonly ClauseCondition[] {
  return conditions.filter((it) => it.variables.every((letter) => variables.includes(letter)));
}

/** The statement with other patterns in its terms. */
export function withPatterns(
  statement: ChainStatement,
  change: (pattern: ExecutionPattern) => ExecutionPattern,
): ChainStatement {
  const terms = statement.terms.map(({ value, ...term }) => ({
    ...term,
    value: value.kind === 'pattern' ? { ...value, pattern: change(value.pattern) } : value,
  }));
  return { ...statement, terms, patterns: terms.map(patternOf) };
}

/** A guess about a statement. It may be the cause of any error in that statement. */
export function guessAbout(
  statement: ChainStatement,
  assumed: string,
  remedy: string,
): ReadingGuess {
  const at = placeOf(statement.terms[0]!);
  return { at, assumed, remedy, touches: (it) => isOnLine(statement, it) };
}

export function placeOf({ line, textAt }: ParsedTerm): Position {
  return typedPosition(line, textAt);
}

export function namesIn({ patterns }: ChainStatement): readonly NamePattern[] {
  return patterns.flatMap((it) => (it?.start.kind === 'name' ? it.start : []));
}

export function isOnLine(statement: ChainStatement, line: number): boolean {
  const { number, wraps = 0 } = statement.terms.at(-1)!.line;
  return firstLineOf(statement) <= line && line <= number + wraps;
}

/** The number of the line on which a statement starts. */
export function firstLineOf({ terms }: ChainStatement): number {
  return terms[0]!.line.number;
}

export function merged(parts: readonly WrittenStatement[]): WrittenStatement {
  return {
    terms: parts.flatMap((it) => it.terms),
    clauses: parts.flatMap((it) => it.clauses),
    comments: parts.flatMap((it) => it.comments),
    block: parts[0]?.block,
  };
}

/** The statements of a group's lines, or undefined if they are all one statement. */
export function separateStatements(
  group: readonly WrittenStatement[],
): readonly ChainStatement[] | undefined {
  const lines = withoutLoneLines(group).map((it, i, all) => statementOf(it, all[i - 1]));
  return lines.length > 1 ? withPlacedConditions(lines) : undefined;
}

/**
 * A line with a single execution claims nothing, so it becomes part of its neighbour:
 *
 *     α^i ~ α_1^i
 *     α_1^i
 */
function withoutLoneLines(group: readonly WrittenStatement[]): readonly WrittenStatement[] {
  const groups: WrittenStatement[][] = [];
  for (const line of group) {
    const last = groups.at(-1);
    const isLone = line.terms.length < 2 || last?.every((it) => it.terms.length < 2);
    if (last && isLone) last.push(line);
    else groups.push([line]);
  }
  return groups.map(merged);
}

/**
 * Gives each condition to the nearest line that has its variables, preferably one above it. Here,
 * `j ≥ 1` goes to the first line:
 *
 *     α_j^i ≈ α_{n-1}^i
 *     α_{n-1}^i ~ β_{n-1}^i for j ≥ 1
 *
 * Returns undefined if a condition relates several lines, which makes them one statement.
 */
function withPlacedConditions(
  lines: readonly ChainStatement[],
): readonly ChainStatement[] | undefined {
  const placed = lines.map((it) => ({ ...it, conditions: [] as ClauseCondition[] }));
  for (const [i, { conditions }] of lines.entries())
    for (const condition of conditions) {
      const fits = (line: ChainStatement): boolean =>
        condition.variables.every((it) => line.variables.includes(it));
      const owner = placed.findLast((it, j) => j <= i && fits(it)) ?? placed.find(fits);
      if (owner === undefined) return undefined;
      owner.conditions.push(condition);
    }
  return placed;
}

function endsOf(statement: WrittenStatement | undefined): readonly ParsedTerm[] {
  return statement ? [...statement.terms.slice(-1), ...statement.clauses.slice(-1)] : [];
}

export function followsDirectly({ line }: ParsedTerm, above: readonly ParsedTerm[]): boolean {
  return (
    above.some((it) => it.line.number + (it.line.wraps ?? 0) + 1 === line.number) &&
    titleOf(line) === undefined
  );
}

/**
 * A clause on a line of its own ends the statement above it, as on the left, unless it starts a
 * sentence, as on the right:
 *
 *     A_j ~ B_j        A_j ~ B_j
 *     for j ≥ 1        For j ≥ 1,
 */
export function leadsStatement(first: ParsedTerm, above: WrittenStatement): boolean {
  const { isLeading, sign, line, text, textAt } = first;
  if (above.terms.length === 0) return false;
  if (isLeading || sign !== 'for') return isLeading === true;
  const isCapitalised = /^[^#%]*\bFor /.test(typedSpan(line, textAt).typed);
  const goesOn = text.endsWith(',') && !followsDirectly(first, endsOf(above));
  return isCapitalised || goesOn || titleOf(line) !== undefined;
}

/** The execution of a term as a pattern. An ellipsis and a clause have none. */
export function patternOf({ value, text, textAt }: ParsedTerm): ExecutionPattern | undefined {
  return value.kind === 'ellipsis' || value.kind === 'clause'
    ? undefined
    : asPattern(value, text, textAt);
}

/** A condition on a variable that the statement does not have is probably mistyped. */
export function strayVariable(
  clauses: readonly ParsedTerm[],
  variables: readonly string[],
  place = 'this statement',
): Invalid | undefined {
  for (const { value, line } of clauses)
    for (const condition of value.kind === 'clause' ? value.conditions : []) {
      const stray = condition.variables.find((it) => !variables.includes(it));
      const message = `the variable ${stray} does not occur in ${place}`;
      const hint = `use one of the statement's variables, or delete the condition on ${stray}`;
      if (stray) return invalid('format.syntax', typedPosition(line, condition.at), message, hint);
    }
  return undefined;
}

/** A heading's variable is mistyped if no statement below it and no other clause of one has it. */
export function strayInHeading(
  heading: ParsedTerm,
  statements: readonly ChainStatement[],
): Invalid | undefined {
  const variables = statements
    .filter(({ clauses }) => clauses.includes(heading))
    .flatMap(({ terms, clauses }) => [
      ...variablesWrittenIn(terms),
      ...variablesOf(conditionsIn(clauses.filter((clause) => clause !== heading))),
    ]);
  return strayVariable([heading], variables, 'any statement that is indented below this clause');
}
