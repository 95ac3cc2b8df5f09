import { type CappedVariable, MAX_ASSIGNMENTS } from '../../model/notation/assignments.js';
import type { ClauseCondition } from '../../model/notation/clause.js';
import {
  type Definition,
  type Definitions,
  indicesOf,
  isTextbookName,
} from '../../model/notation/definitions.js';
import { variablesOf } from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import {
  bareNameOf,
  type ExecutionPattern,
  formatName,
  formatPattern,
  type NamePattern,
} from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { type Invalid, invalid, type Position } from '../../support/input/diagnostic.js';
import type { Input } from '../../support/input/input.js';
import type { TextLine } from '../../support/input/lines.js';
import { read } from '../../support/input/reader.js';
import { TextReader } from '../../support/input/text-reader.js';
import { grouped } from '../../support/text/count.js';
import { LimitReached, runToEnd, withinLimit } from '../../support/work.js';
import { undefinedName } from '../read/hints/syntax-hint.js';
import type { SuppliedModel } from '../read/model-line.js';
import type { ChainHeader, Unreadable } from '../read/step.js';
import { looseEllipsis } from '../read/step-builder.js';
import type { ParsedTerm } from '../read/terms.js';
import { type ChainBody, ChainGrammar } from '../read/text.js';
import { ClauseBlocks } from './clause-blocks.js';
import { ClauseLayout } from './layout.js';
import {
  type ChainStatement,
  conditionsIn,
  type EnclosingBlock,
  followsDirectly,
  leadsStatement,
  merged,
  patternOf,
  placeOf,
  separateStatements,
  statementOf,
  strayInHeading,
  strayVariable,
  type WrittenStatement,
} from './statement.js';

/** The maximum number of steps in a file with statements. They are all kept in memory. */
const MAX_STATEMENT_STEPS = 10_000;

/** The maximum number of definitions that build on one another. */
const MAX_DEPTH = 500;

/** The maximum number of comment lines that are kept for one statement. */
const MAX_COMMENT_LINES = 20;

/** A text that has a definition or a variable, before any of its statements is checked. */
export interface StatementText {
  readonly kind: 'statements';
  readonly definitions: Definitions;
  /** In a group, each statement starts by repeating the last execution of the one before it. */
  readonly groups: readonly (readonly ChainStatement[])[];
  readonly layout: ClauseLayout;
  /** The definitions whose test for an overlap with earlier ones stopped at a variable's cap. */
  readonly cappedDefinitions: ReadonlyMap<NamePattern, CappedVariable>;
  /** The position of the end of the text. */
  readonly end: Position;
}

/** Reads a text in which `lookAhead` has found statements or pieces, and so a valid header. */
export async function readStatements(
  input: Input,
  supplied: SuppliedModel,
): Promise<{ readonly header: ChainHeader; readonly text: StatementText | Unreadable }> {
  const { reading } = input;
  const start = (header: ChainHeader): StatementReader => new StatementReader(header);
  // The header may be valid only for its own n. It then keeps that n, and fails the requirement.
  const known: SuppliedModel = { ...supplied, replacesN: supplied.replacesN && 'if-valid' };
  const grammar = new ChainGrammar<StatementText, StatementReader>(known, reading, start);
  const text = await read(input, () => new TextReader(grammar, undefined, reading));
  return { header: grammar.body!.header, text };
}

/** Groups the lines of a text into statements, and records its definitions. */
class StatementReader implements ChainBody<StatementText> {
  readonly mayStandAlone = true;
  readonly definitions: Definitions;
  /** The number of steps so far. */
  count = 0;
  readonly #groups: (readonly ChainStatement[])[] = [];
  readonly #layout = new ClauseLayout();
  readonly #blocks = new ClauseBlocks();
  /** The block of each heading so far. */
  readonly #headed = new Map<ParsedTerm, EnclosingBlock>();
  readonly #capped = new Map<NamePattern, CappedVariable>();
  /** The group that the next line may continue. */
  #open: WrittenStatement[] = [];
  /** The comment lines since the last line with terms. */
  #comments: string[] = [];
  /** Clauses on lines of their own, whose statement depends on the line below them. */
  #detached: readonly ParsedTerm[] = [];
  /** The last of the lines that close the formula of the latest terms. */
  #formulaEnd = 0;
  /** For each letter, the length of the longest sequence of definitions that leads to it. */
  readonly #depths = new Map<string, number>();

  constructor(readonly header: ChainHeader) {
    this.definitions = header.definitions;
  }

