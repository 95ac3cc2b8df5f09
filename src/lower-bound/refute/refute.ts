import type { Model } from '../../kernel/model/model.js';
import { runToEnd } from '../../work.js';
import { textbook } from '../chain/textbook.js';
import { failuresOf } from '../failures/failure-kinds.js';
import type { Algorithm } from './algorithm.js';
import { countCanonical, hasCanonical } from './canonical.js';
import { COINS, checkedCoin, withCoin } from './coin.js';
import { judgeAll } from './exhaustive/judge-all.js';
import { guarded } from './guarded.js';
import { faultWithCoin, modelOf, type Setting, type Unjudged } from './judged-model.js';
import { answered, type Demands, named, problemFor } from './problem.js';
import { CONSENSUS, type Counterexample, type Problem } from './property.js';
import { randomExecutions } from './random.js';
import type { Recorder } from './recorder.js';
import type {
  Judgement,
  NotFound,
  Refutation,
  Refuted,
  TooSlow,
  WhereFound,
} from './refutation.js';
import { beyondProof, type NotByProof, refuteAlongProof } from './refute-along-proof.js';
import { search } from './search.js';
import { shrink } from './shrink.js';
import { Simulator } from './simulator.js';
import { samplesAlong } from './tipping.js';
import { trialsAlongChain } from './trials.js';
import { uncountedAnswer } from './uncounted-answer.js';

/**
 * How to look for a counterexample. `proof`: where the proof of the lower bound finds one, which
 * needs rounds ≤ min(f, n−2), and for k-set agreement ⌊min(f, n−k−1)/k⌋. `exhaustive`: everywhere.
 * `random`: in executions drawn at random.
 */
export type Method =
  /**
   * With `samples`, it also says what is decided in so many executions along the chain. With
   * `trials`, how often each execution of the chain fails with so many coins from `seed`.
   */
  | {
      readonly kind: 'proof';
      readonly samples?: number;
      readonly trials?: number;
      readonly seed?: number;
    }
  /** `limit`: at most so many states, or executions where these cannot be merged; default: all. */
  | { readonly kind: 'exhaustive'; readonly limit?: number | undefined }
  /** `limit`: so many executions, default 10,000. The same seed draws the same ones; default 1. */
  | {
      readonly kind: 'random';
      readonly limit?: number | undefined;
      readonly seed?: number | undefined;
    };

/** What to refute an algorithm for. Only `n` and `f` must be given. */
export interface Request extends Setting, Demands {
  /**
   * Default: where the proof finds a counterexample. Where the proof does not apply, or where
   * `properties` are given, in all executions, up to 100,000 states.
   */
  readonly method?: Method;
  /** How many executions may be run to make the counterexample smaller; default 1000. */
  readonly shrinkLimit?: number;
  /** Whether to look for the fewest processes among which the chain refutes it, too; default no. */
  readonly smallest?: boolean;
}

/**
 * Looks for an execution in which `algorithm` breaks consensus, or whatever else is asked of it,
 * among `n` processes of which at most `f` fail.
 */
export function refute(algorithm: Algorithm, request: Request, recorder?: Recorder): Refutation {
  const its = guarded(algorithm);
  const model = modelOf(its, request);
  if ('kind' in model) return model;
  return answered(() => {
    const problem = problemFor(its, request);
    const inquiry = { simulator: new Simulator(its, model, recorder), problem, request };
    const trials = trialsFor(inquiry);
    if (trials && 'kind' in trials)
      return trials.kind === 'faulty' ? trials : { ...trials, ...subjectOf(inquiry) };
    const found = its.usesCoin ? refuteWithCoins(inquiry) : refuteWithCoin(inquiry, undefined);
    return trials && found.kind === 'refuted' ? { ...found, trials } : found;
  });
}

/** Undefined if the request asks for no trials, or there is no chain. */
function trialsFor({ simulator, problem, request: { method } }: Inquiry) {
  if (method?.kind !== 'proof' || method.trials === undefined) return undefined;
  if (beyondProof(simulator.algorithm.name, simulator.model, problem.agreement)) return undefined;
  const consensus = { ...problem, properties: CONSENSUS.properties };
  return trialsAlongChain(simulator, consensus, { count: method.trials, seed: method.seed ?? 1 });
}

/** Searches with one coin after the other. What holds for these coins is not proven. */
function refuteWithCoins(inquiry: Inquiry): Refutation {
  const coins = inquiry.request.coin === undefined ? COINS : [checkedCoin(inquiry.request.coin)];
  let last: NotFound | undefined;
  let limited: NotFound | undefined;
  for (const coin of coins) {
    const found = refuteWithCoin(inquiry, coin);
    if (found.kind === 'refuted') return { ...found, coin };
    if (found.kind === 'faulty') return faultWithCoin(found, coin);
    if (found.kind === 'not-found') limited = found;
    else if (found.kind === 'proven') {
      const { coverage, lastDecisions: _, ...judged } = found;
      last = { ...judged, kind: 'not-found', looked: coverage };
    } else return found;
  }
  return { ...(limited ?? last!), coins, isCompleteForCoins: limited === undefined };
}

function refuteWithCoin({ simulator, problem, request }: Inquiry, coin: number | undefined) {
  const algorithm = withCoin(simulator.algorithm, () => coin);
  return Simulator.withTables(algorithm, simulator.model, simulator.recorder, (it) =>
    refuteIn(it, problem, { ...request, coin }),
  );
}

