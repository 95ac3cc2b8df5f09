import { LimitReached } from '../../work.js';
import type { ClauseCondition } from './clause.js';
import { type IndexValues, modelValues } from './index-expression.js';
import { instantiate, type MissingInstance, type PatternContext } from './instantiate.js';
import type { ExecutionPattern } from './pattern.js';

/** The maximum number of assignments of variables in all definitions and statements of a file. */
export const MAX_ASSIGNMENTS = 10_000_000;

/** Variables, and what their values must satisfy. */
export interface Constraints {
  readonly variables: readonly string[];
  readonly conditions: readonly ClauseCondition[];
  /** Each must stand for an execution. */
  readonly patterns: readonly ExecutionPattern[];
}

/** The number of attempts between two pauses. */
const PAUSE_INTERVAL = 1 << 12;

/**
 * Finds the values of variables, from 0 to max(n, r)+1, that satisfy some constraints. Each
 * constraint is tried as soon as its variables have values. One object serves a whole file,
 * because it keeps count of the work.
 */
export class Assignments {
  /** The first execution that did not exist in the latest search. */
  missing: { readonly pattern: ExecutionPattern; readonly instance: MissingInstance } | undefined;
  #assignments = 0;
  #attempts = 0;

  constructor(readonly context: PatternContext) {}

  /**
   * Yields the assignments in order, with the first variable changing least often. In between, it
   * yields undefined every few milliseconds.
   * @throws LimitReached at once if there are too many to try
   */
  *of({ variables, conditions, patterns }: Constraints): Generator<IndexValues | undefined> {
    const { model } = this.context;
    const values: Record<string, number> = { ...modelValues(model) };
    const all = Array.from({ length: Math.max(model.n, model.rounds) + 2 }, (_, value) => value);
    const ranges = variables.map((variable) => {
      const own = conditions.filter((it) => String(it.variables) === variable);
      return all.filter((value) => own.every((it) => it.holds({ ...values, [variable]: value })));
    });
    this.#assignments += ranges.reduce((product, { length }) => product * length, 1);
    if (this.#assignments > MAX_ASSIGNMENTS) throw new LimitReached();
    const isDueAt = (depth: number) => (it: { readonly variables: readonly string[] }) =>
      Math.max(-1, ...it.variables.map((variable) => variables.indexOf(variable))) === depth;
    const levels = [-1, ...variables.keys()].map((depth) => ({
      conditions: conditions.filter(isDueAt(depth)),
      patterns: patterns.filter(isDueAt(depth)),
    }));
    this.missing = undefined;
    if (!this.#satisfies(levels[0]!, values)) return;
    if (variables.length === 0) return yield {};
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
      else yield picked(values, variables);
    }
  }

  /** Counts work that an attempt has caused, such as looking through many definitions. */
  charge(attempts: number): void {
    this.#attempts += attempts;
  }

  #satisfies(
    { conditions, patterns }: Omit<Constraints, 'variables'>,
    values: IndexValues,
  ): boolean {
    // A statement of many steps takes longer for each assignment.
    this.#attempts += 1 + patterns.length;
    if (this.#attempts > 4 * MAX_ASSIGNMENTS) throw new LimitReached();
    for (const condition of conditions) if (!condition.holds(values)) return false;
    for (const pattern of patterns) {
      const instance = instantiate(pattern, values, this.context);
      if (instance.kind === 'existing') continue;
      this.missing ??= { pattern, instance };
      return false;
    }
    return true;
  }
}

function picked(values: IndexValues, variables: readonly string[]): IndexValues {
  const own: Record<string, number> = {};
  for (const variable of variables) own[variable] = values[variable]!;
  return own;
}
