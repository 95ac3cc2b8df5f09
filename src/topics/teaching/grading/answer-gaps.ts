import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { executionKey } from '../../../model/notation/same-execution.js';
import { groupBy } from '../../../support/collections/groups.js';
import type { Work } from '../../../support/work.js';
import type { AnswerStep } from './answer-steps.js';
import { type Snapshot, snapshotOf, stepsBetween } from './step-distance.js';
import type { TaskEnd, TaskEnds } from './task-ends.js';

/* Finds the fewest steps that would join an answer's valid links into a solution. */

/** An execution of an answer, however often and in whichever way it is written. */
interface WrittenExecution {
  readonly execution: Execution;
  /** The executions to which the answer has a valid link. */
  readonly neighbours: Set<WrittenExecution>;
}

/** Executions that valid links connect, in any order and direction. */
export type ValidStretch = readonly WrittenExecution[];

const EXECUTIONS_PER_YIELD = 256;

function* linkedExecutions(
  steps: readonly AnswerStep[],
  model: Model,
): Work<readonly WrittenExecution[]> {
  const written = new Map<string, WrittenExecution>();
  let before: WrittenExecution | undefined;
  for (const [i, { execution, isLinked }] of steps.entries()) {
    if (i % EXECUTIONS_PER_YIELD === 0) yield 0;
    if (execution === undefined) continue;
    const key = executionKey(execution, model.rounds);
    const here: WrittenExecution = written.get(key) ?? { execution, neighbours: new Set() };
    written.set(key, here);
    if (isLinked && before && before !== here) {
      before.neighbours.add(here);
      here.neighbours.add(before);
    }
    before = here;
  }
  return [...written.values()].filter((it) => it.neighbours.size > 0);
}

export function* stretchesOf(
  steps: readonly AnswerStep[],
  model: Model,
): Work<readonly ValidStretch[]> {
  const left = new Set(yield* linkedExecutions(steps, model));
  const stretches: ValidStretch[] = [];
  for (const first of left) {
    const stretch = [first];
    left.delete(first);
    for (const { neighbours } of stretch)
      for (const next of neighbours) if (left.delete(next)) stretch.push(next);
    stretches.push(stretch);
  }
  return stretches;
}

/** Missing steps between two executions of an answer. An absent one is an end of the task. */
export interface AnswerGap {
  readonly from?: Execution;
  readonly to?: Execution;
  readonly steps: number;
}

export function totalSteps(gaps: readonly AnswerGap[]): number {
  return gaps.reduce((sum, it) => sum + it.steps, 0);
}

/** Each pair of stretches is compared, so the time grows with the square of their size. */
const MAX_COMPARISONS = 5_000_000;
const MAX_STRETCHES = 200;

/**
 * The gaps on the shortest way from the task's start to its end, by Dijkstra's algorithm. Moving
 * within a stretch is free, and a gap costs at least one step. Undefined past the limits.
 */
export function* gapsOf(
  stretches: readonly ValidStretch[],
  task: TaskEnds,
): Work<readonly AnswerGap[] | undefined> {
  if (stretches.length > MAX_STRETCHES) return undefined;
  const budget = { comparisons: MAX_COMPARISONS };
  const waiting: MeasuredStretch[] = [];
  for (const stretch of stretches) {
    waiting.push(measured(stretch, task));
    yield 0;
  }
  let best: readonly AnswerGap[] = [{ steps: task.steps }];
  while (waiting.length > 0) {
    const here = waiting.sort((a, b) => totalSteps(b.before) - totalSteps(a.before)).pop()!;
    const whole = [...here.before, ...here.after];
    if (totalSteps(whole) < totalSteps(best)) best = whole;
    for (const next of waiting) {
      const limit = Math.min(totalSteps(next.before), totalSteps(best)) - totalSteps(here.before);
      const gap = smallestGap(here.layers, next.layers, limit, budget);
      if (gap) next.before = [...here.before, gap];
      yield 0;
    }
  }
  return budget.comparisons < 0 ? undefined : best.filter((it) => it.steps > 0);
}

interface MeasuredExecution extends Snapshot {
  readonly execution: Execution;
}

/** A stretch's different snapshots, by their distance from the task's start. */
type Layers = ReadonlyMap<number, readonly MeasuredExecution[]>;

interface MeasuredStretch {
  readonly layers: Layers;
  /** The gaps on the shortest known way from the start. */
  before: readonly AnswerGap[];
  readonly after: readonly AnswerGap[];
}

function measured(stretch: ValidStretch, { start, end, round, steps }: TaskEnds): MeasuredStretch {
  // Among executions that are equally near, the feedback should name one at which the links stop.
  const isLoose = ({ execution, neighbours }: WrittenExecution): boolean =>
    neighbours.size === 1 && !start.has(execution) && !end.has(execution);
  const all = [...stretch.filter(isLoose), ...stretch].map(({ execution }) => ({
    ...snapshotOf(execution, round),
    execution,
  }));
  const gapTo = (goal: TaskEnd, side: 'from' | 'to'): AnswerGap =>
    all
      .map((snapshot) => ({
        [side]: snapshot.execution,
        steps: goal.stepsFrom(snapshot) || Number(!goal.has(snapshot.execution)),
      }))
      .reduce((a: AnswerGap, b) => (b.steps < a.steps ? b : a), { steps });
  const different = [...groupBy(all, (it) => it.key).values()].map((it) => it[0]!);
  const layers = groupBy(different, start.stepsFrom);
  return { layers, before: [gapTo(start, 'to')], after: [gapTo(end, 'from')] };
}

/** The smallest gap below a limit. By the triangle inequality, only nearby layers can have it. */
function smallestGap(
  one: Layers,
  other: Layers,
  limit: number,
  budget: { comparisons: number },
): AnswerGap | undefined {
  let best: AnswerGap = { steps: limit };
  const compare = (
    exits: readonly MeasuredExecution[],
    entries: readonly MeasuredExecution[],
  ): void => {
    budget.comparisons -= exits.length * entries.length;
    for (const exit of budget.comparisons < 0 ? [] : exits)
      for (const entry of entries) {
        const steps = Math.max(1, stepsBetween(exit, entry));
        if (steps < best.steps) best = { from: exit.execution, to: entry.execution, steps };
      }
  };
  const lastExitLayer = [...one.keys()].reduce((a, b) => Math.max(a, b));
  const firstEntryLayer = [...other.keys()].reduce((a, b) => Math.min(a, b));
  const apart = firstEntryLayer - lastExitLayer;
  for (let offset = Math.max(0, apart); offset < best.steps; offset++)
    for (const [layer, exits] of one)
      for (const near of new Set([layer - offset, layer + offset]))
        compare(exits, other.get(near) ?? []);
  return best.from && best;
}
