import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import { executionKey } from '../../../model/notation/same-execution.js';
import { viewOf } from '../../../model/view.js';
import type { Work } from '../../../support/work.js';
import type { ShortestChains } from '../exercise.js';
import { stretchesOf } from './answer-gaps.js';
import type { AnswerStep } from './answer-steps.js';

/** Executions that the answer's valid links connect, or a single one. */
interface Component {
  readonly keys: ReadonlySet<string>;
  /** The views of their correct processes. One link joins two components that share a view. */
  readonly views: ReadonlySet<string>;
}

/**
 * Counts the fewest links that connect the ends together with an answer's valid links, by a
 * breadth-first search among the answer's executions and those of the shortest chains.
 */
export function* missingLinks(
  steps: readonly AnswerStep[],
  model: Model,
  { from, to, links, between }: ShortestChains,
): Work<number> {
  const stretches = yield* stretchesOf(steps, model);
  const groups = stretches.map((stretch) => stretch.map(({ execution }) => execution));
  const packed = new PackedExecution(model);
  const written = steps.flatMap(({ execution }) => execution ?? []);
  const valid = written.filter((execution) => packed.load(execution) === undefined);
  const singles = [from, to, ...between, ...valid].map((execution) => [execution]);

  const components = yield* componentsOf([...groups, ...singles], model);
  const holds = (execution: Execution) => (component: Component) =>
    component.keys.has(executionKey(execution, model.rounds));

  let reached = components.filter(holds(from));
  for (let added = 0; added < links; added++) {
    if (reached.some(holds(to))) {
      return added;
    }
    const known = new Set(reached.flatMap(({ views }) => [...views]));
    reached = components.filter(({ views }) => [...views].some((view) => known.has(view)));
  }
  return links;
}

/** Makes a component of each group whose executions are in no earlier one. */
function* componentsOf(
  groups: readonly (readonly Execution[])[],
  model: Model,
): Work<readonly Component[]> {
  const seen = new Set<string>();
  const components: Component[] = [];
  for (const group of groups) {
    const keys = new Set<string>();
    const views = new Set<string>();
    for (const execution of group) {
      const key = executionKey(execution, model.rounds);
      if (!seen.has(key)) {
        seen.add(key);
        keys.add(key);
        for (const view of correctViews(execution, model)) views.add(view);
        yield 0;
      }
    }
    components.push({ keys, views });
  }
  return components;
}

function correctViews(execution: Execution, model: Model): readonly string[] {
  const crashed = new Set(execution.crashes.map(({ process }) => process));
  return [...execution.inputs.keys()]
    .filter((process) => !crashed.has(process))
    .map((process) => JSON.stringify(viewOf(model, execution, process)));
}
