/*
 * Finds how many rounds a problem needs. A chain of indistinguishable executions shows that a
 * number of rounds is too small, and a proven algorithm shows that it is enough (`evidence.ts`).
 *
 * For each number of rounds, in increasing order, this tries the known constructions, then the
 * known algorithms (`known-results.ts`), and then a search of all executions (`search.ts`), which
 * finds a chain or an algorithm unless it reaches its limit.
 */

import { MAX_ROUNDS, type Model } from '../../../../kernel/model/model.js';
import { failuresName } from '../../../../model/failures/adversary.js';
import type { Chain } from '../../../../similarity/chain/chain.js';
import { length } from '../../../../similarity/chain/derivation.js';
import { textbookModelFor } from '../../../../similarity/generate/construction.js';
import { provableRounds } from '../../../../similarity/generate/provable.js';
import type { AsyncWork, Work } from '../../../../support/work.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { Budget } from './budget.js';
import {
  checkedChain,
  checkedProof,
  checkedWindows,
  type Impossibility,
  type Possibility,
  provenTable,
} from './evidence.js';
import {
  forKernel,
  type KnownAlgorithm,
  type KnownTheorem,
  knownAlgorithms,
  knownChain,
  knownTheorem,
  knownWindows,
} from './known-results.js';

/** The best bounds that were confirmed. */
export interface RoundBounds {
  readonly impossible?: Impossibility | undefined;
  readonly possible?: Possibility | undefined;
  /**
   * Set if a theorem extends `impossible` to every number of rounds. With `quiet-round`, the
   * problem has a deadline, and nothing fails in the last round of the chain's executions, so the
   * chain stays valid with more rounds.
   */
  readonly theorem?: KnownTheorem | 'quiet-round';
}

/**
 * Finds the least number of rounds, or stops as soon as it is known whether `asked` rounds are
 * enough. The model's own number of rounds is ignored.
 */
export async function* solve(model: Model, budget: Budget, asked?: number): AsyncWork<RoundBounds> {
  const unsolvable = yield* unsolvableByTheorem(model, budget, asked);
  if (unsolvable) return unsolvable;
  const last = asked ?? MAX_ROUNDS;
  let impossible: Impossibility | undefined;
  for (let rounds = firstToTry(model, last); rounds <= last; rounds++) {
    const found = yield* decideSolvability({ ...model, rounds }, budget);
    if (found === undefined)
      return { impossible, possible: yield* provenKnown({ ...model, rounds: last }, budget) };
    if (found.kind === 'possible') return { impossible, possible: found };
    impossible = found;
    if (model.problem?.deadline && found.lastFailure < rounds)
      return { impossible, theorem: 'quiet-round' };
  }
  return { impossible };
}

/** The result if a known theorem rules out every number of rounds. */
async function* unsolvableByTheorem(
  model: Model,
  budget: Budget,
  asked: number | undefined,
): AsyncWork<RoundBounds | undefined> {
  const windows = knownWindows(model);
  if (windows) return { impossible: checkedWindows(windows, model), theorem: 'byzantine' };
  const theorem = knownTheorem(model);
  if (theorem === undefined) return undefined;
  // The chain for message loss grows exponentially with the rounds, so one round stands for all.
  const samples = theorem === 'two-halves' ? [asked ?? model.f + 1, 1] : [1];
  const rounds = samples.find((it) => checkableChain({ ...model, rounds: it })) ?? 0;
  const impossible = yield* ruleOut({ ...model, rounds }, budget);
  return impossible && { impossible, theorem };
}

/** The largest number of rounds that the textbook construction rules out with a checkable proof. */
function firstToTry(model: Model, last: number): number {
  let rounds = Math.min(last, Math.max(0, provableRounds(model)), model.n);
  while (rounds > 0 && !checkableChain({ ...model, rounds })) rounds--;
  return rounds;
}

/** Longer parts of the textbook chain are checked as a proof with lemmas. */
const MAX_LINKS = 200_000n;

/** The limit on links · n² · rounds for any other chain, which the kernel checks in about 10 s. */
const MAX_CHECKED = 4e9;

/** A known chain that can be checked link by link, or as a proof with lemmas. */
function checkableChain(model: Model): Chain | undefined {
  const chain = knownChain(model);
  if (chain === undefined || hasLemmaProof(model)) return chain;
  const size = Number(length(chain.derivation)) * model.n ** 2 * model.rounds;
  return size <= MAX_CHECKED && length(chain.derivation) <= 10n * MAX_LINKS ? chain : undefined;
}

function hasLemmaProof(model: Model): boolean {
  const allowsAllCrashes = !['one-per-round', 'message-loss'].includes(failuresName(model));
  return allowsAllCrashes && textbookModelFor(model) !== undefined;
}

/**
 * Decides whether the problem can be solved in the model's number of rounds, and returns the
 * evidence. Returns undefined if neither answer is confirmed, for example because of a limit.
 */
export async function* decideSolvability(
  model: Model,
  budget: Budget,
): AsyncWork<Impossibility | Possibility | undefined> {
  const chain = checkableChain(model);
  if (chain) return yield* byConstruction(model, chain, budget);
  const possible = yield* provenKnown(model, budget);
  if (possible || adversaryOf(model).forging) return possible;
  const found = yield* budget.search(model);
  if (found?.kind === 'chain') return yield* checkedSearch(found.chain);
  return found && (yield* provenTable(found.table));
}

/**
 * Like `decideSolvability`, but only looks for a chain, which is quicker than proving an algorithm.
 */
export async function* ruleOut(model: Model, budget: Budget): AsyncWork<Impossibility | undefined> {
  const chain = checkableChain(model);
  if (chain) return yield* byConstruction(model, chain, budget);
  if (fastEnough(model).length > 0 || adversaryOf(model).forging) return undefined;
  const found = yield* budget.search(model);
  return found?.kind === 'chain' ? yield* checkedSearch(found.chain) : undefined;
}

function checkedSearch(chain: Chain): Work<Impossibility> {
  return checkedChain({ ...chain, model: forKernel(chain.model) });
}

/** A search of this many executions is instant, and finds a shorter chain than the textbook's. */
const SMALL_SEARCH = 50_000;

/** Rules out the model's rounds with a known chain, or with one that a small search finds. */
async function* byConstruction(
  model: Model,
  known: Chain,
  budget: Budget,
): AsyncWork<Impossibility | undefined> {
  const textbookModel = textbookModelFor(model);
  // Validity ignores the inputs of Byzantine processes, so the ends must have no failures.
  const maySearch =
    model.rounds === (textbookModel ?? model).rounds &&
    !adversaryOf(model).forging &&
    knownTheorem(model) !== 'two-halves';
  const short = maySearch && (yield* budget.search(known.model, SMALL_SEARCH));
  const chain = short && short.kind === 'chain' ? short.chain : known;
  return length(chain.derivation) > MAX_LINKS && hasLemmaProof(model)
    ? yield* checkedProof(textbookModel!, chain)
    : yield* checkedChain(chain);
}

/** The known algorithms with at most the model's number of rounds. */
function fastEnough(model: Model): readonly KnownAlgorithm[] {
  return knownAlgorithms(model).filter(({ rounds }) => rounds <= model.rounds);
}

function* provenKnown(model: Model, budget: Budget): Work<Possibility | undefined> {
  for (const known of fastEnough(model)) {
    const possible = yield* budget.prove(model, known);
    if (possible) return possible;
  }
  return undefined;
}
