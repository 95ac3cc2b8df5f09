import { BoundedCache } from '../../support/collections/bounded-cache.js';
import {
  type IndexSum,
  type IndexValues,
  keyOf,
  modelValues,
  variablesOf,
} from './index-expression.js';
import {
  type FailureInstance,
  failureOf,
  type MissingInstance,
  type PatternContext,
  type PatternInstance,
  startOf,
  withFailure,
} from './instantiate.js';
import { type ExecutionPattern, type FailureTemplate, indicesByPart } from './pattern.js';

/** Gives what a pattern stands for with some values of its variables. */
export type Instantiator = (values: IndexValues | undefined) => PatternInstance;

/**
 * Prepares a pattern for many assignments of `variables`. The result is that of `instantiate`, but
 * the executions share their failures, which saves both time and memory.
 */
export function instantiatorOf(
  pattern: ExecutionPattern,
  variables: readonly string[],
  context: PatternContext,
): Instantiator {
  const [ofStart, ...indices] = indicesByPart(pattern);
  const isInStart = variables.map((variable) => variablesOf(ofStart!).includes(variable));
  const failures = pattern.failures.map((template, i) =>
    sharedFailure(template, indices[i]!, variables, context),
  );
  // Merging the values into a new object would take longer than building the execution.
  const values: Record<string, number> = { ...modelValues(context.model) };
  // Consecutive assignments often differ in one variable, which the start may not have.
  const previous = variables.map(() => -1);
  let start: PatternInstance | undefined;

  return (assigned) => {
    for (let i = 0; i < variables.length; i++) {
      const value = assigned![variables[i]!]!;
      if (value === previous[i]) continue;
      previous[i] = value;
      values[variables[i]!] = value;
      if (isInStart[i]) start = undefined;
    }
    start ??= startOf(pattern, values, context);

    let instance = start;
    for (const failure of failures) {
      if (instance.kind === 'missing') break;
      instance = withFailure(instance, failure(values));
    }
    return instance;
  };
}

/** Like `failureOf`, but assignments that agree on a failure's variables share one instance. */
export function sharedFailure(
  template: FailureTemplate,
  indices: readonly IndexSum[],
  variables: readonly string[],
  context: PatternContext,
): (values: IndexValues) => FailureInstance | MissingInstance {
  const own = variablesOf(indices);
  // If the failure has every variable, no two assignments can share it.
  if (variables.every((variable) => own.includes(variable))) {
    return (values) => failureOf(template, values, context);
  }

  const known = new BoundedCache<number | string, FailureInstance | MissingInstance>();
  const ownValues = own.map(() => 0);
  return (values) => {
    for (let i = 0; i < own.length; i++) ownValues[i] = values[own[i]!]!;
    const key = keyOf(ownValues);
    return known.get(key) ?? known.set(key, failureOf(template, values, context));
  };
}
