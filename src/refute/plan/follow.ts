import { textbook } from '../../lower-bound/chain/textbook.js';
import type { Work } from '../../work.js';
import { adversaryOf, executionsIn, sampledExecutions } from '../adversary/adversaries.js';
import { affordableSample } from '../adversary/executions/sample.js';
import type { NotApplicable } from '../adversary/rules.js';
import type { Assumption } from '../algorithm/assumption.js';
import { diagnose } from '../algorithm/diagnose.js';
import { NoAnswer } from '../algorithm/fault.js';
import { CONSENSUS, counterexample, type Problem } from '../algorithm/property.js';
import { assumptionsOf } from '../runtime/side-effects.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import type { SearchLimits } from '../search/extent.js';
import { refuteAlongProof } from '../stages/chain.js';
import { type JudgedAll, judgeAll } from '../stages/judge-all.js';
import { searching } from '../stages/one-by-one.js';
import { samplesAlong } from '../stages/tipping.js';
import { type Inquiry, judgedIn, refutedIn, subjectOf } from './inquiry.js';
import type { Stage } from './policy.js';
import type { Judgement, Proven, Refuted, TooSlow } from './refutation.js';

/** The result of a plan. It is `too-slow` if the plan has only proofs, and none applies. */
export type Searched = Judgement | TooSlow;

/** The random executions that follow a search that could not finish, per second of its limit. */
const LAST_RESORT = 100;

const OTHER_PROPERTIES = 'the proof does not determine which property is violated';

/**
 * Runs the stages in turn, until one finds a counterexample.
 * @throws NoAnswer if the algorithm misbehaves
 */
export function* followPlan(inquiry: Inquiry, plan: readonly Stage[]): Work<Searched> {
  let judgement: Judgement | undefined;
  const reasons: Partial<Record<Stage['kind'], string>> = {};
  for (const stage of plan) {
    const result = yield* runStage(inquiry, stage);
    if (result.kind === 'too-slow') reasons[stage.kind] = result.because;
    else judgement = result;
    if (result.kind === 'refuted') break;
  }
  if (!judgement) return { kind: 'too-slow', because: reasons.chain!, ...subjectOf(inquiry) };
  const isByProof = judgement.kind === 'refuted' && judgement.found.method === 'proof';
  if (inquiry.request.method !== undefined || isByProof) return judgement;
  return { ...judgement, notByProof: reasons.impossibility ?? reasons.chain ?? OTHER_PROPERTIES };
}

function* runStage(inquiry: Inquiry, stage: Stage): Work<Judgement | NotApplicable> {
  switch (stage.kind) {
    case 'impossibility':
      return refuteByImpossibility(inquiry);
    case 'chain':
      return refuteByChain(inquiry, stage.samples);
    case 'exhaustive':
      return yield* refuteExhaustively(inquiry, stage.limits);
    case 'random':
      return yield* refuteAtRandom(inquiry, stage.limit, stage.seed);
  }
}

function refuteByImpossibility(inquiry: Inquiry): Refuted | NotApplicable {
  const { simulator, problem } = inquiry;
  const caught = adversaryOf(simulator.model).impossibility!(simulator, problem);
  if ('because' in caught) return caught;
  return refutedIn(
    inquiry,
    { method: 'proof', tipping: undefined, hexagon: caught.hexagon },
    caught.counterexample,
  );
}

/** The chain only covers agreement, validity and termination. */
function refuteByChain(asked: Inquiry, samples: number | undefined): Refuted | NotApplicable {
  const { simulator } = asked;
  const problem = { ...asked.problem, properties: CONSENSUS.properties };
  const caught = refuteAlongProof(simulator, problem);
  if ('because' in caught) return caught;
  const { tipping } = caught;
  const refuted = refutedIn(
    { ...asked, problem },
    { method: 'proof', tipping },
    caught.counterexample,
  );
  if (samples === undefined) return refuted;
  const along = samplesAlong(simulator, textbook(simulator.model), samples);
  return { ...refuted, found: { method: 'proof', tipping, samples: along } };
}

function* refuteExhaustively(inquiry: Inquiry, limits: SearchLimits): Work<Judgement> {
  const { simulator, problem } = inquiry;
  const all = yield* judgeAll(simulator, problem, limits);
  if (all.kind === 'faulty') {
    // If an exhaustive search is impossible, a counterexample is still useful.
    const drawn = yield* refuteAtRandom(inquiry, Math.min(limits.states, 1000), 1);
    if (drawn.kind === 'not-found') throw new NoAnswer(all.fault);
    return drawn;
  }
  const { coverage } = all;
  const executions = executionsIn(simulator.model);
  const found =
    all.kind === 'found' ? all.counterexample : all.kind === 'passed' && againstTheorem(inquiry);
  if (found) return refutedIn(inquiry, { method: 'exhaustive', coverage, executions }, found);
  if (all.kind === 'passed') return { ...provenIn(inquiry, all), executions };
  if (inquiry.request.method === undefined && coverage.kind === 'merged') {
    const drawn = yield* refuteAtRandom(
      inquiry,
      Math.min(
        Math.ceil((LAST_RESORT * limits.work) / SECOND_OF_WORK),
        affordableSample(simulator.model),
      ),
      1,
    );
    if (drawn.kind === 'refuted') return drawn;
  }
  return { kind: 'not-found', ...judgedIn(inquiry), executions, looked: coverage };
}

function provenIn(
  inquiry: Inquiry,
  { coverage, lastDecisions, forgeries, crossChecked }: Extract<JudgedAll, { kind: 'passed' }>,
): Omit<Proven, 'executions'> {
  const { plainRuns, assumptions = [] } = crossChecked ?? {};
  const thrown = forgeries?.leftOut;
  const leftOut: readonly Assumption[] = thrown
    ? [{ kind: 'exception', subject: thrown.call.function, detail: diagnose(thrown).message }]
    : [];
  return {
    kind: 'proven',
    ...judgedIn(inquiry),
    coverage,
    lastDecisions,
    assumptions: [...assumptionsOf(inquiry.simulator.effects), ...assumptions, ...leftOut],
    ...(plainRuns && { plainRuns }),
    ...(forgeries && { forgeries }),
  };
}

/** A search must not prove what the lower bound rules out, so the chain gets the last word. */
function againstTheorem({ simulator, problem }: Inquiry) {
  const caught = isConsensus(problem) ? refuteAlongProof(simulator, problem) : undefined;
  return caught && 'counterexample' in caught && counterexample(caught.counterexample, problem);
}

/** Whether the theorem covers this problem. Uniform agreement implies agreement. */
function isConsensus({ properties }: Problem): boolean {
  return CONSENSUS.properties.every(
    (it) => properties.includes(it) || (it === 'agreement' && properties.includes('uniform')),
  );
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