function refuteIn(simulator: Simulator, problem: Problem, request: Request): Refutation {
  const { method } = request;
  const inquiry: Inquiry = { simulator, problem, request };
  switch (method?.kind) {
    case undefined:
      return refuteFittingly(inquiry);
    case 'proof':
      return refuteByProof(inquiry, method.samples);
    case 'exhaustive':
      return refuteExhaustively(inquiry, method.limit ?? Number.POSITIVE_INFINITY);
    case 'random':
      return refuteAtRandom(inquiry, method.limit ?? 10_000, method.seed ?? 1);
  }
}

/** An algorithm, and what the caller wants to know about it. */
interface Inquiry {
  readonly simulator: Simulator;
  readonly problem: Problem;
  readonly request: Request;
}

/** The most states that are searched if the caller did not ask for all executions. */
const MOST_STATES = 100_000;

/** By the proof, or where that does not help, in all executions. */
function refuteFittingly(inquiry: Inquiry): Refutation {
  const byProof =
    inquiry.request.properties === undefined ? refuteByProof(inquiry) : OTHER_PROPERTIES;
  if (byProof.kind !== 'too-slow') return byProof;
  const searched = refuteExhaustively(inquiry, MOST_STATES);
  return searched.kind === 'faulty' ? searched : { ...searched, notByProof: byProof.because };
}

const OTHER_PROPERTIES: NotByProof = {
  kind: 'too-slow',
  because: 'the proof does not say which property breaks',
};

/** The proof is about agreement, validity and termination, whatever else is asked. */
function refuteByProof(asked: Inquiry, samples?: number): Refuted | TooSlow | Unjudged {
  const { model } = asked.simulator;
  const problem = { ...asked.problem, properties: CONSENSUS.properties };
  const inquiry = { ...asked, problem };
  const caught = refuteAlongProof(inquiry.simulator, problem);
  if (caught.kind === 'too-slow') return { ...caught, ...subjectOf(inquiry) };
  if (caught.kind === 'faulty') return caught;
  const tipping = caught.kind === 'tipped' ? caught.tipping : undefined;
  const refuted = refutedIn(inquiry, { method: 'proof', tipping }, caught.counterexample);
  if (samples === undefined || refuted.kind === 'faulty') return refuted;
  const along = samplesAlong(inquiry.simulator, textbook(model), samples);
  return { ...refuted, found: { method: 'proof', tipping, samples: along } };
}

function refuteExhaustively(inquiry: Inquiry, limit: number): Judgement | Unjudged {
  const all = runToEnd(judgeAll(inquiry.simulator, inquiry.problem, limit));
  if (all.kind === 'faulty') return all;
  const { coverage } = all;
  const { model } = inquiry.simulator;
  const executions = isCountable(model) ? countCanonical(model) : undefined;
  if (all.kind === 'found')
    return refutedIn(inquiry, { method: 'exhaustive', coverage, executions }, all.counterexample);
  return all.kind === 'limit'
    ? { kind: 'not-found', ...judgedIn(inquiry), looked: coverage, executions }
    : {
        kind: 'proven',
        ...judgedIn(inquiry),
        coverage,
        executions,
        lastDecisions: all.lastDecisions,
      };
}

function refuteAtRandom(inquiry: Inquiry, limit: number, seed: number): Refutation {
  const executions = randomExecutions(inquiry.simulator.model, seed);
  const result = search(inquiry.simulator, executions, inquiry.problem, limit);
  if (result.kind === 'faulty') return result;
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
  const some = counterexample ? [counterexample.execution] : randomExecutions(simulator.model, 1);
  return { ...subjectOf(inquiry), uncounted: uncountedAnswer(simulator, problem, some) };
}

function refutedIn(
  inquiry: Inquiry,
  found: WhereFound,
  counterexample: Counterexample,
): Refuted | Unjudged {
  const { simulator, problem, request } = inquiry;
  simulator.recorder.noteFound();
  const { runs } = simulator;
  const shrunk = shrink(simulator, problem, counterexample, request.shrinkLimit ?? 1000);
  const again = simulator.repeat(shrunk.counterexample);
  if (again.kind === 'faulty') return again;
  const fault = faultIn(simulator, counterexample) ?? faultIn(simulator, shrunk.counterexample);
  if (fault) return fault;
  return {
    kind: 'refuted',
    ...judgedIn(inquiry, shrunk.counterexample),
    found,
    runs,
    counterexample,
    shrunk,
    smallest: request.smallest ? fewestProcesses(simulator, request) : 'not-asked',
  };
}

/** A simulator's first run hands out messages that share nothing: that may change a decision. */
function faultIn(
  { algorithm, model, recorder }: Simulator,
  { execution }: Counterexample,
): Unjudged | undefined {
  const run = new Simulator(algorithm, model, recorder).run(execution);
  return run.kind === 'faulty' ? run : undefined;
}

/** Counting takes time polynomial in all three, which for hundreds of processes is too long. */
function isCountable(model: Model): boolean {
  return hasCanonical(model) && model.n <= 30 && model.rounds <= 40;
}

/**
 * The fewest processes, and then the fewest crashes from one on, for which the proof refutes the
 * algorithm.
 */
function fewestProcesses(
  { algorithm, model, recorder }: Simulator,
  request: Request,
): Refuted | 'none' {
  for (let n = 2; n < model.n; n++) {
    const enough = failuresOf(model).blamesProcesses ? n - 2 : n - 1;
    for (let f = Math.min(1, model.f); f <= Math.min(model.f, enough); f++) {
      const smaller: Request = { ...request, n, f, method: { kind: 'proof' }, smallest: false };
      const refutation = refute(algorithm, smaller, recorder);
      if (refutation.kind === 'refuted') return refutation;
    }
  }
  return 'none';
}