  add(parsed: Iterable<ParsedTerm> | Unreadable, line: TextLine): Invalid | undefined {
    // Statements cannot be checked without one of their lines.
    if ('kind' in parsed) return parsed;
    const terms: ParsedTerm[] = [];
    for (const term of parsed) {
      if (++this.count > MAX_STATEMENT_STEPS) return tooManySteps(placeOf(term));
      terms.push(term);
    }
    const heading = this.#blocks.add(line, terms);
    if ('kind' in heading) {
      return heading;
    }
    this.#layout.add(terms);
    return this.#startBlock(heading) ?? this.#place(terms);
  }

  #place(terms: readonly ParsedTerm[]): Invalid | undefined {
    if (terms.length === 0) return undefined;
    const isDetached = this.#isDetached(terms);
    const { number, wraps = 0 } = terms.at(-1)!.line;
    this.#formulaEnd = number + wraps;
    if (!isDetached) return this.#placeDetached(terms) ?? this.#addLine(terms);
    const isBelow = followsDirectly(terms[0]!, this.#detached);
    const fault = isBelow ? undefined : this.#placeDetached([]);
    this.#detached = [...this.#detached, ...terms];
    return fault;
  }

  /** Takes clauses away from their neighbours, because they have turned out to be a heading. */
  #startBlock(heading: readonly ParsedTerm[]): Invalid | undefined {
    const [first] = heading;
    if (first === undefined) {
      return undefined;
    }

    const headings = this.#blocks.clauses;
    const conditions = conditionsIn(headings);
    const constraints = { variables: variablesOf(conditions), conditions, patterns: [] };
    const assignment = runToEnd(withinLimit(this.definitions.assignments.first(constraints)));
    if (assignment instanceof LimitReached) {
      return tooManyAssignments(placeOf(first));
    }
    const block = { headings, isEmpty: assignment === undefined };
    for (const clause of heading) {
      this.#headed.set(clause, block);
      this.#layout.addHeading(clause);
    }

    const isOther = (clause: ParsedTerm): boolean => !heading.includes(clause);
    this.#detached = this.#detached.filter(isOther);
    this.#open = this.#open.map((above) => ({ ...above, clauses: above.clauses.filter(isOther) }));
    const fault = this.#placeDetached([]);
    return fault ?? (this.#open.at(-1)?.terms.length ? this.#close() : undefined);
  }

