import { LimitReached, type Work } from '../../support/work.js';
import type { ClauseCondition } from './clause.js';
import { regionsOf } from './existence.js';
import { type IndexValues, modelValues, variablesOf } from './index-expression.js';
import {
  type ExistingInstance,
  type FailureInstance,
  type MissingInstance,
  type PatternContext,
  startOf,
  withFailure,
} from './instantiate.js';
import { type ExecutionPattern, indicesByPart, type NamePattern } from './pattern.js';
import { ascending, boundsOf, intersection, type Region, substituted } from './region.js';
import { sharedFailure } from './repeated-pattern.js';

/** The maximum number of assignments of variables in all definitions and statements of a file. */
export const MAX_ASSIGNMENTS = 10_000_000;

/** Variables, and what their values must satisfy. */
export interface Constraints {
  readonly variables: readonly string[];
  readonly conditions: readonly ClauseCondition[];
  /** Each must stand for an execution. */
  readonly patterns: readonly ExecutionPattern[];
}

/** Values of variables, and what each pattern of the constraints stands for with them. */
export interface VariableAssignment {
  readonly values: IndexValues;
  /** Valid until the next assignment is requested. */
  readonly instanceOf: (pattern: ExecutionPattern) => ExistingInstance | undefined;
}

/** A pattern up to one of its parts, and what that stands for with the current values. */
interface Prefix {
  readonly pattern: ExecutionPattern;
  /** Undefined for the start of the pattern. */
  readonly failure: ((values: IndexValues) => FailureInstance | MissingInstance) | undefined;
  readonly shorter: Prefix | undefined;
  readonly variables: readonly string[];
  instance?: ExistingInstance;
  hasFailed?: true;
}

/** The constraints that can be tried once another variable has its value. */
interface Level {
  readonly conditions: readonly ClauseCondition[];
  readonly prefixes: readonly Prefix[];
}

/** The number of attempts between two pauses. */
const PAUSE_INTERVAL = 1 << 12;

/** A variable that could take infinitely many values, and the last one that is tried. */
export interface CappedVariable {
  readonly variable: string;
  readonly cap: number;
}

/** One more than the model's size, and than each number in a variable's conditions. */
function capOf(variable: string, region: Region, { n, rounds }: PatternContext['model']): number {
  const own = region.flat().filter((sum) => variable in sum);
  return Math.max(n, rounds, ...own.map((sum) => Math.abs(sum['1'] ?? 0))) + 1;
}

/** What the values of variables depend on. */
interface AssignmentContext extends PatternContext {
  regionOf(name: NamePattern): Region;
}

/**
 * Finds the natural numbers for variables that satisfy some constraints. Each constraint is tried
 * as soon as its variables have values. One object serves a whole file, because it keeps count of
 * the work.
 */
export class Assignments {
  /**
   * The execution at which the latest search failed when it got furthest, and the values at that
   * time. If the search found nothing, this is the one to blame.
   */
  missing:
    | {
        readonly pattern: ExecutionPattern;
        readonly instance: MissingInstance;
        readonly values: IndexValues;
      }
    | undefined;
  /** The variables of the latest search that could take infinitely many values. */
  capped: readonly CappedVariable[] = [];
  #assignments = 0;
  #attempts = 0;

  constructor(readonly context: AssignmentContext) {}

