import { textbook } from '../lower-bound/chain/textbook.js';
import { isByzantine } from '../lower-bound/failures/adversary.js';
import type { Work } from '../work.js';
import { NoAnswer, outcomeOf, type Unjudged } from './algorithm/fault.js';
import { CONSENSUS } from './algorithm/property.js';
import { hasHexagon, refuteOnHexagon } from './byzantine/hexagon.js';
import { affordableSample, sampledExecutions } from './executions/sample.js';
import { throwingExecution } from './exhaustive/exception.js';
import { judgeAll } from './exhaustive/judge-all.js';
import { type Inquiry, isSmall, judgedIn, refutedIn, subjectOf } from './inquiry.js';
import type { Effort } from './reach.js';
import type { Judgement, Refuted, TooSlow } from './refutation.js';
import type { Method } from './request.js';
import { executionsIn } from './search/overview.js';
import { beyondProof, type NotByProof, refuteAlongProof } from './search/refute-along-proof.js';
import { searching } from './search/search.js';
import { samplesAlong } from './search/tipping.js';

/** The result of a search. A search throws NoAnswer if the algorithm misbehaves. */
export type Searched = Judgement | TooSlow;

/** The state limit when the caller did not request an exhaustive search. */
const MOST_STATES = 100_000;

/** The default number of random executions. */
const DRAWN = 10_000;

/** With n ≤ 3f, the hexagon is tried before or after the requested method. */
export function* refuteWithHexagon(inquiry: Inquiry): Work<Searched> {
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

/** A `sometimes` is searched for with the same limits as a counterexample. */
export function effortOf(method: Method | undefined): Effort {
  if (method?.kind === 'random') return { random: method.limit ?? DRAWN, seed: method.seed ?? 1 };
  const states = method?.kind === 'exhaustive' ? method.limit : MOST_STATES;
  return { random: 500, seed: 1, states: states ?? Number.POSITIVE_INFINITY };
}
