import { conditionOn } from '../../../model/notation/clause.js';
import { type Definition, familyOf, indicesOf } from '../../../model/notation/definitions.js';
import { variablesOf } from '../../../model/notation/index-expression.js';
import {
  type ExecutionPattern,
  formatName,
  type NamePattern,
} from '../../../model/notation/pattern.js';
import type { ReadingGuess } from '../../../support/input/reading.js';
import type { Work } from '../../../support/work.js';
import { narrows, OWN_LINE, withOwnClauses } from '../clause-scope.js';
import type { StatementText } from '../read-statements.js';
import { type ChainStatement, firstLineOf, guessAbout, namesIn } from '../statement.js';
import { forValues, type StatementTrials } from '../trials.js';
import { withoutSharedBound } from './clauses.js';
import { touchingUsers } from './dependents.js';

/* Guesses about what a file defines. */

type Doubt = Pick<ReadingGuess, 'assumed' | 'remedy'>;

interface DefinitionPlace {
  readonly order: number;
  readonly general: Definition | undefined;
}

const DEFINE_OR_CORRECT = 'write := to define a name, or correct the equation';

/** Checks the definitions and equations of a file, with a single call to `record`. */
export class DefinitionGuesses {
  readonly #byName: ReadonlyMap<ExecutionPattern['start'], Definition>;
  readonly #places: ReadonlyMap<Definition, DefinitionPlace>;
  /** The statements that have a :=, so that their author means to define something. */
  readonly #explicit: ReadonlySet<ChainStatement>;
  /** The names in the file, other than those that are being defined. */
  readonly #used: readonly NamePattern[];

  constructor(
    readonly text: StatementText,
    readonly trials: StatementTrials,
  ) {
    this.#byName = new Map(text.definitions.all.map((it) => [it.name, it]));
    this.#places = placesOf(text.definitions.all);
    this.#explicit = new Set(
      text.groups.flat().filter(({ terms }) => terms.some((it) => it.sign === ':=')),
    );
    const names = text.groups
      .flat()
      .flatMap(namesIn)
      .filter((it) => !this.#byName.has(it));
    this.#used = [...new Map(names.map((it) => [familyOf(it), it])).values()];
  }

  *record(): Work<void> {
    for (const statement of this.text.groups.flat())
      for (const name of namesIn(statement)) {
        const doubt = yield* this.#doubtAbout(name, statement);
        if (doubt === undefined) continue;
        const guess = guessAbout(statement, doubt.assumed, doubt.remedy);
        const hasLetter = ({ start }: ExecutionPattern): boolean =>
          start.kind === 'name' && start.letter === name.letter;
        this.trials.reading.guess(touchingUsers(guess, hasLetter, this.text));
        yield 0;
      }
  }