  /**
   * Yields the assignments in order, with the first variable changing least often. In between, it
   * yields undefined every few milliseconds.
   * @throws LimitReached at once if there are too many to try
   */
  *of(constraints: Constraints): Generator<VariableAssignment | undefined> {
    const { variables, conditions, patterns } = constraints;
    const values: Record<string, number> = { ...modelValues(this.context.model) };
    const ranges = this.#rangesOf(constraints);
    const isDueAt = (depth: number) => (it: { readonly variables: readonly string[] }) =>
      Math.max(-1, ...it.variables.map((variable) => variables.indexOf(variable))) === depth;
    const prefixes = patterns.flatMap((it) => prefixesOf(it, variables, this.context));
    const levels = [-1, ...variables.keys()].map((depth) => ({
      conditions: conditions.filter(isDueAt(depth)),
      prefixes: prefixes.filter(isDueAt(depth)),
    }));
    const whole = new Map(prefixes.map((it) => [it.pattern, it]));
    const instanceOf: VariableAssignment['instanceOf'] = (pattern) => whole.get(pattern)?.instance;
    this.missing = undefined;
    if (!this.#satisfies(levels[0]!, values)) return;
    if (variables.length === 0) return yield { values: {}, instanceOf };
    // The position of each variable's value in its range, up to the one that changes next.
    const positions = [-1];
    for (let pause = this.#attempts + PAUSE_INTERVAL; positions.length > 0; ) {
      const depth = positions.length - 1;
      const value = ranges[depth]![++positions[depth]!];
      if (value === undefined) positions.pop();
      else values[variables[depth]!] = value;
      if (this.#attempts > pause) {
        pause = this.#attempts + PAUSE_INTERVAL;
        yield undefined;
      }
      if (value === undefined || !this.#satisfies(levels[depth + 1]!, values)) continue;
      if (depth + 1 < variables.length) positions.push(-1);
      else yield { values: picked(values, variables), instanceOf };
    }
  }

  /**
   * Returns the first assignment that satisfies the constraints, if there is one.
   * @throws LimitReached if there are too many to try
   */
  *first(constraints: Constraints): Work<VariableAssignment | undefined> {
    for (const assignment of this.of(constraints)) {
      if (assignment) return assignment;
      yield 0;
    }
    return undefined;
  }

  /** The values to try for each variable. */
  #rangesOf({ variables, conditions, patterns }: Constraints): readonly (readonly number[])[] {
    this.capped = [];
    if (variables.length === 0) return [];
    const { model } = this.context;
    const known = modelValues(model);
    const regions = [
      ...variables.map((it) => ascending(0, { [it]: 1 })),
      ...conditions.map((it) => it.region),
      ...patterns.flatMap((it) => regionsOf(it, this.context)),
    ];
    const region = intersection(
      regions.map((it) => substituted(it, known)),
      known,
    );
    const bounds = variables.map((variable) => boundsOf(variable, region));
    this.capped = variables
      .filter((_, i) => bounds[i]![1] === Number.POSITIVE_INFINITY)
      .map((variable) => ({ variable, cap: capOf(variable, region, model) }));
    const ranges = bounds.map(([least, greatest], i) => {
      // If there are no values, trying a few shows which execution is missing.
      const from = Number.isFinite(least) ? least : 0;
      const variable = variables[i]!;
      const last = Number.isFinite(greatest) ? greatest : capOf(variable, region, model);
      const length = Math.max(0, last - from + 1);
      if (length > MAX_ASSIGNMENTS) throw new LimitReached();
      const own = conditions.filter((it) => String(it.variables) === variable);
      const all = Array.from({ length }, (_, offset) => from + offset);
      this.charge(length);
      return all.filter((value) => own.every((it) => it.holds({ ...known, [variable]: value })));
    });
    this.#assignments += ranges.reduce((product, { length }) => product * length, 1);
    if (this.#assignments > MAX_ASSIGNMENTS) throw new LimitReached();
    return ranges;
  }

  /** Counts work that an attempt has caused, such as looking through many definitions. */
  charge(attempts: number): void {
    this.#attempts += attempts;
  }

  /** Repeats work that has already been counted. */
  withoutCharge<T>(repeat: () => T): T {
    const attempts = this.#attempts;
    const result = repeat();
    this.#attempts = attempts;
    return result;
  }

  #satisfies({ conditions, prefixes }: Level, values: IndexValues): boolean {
    // A statement of many steps takes longer for each assignment.
    this.#attempts += 1 + prefixes.length;
    if (this.#attempts > 4 * MAX_ASSIGNMENTS) throw new LimitReached();
    for (const condition of conditions) if (!condition.holds(values)) return false;
    for (const prefix of prefixes) {
      const { pattern, failure, shorter } = prefix;
      const instance = failure
        ? withFailure(shorter!.instance!, failure(values))
        : startOf(pattern, values, this.context);
      if (instance.kind === 'missing') {
        // A prefix without an instance has never been passed, so no attempt has got further.
        if (!this.missing || !(prefix.instance || prefix.hasFailed))
          this.missing = { pattern, instance, values: { ...values } };
        prefix.hasFailed = true;
        return false;
      }
      prefix.instance = instance;
    }
    return true;
  }
}

function prefixesOf(
  pattern: ExecutionPattern,
  allVariables: readonly string[],
  context: PatternContext,
): readonly Prefix[] {
  let shorter: Prefix | undefined;
  return indicesByPart(pattern).map((indices, i) => {
    const variables = variablesOf([...(shorter ? [shorter] : []), ...indices]);
    const template = pattern.failures[i - 1];
    const failure = template && sharedFailure(template, indices, allVariables, context);
    shorter = { pattern, failure, shorter, variables };
    return shorter;
  });
}

function picked(values: IndexValues, variables: readonly string[]): IndexValues {
  const own: Record<string, number> = {};
  for (const variable of variables) own[variable] = values[variable]!;
  return own;
}
