import type { Execution } from '../../../kernel/model/execution.js';
import { upToRound, withFailures } from '../../../model/failures/omissions.js';
import { LimitReached, type Work, withinLimit } from '../../../support/work.js';
import { EDIT_KINDS } from '../algorithm/messages/edits.js';
import { counterexample, type Problem } from '../algorithm/property.js';
import { adversaryOf } from '../engine/adversary/adversaries.js';
import { affordableSample } from '../engine/adversary/executions/sample.js';
import { shrinkExecution } from '../engine/counterexample/shrink.js';
import { whyUnmerged } from '../engine/runtime/side-effects.js';
import type { Simulator } from '../engine/runtime/simulator/simulator.js';
import { DEFAULT_LIMITS } from '../engine/search/extent.js';
import { searchOptions, tableContext, unlessUnfit } from '../engine/search/full-search.js';
import { originAfter } from '../engine/search/products/origin.js';
import {
  ProductSearch,
  type ProductSearchOptions,
  type SearchFinding,
} from '../engine/search/products/product-search.js';
import { hasInvariant } from '../engine/search/products/property-checker.js';
import { inboxesIn } from '../engine/search/tables/follow.js';
import { StateTables } from '../engine/search/tables/state-tables.js';
import { searchAllMerged } from './plan/follow-plan.js';
import { MergedSearches } from './stages/merged.js';

/** Maximum number of executions, if they cannot be merged. */
export const MAX_AFTER = 500_000;

/**
 * Finds a violation or fault in an execution that shares its inputs and first `round` rounds with
 * the given one.
 * @throws AlgorithmFaultError
 */
export function* failureAfter(
  simulator: Simulator,
  problem: Problem,
  given: Execution,
  round: number,
): Work<Execution | 'none' | 'limit'> {
  const past = upToRound(given, round);
  const isLater = (it: { readonly round: number }) => it.round > round;
  const joined = ({ crashes, omissions = [] }: Execution) =>
    withFailures(
      past.inputs,
      [...past.crashes, ...crashes.filter(isLater)],
      [...(past.omissions ?? []), ...omissions.filter(isLater)],
    );
  const fails = (future: Execution) => {
    if (!simulator.allows(joined(future))) return false;
    const trial = simulator.run(joined(future));
    // A forgery that the adversary cannot sign is an invalid execution, not the algorithm's fault.
    if (trial.kind === 'faulty') return trial.fault.code !== 'execution.signature';
    return counterexample(trial, problem) !== undefined;
  };
  const simplest = (future: Execution) =>
    joined(shrinkExecution(simulator, joined(future), fails, 1000));
  if (fails(past)) return past;
  const { model, effects } = simulator;
  if (round >= model.rounds) return 'none';
  const merged = whyUnmerged(effects)
    ? 'limit'
    : yield* withinLimit(unlessUnfit(searchMerged(simulator, problem, past, round)));
  if (merged === undefined) return 'none';
  if (merged !== 'limit' && 'execution' in merged && fails(merged.execution))
    return simplest(merged.execution);
  // If the continuations cannot be enumerated, a sample has to do.
  const { all, sample } = adversaryOf(model);
  const maxExecutions = all ? MAX_AFTER : affordableSample(model);
  let tried = 0;
  for (const execution of all ? all.after(past, round) : sample(simulator, 1)) {
    if (fails(execution)) return simplest(execution);
    if (++tried > maxExecutions) return 'limit';
    yield tried;
  }
  return 'none';
}

/** Runs the exhaustive search, which merges equal states, from the end of `past`. */
function* searchMerged(
  simulator: Simulator,
  problem: Problem,
  past: Execution,
  round: number,
): Work<SearchFinding | undefined> {
  const { work, states: maxStates } = DEFAULT_LIMITS;
  const inboxes = inboxesIn(simulator, past);
  const continued = (options: ProductSearchOptions) => {
    const origin = originAfter(options.space, options.checker, { past, round, inboxes });
    return new ProductSearch({ ...options, origin }).run();
  };
  const tables = new StateTables(tableContext(simulator, work), {
    keepsLast: hasInvariant(problem),
  });
  if (!adversaryOf(simulator.model).forging)
    return yield* continued(searchOptions(tables, { problem, maxStates }));
  // The messages that can be forged come from all executions, so those are searched first.
  const searches = new MergedSearches({ simulator, problem: { ...problem, properties: [] } });
  if ((yield* searchAllMerged(searches, DEFAULT_LIMITS)).kind !== 'passed')
    throw new LimitReached();
  const { passed, edits } = searches;
  // A repertoire says which kinds of message are forged, and `menus` lists them for each round. All
  // menus of a search share its repertoire, and the last search that passed had the widest one.
  const widest = passed!.menus[0]!.space.repertoire;
  const { forge } = adversaryOf(simulator.model).forging!;
  // If the search only managed each process's own messages, it covers less than was requested.
  if (widest.sources === 'own' && forge !== 'own' && simulator.model.f > 0)
    throw new LimitReached();
  // Unless malformed messages were requested, a list that is too long or a message that makes the
  // algorithm throw counts as ill-formed, and is left out.
  const kinds = EDIT_KINDS.filter((kind) => kind !== 'longer' || forge === 'malformed');
  const edited = edits && { edits: edits.byRound(kinds), skipsExceptions: forge !== 'malformed' };
  const options = searchOptions(tables, {
    problem,
    maxStates,
    repertoire: { ...widest, ...edited },
  });
  // The continuation does not visit all executions, so it takes over the messages that they send.
  for (const menus of passed!.menus) options.space.copySent(menus.space, menus.round);
  return yield* continued(options);
}
