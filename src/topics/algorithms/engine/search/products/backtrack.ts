/*
 * The exhaustive search stores sets of configurations (products), not executions. Once it finds a
 * bad configuration, this file recovers an execution that leads there. See `product-search.ts` for
 * products, members and tallies.
 */

import type { Execution } from '../../../../../kernel/model/execution.js';
import { type RoundEvents, withRound } from '../../../../../model/failures/fate.js';
import { normalizeForgeries } from '../../../../../model/failures/forgery.js';
import { withFailures } from '../../../../../model/failures/omissions.js';
import type { IntList } from '../../../../../support/collections/int-list.js';
import type { Work } from '../../../../../support/work.js';
import type { Menus } from '../forgeries/menus.js';
import { placeIn } from './configurations.js';
import type { Layer, Product, Products } from './layer.js';
import type { Member } from './members.js';
import type { SearchOrigin } from './origin.js';
import { Round } from './round.js';
import type { SearchSpace } from './space.js';

/** A round that the search has completed. */
export interface SearchedRound {
  readonly round: number;
  readonly from: Products;
  readonly menus: Menus;
  /** The successors before they were joined. */
  readonly reached: Layer;
  /** For each of those, the index of a product in `from` that leads to it. */
  readonly parents: IntList;
}

/**
 * The part of an execution that is known so far: a configuration, as one member per process, and
 * the events of the rounds after it. `tally` and `known` are those of the configuration's product.
 */
export interface ExecutionSuffix {
  readonly members: readonly Member[];
  readonly tally: number;
  readonly known?: number | undefined;
  readonly events: readonly RoundEvents[];
}

/**
 * An execution that leads to a configuration, found backwards. For each round, it looks up a
 * successor that has the configuration, and repeats the steps from that successor's parent.
 */
export function* executionAlong(
  {
    space,
    origin,
    budget,
  }: { readonly space: SearchSpace; readonly origin: SearchOrigin; readonly budget: number },
  rounds: readonly SearchedRound[],
  end: ExecutionSuffix,
): Work<Execution> {
  const { model, isAnonymous } = space.tables;
  let suffix = end;
  for (const searched of rounds.toReversed())
    suffix = yield* stepBack(
      new Round(space, searched.round, budget, searched.menus),
      searched,
      suffix,
    );
  const order = isAnonymous ? orderByFailure(suffix) : [...suffix.members.keys()];
  const start = origin.executionTo(
    order.map((p) => suffix.members[p]!),
    suffix.tally,
  );
  const execution = suffix.events.reduce(
    (past, it) => withRound(model, past, renumbered(it, order)),
    start,
  );
  // The origin marks Byzantine processes with empty forgeries. Drop the marks that are redundant.
  return space.adversary.forging
    ? withFailures(execution.inputs, execution.crashes, normalizeForgeries(execution))
    : execution;
}

/** Extends the known part of the execution backwards by one round. */
function* stepBack(
  round: Round,
  { from, reached, parents }: SearchedRound,
  suffix: ExecutionSuffix,
): Work<ExecutionSuffix> {
  const { sets, tables } = round.space;
  const place = (it: Product) =>
    it.tally === suffix.tally && (it.known ?? 0) === (suffix.known ?? 0)
      ? placeIn(it.sets, suffix.members, sets, tables.isAnonymous)
      : undefined;
  let index = 0;
  for (; index < reached.length && !place(reached.at(index)); index++) tables.recorder.noteStep();
  const parent = from.at(parents.at(index))!;
  for (const next of round.successors([parent])) {
    const processes = next && place(next);
    if (!processes) {
      yield 0;
      continue;
    }
    const { events, members } = round.explain(
      next,
      processes.map((p) => suffix.members[p]),
      processes,
    );
    return {
      members,
      tally: parent.tally,
      known: parent.known,
      events: [events, ...suffix.events],
    };
  }
  throw new Error(`no step of round ${round.round} leads to a reachable configuration`);
}

/** Interchangeable processes are numbered in the order in which they fail, as in the proof. */
function orderByFailure({ members, events }: ExecutionSuffix): readonly number[] {
  const correctRounds = (p: number) =>
    events.filter(({ fates }) => fates[p]!.status === 'correct').length;
  return [...members.keys()].sort((p, q) => correctRounds(p) - correctRounds(q));
}

/** The same events, with process `order[p]` renamed to p. */
function renumbered(
  { round, before, fates, isLost, forged }: RoundEvents,
  order: readonly number[],
): RoundEvents {
  return {
    round,
    before: order.map((p) => before[p]!),
    fates: order.map((p) => fates[p]!),
    isLost: (from, to) => isLost(order[from]!, order[to]!),
    forged: (from, to) => forged?.(order[from]!, order[to]!),
  };
}
