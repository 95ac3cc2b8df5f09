import type { Model } from '../../../kernel/model/model.js';
import { formatExecution } from '../../../model/notation/notation.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { type Chain, stepsFrom } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { Connector } from '../../../similarity/connect/connector.js';
import { constructedChain } from '../../../similarity/generate/construction.js';
import { snapshotOf } from './step-distance.js';
import type { TaskEnds } from './task-ends.js';

/*
 * Steps count only one round, and in some tasks most of the work is in the others. So the rule is
 * tried on the textbook's own solution, cut off at various places.
 */

/** How far the score for a part of that solution may be from its share of the links. */
const TOLERANCE = 0.15;

/** A longer solution is cut at this many evenly spread places. */
const MAX_CUTS = 200n;

/** Whether the score for this number of missing steps can be trusted. */
type FairnessTest = (missing: number) => boolean;

/** A test is prepared once for a whole class, and is released with its task's model. */
const TESTS = new WeakMap<object, Map<string, FairnessTest>>();

export function fairnessTest(
  requirements: ChainRequirements,
  model: Model,
  task: TaskEnds,
): FairnessTest {
  const { from, to, model: required = model } = requirements;
  const tests = TESTS.get(required) ?? new Map<string, FairnessTest>();
  const key = JSON.stringify([model, ...[from, to].map((it) => it && formatExecution(it))]);
  if (!tests.has(key)) {
    const solution = textbookSolution(requirements, model, task);
    const unfair = solution && unfairCounts(solution, task);
    tests.set(key, (missing) => unfair?.has(missing) === false);
    TESTS.set(required, tests);
  }
  return tests.get(key)!;
}

function textbookSolution(
  { from, to }: ChainRequirements,
  model: Model,
  { start, end }: TaskEnds,
): Chain | undefined {
  const fixed = from ?? to;
  if (fixed === undefined) return constructedChain(model);
  const connection = new Connector(model).construct(start.goalFrom(fixed), end.goalFrom(fixed));
  return connection.kind === 'connected' ? connection.chain : undefined;
}

/** The numbers of missing steps with which a beginning or an end of a solution is misjudged. */
function unfairCounts(
  solution: Chain,
  { start, end, round, steps }: TaskEnds,
): ReadonlySet<number> {
  const links = length(solution.derivation);
  const cuts = links < MAX_CUTS ? links : MAX_CUTS;
  const executions = Array.from({ length: Number(cuts) - 1 }, (_, i) => {
    const [step] = stepsFrom({ ...solution, name: () => '' }, (links * BigInt(i + 1)) / cuts);
    return step!.execution;
  });
  // The tolerance must also hold between two cuts.
  const tolerance = TOLERANCE - (cuts < links ? 2 / Number(cuts) : 0);
  const unfair = new Set<number>();
  for (const [goal, way] of [
    [end, executions],
    [start, executions.toReversed()],
  ] as const) {
    let missing = steps;
    // Some problems let a proof stop before the textbook's does.
    const needed = way.findIndex(goal.has) + 1 || Number(cuts);
    for (const [i, execution] of way.slice(0, needed - 1).entries()) {
      missing = Math.min(missing, goal.stepsFrom(snapshotOf(execution, round)) || 1);
      if (Math.abs(1 - missing / steps - (i + 1) / needed) > tolerance) unfair.add(missing);
    }
  }
  return unfair;
}
