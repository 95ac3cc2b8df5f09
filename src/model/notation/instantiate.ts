import type { Crash, Execution, ExecutionFault, Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { OMISSION_KINDS, OMISSION_SIGNS, withFailures } from '../failures/omissions.js';
import { type Explanation, explainExecutionFault } from './explain-execution.js';
import { type IndexSum, type IndexValues, modelValues } from './index-expression.js';
import type { ExecutionPattern, FailureTemplate, IndexRange, NamePattern } from './pattern.js';

/**
 * What a pattern stands for with some values of its variables. Most values give no execution, so
 * deciding that takes constant time, and the execution is only built on demand.
 */
export type PatternInstance = ExistingInstance | MissingInstance;

export interface ExistingInstance {
  readonly kind: 'existing';
  readonly crashed: readonly number[];
  /** An upper bound on the number of inputs and receivers that the execution holds. */
  readonly size: number;
  /** The execution may still be invalid in the model, for example if it has too many failures. */
  readonly build: () => Execution | ExecutionFault;
}

export interface MissingInstance {
  readonly kind: 'missing';
  /** The offset of the part of the pattern that is outside the model. */
  readonly at: number;
  readonly why: () => ExecutionFault | Explanation;
  /** For a name, why its family has no such member. */
  readonly cause?: () => string;
}

/** The underlying reason for which an execution does not exist, as a clause. */
export function causeOf(missing: MissingInstance, { model, first }: PatternContext): string {
  const why = missing.why();
  return (
    missing.cause?.() ?? ('code' in why ? explainExecutionFault(why, model, first) : why).message
  );
}

/** What the numbers and names in a pattern refer to. */
export interface PatternContext {
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number;
  member(name: NamePattern, values: IndexValues, at: number): PatternInstance;
}

/** @param values the values of the variables, and of the model's letters */
export function instantiate(
  pattern: ExecutionPattern,
  values: IndexValues,
  context: PatternContext,
): PatternInstance {
  let instance = startOf(pattern, values, context);
  for (const failure of pattern.failures) {
    if (instance.kind === 'missing') break;
    instance = withFailure(instance, failureOf(failure, values, context));
  }
  return instance;
}

/** The execution of a pattern for some values of its variables, if there is one. */
export function executionOf(
  pattern: ExecutionPattern,
  variables: IndexValues | undefined,
  context: PatternContext,
): Execution | undefined {
  const values = { ...modelValues(context.model), ...variables };
  return builtExecution(instantiate(pattern, values, context));
}

/** Builds an instance's execution, if it has one. */
export function builtExecution(instance: PatternInstance): Execution | undefined {
  const built = instance.kind === 'existing' ? instance.build() : undefined;
  return built && 'inputs' in built ? built : undefined;
}

export function startOf(
  { start, at }: ExecutionPattern,
  values: IndexValues,
  context: PatternContext,
): PatternInstance {
  const { n } = context.model;
  if (start.kind === 'name') return context.member(start, values, at);
  if (start.kind === 'literal') {
    const { execution } = start;
    const crashed = execution.crashes.map((it) => it.process);
    const size = n * (1 + crashed.length + (execution.omissions?.length ?? 0));
    return { kind: 'existing', crashed, size, build: () => execution };
  }
  const lengths = start.runs.map(({ length }) => length?.valueIn(values) ?? 1);
  const negative = start.runs[lengths.findIndex((length) => length < 0)]?.length;
  if (negative)
    return missing(negative, {
      message: 'a run of inputs has a negative length',
      hint: 'write lengths that add up to n, as in "1^2 0^{n-2}"',
    });
  const build = (): Execution | ExecutionFault => {
    const found = lengths.reduce((sum, length) => sum + length, 0);
    if (found !== n) return { code: 'execution.inputs-length', path: ['inputs'], found };
    const inputs: number[] = [];
    for (const [i, { value }] of start.runs.entries())
      for (let left = lengths[i]!; left > 0; left--) inputs.push(value);
    return { inputs, crashes: [] };
  };
  return { kind: 'existing', crashed: [], size: n, build };
}

type Interval = readonly [from: number, to: number];

/** What the failure in a pattern stands for with some values of its variables. */
export interface FailureInstance extends Pick<ExistingInstance, 'size'> {
  readonly kind: 'failure';
  /** The process that crashes, and its index in the pattern. */
  readonly crashed: { readonly process: number; readonly index: IndexSum } | undefined;
  readonly addTo: (execution: Execution) => Execution;
}

export function withFailure(
  before: ExistingInstance,
  failure: FailureInstance | MissingInstance,
): PatternInstance {
  if (failure.kind === 'missing') return failure;
  const { process, index } = failure.crashed ?? {};
  if (process !== undefined && before.crashed.includes(process))
    return missing(index!, { code: 'execution.crashed-twice', path: [], process });
  return {
    kind: 'existing',
    crashed: process === undefined ? before.crashed : [...before.crashed, process],
    size: before.size + failure.size,
    build() {
      const execution = before.build();
      return 'code' in execution ? execution : failure.addTo(execution);
    },
  };
}

export function failureOf(
  failure: FailureTemplate,
  values: IndexValues,
  { model, first }: PatternContext,
): FailureInstance | MissingInstance {
  const { n } = model;
  const process = failure.process.valueIn(values) - first;
  if (process < 0 || process >= n) return missing(failure.process, noProcess(process));
  const rounds = intervalOf(failure.rounds, values, 0);
  if (!isWithin(rounds, 1, model.rounds))
    return outside(failure.rounds, rounds, [1, model.rounds], (found) => ({
      code: 'execution.round-range',
      path: failure.sign === '@' ? [] : ['omissions'],
      process,
      found,
    }));
  const listed: Interval[] = [];
  for (const range of failure.listed) {
    const interval = intervalOf(range, values, first);
    if (!isWithin(interval, 0, n - 1)) return outside(range, interval, [0, n - 1], noProcess);
    if (!range.to && interval[0] === process)
      return missing(range.from, { code: 'execution.reaches-itself', path: [], process });
    listed.push(interval);
  }
  const isCrash = failure.sign === '@';
  let peers: readonly number[] | undefined;
  let crash: Crash | undefined;
  return {
    kind: 'failure',
    crashed: isCrash ? { process, index: failure.process } : undefined,
    size: n * (rounds[1] - rounds[0] + 1),
    addTo(execution) {
      // A crash stores the processes that it reaches, and an omission those that it misses.
      peers ??= peersOf(process, n, listed, (failure.listSign !== '-') === isCrash);
      if (!isCrash) return withOmissions(execution, failure.sign, rounds, { process, peers });
      crash ??= { process, round: rounds[0], reaches: peers };
      return withCrash(execution, crash);
    },
  };
}

function intervalOf({ from, to = from }: IndexRange, values: IndexValues, shift: number): Interval {
  return [from.valueIn(values) - shift, to.valueIn(values) - shift];
}

/** A range that ends one before its start is empty, even if one end is just outside the bounds. */
function isWithin(interval: Interval, least: number, greatest: number): boolean {
  return interval[0] >= least && interval[1] <= greatest && interval[0] <= interval[1] + 1;
}

/** Why a range is not within its bounds. */
function outside(
  { from, to = from }: IndexRange,
  [low, high]: Interval,
  [least, greatest]: Interval,
  faultOf: (found: number) => ExecutionFault,
): MissingInstance {
  if (low < least) return missing(from, faultOf(low));
  if (high > greatest) return missing(to, faultOf(high));
  return missing(to, {
    message: 'this range ends before it starts',
    hint: 'write its lower end first',
  });
}

/** The processes other than `process` that are listed, or those that are not. */
function peersOf(
  process: number,
  n: number,
  listed: readonly Interval[],
  wantsListed: boolean,
): readonly number[] {
  const peers: number[] = [];
  for (let q = 0; q < n; q++) {
    let isListed = false;
    for (const interval of listed) isListed ||= interval[0] <= q && q <= interval[1];
    if (q !== process && isListed === wantsListed) peers.push(q);
  }
  return peers;
}

function withCrash({ inputs, crashes, omissions = [] }: Execution, crash: Crash): Execution {
  return withFailures(inputs, crashes.toSpliced(crashes.length, 0, crash), omissions);
}

/** Adds to the messages that the process already loses in these rounds. */
function withOmissions(
  { inputs, crashes, omissions: earlier = [] }: Execution,
  sign: string,
  [from, to]: Interval,
  { process, peers }: Pick<Omission, 'process' | 'peers'>,
): Execution {
  const kind = OMISSION_KINDS.find((it) => OMISSION_SIGNS[it] === sign)!;
  const isReplaced = (it: Omission): boolean =>
    it.process === process && it.kind === kind && from <= it.round && it.round <= to;
  const replaced = new Map(earlier.filter(isReplaced).map((it) => [it.round, it.peers]));
  const omissions = earlier.filter((it) => !isReplaced(it));
  for (let round = from; round <= to; round++) {
    const old = replaced.get(round);
    const all = old ? [...new Set([...old, ...peers])].sort((p, q) => p - q) : peers;
    // A process that omits nothing is still faulty, but a network that loses nothing is not.
    if (all.length > 0 || kind !== 'network') omissions.push({ process, round, kind, peers: all });
  }
  return withFailures(inputs, crashes, omissions);
}

function noProcess(found: number): ExecutionFault {
  return { code: 'execution.process-range', path: [], found };
}

function missing({ at }: IndexSum, reason: ExecutionFault | Explanation): MissingInstance {
  return { kind: 'missing', at, why: () => reason };
}
