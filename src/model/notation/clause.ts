import { INDEX_TERM, IndexSum, type IndexValues, variablesOf } from './index-expression.js';
import { parseList } from './index-list.js';
import { PatternFault } from './parse-pattern.js';
import type { IndexRange } from './pattern.js';
import { ascending, EVERYWHERE, plus, type Region } from './region.js';
import { type ClauseSign, clauseSign, ELLIPSIS } from './signs.js';
import type { NotationToken } from './token.js';

/** One requirement of a `for` clause, such as `i < n`. */
export interface ClauseCondition {
  readonly variables: readonly string[];
  /** The offset in its line. */
  readonly at: number;
  /** The number of that line, if the condition is written in a file. */
  readonly line?: number;
  /** Set to `i` for the bound on i in `for all i, j ≥ 1`, which may be meant for j alone. */
  readonly sharedWith?: string | undefined;
  readonly holds: (values: IndexValues) => boolean;
  /** Why some values do not satisfy it, if the author has not written it. */
  readonly whyNot?: (values: IndexValues) => string;
  readonly region: Region;
  /** Its lists with one leading term, which are taken to count up. */
  readonly lists: readonly Readonly<Record<'subject' | 'from' | 'to', IndexSum>>[];
  /** The variables that it bounds from below, and from above. */
  readonly lower: readonly string[];
  readonly upper: readonly string[];
}

/** Where a clause starts in a line. */
export const CLAUSE_START = new RegExp(clauseSign('for'));

/**
 * Parses a clause such as `for 0 ≤ i < n`, `for i = 1, …, n`, `for q ≠ k` or `for all i and j`.
 * @param offset the number of columns before `text` in its line
 * @param tokens receives the bounds and the relations
 */
export function parseClause(
  text: string,
  offset: number,
  tokens: NotationToken[] = [],
): readonly ClauseCondition[] | PatternFault {
  try {
    return new ClauseParser(text.replace(/[\s.,;:]+$/, ''), offset, tokens).clause();
  } catch (error) {
    if (error instanceof PatternFault) return error;
    throw error;
  }
}

/** The condition that an index is in a list. */
export function amongRanges(subject: IndexSum, listed: readonly IndexRange[]): ClauseCondition {
  const ranges = listed.map(({ from, to = from, hasOneTerm }) => ({ from, to, hasOneTerm }));
  const isIn = (value: number, values: IndexValues): boolean =>
    ranges.some(({ from, to }) => from.valueIn(values) <= value && value <= to.valueIn(values));
  return {
    variables: variablesOf([subject, ...ranges.flatMap((it) => [it.from, it.to])]),
    at: subject.at,
    holds: (values) => isIn(subject.valueIn(values), values),
    region: ranges.flatMap(({ from, to }) => ascending(from.sum, subject.sum, to.sum)),
    lists: ranges.flatMap((it) => (it.hasOneTerm ? { ...it, subject } : [])),
    lower: [subject.text],
    upper: [subject.text],
  };
}

/** A condition that no clause states, and that bounds no variable. */
export function conditionOn(
  variables: readonly string[],
  holds: ClauseCondition['holds'],
): ClauseCondition {
  return { variables, at: 0, holds, region: EVERYWHERE, lists: [], lower: [], upper: [] };
}

type Relation = Exclude<ClauseSign, 'for'>;

const RELATIONS: Readonly<Record<Relation, (a: number, b: number) => boolean>> = {
  '≤': (a, b) => a <= b,
  '≥': (a, b) => a >= b,
  '≠': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '=': (a, b) => a === b,
};

const token = (source: string): RegExp => new RegExp(String.raw`\s*(${source})`, 'y');

const RELATION_TOKENS = (Object.keys(RELATIONS) as Relation[]).map(
  (relation) => [relation, token(clauseSign(relation))] as const,
);
const QUANTIFIER = token(String.raw`${clauseSign('for')}(?:\s*(?:all|each|every))?`);
const SUM = token(String.raw`${INDEX_TERM}(?: *[+−–-] *${INDEX_TERM}){0,4}(?![a-z\d])`);
const SEPARATOR = token(
  String.raw`(?:,\s*)?(?:and|with|where)(?![a-z])|[,;]|(?=${CLAUSE_START.source})`,
);
const TO = token(String.raw`,?\s*${ELLIPSIS}\s*,?|\.\.|to(?![a-z])`);
const OPEN = token(String.raw`\\?\{`);
const CLOSE = token(String.raw`\\?\}`);

/** A further value of a list. With a relation after it, it would start another condition. */
const NEXT_VALUE = token(
  String.raw`,(?=\s*${INDEX_TERM}(?: *[+−–-] *${INDEX_TERM})*\s*(?:$|[,;]|\\?\}|\.\.|and|with))`,
);

const STEPS_OF_ONE = 'a list that goes up or down in steps of one';
const CLAUSE_HINT = 'write a clause as in "for 0 ≤ i < n", "for i = 1, …, n" or "for q ≠ k"';

/** Whether `next` is one more variable of a list, unlike in `i with j < n` or `i, 0 < j`. */
function continuesList(list: readonly IndexSum[], separator: string, next: IndexSum): boolean {
  const isNewVariable =
    next.variables[0] === next.text && list.every((it) => it.text !== next.text);
  return isNewVariable && /(?:,|and)$/.test(separator);
}