  *#doubtAbout(name: NamePattern, statement: ChainStatement): Work<Doubt | undefined> {
    const definition = this.#byName.get(name);
    if (definition === undefined) return yield* this.#checkedEquation(name, statement);
    return (
      this.#cappedOverlap(definition) ??
      (yield* this.#definingEquation(definition, statement)) ??
      (yield* this.#beyondFamily(definition, statement)) ??
      (yield* this.#borrowedClause(statement)) ??
      (yield* this.#sharedBound(statement))
    );
  }

  /**
   * The search for a member with two definitions stops before it gets to A_9:
   *
   *     A_k := 0000 for k ≥ 9
   *     A_k := 1111
   */
  #cappedOverlap({ name, line }: Definition): Doubt | undefined {
    const { variable, cap } = this.text.cappedDefinitions.get(name) ?? {};
    if (variable === undefined) return undefined;
    return {
      assumed:
        `line ${line} was compared with the earlier definitions of ${formatName(name)} only ` +
        `up to ${variable}=${cap}`,
      remedy: `give ${variable} an upper bound in a clause`,
    };
  }

  /**
   * An = that defines no member, or an unused family with a known letter, may be a mistyped claim:
   *
   *     α^i ≈ β_0^i
   *     β_0^i = α_i
   */
  *#definingEquation(
    { name, body, conditions, line }: Definition,
    statement: ChainStatement,
  ): Work<Doubt | undefined> {
    if (this.#explicit.has(statement)) return undefined;
    const namesakes = this.#used.filter((it) => it.letter === name.letter);
    const isKnownLetter = namesakes.length > 0 || name.letter === 'α' || name.letter === 'β';
    const isUnused = isKnownLetter && namesakes.every((it) => familyOf(it) !== familyOf(name));
    const members = { variables: variablesOf(indicesOf(name)), conditions, patterns: [body] };
    if (!isUnused && (yield* this.trials.firstValues(members))) return undefined;
    const which = isUnused ? 'nothing uses' : 'gives it no member';
    return {
      assumed:
        `the = on line ${line} was read as a definition of ${formatName(name)}, ` +
        `which ${which}`,
      remedy: DEFINE_OR_CORRECT,
    };
  }

  /**
   * An = beyond the end of a family adds a member, but may be a claim whose index is off by one:
   *
   *     A_j := α_j^0
   *     A_n = α^1
   *
   * If the family has a clause and the file uses the new member, this is a definition by cases.
   */
  *#beyondFamily(definition: Definition, statement: ChainStatement): Work<Doubt | undefined> {
    if (this.#explicit.has(statement)) return undefined;
    const { name, line } = definition;
    const { order = 0, general } = this.#places.get(definition) ?? {};
    if (general === undefined) return undefined;
    if (general.conditions.length > 0 && (yield* this.#isUsed(order))) return undefined;
    return {
      assumed:
        `the = on line ${line} was read as a definition and was not checked, because ` +
        `${formatName(name)} is outside the family that line ${general.line} defines`,
      remedy: DEFINE_OR_CORRECT,
    };
  }

  /** Whether some instance has a member that the definition with this number gives. */
  *#isUsed(order: number): Work<boolean> {
    const { definitions, groups } = this.text;
    const family = familyOf(definitions.all[order]!.name);
    for (const statement of groups.flat()) {
      const names = namesIn(statement).filter(
        (it) => familyOf(it) === family && it !== statement.definition?.name,
      );
      if (names.length === 0) continue;
      const avoidsIt = conditionOn(statement.variables, (values) =>
        names.every((it) => !definitions.isGivenBy(order, it, values)),
      );
      if (yield* narrows([avoidsIt], statement, this.trials)) return true;
    }
    return false;
  }

  /** `A_{i,j} := α_j^i for all i and j ≥ 1` has no members for i=0, so statements skip them. */
  *#sharedBound(statement: ChainStatement): Work<Doubt | undefined> {
    const { definition, conditions } = statement;
    if (definition === undefined) return undefined;
    for (const other of withoutSharedBound(statement)) {
      const members = { ...other.statement, patterns: [definition.body] };
      if (yield* narrows(conditions, members, this.trials)) return other;
    }
    return undefined;
  }

  /** A definition keeps a clause that may be the heading of the statement below it. */
  *#borrowedClause(statement: ChainStatement): Work<Doubt | undefined> {
    if (statement.definition === undefined) return undefined;
    const own = withOwnClauses(statement, this.text.layout);
    const borrowed = statement.conditions.filter((it) => !own.conditions.includes(it));
    const members = { ...own, patterns: [statement.definition.body] };
    if (!(yield* narrows(borrowed, members, this.trials))) return undefined;
    return {
      assumed:
        `the clause on line ${borrowed[0]!.line} was applied to the definition on ` +
        `line ${firstLineOf(statement)}`,
      remedy: OWN_LINE,
    };
  }

  /**
   * One defined member makes the second line a claim, so that it defines no others:
   *
   *     C_0 = 0^n
   *     C_k = 1^k 0^{n-k}
   */
  *#checkedEquation(name: NamePattern, statement: ChainStatement): Work<Doubt | undefined> {
    const { definitions } = this.text;
    const {
      terms,
      patterns: [left, right],
      variables,
      conditions,
      definition,
    } = statement;
    const isEquation = !definition && terms.length === 2 && terms[1]!.sign === '=';
    if (!isEquation || left?.start !== name || left.failures.length > 0) return undefined;
    if (!definitions.isOwn(name) || !isGeneral(name)) return undefined;
    const family = definitions.all.filter((it) => familyOf(it.name) === familyOf(name));
    if (family.some((it) => isGeneral(it.name) && it.conditions.length === 0)) return undefined;
    const isUndefined = conditionOn(
      variables,
      (it) => definitions.member(name, it, 0).kind === 'missing',
    );
    const skipped = { variables, conditions: [...conditions, isUndefined], patterns: [right!] };
    const values = yield* this.trials.firstValues(skipped);
    if (typeof values !== 'object') return undefined;
    return {
      assumed:
        `the = on line ${firstLineOf(statement)} was read as a claim, so ${formatName(name)} ` +
        `stays undefined${forValues(values)}`,
      remedy: 'define each member once with :=, or narrow the claim with a clause',
    };
  }
}

/** The number of each definition, and the first earlier one whose name covers its own. */
function placesOf(all: readonly Definition[]): ReadonlyMap<Definition, DefinitionPlace> {
  const places = new Map<Definition, DefinitionPlace>();
  const withVariables: Definition[] = [];
  // A name without variables covers only itself, and a file may have thousands of such names.
  const firstNamed = new Map<string, Definition>();

  for (const [order, definition] of all.entries()) {
    const { name } = definition;
    const indices = indicesOf(name);
    const key = [familyOf(name), ...indices.map(({ text }) => text)].join();
    const covering = [firstNamed.get(key), withVariables.find((it) => covers(it.name, name))];
    const [general] = covering.flatMap((it) => it ?? []).sort((a, b) => a.line - b.line);
    places.set(definition, { order, general });

    if (variablesOf(indices).length > 0) withVariables.push(definition);
    else if (!firstNamed.has(key)) firstNamed.set(key, definition);
  }
  return places;
}

/** Whether a name has the form of a more general one, as A_{k,n} has that of A_{k,j}. */
function covers(general: NamePattern, name: NamePattern): boolean {
  if (familyOf(general) !== familyOf(name)) return false;
  const indices = indicesOf(name);
  return indicesOf(general).every(
    (it, i) => it.variables.length > 0 || it.text === indices[i]!.text,
  );
}

/** Whether each index of a name is a variable. */
function isGeneral(name: NamePattern): boolean {
  return indicesOf(name).every((it) => it.variables[0] === it.text);
}
