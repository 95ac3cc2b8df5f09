import { RowOffsets } from '../../support/collections/sparse-rows.js';

/*
 * Finds a shortest chain for a problem, or else an algorithm (docs/more/other-models.md).
 *
 * A view is *due* if a correct process has it at its deadline, and so must have decided. A process
 * is *bound* if it must agree with the others, as even a faulty one must with uniform agreement.
 * Two executions are linked, and must have the same decision, if a view is due in one and a bound
 * process has had it in the other.
 *
 * A chain is a path of links from an execution in which validity forces 0 to one in which it forces
 * 1. If there is none, an algorithm can decide 0 in every execution that the search has reached,
 * and 1 in the rest.
 */

import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Rows } from '../../support/collections/rows.js';
import type { Work } from '../../support/work.js';
import type { Chain, Step } from '../chain/chain.js';
import { chainFromSteps } from '../chain/changes-between.js';
import { ExecutionTable, NO_VIEW } from './execution-table.js';

export type SearchOutcome =
  | { readonly kind: 'chain'; readonly chain: Chain }
  | { readonly kind: 'table'; readonly table: DecisionTable };

/** What the full-information protocol decides with each view. See `ExecutionTable.views`. */
export interface DecisionTable {
  readonly model: Model;
  readonly views: Rows;
  readonly decisionOf: (view: number) => Value | undefined;
}

/** The default for the number of executions in a search. They take up to 1 GiB. */
export const DEFAULT_SEARCH_LIMIT = 6_000_000;

/**
 * With a deadline, this prefers a chain in whose last round nothing fails, because that also holds
 * for more rounds. It yields the number of executions so far.
 * @throws LimitReached
 */
export function* searchProblem(model: Model, limit: number): Work<SearchOutcome> {
  const quiet = model.problem?.deadline && (yield* search(model, limit, true));
  return quiet?.kind === 'chain' ? quiet : yield* searchShortest(model, limit);
}

/** @throws LimitReached */
export function searchShortest(model: Model, limit: number): Work<SearchOutcome> {
  return search(model, limit, false);
}

function* search(model: Model, limit: number, isLastRoundQuiet: boolean): Work<SearchOutcome> {
  const table = new ExecutionTable(model, isLastRoundQuiet, limit);
  yield* table.fill();
  const due = yield* ViewIndex.of(table, (execution, visit) => {
    for (let p = 0; p < model.n; p++) {
      const view = table.dueView(execution, p);
      if (view !== NO_VIEW) visit(view, p);
    }
  });
  const bound = yield* ViewIndex.of(table, (execution, visit) => {
    for (let p = 0; p < model.n; p++)
      for (let it = table.boundView(execution, p); it !== NO_VIEW; it = table.earlierView(it, p))
        if (due.has(it)) visit(it, p);
  });
  const steps = yield* connect(table, due, bound);
  if (steps) return { kind: 'chain', chain: numbered(chainFromSteps(model, steps)) };
  const decisionOf = (view: number) => (due.has(view) ? Number(!due.isUsed(view)) : undefined);
  return { kind: 'table', table: { model, views: table.views, decisionOf } };
}

/** Breadth-first search from the executions that force 0 to one that forces 1. */
function* connect(
  table: ExecutionTable,
  due: ViewIndex,
  bound: ViewIndex,
): Work<readonly Step[] | undefined> {
  const [UNSEEN, START] = [-2, -1];
  const [queue, witnesses] = [new Int32Array(table.size), new Uint8Array(table.size)];
  const previous = new Int32Array(table.size).fill(UNSEEN);
  let end = 0;
  const reach = (execution: number, from: number, witness: number): void => {
    if (previous[execution] !== UNSEEN) return;
    previous[execution] = from;
    witnesses[execution] = witness;
    queue[end++] = execution;
  };
  for (let i = 0; i < table.size; i++) if (table.forcedValue(i) === 0) reach(i, START, 0);
  for (let head = 0; head < end; head++) {
    const at = queue[head]!;
    if (table.forcedValue(at) === 1) return stepsTo(at);
    due.viewsIn(at, (view, p) => bound.use(view, (next) => reach(next, at, p)));
    bound.viewsIn(at, (view, p) => due.use(view, (next) => reach(next, at, p)));
    if (head % 4096 === 0) yield table.count;
  }
  return undefined;

  function stepsTo(last: number): readonly Step[] {
    const steps: Step[] = [];
    for (let at = last; at !== START; at = previous[at]!) {
      const witness = previous[at] === START ? undefined : witnesses[at];
      steps.push({ execution: table.executionOf(at), witness });
    }
    return steps.reverse();
  }
}

/** The ends need not be α^0 and α^n, so the executions are only numbered. */
function numbered({ outline: _, ...chain }: Chain): Chain {
  return { ...chain, name: ([root]) => String(root!.index + 1) };
}

type ViewsIn = (execution: number, visit: (view: number, process: number) => void) => void;

/** For each view, the executions that have it. */
class ViewIndex {
  readonly #isUsed: Uint8Array;

  /** @param starts where each view's executions begin, followed by their total number */
  private constructor(
    readonly viewsIn: ViewsIn,
    readonly starts: Int32Array,
    readonly executions: Int32Array,
  ) {
    this.#isUsed = new Uint8Array(starts.length);
  }

  static *of(table: ExecutionTable, viewsIn: ViewsIn): Work<ViewIndex> {
    function* forEachPair(visit: (view: number, execution: number) => void): Work<void> {
      for (let execution = 0; execution < table.size; execution++) {
        viewsIn(execution, (view) => visit(view, execution));
        if (execution % 4096 === 0) yield table.count;
      }
    }
    const places = new RowOffsets(table.views.size);
    yield* forEachPair((view) => places.count(view));
    const executions = new Int32Array(places.allocate());
    yield* forEachPair((view, execution) => {
      executions[places.next(view)] = execution;
    });
    return new ViewIndex(viewsIn, places.starts, executions);
  }

  has(view: number): boolean {
    return this.starts[view]! < this.starts[view + 1]!;
  }

  isUsed(view: number): boolean {
    return this.#isUsed[view] === 1;
  }

  /** Visits the executions of a view, unless that has been done before. */
  use(view: number, visit: (execution: number) => void): void {
    if (this.isUsed(view)) return;
    this.#isUsed[view] = 1;
    for (let i = this.starts[view]!; i < this.starts[view + 1]!; i++) visit(this.executions[i]!);
  }
}