/** Parses one clause, with a single call to `clause`. @throws PatternFault */
class ClauseParser {
  readonly #conditions: ClauseCondition[] = [];
  #at = 0;

  constructor(
    readonly text: string,
    readonly offset: number,
    readonly tokens: NotationToken[],
  ) {}

  clause(): readonly ClauseCondition[] {
    // In `i, j < n`, the i waits for the relation after j.
    let waiting: IndexSum[] = [];
    const shared = new Map<number, string>();
    let separator: string | undefined = '';
    while (separator !== undefined) {
      const isNewClause = this.#take(QUANTIFIER) !== undefined;
      const next = this.#sum();
      if (isNewClause || !continuesList(waiting, separator, next)) {
        this.#requireEachVariable(waiting);
        waiting = [];
      }
      waiting.push(next);
      if (this.#chain(waiting)) {
        for (const index of waiting.slice(0, -1)) shared.set(index.at, index.text);
        waiting = [];
      }
      separator = this.#take(SEPARATOR);
    }
    if (this.#at < this.text.length) throw this.#fault('a comparison, or the end of the line');
    this.#requireEachVariable(waiting);
    return this.#conditions.map((it) => ({ ...it, sharedWith: shared.get(it.at) }));
  }

  /** Parses comparisons such as `≤ i, j < n`. Returns false if there is none. */
  #chain(start: readonly IndexSum[]): boolean {
    let left = start;
    for (let relation = this.#relation(); relation; relation = this.#relation()) {
      if (relation === '=') return this.#list(left);
      // After `0 ≤ i, j`, the j is bounded too. After `0 ≤ i < n, j`, it starts something new.
      const right = this.#operands(relation, left === start && variablesOf(left).length === 0);
      for (const a of left) for (const b of right) this.#compare(a, relation, b);
      left = right;
    }
    return left !== start;
  }

  #operands(relation: Relation, mayBeSeveral: boolean): readonly IndexSum[] {
    const operands = [this.#sum()];
    if (relation !== '≠' && !mayBeSeveral) return operands;
    while (this.#take(relation === '≠' ? NEXT_VALUE : /\s*(,)(?=\s*[a-z]\b)/y))
      operands.push(this.#sum());
    return operands;
  }

  #compare(a: IndexSum, relation: Relation, b: IndexSum): void {
    this.#requireVariable([a, b]);
    const [smaller, greater] = relation === '<' || relation === '≤' ? [a, b] : [b, a];
    const isBound = relation !== '≠';
    this.#conditions.push({
      variables: variablesOf([a, b]),
      at: (a.variables.length > 0 ? a : b).at,
      holds: (values) => RELATIONS[relation](a.valueIn(values), b.valueIn(values)),
      region: isBound
        ? ascending(plus(smaller.sum, Number('<>'.includes(relation))), greater.sum)
        : EVERYWHERE,
      lists: [],
      lower: isBound ? [greater.text] : [],
      upper: isBound ? [smaller.text] : [],
    });
  }

  /** Parses the values after `=` or `∈`, as in `0, 1` or `{1, …, n}`. */
  #list(subjects: readonly IndexSum[]): true {
    const hasBraces = this.#take(OPEN) !== undefined;
    const listed = parseList({
      term: () => this.#sum(),
      rangeSign: () => this.#take(TO),
      comma: () => this.#take(NEXT_VALUE) !== undefined,
    });
    const skipping = listed.find((it) => it.skipsFrom);
    if (skipping) throw new PatternFault(skipping.from.at + 1, STEPS_OF_ONE, CLAUSE_HINT);
    if (hasBraces && !this.#take(CLOSE)) throw this.#fault('a closing brace');
    for (const subject of subjects) {
      this.#requireVariable([subject]);
      this.#conditions.push(amongRanges(subject, listed));
    }
    return true;
  }

  #requireEachVariable(indices: readonly IndexSum[]): void {
    for (const index of indices) this.#requireVariable([index]);
  }

  #requireVariable(indices: readonly IndexSum[]): void {
    if (variablesOf(indices).length > 0) return;
    const hint = 'n, f and r come from the model, so a clause cannot bind them';
    throw new PatternFault(indices[0]!.at + 1, 'a variable', hint);
  }

  #relation(): Relation | undefined {
    for (const [relation, pattern] of RELATION_TOKENS) {
      const typed = this.#take(pattern);
      if (typed === undefined) continue;
      const to = this.offset + this.#at;
      this.tokens.push({ kind: 'relation', text: relation, from: to - typed.length, to });
      return relation;
    }
    return undefined;
  }

  #sum(): IndexSum {
    const text = this.#take(SUM);
    if (text === undefined) throw this.#fault('a variable or a number');
    const at = this.offset + this.#at - text.length;
    const sum = new IndexSum(text.replaceAll(' ', '').replace(/[−–]/g, '-'), at);
    this.tokens.push({ kind: 'bound', text: sum.text, from: at, to: at + text.length });
    return sum;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.text)?.[1];
    if (found !== undefined) this.#at = pattern.lastIndex;
    return found;
  }

  #fault(expected: string): PatternFault {
    const at = this.#at + this.text.slice(this.#at).search(/\S|$/);
    return new PatternFault(this.offset + at + 1, expected, CLAUSE_HINT);
  }
}
