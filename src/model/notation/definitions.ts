import type { Model } from '../../kernel/model/model.js';
import { addToGroup } from '../../support/collections/groups.js';
import { once } from '../../support/collections/lazy.js';
import { Assignments } from './assignments.js';
import type { ClauseCondition } from './clause.js';
import { memberRegions, regionAmong, regionsOf, textbookRegion } from './existence.js';
import type { Explanation } from './explain-execution.js';
import {
  type IndexSum,
  type IndexValues,
  keyOf,
  modelValues,
  variablesOf,
} from './index-expression.js';
import {
  causeOf,
  type ExistingInstance,
  instantiate,
  type PatternContext,
  type PatternInstance,
} from './instantiate.js';
import { type ExecutionPattern, formatName, type NamePattern } from './pattern.js';
import { nameRangeHint } from './range-hint.js';
import { boxAround, intersection, MAX_PARTS, type Region, substituted } from './region.js';
import { hasTextbookExecution, namesHint, textbookExecution } from './textbook-name.js';

/** `A_{k,j} := C_{k-1} p_k@1:p_1..p_j`. Each index of the name is one variable, or has none. */
export interface Definition {
  readonly name: NamePattern;
  readonly body: ExecutionPattern;
  readonly conditions: readonly ClauseCondition[];
  /** Counted from 1. */
  readonly line: number;
}

/** A definition, which sees only the `order` definitions before it. */
interface OrderedDefinition extends Definition {
  readonly order: number;
  readonly context: PatternContext;
  /** The indices of its members. */
  readonly region: () => Region;
  /** The value of each index of the name, or undefined if it is a variable. */
  readonly fixed: readonly (number | undefined)[];
  /** The members that were asked for, by their indices. Null means that there is none. */
  readonly members: Map<number | string, ExistingInstance | null>;
}

/** The definitions of a family, arranged so that a lookup need not try them all. */
interface Family {
  readonly all: OrderedDefinition[];
  /** Those that define one member, by its indices. */
  readonly single: Map<number | string, OrderedDefinition[]>;
  readonly withVariables: OrderedDefinition[];
}

/** How many inputs and receivers the remembered members may hold together. */
const MAX_REMEMBERED = 10_000_000;

/** Working out a member takes about as long as this many attempts at an assignment. */
const MEMBER_COST = 40;

/** The same for finding out how far the members of a definition reach. */
const REGION_COST = 200;

/**
 * The names that a chain can use: the author's own, and the textbook's α and β unless those hide
 * them. A family is a letter with a number of lower and of upper indices. It may have several
 * definitions, such as `X_0` and `X_1`, as long as no member has two.
 */
export class Definitions implements PatternContext {
  readonly assignments: Assignments = new Assignments(this);
  readonly #families = new Map<string, Family>();
  /** The members of each family, by the order of its last definition that is visible. */
  readonly #regions = new Map<number, Region>();
  /** The author's definitions, in their order. */
  readonly all: Definition[] = [];
  #remembered = 0;

  /** @param first the number of the first process in the text */
  constructor(
    readonly model: Model,
    readonly first: number,
  ) {}

  /** The number of the author's definitions. */
  get size(): number {
    return this.all.length;
  }

  /** Whether a name belongs to a family, even if that has no member with its indices. */
  has(name: NamePattern): boolean {
    return isTextbookName(name) || this.#familyFor(name, this.size) !== undefined;
  }

