import type { Model } from '../kernel/model/model.js';
import { textbook } from '../lower-bound/chain/textbook.js';
import { isByzantine } from '../lower-bound/failures/adversary.js';
import { runToEnd, type Work } from '../work.js';
import type { Algorithm, AnyAlgorithm, Reachability } from './algorithm/algorithm.js';
import { COINS, checkedCoin, withCoin } from './algorithm/coin.js';
import { answered, faultWithCoin, NoAnswer, outcomeOf, type Unjudged } from './algorithm/fault.js';
import { adapted } from './algorithm/guarded.js';
import { modelOf, type Setting } from './algorithm/judged-model.js';
import { CONSENSUS, type Counterexample, type Problem } from './algorithm/property.js';
import type { Recorder } from './algorithm/recorder.js';
import { reportedEffects } from './algorithm/side-effects.js';
import { hasHexagon, refuteOnHexagon } from './byzantine/hexagon.js';
import { causesOf } from './counterexample/cause.js';
import { shrink } from './counterexample/shrink.js';
import { uncountedAnswer } from './counterexample/uncounted-answer.js';
import { affordableSample, sampledExecutions } from './executions/sample.js';
import { simplestFault, throwingExecution } from './exhaustive/exception.js';
import { judgeAll } from './exhaustive/judge-all.js';
import { withModuleState } from './module-state/index.js';
import { reachAll, unreached, withCoinReached } from './reach.js';
import type {
  Judgement,
  NotFound,
  Proven,
  Refutation,
  Refuted,
  TooSlow,
  WhereFound,
} from './refutation.js';
import { executionsIn, overviewOf } from './search/overview.js';
import { beyondProof, type NotByProof, refuteAlongProof } from './search/refute-along-proof.js';
import { searching } from './search/search.js';
import { samplesAlong } from './search/tipping.js';
import { trialsAlongChain } from './search/trials.js';
import { type Demands, named, problemFor } from './simulator/problem.js';
import { Simulator } from './simulator/simulator.js';
import { isNoted, runNotingSent } from './simulator/watched.js';
import { smallestSize } from './smallest.js';

/**
 * How to search for a counterexample. `proof` follows the lower bound's proof, which requires
 * rounds ≤ min(f, n−2), or ⌊min(f, n−k−1)/k⌋ for k-set agreement. `exhaustive` searches all
 * executions, and `random` samples them. With Byzantine failures and n ≤ 3f, every method also
 * uses the proof that consensus is impossible in any number of rounds.
 */
export type Method =
  /**
   * `samples` also reports the decisions in that many executions along the chain. `trials` counts
   * the failures in each execution of the chain over that many coins, drawn from `seed`.
   */
  | {
      readonly kind: 'proof';
      readonly samples?: number;
      readonly trials?: number;
      readonly seed?: number;
    }
  /** `limit`: maximum number of states (or executions, if they cannot be merged). */
  | { readonly kind: 'exhaustive'; readonly limit?: number | undefined }
  /**
   * `limit` is the number of executions (default: 10,000), and `seed` selects them (default: 1).
   */
  | {
      readonly kind: 'random';
      readonly limit?: number | undefined;
      readonly seed?: number | undefined;
    };

/** The options of `refute`. Only `n` and `f` are required. */
export interface Request extends Setting, Demands {
  /**
   * Default: follow the proof. If it does not apply, or if `properties` are given, search all
   * executions, up to 100,000 states.
   */
  readonly method?: Method;
  /** Maximum number of executions for shrinking the counterexample. Default: 1000. */
  readonly shrinkLimit?: number;
  /** Whether to also find the smallest n and f with a counterexample. Default: false. */
  readonly smallest?: boolean;
  /** Whether to add the causes of a counterexample. Default: false. */
  readonly explain?: boolean;
  /** Whether to add an example execution and decision statistics to a proof. Default: false. */
  readonly overview?: boolean;
  /**
   * Whether to assume that data outside the processes' states, such as a cache, never affects the
   * algorithm. This skips the check for such data, and the verdict says so. Default: false.
   */
  readonly assumeStateless?: boolean | undefined;
}

/**
 * Searches for an execution with `n` processes and up to `f` failures in which `algorithm` violates
 * consensus, or the properties in the request.
 */
export function refute(algorithm: AnyAlgorithm, request: Request, recorder?: Recorder): Refutation {
  return runToEnd(refuting(algorithm, request, recorder));
}

