import type { Execution } from '../../kernel/model/execution.js';
import { Assignments } from '../../model/notation/assignments.js';
import { type Definitions, indicesOf } from '../../model/notation/definitions.js';
import {
  IndexSum,
  type IndexValues,
  modelValues,
  variablesOf,
} from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import {
  type ExecutionPattern,
  formatPattern,
  type NamePattern,
} from '../../model/notation/pattern.js';
import { executionKey } from '../../model/notation/same-execution.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { LimitReached } from '../../support/work.js';
import type { StatedGraph } from './stated-graph.js';

/** An execution as a member of a family: α_3^0 is α_j^i for j=3 and i=0. */
export interface IndexedName {
  readonly family: NamePattern;
  readonly values: IndexValues;
}

/** The limit on the search. A candidate or an instance counts once for each process. */
const MAX_WORK = 100_000;

/** With more indices in a link's two names, there are too many ways to try them all. */
const MAX_INDICES = 6;

/**
 * Returns a statement with variables that has a missing link as an instance, such as
 * `α_{n-1}^i ~ β_{n-1}^i` for `α_3^0 ~ β_3^0`. All its instances have been checked. Of several such
 * statements, it prefers the most variables, and then the most new links. It returns none that adds
 * only this link.
 * @param from the names of the link's first execution
 * @param to the names of its second execution
 */
export function missingStatement(
  from: readonly IndexedName[],
  to: readonly IndexedName[],
  graph: StatedGraph,
  definitions: Definitions,
): string | undefined {
  const counter = new NewLinkCounter(graph, definitions);
  const candidates = from
    .flatMap((first) => to.flatMap((second) => [...generalisations([first, second], definitions)]))
    .filter(relatesItsNames)
    .sort((a, b) => b.example.size - a.example.size);

  let best: Candidate | undefined;
  let mostLinks = 1;
  try {
    for (const candidate of candidates) {
      if (best && candidate.example.size < best.example.size) {
        break;
      }
      const links = counter.count(candidate);
      if (links > mostLinks) {
        best = candidate;
        mostLinks = links;
      }
    }
  } catch (error) {
    // The best statement so far has been checked in full, so it can still be named.
    if (!(error instanceof LimitReached)) {
      throw error;
    }
  }
  return best?.patterns.map((pattern) => formatPattern(pattern)).join(' ~ ');
}

/** A statement of one link, which has not been checked yet. */
interface Candidate {
  readonly patterns: readonly ExecutionPattern[];
  /** The values of its variables for which it is the missing link. */
  readonly example: ReadonlyMap<string, number>;
}

/**
 * Whether the longest names have all the variables. A statement such as `α_j^i ~ α_k^i` can be true
 * in a small model, but only by coincidence.
 */
function relatesItsNames({ patterns, example }: Candidate): boolean {
  const lengths = patterns.map(({ start }) =>
    start.kind === 'name' ? indicesOf(start).length : 0,
  );
  const longest = Math.max(...lengths);
  return patterns
    .filter((_, side) => lengths[side] === longest)
    .every(({ variables }) => variables.length === example.size);
}

/** One index of a name: its value, and the variable that its family has in that place. */
interface Slot {
  readonly value: number;
  readonly letter: string | undefined;
}

/** Yields the same names with variables in some of their indices. */
function* generalisations(
  members: readonly IndexedName[],
  { model }: Definitions,
): Generator<Candidate> {
  const slots = members.flatMap(({ family, values }) =>
    indicesOf(family).map((index) => ({
      value: index.valueIn({ ...modelValues(model), ...values }),
      letter: index.variables[0],
    })),
  );
  const isOneFamily = new Set(members.map(({ family }) => family)).size === 1;
  const hasManyIndices = slots.length > MAX_INDICES;
  if (hasManyIndices && !isOneFamily) {
    return;
  }
  const choices = hasManyIndices ? stepInFamily(slots) : indexChoices(slots, new Map(), model.n);

  for (const { texts, example } of choices) {
    const indices = texts.map((text) => new IndexSum(text));
    const patterns = members.map(({ family }) => {
      const lower = indices.splice(0, family.lower.length);
      const upper = indices.splice(0, family.upper.length);
      const variables = variablesOf([...lower, ...upper]);
      return { start: { ...family, lower, upper }, failures: [], variables, at: 0 };
    });
    yield { patterns, example };
  }
}

interface IndexChoice extends Pick<Candidate, 'example'> {
  readonly texts: readonly string[];
}

