/*
 * Finds how many rounds a problem needs. A chain of indistinguishable executions shows that a
 * number of rounds is too small, and a proven algorithm shows that it is enough (`evidence.ts`).
 *
 * For each number of rounds, in increasing order, this tries the chain of the textbook's lower
 * bound, then the bundled algorithms, and then a search of all executions (`search.ts`), which
 * finds a chain or an algorithm unless it reaches its limit.
 */

import { MAX_ROUNDS, type Model } from '../../kernel/model/model.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import { provableRounds } from '../../lower-bound/chain/provable.js';
import { type AlgorithmModel, failuresName } from '../../lower-bound/failures/adversary.js';
import { constructedChain, textbookModelFor } from '../../lower-bound/problem/construction.js';
import { type AsyncWork, LimitReached, type Work } from '../../work.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { bundled } from '../bundled/bundled.js';
import { candidatesFor, provenCandidate } from './candidates.js';
import {
  checkedChain,
  checkedProof,
  checkedWindows,
  type Impossibility,
  type Possibility,
  provenAlgorithm,
} from './evidence.js';
import { type SearchOutcome, searchProblem } from './search.js';
import { tableAlgorithm } from './table-algorithm.js';

/** The best bounds that were confirmed. */
export interface RoundBounds {
  readonly impossible?: Impossibility | undefined;
  readonly possible?: Possibility | undefined;
  /**
   * Set if a theorem extends `impossible` to every number of rounds.
   * - `message-loss`: the network may lose enough messages in every round to prevent a solution.
   * - `byzantine`: there are Byzantine failures, and n ≤ 3f.
   * - `quiet-round`: the problem has a deadline, and nothing fails in the last round of the chain's
   *   executions, so the chain stays valid with more rounds.
   */
  readonly theorem?: 'message-loss' | 'byzantine' | 'quiet-round';
}

/**
 * Finds the least number of rounds, or stops as soon as it is known whether `asked` rounds are
 * enough. The model's own number of rounds is ignored.
 * @param limit the maximum number of executions in one search
 */
export async function* solve(model: Model, limit: number, asked?: number): AsyncWork<RoundBounds> {
  const unsolvable = yield* unsolvableByTheorem(model, limit);
  if (unsolvable) return unsolvable;
  const last = asked ?? MAX_ROUNDS;
  let impossible: Impossibility | undefined;
  for (let rounds = firstToTry(model, last); rounds <= last; rounds++) {
    const found = yield* decideSolvability({ ...model, rounds }, limit);
    if (found === undefined)
      return { impossible, possible: yield* slowerAlgorithm(model, rounds, last) };
    if (found.kind === 'possible') return { impossible, possible: found };
    impossible = found;
    if (model.problem?.deadline && found.lastFailure < rounds)
      return { impossible, theorem: 'quiet-round' };
  }
  return { impossible };
}

/** The result if the `byzantine` or `message-loss` theorem rules out every number of rounds. */
async function* unsolvableByTheorem(
  model: Model,
  limit: number,
): AsyncWork<RoundBounds | undefined> {
  const { validity } = model.problem ?? {};
  // The proof for n ≤ 3f needs validity in executions with Byzantine processes.
  if (adversaryOf(model).impossibility && (validity === 'unanimous' || validity === 'proposed'))
    return { impossible: checkedWindows(model), theorem: 'byzantine' };
  if (provableRounds(model) < Number.POSITIVE_INFINITY) return undefined;
  const sample = yield* decideSolvability({ ...model, rounds: 1 }, limit);
  return sample?.kind === 'impossible'
    ? { impossible: sample, theorem: 'message-loss' }
    : undefined;
}

/** The largest number of rounds that the textbook construction rules out with a checkable proof. */
function firstToTry(model: Model, last: number): number {
  let rounds = Math.min(last, Math.max(0, provableRounds(model)), model.n);
  while (rounds > 0 && !hasCheckableChain({ ...model, rounds })) rounds--;
  return rounds;
}

/** Longer chains are checked as a proof with lemmas. */
const MAX_LINKS = 200_000n;

