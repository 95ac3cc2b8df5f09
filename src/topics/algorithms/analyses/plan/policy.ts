/*
 * The order in which things are tried. Every restart and fallback is a line of this policy, or of
 * one of its parts:
 *
 *   instance-policy.ts    starting again if the processes cannot share one instance of the program
 *   exhaustive-policy.ts  symmetry, shortcuts, one execution at a time, and random executions
 *   forgery-policy.ts     more and more forged messages
 *
 * The policy is written as generators: `yield stage` has that stage (`../stages/stage.ts`) run, and
 * evaluates to its result. An attempt is a stage together with its result.
 *
 * A plan is for one size and one coin. `refute.ts` follows it again for other sizes and coins.
 */

import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { InstanceChoice } from '../../engine/runtime/instances.js';
import { whyProofDoesNotApply } from '../stages/chain.js';
import type {
  CounterexampleStage,
  RandomStage,
  Stage,
  StageAttempt,
  StageResult,
} from '../stages/stage.js';
import { isSmallModel } from '../stages/subject.js';
import { exhaustiveSearch } from './exhaustive-policy.js';
import { nextInstances } from './instance-policy.js';
import type { LoadedQuestion, PlanQuestion, StagePolicy } from './question.js';
import { isFinding, validAttempts } from './question.js';
import type { Request } from './request.js';

/** The default number of random executions, and those for a `sometimes` before a full search. */
const [DRAWS, DRAWS_FOR_SOMETIMES] = [10_000, 500];

/**
 * The next stage after these attempts, or undefined if there is enough for a verdict. It keeps no
 * state: it starts the policy afresh, and feeds it the results so far.
 */
export function nextStage(
  question: PlanQuestion,
  attempts: readonly StageAttempt[],
): Stage | undefined {
  const discarded = attempts.flatMap(({ result }) => (result.kind === 'discarded' ? result : []));
  const instances = nextInstances(discarded, 'watched');
  if (!instances) return undefined;
  const policy = wholePlan(question, instances);
  let next = policy.next();
  for (const { result } of validAttempts(attempts)) next = policy.next(result);
  return next.done ? undefined : next.value;
}

function* wholePlan(question: PlanQuestion, instances: InstanceChoice): StagePolicy<void> {
  const { shrinkLimit = 1000, method } = question.request;
  const load = yield { kind: 'load', ...instances };
  if (load.loaded && method?.kind === 'proof' && method.trials !== undefined) {
    const counted = yield { kind: 'trials', count: method.trials, seed: method.seed ?? 1 };
    // A fault in a trial has a coin of its own, so it cannot be confirmed with this plan's coin.
    if (counted.kind !== 'passed') return;
  }
  const result = load.loaded ? yield* allChecks({ ...question, loaded: load.loaded }) : load;
  if (result.kind === 'faulty') yield { kind: 'fault', fault: result.fault, shrinkLimit };
}

/** The properties come first. Without a counterexample, each `sometimes` must be reached. */
function* allChecks(question: LoadedQuestion): StagePolicy {
  const { loaded, request } = question;
  const { shrinkLimit = 1000, explain, isTraced, overview = false } = request;
  const searched = yield* allSearches(question);
  const result = yield* confirmResult(question, searched, { shrinkLimit, explain, isTraced });
  if (result.kind !== 'passed' && result.kind !== 'limit') return result;
  let isProof = result.kind === 'passed';
  for (const name of loaded.sometimes) {
    const reached = yield* searchSometimes(question, name);
    if (reached.kind === 'faulty' || reached.kind === 'unfit') return reached;
    isProof &&= reached.kind === 'violated';
  }
  return yield { kind: 'summary', hasOverview: overview && isProof && !loaded.usesCoin };
}

/** No result counts until plain runs agree with it. */
function* confirmResult(
  { loaded }: LoadedQuestion,
  searched: StageResult,
  options: Omit<CounterexampleStage, 'kind' | 'violated'>,
): StagePolicy {
  if (searched.kind === 'passed' && loaded.effects.isShared) return { kind: 'limit' };
  const result = searched.kind === 'passed' ? yield { kind: 'plain-runs' } : searched;
  if (result.kind !== 'violated') return result;
  return yield { kind: 'counterexample', violated: result, ...options };
}

/** The impossibility proof always finds a counterexample where it applies, but not a simple one. */
function* allSearches(question: LoadedQuestion): StagePolicy {
  if (!mayBeImpossible(question)) return yield* requestedSearch(question);
  const before = isRequestFirst(question) ? yield* requestedSearch(question) : undefined;
  if (before && isFinding(before)) return before;
  const impossible = yield { kind: 'impossibility' };
  return isFinding(impossible) ? impossible : (before ?? (yield* requestedSearch(question)));
}

function* requestedSearch(question: LoadedQuestion): StagePolicy {
  const { request, loaded, model } = question;
  const { method, properties } = request;
  if (method?.kind === 'proof') return yield { kind: 'chain', samples: method.samples };
  if (method?.kind === 'random') return yield randomStage(request, DRAWS);
  // The chain does not determine which property is violated.
  const isChainFirst = method === undefined && properties === undefined;
  const chain = isChainFirst ? yield { kind: 'chain' } : undefined;
  if (chain && isFinding(chain)) return chain;
  const result = yield* exhaustiveSearch(question);
  // A search must not prove what the lower bound rules out, so the chain is tried if it applies.
  const isRuledOut =
    loaded.isConsensus && !whyProofDoesNotApply(loaded.name, model, loaded.problem.agreement);
  const last = result.kind === 'passed' && !chain && isRuledOut ? yield { kind: 'chain' } : result;
  return isFinding(last) ? last : result;
}

/** Looks for an execution that reaches a check, with the same limits as for a counterexample. */
function* searchSometimes(asked: LoadedQuestion, name: string): StagePolicy {
  const question = { ...asked, loaded: (yield { kind: 'sometimes', name }).loaded! };
  const { request } = question;
  const drawn = yield randomStage(
    request,
    request.method?.kind === 'random' ? DRAWS : DRAWS_FOR_SOMETIMES,
  );
  const isExhaustive = request.method === undefined || request.method.kind === 'exhaustive';
  const searched =
    drawn.kind === 'limit' && isExhaustive ? yield* exhaustiveSearch(question) : drawn;
  return yield* confirmResult(question, searched, { shrinkLimit: 200, isExample: true });
}

function randomStage({ method }: Request, draws: number): RandomStage {
  const { limit = draws, seed = 1 } = method?.kind === 'random' ? method : {};
  return { kind: 'random', role: 'required', limit, seed };
}

function mayBeImpossible({ model, loaded, request: { method } }: LoadedQuestion): boolean {
  const needsChain = method?.kind === 'proof' && method.trials !== undefined;
  const hasProof = adversaryOf(model).impossibility !== undefined;
  return hasProof && model.rounds > 0 && loaded.problem.agreement === 1 && !needsChain;
}

/**
 * The crash chain and an exhaustive search give simpler counterexamples than the impossibility
 * proof, but they are only as fast in small models.
 */
function isRequestFirst({ model, loaded, request }: LoadedQuestion): boolean {
  const { method, properties } = request;
  if (method?.kind === 'random') return true;
  if (method?.kind === 'exhaustive') return model.n <= 3;
  if (properties !== undefined || whyProofDoesNotApply(loaded.name, model, 1)) return false;
  return method?.samples !== undefined || isSmallModel(model);
}