/**
 * Yields each way to write the slots. An index is an earlier variable, give or take 1, or a new
 * variable, or a constant.
 * @param bound the values that the earlier variables have in the missing link
 */
function* indexChoices(
  [slot, ...rest]: readonly Slot[],
  bound: ReadonlyMap<string, number>,
  n: number,
): Generator<IndexChoice> {
  if (slot === undefined) {
    yield { texts: [], example: bound };
    return;
  }
  function* startingWith(text: string, variables = bound): Generator<IndexChoice> {
    for (const { texts, example } of indexChoices(rest, variables, n)) {
      yield { texts: [text, ...texts], example };
    }
  }

  for (const [variable, value] of bound) {
    const text = nearby(variable, slot.value - value);
    if (text !== undefined) {
      yield* startingWith(text);
    }
  }

  const fresh = [slot.letter, ...'ijklm'].find((letter) => letter && !bound.has(letter));
  if (fresh !== undefined) {
    yield* startingWith(fresh, new Map(bound).set(fresh, slot.value));
  }

  const fromTop = slot.value > 1 ? nearby('n', slot.value - n) : undefined;
  yield* startingWith(fromTop ?? String(slot.value));
}

/** Yields the choice with a variable for every index of one family, as in `A_{k,j} ~ A_{k,j+1}`. */
function* stepInFamily(slots: readonly Slot[]): Generator<IndexChoice> {
  const first = slots.slice(0, slots.length / 2);
  const example = new Map(first.map(({ letter = '', value }) => [letter, value]));
  const second = slots
    .slice(first.length)
    .map(({ letter, value }) => letter && nearby(letter, value - (example.get(letter) ?? value)));
  if (example.size === first.length && second.every((text) => text !== undefined)) {
    yield { texts: [...example.keys(), ...second], example };
  }
}

/** Returns `j-1`, `j` or `j+1`, or undefined for a larger offset. */
function nearby(letter: string, offset: number): string | undefined {
  return [`${letter}-1`, letter, `${letter}+1`][offset + 1];
}

/** Checks candidates within one limit, which does not count towards those of the file. */
class NewLinkCounter {
  readonly #assignments: Assignments;
  readonly #test: LinkTest;
  /** Returns a key that two executions share if the stated links connect them. */
  readonly #componentOf: (execution: Execution) => string;
  #work = 0;

  constructor(
    graph: StatedGraph,
    readonly definitions: Definitions,
  ) {
    const { model } = definitions;
    const components = graph.components();
    this.#assignments = new Assignments(definitions);
    this.#test = new LinkTest(model);
    this.#componentOf = (execution) => {
      const node = graph.find(execution, model.rounds);
      return node === undefined
        ? executionKey(execution, model.rounds)
        : `#${components.find(node)}`;
    };
  }

  /**
   * Returns the number of links that a statement adds, or 0 unless all its instances hold.
   * @throws LimitReached
   */
  count(candidate: Candidate): number {
    if (this.#failsNearby(candidate)) {
      return 0;
    }

    const { patterns } = candidate;
    const constraints = { variables: variablesOf(patterns), conditions: [], patterns };
    const links = new Set<string>();
    for (const assignment of this.#assignments.of(constraints)) {
      this.#spend();
      if (assignment === undefined) {
        continue;
      }
      const [from, to] = patterns.map((it) => executionOf(it, assignment.values, this.definitions));
      if (!from || !to || this.#test.isLink(from, to, undefined) !== true) {
        return 0;
      }
      const ends = [from, to].map(this.#componentOf).sort();
      if (ends[0] !== ends[1]) {
        links.add(ends.join('\n'));
      }
    }
    // A variable without an upper bound has values that were not checked.
    return this.#assignments.capped.length > 0 ? 0 : links.size;
  }

  /** Whether an instance next to the missing link is false. That rules out most candidates. */
  #failsNearby({ patterns, example }: Candidate): boolean {
    this.#spend();
    return [...example].some(([variable, value]) =>
      [value + 1, value - 1].some((other) => {
        const values = { ...Object.fromEntries(example), [variable]: other };
        const [from, to] = patterns.map((it) => executionOf(it, values, this.definitions));
        return other >= 0 && from && to && this.#test.isLink(from, to, undefined) !== true;
      }),
    );
  }

  #spend(): void {
    this.#work += this.definitions.model.n;
    if (this.#work > MAX_WORK) {
      throw new LimitReached('the search for a missing statement is too long');
    }
  }
}