/**
 * Whether the textbook chain applies, and can be checked link by link or as a proof with lemmas.
 */
function hasCheckableChain(model: Model): boolean {
  const chain = textbookModelFor(model) && constructedChain(forKernel(model));
  return chain !== undefined && (length(chain.derivation) <= MAX_LINKS || allowsAllCrashes(model));
}

/** Whether the proof with lemmas applies. */
function allowsAllCrashes(model: Model): boolean {
  return !['one-per-round', 'message-loss'].includes(failuresName(model));
}

/**
 * The model in which the kernel, the trusted checker, checks a chain. The kernel's chains have
 * neither Byzantine failures nor clean crashes, so both become ordinary crashes. That is sound
 * because a Byzantine process can crash, and a chain for clean crashes contains no crash.
 */
function forKernel({ adversary, failures, ...model }: AlgorithmModel): Model {
  return adversary || !failures ? model : { ...model, failures };
}

/** A search of this many executions is instant, and finds a shorter chain than the textbook's. */
const SMALL_SEARCH = 50_000;

/**
 * Decides whether the problem can be solved in the model's number of rounds, and returns the
 * evidence. Returns undefined if neither answer is confirmed, for example because of a limit.
 */
export async function* decideSolvability(
  model: Model,
  limit: number,
): AsyncWork<Impossibility | Possibility | undefined> {
  if (hasCheckableChain(model)) return yield* byConstruction(model, limit);
  for (const name of candidatesFor(model)) {
    const possible = yield* provenCandidate(model, name);
    if (possible) return possible;
  }
  const found = adversaryOf(model).forging ? undefined : yield* searchWithin(model, limit);
  if (found?.kind === 'chain') return yield* checkedSearch(found.chain);
  return found && (yield* provenAlgorithm(model, tableAlgorithm(found.table)));
}

/**
 * Like `decideSolvability`, but only looks for a chain, which is quicker than proving an algorithm.
 */
export async function* ruleOut(model: Model, limit: number): AsyncWork<Impossibility | undefined> {
  if (hasCheckableChain(model)) return yield* byConstruction(model, limit);
  const found = yield* searchWithin(model, limit);
  return found?.kind === 'chain' ? yield* checkedSearch(found.chain) : undefined;
}

function checkedSearch(chain: Chain): Work<Impossibility> {
  return checkedChain({ ...chain, model: forKernel(chain.model) });
}

/** Rules out the model's rounds with the textbook chain, or with one that a small search finds. */
async function* byConstruction(model: Model, limit: number): AsyncWork<Impossibility | undefined> {
  const kernelModel = forKernel(model);
  const textbookModel = textbookModelFor(model)!;
  // Validity ignores the inputs of Byzantine processes, so the ends must have no failures.
  const maySearch = model.rounds === textbookModel.rounds && !adversaryOf(model).forging;
  const short = maySearch && (yield* searchWithin(kernelModel, Math.min(limit, SMALL_SEARCH)));
  const chain = short && short.kind === 'chain' ? short.chain : constructedChain(kernelModel)!;
  return length(chain.derivation) <= MAX_LINKS
    ? yield* checkedChain(chain)
    : yield* checkedProof(textbookModel, chain);
}

function* searchWithin(model: Model, limit: number): Work<SearchOutcome | undefined> {
  try {
    return yield* searchProblem(model, limit);
  } catch (error) {
    if (error instanceof LimitReached) return undefined;
    throw error;
  }
}

/** A bundled algorithm with its own number of rounds, if that is above `rounds`. */
function* slowerAlgorithm(
  model: Model,
  rounds: number,
  last: number,
): Work<Possibility | undefined> {
  for (const name of candidatesFor(model)) {
    const ownRounds = bundled.get(name)!.rounds(model.n, model.f);
    const possible =
      ownRounds > rounds &&
      ownRounds <= last &&
      (yield* provenCandidate({ ...model, rounds: ownRounds }, name));
    if (possible) return possible;
  }
  return undefined;
}