  /** The innermost block that the latest line is in. */
  get #block(): EnclosingBlock | undefined {
    const heading = this.#blocks.clauses.at(-1);
    return heading && this.#headed.get(heading);
  }

  closeFormula(line: number): void {
    if (line === this.#formulaEnd + 1) this.#formulaEnd = line;
  }

  /**
   * Whether a line is a clause that is apart from the statement above, and ends no sentence:
   *
   *     # Lemma 2
   *     for j ≥ 1
   */
  #isDetached(terms: readonly ParsedTerm[]): boolean {
    const isApart = this.#detached.length > 0 || terms[0]!.line.number > this.#formulaEnd + 1;
    const isClause = terms.every((it) => it.value.kind === 'clause' && !it.text.endsWith('.'));
    return isClause && isApart && Boolean(this.#open.at(-1)?.terms.length);
  }

  /**
   * Such a clause belongs to a statement directly below it, unless that lacks its variables. So
   * this one goes to the statement above instead:
   *
   *     for j ≥ 1
   *     α^i ~ α_1^i
   */
  #placeDetached(next: readonly ParsedTerm[]): Invalid | undefined {
    const clauses = this.#detached;
    if (clauses.length === 0) return undefined;
    this.#detached = [];
    const isAbove = next[0] !== undefined && !next[0].sign && followsDirectly(next[0], clauses);
    const fits = (terms: readonly ParsedTerm[]): boolean => {
      const written = { terms: [...terms], clauses: [...clauses], comments: [] };
      const { variables } = statementOf({ ...written, block: this.#block }, undefined);
      return !strayVariable(clauses, variables);
    };
    const leads = isAbove && (fits(next) || !fits(this.#open.at(-1)!.terms));
    return this.#addLine(clauses, leads ? 'new' : undefined);
  }

  #addLine(terms: readonly ParsedTerm[], relation = this.#relationOf(terms)): Invalid | undefined {
    const fault = relation === 'new' ? this.#close() : undefined;
    if (relation !== 'continues') this.#open.push({ terms: [], clauses: [], comments: [] });
    const statement = this.#open.at(-1)!;
    if (statement.terms.length === 0) {
      statement.block = this.#block;
    }
    for (const term of terms)
      (term.value.kind === 'clause' ? statement.clauses : statement.terms).push(term);
    statement.comments.push(...this.#comments, ...terms.flatMap((it) => it.comment ?? []));
    this.#comments = [];
    return fault;
  }

  comment(text: string): void {
    this.#layout.add([]);
    if (this.#comments.length < MAX_COMMENT_LINES) this.#comments.push(text);
  }

  end(end: Position): StatementText | Invalid {
    const { definitions } = this;
    const fault = this.#placeDetached([]) ?? this.#close();
    if (fault) return fault;
    const statements = this.#groups.flat();
    for (const heading of this.#headed.keys()) {
      const stray = strayInHeading(heading, statements);
      if (stray) {
        return stray;
      }
    }
    // Unlike a definition, a statement may use the definitions below it.
    const unknown = statements.flatMap((it) => it.terms).find((it) => !this.#isKnown(it));
    if (unknown) return undefinedName(patternOf(unknown)!, placeOf(unknown), definitions);
    return {
      kind: 'statements',
      definitions,
      groups: this.#groups,
      layout: this.#layout,
      cappedDefinitions: this.#capped,
      end,
    };
  }

  /**
   * Whether a line continues the last statement, repeats its last execution, or does neither:
   *
   *     A ~ B        A ~ B        A ~ B
   *       ~ C        B ~ C        C ~ D
   */
  #relationOf([first, second]: readonly ParsedTerm[]): 'continues' | 'repeats' | 'new' {
    const terms = this.#open.at(-1)?.terms;
    if (terms === undefined || leadsStatement(first!, this.#open.at(-1)!)) return 'new';
    const last = terms.at(-1);
    const [next, previous] = [first, last].map((it) => it && patternOf(it));
    if (last === undefined || first!.sign || !next || !previous) return 'continues';
    if (this.#open.at(-1)?.block !== this.#block) {
      return 'new';
    }
    const mayDefine = this.#open.length === 1 && terms.length === 2;
    if (mayDefine && (last.sign === ':=' || !this.#isKnown(terms[0]!))) return 'new';
    return second?.sign !== ':=' && this.#isRepeated(previous, next) ? 'repeats' : 'new';
  }

  /**
   * In a chain from α^i to α^{i+1}, another spelling also counts, such as β_0^i for α^{i+1}, or 000
   * for α^0.
   */
  #isRepeated(previous: ExecutionPattern, next: ExecutionPattern): boolean {
    if (formatPattern(previous) === formatPattern(next)) return true;
    const { definitions } = this;
    const { n, rounds } = definitions.model;
    if (definitions.size > 0 || ![previous, next].every(mayBeInTurn)) return false;
    // Indices are linear, so the first and the last value of i settle this for all.
    return [0, n - 1].every((i) => {
      const [one, other] = [previous, next].map((it) => executionOf(it, { i }, definitions));
      return one && other && isSame(one, other, rounds);
    });
  }

  /** Ends the current group. */
  #close(): Invalid | undefined {
    const group = this.#open;
    this.#open = [];
    const written = merged(group);
    const { terms, clauses } = written;
    // Unless it is a heading, a clause with a colon cannot follow another clause.
    if (terms.length === 0 || clauses.slice(1).some(({ isLeading }) => isLeading)) {
      return clauses[0] && error(clauses[0], 'this clause has no statement', CLAUSE_HINT);
    }
    const ellipsis = [terms[0]!, terms.at(-1)!].find((it) => it.value.kind === 'ellipsis');
    if (ellipsis) return looseEllipsis(placeOf(ellipsis));
    if (terms.length === 1) return error(terms[0]!, LONE_EXECUTION, LONE_HINT);
    const whole = statementOf(written, undefined);
    const stray = strayVariable(clauses, whole.variables);
    if (stray) return stray;
    const before = this.definitions.size;
    const conditions = terms.length === 2 ? whole.conditions : [];
    for (const [i, term] of terms.entries()) {
      const fault = i > 0 && this.#define(terms[i - 1]!, term, conditions);
      if (fault) return fault;
    }
    const definition = terms.length === 2 ? this.definitions.all[before] : undefined;
    if (definition && definition.conditions.length < conditions.length) {
      const at = { line: definition.line, column: 1 };
      return invalid('format.syntax', at, OUTER_VARIABLE, OUTER_HINT);
    }
    this.#groups.push(separateStatements(group) ?? [{ ...whole, definition }]);
    return undefined;
  }

  /**
   * Records the definition that a step makes, if it makes one. An = defines a name that has no
   * meaning yet, so here the first line defines C_k, and the second is checked:
   *
   *     C_k = 1^k 0^{n-k}
   *     C_k = α^k
   */
  #define(
    left: ParsedTerm,
    right: ParsedTerm,
    conditions: readonly ClauseCondition[],
  ): Invalid | undefined {
    if (right.sign !== ':=' && right.sign !== '=') return undefined;
    const [forwards, backwards] = [
      definitionOf(left, right, conditions),
      definitionOf(right, left, conditions),
    ];
    try {
      if (right.sign === '=') {
        if (forwards && this.#hasNoMeaning(forwards)) return this.#add(forwards, right);
        return backwards && this.#hasNoMeaning(backwards) ? this.#add(backwards, left) : undefined;
      }
      if (forwards === undefined) return error(left, NOT_A_NAME, NAME_HINT);
      const earlier = this.definitions.overlap(forwards);
      if (earlier === undefined) return this.#add(forwards, right);
      const message = `${formatName(forwards.name)} is already defined on line ${earlier.line}`;
      return error(left, message, 'use another name, or write = to claim that both are equal');
    } catch (thrown) {
      if (thrown instanceof LimitReached) return tooManyAssignments(placeOf(left));
      throw thrown;
    }
  }

  #hasNoMeaning(definition: Definition): boolean {
    const { definitions } = this;
    const { name } = definition;
    return definitions.isOwn(name) ? !definitions.overlap(definition) : !isTextbookName(name);
  }

  #add(definition: Definition, bodyTerm: ParsedTerm): Invalid | undefined {
    const { name, body } = definition;
    if (!this.#isKnown(bodyTerm)) return undefinedName(body, placeOf(bodyTerm), this.definitions);
    const indices = variablesOf(indicesOf(name));
    const free = body.variables.find((it) => !indices.includes(it));
    if (free) {
      const message = `the variable ${free} is not an index of ${formatName(name)}`;
      return error(bodyTerm, message, `add ${free} to the name's indices, or write a number`);
    }
    const below = body.start.kind === 'name' ? this.#depths.get(body.start.letter) : undefined;
    const depth = Math.max(1 + (below ?? 0), this.#depths.get(name.letter) ?? 0);
    if (depth > MAX_DEPTH) {
      const message = `at most ${MAX_DEPTH} definitions can build on one another`;
      return invalid('format.too-long', placeOf(bodyTerm), message, 'write this execution out');
    }
    this.#depths.set(name.letter, depth);
    // If the family exists already, the latest search was the one for an overlap.
    const [capped] = this.definitions.isOwn(name) ? this.definitions.assignments.capped : [];
    if (capped) this.#capped.set(name, capped);
    this.definitions.add(definition);
    return undefined;
  }

  #isKnown(term: ParsedTerm): boolean {
    const start = patternOf(term)?.start;
    return start?.kind !== 'name' || this.definitions.has(start);
  }
}

/** Whether a pattern is plain notation, or a name with no variable but i. */
function mayBeInTurn({ start, failures, variables }: ExecutionPattern): boolean {
  return start.kind !== 'inputs' && failures.length === 0 && variables.every((it) => it === 'i');
}

/** Undefined unless `head` is a name, each index of which is one variable or has none. */
function definitionOf(
  head: ParsedTerm,
  bodyTerm: ParsedTerm,
  conditions: readonly ClauseCondition[],
): Definition | undefined {
  const name = bareNameOf(patternOf(head));
  const body = patternOf(bodyTerm);
  const isSimple = name && indicesOf(name).every((it) => (it.variables[0] ?? it.text) === it.text);
  if (!isSimple || body === undefined) return undefined;
  const own = variablesOf(indicesOf(name));
  const applying = conditions.filter((it) => it.variables.every((letter) => own.includes(letter)));
  return { name, body, conditions: applying, line: placeOf(head).line };
}

function error(term: ParsedTerm, message: string, hint: string): Invalid {
  return invalid('format.syntax', placeOf(term), message, hint);
}

const CLAUSE_HINT = 'put it after a statement, as in "α^i ≈ α^{i+1} for i < n", or delete it';
const LONE_EXECUTION = 'a single execution is no statement';
const LONE_HINT = 'start the line with ~ or ≈ if it continues the previous one';
const OUTER_VARIABLE = 'a clause of this definition has a variable that is not one of its indices';
const OUTER_HINT = 'add that variable to the indices, or move the definition above the clause';
const NOT_A_NAME = 'expected a name before :=';
const NAME_HINT =
  'write a capital or Greek letter whose indices are variables or numbers, as in A_{k,j}';

function tooManySteps(at: Position): Invalid {
  const limit = grouped(MAX_STATEMENT_STEPS);
  const message = `a file with definitions or variables can have at most ${limit} steps`;
  return invalid('format.too-long', at, message, 'state similar links once, with a variable');
}

export function tooManyAssignments(at: Position): Invalid {
  const message = `the variables have more than ${grouped(MAX_ASSIGNMENTS)} assignments up to here`;
  const hint = 'use fewer variables or processes, or narrow a variable with a for clause';
  return invalid('chain.too-large', at, message, hint);
}