/** Like `refute`, but runs in interruptible steps. */
export function* refuting(
  algorithm: Algorithm,
  request: Request,
  recorder?: Recorder,
): Work<Refutation> {
  const its = adapted(algorithm, request);
  const model = modelOf(its, request);
  if ('kind' in model) return model;
  const found = yield* withModuleState(new Simulator(its, model, recorder), request, (simulator) =>
    answered(refuteWithTrials(simulator, request)),
  );
  if (found.kind !== 'refuted' || !request.smallest) return found;
  const judgeSmaller = (n: number, f: number) => {
    // A quick result from the proof must not wait for searches of hundreds of sizes.
    const isByProof = found.found.method === 'proof' && (request.method !== undefined || n > 4);
    const method = isByProof && { method: { kind: 'proof' } as const };
    const smaller = { ...request, ...method, n, f, smallest: false, overview: false };
    return refuting(its, smaller, recorder);
  };
  return { ...found, ...(yield* smallestSize(model, judgeSmaller)) };
}

function* refuteWithTrials(simulator: Simulator, request: Request): Work<Refutation> {
  const inquiry = { simulator, problem: problemFor(simulator, request), request };
  const trials = trialsFor(inquiry);
  if (trials && 'kind' in trials) return { ...trials, ...subjectOf(inquiry) };
  const found = yield* simulator.algorithm.usesCoin
    ? refuteWithCoins(inquiry)
    : refuteWithCoin(inquiry, undefined);
  return trials && found.kind === 'refuted' ? { ...found, trials } : found;
}

/** Returns undefined if no trials were requested or there is no chain. */
function trialsFor({ simulator, problem, request: { method } }: Inquiry) {
  if (method?.kind !== 'proof' || method.trials === undefined) return undefined;
  if (beyondProof(simulator.algorithm.name, simulator.model, problem.agreement)) return undefined;
  const consensus = { ...problem, properties: CONSENSUS.properties };
  return trialsAlongChain(simulator, consensus, { count: method.trials, seed: method.seed ?? 1 });
}

/** Searches with each coin in turn. Passing with these coins is not a proof. */
function* refuteWithCoins(inquiry: Inquiry): Work<Refutation> {
  const coins = inquiry.request.coin === undefined ? COINS : [checkedCoin(inquiry.request.coin)];
  const all: NotFound[] = [];
  let sometimes: readonly Reachability[] | undefined;
  for (const coin of coins) {
    const found = yield* refuteWithCoin(inquiry, coin);
    if (found.kind === 'refuted') return { ...found, coin };
    if (found.kind === 'faulty') return faultWithCoin(found, coin);
    if (found.kind === 'too-slow') return found;
    all.push(found.kind === 'proven' ? unproven(found) : found);
    sometimes = found.sometimes && withCoinReached(sometimes, found.sometimes, coin);
  }
  const { isComplete = false, ...last } = all.findLast((it) => !it.isComplete) ?? all.at(-1)!;
  return { ...last, ...(sometimes && { sometimes }), coins, isCompleteForCoins: isComplete };
}

function unproven({ coverage, lastDecisions: _, ...judged }: Proven): NotFound {
  return { ...judged, kind: 'not-found', looked: coverage, isComplete: true };
}

/** The searches below throw NoAnswer if the algorithm misbehaves. */
type Searched = Judgement | TooSlow;

function* refuteWithCoin(
  { simulator, request }: Inquiry,
  coin: number | undefined,
): Work<Searched | Unjudged> {
  const plain = simulator.of(withCoin(simulator.algorithm, () => coin));
  const found = yield* answered(refuteIn(plain.withTables(), request));
  if (found.kind !== 'faulty') return found;
  return { ...found, fault: simplestFault(plain, found.fault, request.shrinkLimit ?? 1000) };
}

function* refuteIn(simulator: Simulator, request: Request): Work<Searched> {
  const found = yield* refuteWithHexagon({
    simulator,
    problem: problemFor(simulator, request),
    request,
  });
  if (found.kind !== 'proven' && found.kind !== 'not-found') return found;
  const sometimes = yield* reachAll(simulator, effortOf(request.method));
  const judged = sometimes.length === 0 ? found : { ...found, sometimes };
  if (judged.kind !== 'proven') return judged;
  if (unreached(judged).length > 0) return unproven(judged);
  const isShown = request.overview && !simulator.algorithm.usesCoin;
  return isShown ? { ...judged, overview: yield* overviewOf(simulator) } : judged;
}