  /** The family that a name means. 𝒞 and C stand for each other if only one is defined so far. */
  #familyFor(name: NamePattern, visible: number): Family | undefined {
    const own = this.#families.get(familyOf(name));
    if (own && own.all[0]!.order < visible) return own;
    if (isTextbookName(name)) return undefined;
    const plain = familyOf(name).normalize('NFKC');
    return [...this.#families].find(
      ([key, { all }]) => all[0]!.order < visible && key.normalize('NFKC') === plain,
    )?.[1];
  }

  isOwn(name: NamePattern): boolean {
    return this.#families.has(familyOf(name));
  }

  /** The defined names with a letter. */
  namesWith(letter: string): readonly NamePattern[] {
    return [...this.#families.values()]
      .map(({ all }) => all[0]!.name)
      .filter((it) => it.letter === letter);
  }

  add({ name, body, conditions, line }: Definition): void {
    const order = this.all.push({ name, body, conditions, line }) - 1;
    const { model, first } = this;
    const member: PatternContext['member'] = (...given) => this.#member(order, ...given);
    const fixed = indicesOf(name).map((it) =>
      it.variables.length > 0 ? undefined : it.valueIn(modelValues(model)),
    );
    const context = { model, first, member };
    const region = once(() => {
      const earlier = { first, regionOf: (it: NamePattern) => this.regionOf(it, order) };
      const own = [...conditions.map((it) => it.region), ...regionsOf(body, earlier)];
      return intersection(memberRegions(indicesOf(name), own), modelValues(model));
    });
    // Spreading the definition would make a large family several times as slow to look through.
    const definition: OrderedDefinition = {
      name,
      body,
      conditions,
      line,
      order,
      context,
      region,
      fixed,
      members: new Map(),
    };
    this.#addToFamily(definition);
  }

  #addToFamily(definition: OrderedDefinition): void {
    const { name, fixed } = definition;
    const empty: Family = { all: [], single: new Map(), withVariables: [] };
    const family = this.#families.get(familyOf(name)) ?? empty;
    this.#families.set(familyOf(name), family);

    family.all.push(definition);
    if (fixed.every((value) => value !== undefined)) {
      addToGroup(family.single, keyOf(fixed), definition);
    } else {
      family.withVariables.push(definition);
    }
  }

  /** The definitions of a family that may give the member with these indices, in their order. */
  #definitionsFor(family: Family, indices: readonly number[]): readonly OrderedDefinition[] {
    if (family.all.length === 1) return family.all;

    const single = family.single.get(keyOf(indices));
    if (single === undefined) return family.withVariables;
    return [...single, ...family.withVariables].sort((one, other) => one.order - other.order);
  }

  /**
   * An earlier definition of a member that a new one would define too.
   * @throws LimitReached
   */
  overlap({ name, body, conditions }: Definition): Definition | undefined {
    const family = this.#families.get(familyOf(name));
    if (family === undefined) return undefined;
    const variables = variablesOf(indicesOf(name));
    // The body of `C_k = C_{k+1}` says nothing about whether C_k has a meaning. A body without
    // variables tells no members apart, and must not hide them all if it does not exist.
    const narrows =
      body.variables.length > 0 && body.variables.every((it) => variables.includes(it));
    const patterns = narrows ? [body] : [];
    const isUsable = body.start.kind !== 'name' || this.has(body.start);
    const constraints = { variables, conditions, patterns: isUsable ? patterns : [] };
    for (const own of this.assignments.of(constraints)) {
      const indices = own && valuesOf(name, { ...modelValues(this.model), ...own.values });
      const earlier =
        indices && this.#definitionsFor(family, indices).find((it) => this.#memberOf(it, indices));
      if (earlier) return earlier;
    }
    return undefined;
  }

  /**
   * Where a name's variables must lie for it to be a member of its family.
   * @param visible the number of definitions that the name can see
   * @throws LimitReached
   */
  regionOf(name: NamePattern, visible = this.all.length): Region {
    const family = this.#familyFor(name, visible)?.all.filter((it) => it.order < visible);
    if (family === undefined) return textbookRegion(name);
    const key = family.at(-1)!.order;
    if (!this.#regions.has(key)) {
      // A definition that builds on its own family has just asked for the region before it.
      const last = family.at(-1)!.region();
      const earlier = family.slice(0, -1);
      const before = this.#regions.get(earlier.at(-1)?.order ?? -1);
      const parts = [...(before ?? earlier.flatMap((it) => it.region())), ...last];
      this.assignments.charge(REGION_COST * parts.length);
      const known = modelValues(this.model);
      this.#regions.set(
        key,
        parts.length > MAX_PARTS ? boxAround(substituted(parts, known)) : parts,
      );
    }
    return regionAmong(this.#regions.get(key)!, indicesOf(name));
  }

  /** Whether a name stands for a member that the definition `all[order]` gives. */
  isGivenBy(order: number, name: NamePattern, values: IndexValues): boolean {
    const existsAmong = (visible: number): boolean =>
      this.#member(visible, name, values, 0).kind === 'existing';
    return existsAmong(order + 1) && !existsAmong(order);
  }

  member(name: NamePattern, values: IndexValues, at: number): PatternInstance {
    return this.#member(this.all.length, name, values, at);
  }

  /** @param visible the number of definitions that the name can see */
  #member(visible: number, name: NamePattern, values: IndexValues, at: number): PatternInstance {
    const { model } = this;
    const family = this.#familyFor(name, visible);
    const indices = valuesOf(name, values);
    for (const definition of family ? this.#definitionsFor(family, indices) : []) {
      const found = definition.order < visible && this.#memberOf(definition, indices);
      if (found) return found;
    }
    const found = family ? undefined : textbookMember(name, indices, model);
    const own =
      family && family.all.length > 1 ? "its family's definitions, from" : 'its definition on';
    const why = (): Explanation => ({
      message: `there is no execution ${formatName(name)} with n=${model.n}`,
      hint: family
        ? `see ${own} line ${family.all[0]!.line}`
        : (nameRangeHint(name, values, model) ?? namesHint(model)),
    });
    const cause = (): string =>
      family
        ? this.#whyNoMember(family, visible, indices)
        : `its indices run from 0 to n−1 = ${model.n - 1}, except in α^n`;
    return found ?? { kind: 'missing', at, why, cause };
  }

  #whyNoMember(family: Family, visible: number, indices: readonly number[]): string {
    const definitions = family.all.filter((it) => it.order < visible);
    for (const { name, body, conditions, line, context } of definitions) {
      const values = this.#bind(name, indices);
      if (values === undefined) continue;
      const instance = instantiate(body, values, context);
      const isExcluded =
        instance.kind === 'existing' || !conditions.every((it) => it.holds(values));
      return isExcluded ? `the clause on line ${line} excludes it` : causeOf(instance, this);
    }
    return 'no definition gives it';
  }

  #memberOf(definition: OrderedDefinition, indices: readonly number[]): ExistingInstance | null {
    if (definition.fixed.some((it, i) => it !== undefined && it !== indices[i])) return null;
    const key = keyOf(indices);
    const known = definition.members.get(key);
    if (known !== undefined) return known;
    this.assignments.charge(MEMBER_COST);
    const values = this.#bind(definition.name, indices);
    if (values === undefined) return null;
    const instance = definition.conditions.every((it) => it.holds(values))
      ? instantiate(definition.body, values, definition.context)
      : undefined;
    const member =
      instance?.kind === 'existing' ? { ...instance, build: once(instance.build) } : null;
    this.#remember(100 + (member?.size ?? 0));
    definition.members.set(key, member);
    return member;
  }

  /** The values that make a definition's name have these indices, if there are any. */
  #bind(name: NamePattern, indices: readonly number[]): IndexValues | undefined {
    const values = modelValues(this.model) as Record<string, number>;
    for (const [i, index] of indicesOf(name).entries()) {
      if (index.variables.length > 0) values[index.text] ??= indices[i]!;
      if (index.valueIn(values) !== indices[i]) return undefined;
    }
    return values;
  }

  #remember(size: number): void {
    this.#remembered += size;
    if (this.#remembered <= MAX_REMEMBERED) return;
    for (const family of this.#families.values()) for (const it of family.all) it.members.clear();
    this.#remembered = 0;
  }
}

