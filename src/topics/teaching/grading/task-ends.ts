import { forcedValue } from '../../../kernel/chain/problem.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import {
  type Snapshot,
  snapshotOf,
  stepsBetween,
  stepsOfProcess,
  stepsToInput,
} from './step-distance.js';

/** The executions at which a solution may start, or those at which it may end. */
export interface TaskEnd {
  readonly has: (execution: Execution) => boolean;
  /** The distance to the nearest of them. */
  readonly stepsFrom: (snapshot: Snapshot) => number;
  /** The one that the textbook would aim at from this execution. */
  readonly goalFrom: (execution: Execution) => Execution;
}

export interface TaskEnds {
  readonly start: TaskEnd;
  readonly end: TaskEnd;
  /** The round whose messages are counted: the first one in which the ends differ. */
  readonly round: number;
  /** The distance between the ends. */
  readonly steps: number;
}

/** Undefined if a task asks neither for the bound nor for two ends. */
export function taskEnds(
  { claim, from, to }: ChainRequirements,
  model: Model,
): TaskEnds | undefined {
  if (claim !== 'bound' && !(from && to)) return undefined;
  const round = from && to ? firstDifference(from, to, model) : 1;
  const isFromOne = from ? forcedValue(model, from) === 1 : to && forcedValue(model, to) === 0;
  const endAt = (fixed: Execution | undefined, value: 0 | 1): TaskEnd =>
    fixed ? fixedEnd(fixed, round, model) : forcedEnd(value, model);
  const start = endAt(from, isFromOne ? 1 : 0);
  const end = endAt(to, isFromOne ? 0 : 1);
  if (from) return { start, end, round, steps: end.stepsFrom(snapshotOf(from, round)) };
  const ones = allPropose(model.n, 1);
  const silenced = { ...ones, crashes: [{ process: 0, round: 1, reaches: [] }] };
  const nearest = to ?? (end.has(silenced) ? silenced : ones);
  return { start, end, round, steps: start.stepsFrom(snapshotOf(nearest, round)) };
}

function firstDifference(from: Execution, to: Execution, { rounds }: Model): number {
  let round = 1;
  while (round < rounds && snapshotOf(from, round).key === snapshotOf(to, round).key) round++;
  return round;
}

function fixedEnd(goal: Execution, round: number, { rounds }: Model): TaskEnd {
  const snapshot = snapshotOf(goal, round);
  return {
    has: (it) => isSame(it, goal, rounds),
    stepsFrom: (it) => stepsBetween(it, snapshot),
    goalFrom: () => goal,
  };
}

/** The executions in which validity forces this decision. */
function forcedEnd(value: 0 | 1, model: Model): TaskEnd {
  const validity = model.problem?.validity;
  const unanimous = allPropose(model.n, value);
  const goal = snapshotOf(unanimous, 1);
  const has = (execution: Execution): boolean => forcedValue(model, execution) === value;
  const cheapest = (cost: (p: number) => number): number =>
    Math.min(...goal.inputs.map((_, p) => cost(p)));
  const withOneInput = ({ inputs }: Execution): Execution => ({
    inputs: inputs.with(0, value),
    crashes: [],
  });
  if (validity === 'sender')
    return { has, stepsFrom: (it) => stepsOfProcess(0, it, goal), goalFrom: withOneInput };
  if (validity === 'commit' && value === 0)
    return {
      has,
      stepsFrom: (it) => cheapest((p) => stepsToInput(p, 0, it)),
      goalFrom: withOneInput,
    };
  if (validity !== 'proposed' && validity !== 'unanimous') return fixedEnd(unanimous, 1, model);
  // The last process to change its input need not be restored.
  const stepsFrom = (snapshot: Snapshot): number =>
    stepsBetween(snapshot, goal) +
    cheapest((p) => stepsToInput(p, value, snapshot) - stepsOfProcess(p, snapshot, goal));
  return { has, stepsFrom, goalFrom: () => unanimous };
}