/** A `sometimes` is searched for with the same limits as a counterexample. */
function effortOf(method: Method | undefined) {
  if (method?.kind === 'random') return { random: method.limit ?? DRAWN, seed: method.seed ?? 1 };
  const states = method?.kind === 'exhaustive' ? method.limit : MOST_STATES;
  return { random: 500, seed: 1, states: states ?? Number.POSITIVE_INFINITY };
}

/** With n ≤ 3f, the hexagon is tried before or after the requested method. */
function* refuteWithHexagon(inquiry: Inquiry): Work<Searched> {
  const { simulator, problem, request } = inquiry;
  const { model } = simulator;
  const needsChain = request.method?.kind === 'proof' && request.method.trials !== undefined;
  if (!hasHexagon(model) || model.rounds === 0 || problem.agreement > 1 || needsChain)
    return yield* refuteByMethod(inquiry);
  const searched = isMethodFirst(inquiry) ? yield* refuteByMethod(inquiry) : undefined;
  if (searched?.kind === 'refuted') return searched;
  const caught = refuteOnHexagon(simulator, problem);
  if ('because' in caught) {
    const found = searched ?? (yield* refuteByMethod(inquiry));
    return 'notByProof' in found ? { ...found, notByProof: caught.because } : found;
  }
  const { hexagon, counterexample } = caught;
  return refutedIn(inquiry, { method: 'proof', tipping: undefined, hexagon }, counterexample);
}

/**
 * The crash chain and an exhaustive search give simpler counterexamples than the hexagon, but they
 * are only as fast in small models.
 */
function isMethodFirst({ simulator: { algorithm, model }, request }: Inquiry): boolean {
  const { method, properties } = request;
  if (method?.kind === 'random') return true;
  if (method?.kind === 'exhaustive') return model.n <= 3;
  if (properties !== undefined || beyondProof(algorithm.name, model, 1)) return false;
  return method?.samples !== undefined || isSmall(model);
}

/** Whether a few hundred executions take no longer than starting the program. */
function isSmall({ n, rounds }: Model): boolean {
  return n * n * rounds <= 1500;
}

function* refuteByMethod(inquiry: Inquiry): Work<Searched> {
  const { method } = inquiry.request;
  switch (method?.kind) {
    case undefined:
      return yield* refuteWithBestMethod(inquiry);
    case 'proof':
      return refuteByProof(inquiry, method.samples);
    case 'exhaustive':
      return yield* refuteExhaustively(inquiry, method.limit ?? Number.POSITIVE_INFINITY);
    case 'random':
      return yield* refuteAtRandom(inquiry, method.limit ?? DRAWN, method.seed ?? 1);
  }
}

/** An algorithm, and what the caller wants to know about it. */
interface Inquiry {
  readonly simulator: Simulator;
  readonly problem: Problem;
  readonly request: Request;
}

/** The state limit when the caller did not request an exhaustive search. */
const MOST_STATES = 100_000;

/** The default number of random executions. */
const DRAWN = 10_000;

/** Follows the proof, and falls back to searching all executions. */
function* refuteWithBestMethod(inquiry: Inquiry): Work<Searched> {
  const byProof =
    inquiry.request.properties === undefined ? refuteByProof(inquiry) : OTHER_PROPERTIES;
  if (byProof.kind !== 'too-slow') return byProof;
  return { ...(yield* refuteBySearch(inquiry)), notByProof: byProof.because };
}

/** A Byzantine search judges no execution before its last round, so sample if it stops early. */
function* refuteBySearch(inquiry: Inquiry): Work<Judgement> {
  const { model } = inquiry.simulator;
  const all = yield* refuteExhaustively(inquiry, MOST_STATES);
  const isCutShort = all.kind === 'not-found' && all.looked.kind === 'merged';
  if (!isCutShort || !isByzantine(model)) return all;
  return yield* refuteAtRandom(inquiry, Math.min(2000, affordableSample(model)), 1);
}

const OTHER_PROPERTIES: NotByProof = {
  kind: 'too-slow',
  because: 'the proof does not determine which property is violated',
};

/** The proof only covers agreement, validity and termination. */
function refuteByProof(asked: Inquiry, samples?: number): Refuted | TooSlow {
  const { model } = asked.simulator;
  const problem = { ...asked.problem, properties: CONSENSUS.properties };
  const inquiry = { ...asked, problem };
  const caught = refuteAlongProof(inquiry.simulator, problem);
  if ('because' in caught) return { ...caught, ...subjectOf(inquiry) };
  const { tipping } = caught;
  const refuted = refutedIn(inquiry, { method: 'proof', tipping }, caught.counterexample);
  if (samples === undefined) return refuted;
  const along = samplesAlong(inquiry.simulator, textbook(model), samples);
  return { ...refuted, found: { method: 'proof', tipping, samples: along } };
}