export function indicesOf({ lower, upper }: NamePattern): readonly IndexSum[] {
  return upper.length === 0 ? lower : [...lower, ...upper];
}

function valuesOf({ lower, upper }: NamePattern, values: IndexValues): readonly number[] {
  const indices: number[] = [];
  for (const index of lower) indices.push(index.valueIn(values));
  for (const index of upper) indices.push(index.valueIn(values));
  return indices;
}

const FAMILIES = new WeakMap<NamePattern, string>();

export function familyOf(name: NamePattern): string {
  const known = FAMILIES.get(name);
  if (known !== undefined) return known;
  const family = `${name.letter}_${name.lower.length}^${name.upper.length}`;
  FAMILIES.set(name, family);
  return family;
}

export function isTextbookName({ letter, lower, upper }: NamePattern): boolean {
  return (letter === 'α' || letter === 'β') && upper.length === 1 && lower.length <= 1;
}

function textbookMember(
  { letter, lower }: NamePattern,
  values: readonly number[],
  model: Model,
): ExistingInstance | undefined {
  const j = lower.length > 0 ? values[0] : undefined;
  const indices = { letter: letter as 'α' | 'β', i: values.at(-1)!, j };
  if (!hasTextbookExecution(indices, model)) return undefined;
  const crashed = j && model.failures !== 'message-loss' ? [indices.i] : [];
  const build = (): ReturnType<ExistingInstance['build']> => textbookExecution(indices, model);
  return { kind: 'existing', crashed, size: 2 * model.n, build };
}