function* refuteExhaustively(inquiry: Inquiry, limit: number): Work<Judgement> {
  const all = yield* judgeAll(inquiry.simulator, inquiry.problem, limit);
  if (all.kind === 'faulty') return yield* refuteUnmerged(inquiry, limit, all);
  const { coverage } = all;
  const executions = executionsIn(inquiry.simulator.model);
  if (all.kind === 'found')
    return refutedIn(inquiry, { method: 'exhaustive', coverage, executions }, all.counterexample);
  const judged = { ...judgedIn(inquiry), executions };
  return all.kind === 'limit'
    ? { kind: 'not-found', ...judged, looked: coverage }
    : { kind: 'proven', ...judged, coverage, lastDecisions: all.lastDecisions };
}

/** If an exhaustive search is impossible, an exception or a counterexample is still useful. */
function* refuteUnmerged(inquiry: Inquiry, limit: number, { fault }: Unjudged): Work<Judgement> {
  const throwing = yield* throwingExecution(inquiry.simulator, limit);
  if (throwing) outcomeOf(inquiry.simulator.observe(throwing));
  const drawn = yield* refuteAtRandom(inquiry, Math.min(limit, 1000), 1);
  if (drawn.kind === 'not-found') throw new NoAnswer(fault);
  return drawn;
}

function* refuteAtRandom(inquiry: Inquiry, limit: number, seed: number): Work<Judgement> {
  const executions = sampledExecutions(inquiry.simulator, seed);
  const result = yield* searching(inquiry.simulator, executions, inquiry.problem, limit);
  const { tried } = result;
  if (result.kind === 'found')
    return refutedIn(inquiry, { method: 'random', tried, seed }, result.counterexample);
  const looked = { kind: 'random', tried, seed } as const;
  return { kind: 'not-found', ...judgedIn(inquiry), looked, executions: undefined };
}

function subjectOf({ simulator: { algorithm, model }, problem }: Inquiry) {
  return { algorithm: algorithm.name, model, problem: named(problem) };
}

function judgedIn(inquiry: Inquiry, counterexample?: Counterexample) {
  const { simulator, problem } = inquiry;
  const some = counterexample ? [counterexample.execution] : sampledExecutions(simulator, 1);
  const uncounted = uncountedAnswer(simulator, problem, some);
  const { model, algorithm } = simulator;
  const own = isByzantine(model) && algorithm.byzantineMessages && { addsMessages: true };
  return { ...subjectOf(inquiry), uncounted, ...own, ...reportedEffects(simulator.effects) };
}

function refutedIn(inquiry: Inquiry, found: WhereFound, counterexample: Counterexample): Refuted {
  const { simulator, request } = inquiry;
  simulator.recorder.noteFound();
  const isOnHexagon = found.method === 'proof' && found.hexagon !== undefined;
  const runs = simulator.runs + Number(isOnHexagon);
  // The hexagon has confirmed its counterexample, and shrinking a large one would take far longer.
  const shrunk =
    isOnHexagon && !isSmall(simulator.model)
      ? { counterexample, runs: 0, minimal: false }
      : shrunkAndConfirmed(inquiry, counterexample);
  return {
    kind: 'refuted',
    ...judgedIn(inquiry, shrunk.counterexample),
    found,
    runs,
    counterexample,
    shrunk,
    smallest: 'not-asked',
    ...(request.explain && isNoted(simulator) && explained(inquiry, shrunk.counterexample)),
  };
}

function shrunkAndConfirmed({ simulator, problem, request }: Inquiry, found: Counterexample) {
  const shrunk = shrink(simulator, problem, found, request.shrinkLimit ?? 1000);
  outcomeOf(simulator.repeat(shrunk.counterexample));
  // A simulator's first run detects writes to a message, which sloppy mode would silently drop.
  for (const { execution } of [found, shrunk.counterexample])
    outcomeOf(simulator.of(simulator.algorithm).run(execution));
  return shrunk;
}

function explained({ simulator, problem }: Inquiry, found: Counterexample) {
  const { sent = [] } = runNotingSent(simulator, found.execution);
  return { sent, causes: causesOf(simulator, problem, found, sent) };
}
