import type { Execution, Value } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { forgeriesIn, isByzantine } from '../../../model/failures/adversary.js';
import { grouped } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import type { Algorithm } from '../algorithm/algorithm.js';
import { COINS, withCoin } from '../algorithm/coin.js';
import { describeAtLength } from '../algorithm/describe.js';
import { diagnoseNamed } from '../algorithm/diagnose.js';
import { failureAfter, MAX_AFTER } from '../analyses/failure-after.js';
import { refuteInSteps } from '../analyses/refute.js';
import { replay } from '../analyses/replay.js';
import { valenceInSteps } from '../analyses/valence/valence.js';
import { problemFor } from '../engine/adversary/problem.js';
import { adapted } from '../engine/runtime/guarded.js';
import { languageOf } from '../engine/runtime/language.js';
import { Simulator } from '../engine/runtime/simulator/simulator.js';
import { trace } from '../engine/runtime/simulator/trace.js';
import { coinText, searchScope } from '../report/refute/judgement.js';
import { shownTrace } from '../report/refute/shown-trace.js';
import { describeSearch } from './describe-search.js';
import { failedRun } from './failed-run.js';
import {
  honestMessages,
  knownMessages,
  labelsOf,
  type MessageLabels,
  type MessageTable,
} from './messages.js';
import type { AlgorithmSubject, RunPlace } from './place.js';
import { type ShownRun, shownRun } from './shown-run.js';

/** The valences that the page shows for an execution. */
export interface ShownValences {
  /** The values that can still be decided after each round, starting with round 0. */
  readonly along: readonly (readonly Value[])[];
  /** The last round after which any execution is bivalent, or −1 if none ever is. */
  readonly longest: number;
}

/** Valences are recomputed after every edit, so this is lower than the command's limit. */
const MAX_CONFIGURATIONS = 50_000;

/** A search's result message, and the position to jump to. */
interface SearchReply {
  readonly words: string;
  readonly place?: RunPlace;
}

/**
 * The requests that an algorithm's page can send to its worker. Each takes the algorithm wrapped by
 * `guarded`, the page's data (`subject`), and the execution and round on display (`place`).
 *
 * Each is a generator that yields its progress and returns its answer. `demands` are the properties
 * to check, and `coin` is the fixed random value of a randomised algorithm. A `faulty` result means
 * that the algorithm's code failed, for example by throwing.
 */
export const QUESTIONS = { run, messages, valences, fromHere, anywhere };

/** Runs the algorithm in one execution. */
function* run(
  algorithm: Algorithm,
  { model, demands, names = DEFAULT_NAMES }: AlgorithmSubject,
  place: RunPlace,
): Work<ShownRun> {
  const { execution } = place;
  const coin = coinOf(algorithm, place);
  const simulator = simulatorOf(algorithm, { model, demands }, coin);
  const detailed = trace(simulator, execution, describeAtLength);
  const forging = isByzantine(model) && forgeableIn(simulator, execution);
  yield 1;
  const setting = { ...demands, ...model, coin, explain: true, isTraced: true };
  const result = replay(algorithm, execution, setting);
  if (result.kind === 'replayed') return { ...shownRun(result, names, detailed), ...forging };
  if (result.kind !== 'faulty') throw new RangeError('not an execution of the model');
  const { fault } = result;
  const round = ('call' in fault ? fault.call?.round : undefined) ?? 0;
  const words = diagnoseNamed(fault, names).message;
  const traced = shownTrace(detailed, names);
  const failed = failedRun({ model, names }, execution, { words, round }, traced);
  return { name: algorithm.name, coin, ...failed, ...forging };
}

/** The messages that would be sent without forgery, and labels for those and the forged ones. */
function forgeableIn(simulator: Simulator, execution: Execution): Partial<ShownRun> {
  const honest = honestMessages(simulator, execution);
  const forged = forgeriesIn(execution).flatMap((it) => Object.values(it.forged ?? {}));
  return { honest, labels: labelsOf(simulator, [...honest.flat(2), ...forged]) };
}

/** Collects the messages that the reader can make a Byzantine process send. */
function* messages(
  algorithm: Algorithm,
  subject: AlgorithmSubject,
  place: RunPlace,
): Work<{ readonly known: MessageTable<readonly string[]>; readonly labels: MessageLabels }> {
  yield 0;
  const simulator = simulatorOf(algorithm, subject, coinOf(algorithm, place));
  const known = knownMessages(simulator);
  return { known, labels: labelsOf(simulator, known.flat(2)) };
}

/** The values that can still be decided after each round, or the reason why they are unknown. */
function* valences(
  algorithm: Algorithm,
  { model, demands, names = DEFAULT_NAMES }: AlgorithmSubject,
  { execution, coin }: RunPlace,
): Work<ShownValences | string> {
  const request = { ...model, execution, coin, limit: MAX_CONFIGURATIONS };
  const result = yield* valenceInSteps(adapted(algorithm, { ...demands, ...model }), request);
  switch (result.kind) {
    case 'valences':
      return { along: result.along!.map((it) => it.valence), longest: result.adversary.length - 1 };
    case 'no-valences':
      return result.because === 'limit'
        ? `the model has more than ${grouped(MAX_CONFIGURATIONS)} configurations`
        : 'it is unavailable with Byzantine failures';
    case 'faulty':
      return diagnoseNamed(result.fault, names).message;
    default:
      throw new RangeError('not an execution of the model');
  }
}

/** Searches for a counterexample that matches this execution up to the current round. */
function* fromHere(
  algorithm: Algorithm,
  subject: AlgorithmSubject,
  place: RunPlace,
): Work<SearchReply> {
  const { model, demands } = subject;
  const { execution, round } = place;
  const coin = coinOf(algorithm, place);
  const simulator = simulatorOf(algorithm, { model, demands }, coin);
  const found = yield* failureAfter(simulator, problemFor(simulator, demands), execution, round);
  const past = round === 0 ? 'has these inputs' : `matches this one up to round ${round}`;
  if (found === 'none') {
    const none = `No execution that ${past} fails${coinText(coin === undefined ? {} : { coin })}.`;
    return { words: [none, ...messagesTried(algorithm, model)].join(' ') };
  }
  if (found === 'limit' && isByzantine(model))
    return { words: 'There are too many executions to search, and none in a random sample fails.' };
  if (found === 'limit')
    return { words: `No counterexample in the first ${grouped(MAX_AFTER)} executions.` };
  const words = `Found a counterexample that ${past}.`;
  return { words, place: yield* atViolation(algorithm, subject, { execution: found, coin }) };
}

/** Searches all executions for a counterexample. */
function* anywhere(
  algorithm: Algorithm,
  subject: AlgorithmSubject,
  _: RunPlace,
): Work<SearchReply> {
  const result = yield* refuteInSteps(algorithm, { ...subject.demands, ...subject.model });
  const words = 'Found a counterexample.';
  switch (result.kind) {
    case 'refuted': {
      const found = { execution: result.shrunk.counterexample.execution, coin: result.coin };
      return { words, place: yield* atViolation(algorithm, subject, found) };
    }
    case 'proven':
    case 'not-found':
      return { words: describeSearch(result) };
    case 'faulty': {
      const { fault } = result;
      if (fault.code !== 'algorithm.threw')
        return { words: diagnoseNamed(fault, subject.names ?? DEFAULT_NAMES).message };
      return {
        words,
        place: { execution: fault.execution, round: fault.call.round, coin: fault.coin },
      };
    }
    default:
      throw new RangeError('not a model');
  }
}

/** Runs a counterexample to find the round on which the page should open. */
function* atViolation(
  algorithm: Algorithm,
  subject: AlgorithmSubject,
  found: Omit<RunPlace, 'round'>,
): Work<RunPlace> {
  const { violation } = yield* run(algorithm, subject, { ...found, round: 0 });
  return { ...found, round: violation?.round ?? 0 };
}

/** Sentences that say which Byzantine messages the search covers. */
function messagesTried({ byzantineMessages }: Algorithm, model: Model): readonly string[] {
  if (!isByzantine(model)) return [];
  return searchScope({ model, ...(byzantineMessages && { addsMessages: true }) });
}

function simulatorOf(
  algorithm: Algorithm,
  { model, demands }: Pick<AlgorithmSubject, 'model' | 'demands'>,
  coin: number | undefined,
) {
  // Nothing cross-checks this simulator, so code in another language makes plain runs, in which
  // each process has its own instance of the program and no state is copied.
  const { code } = languageOf(algorithm);
  const external = code.kind === 'external' ? code : undefined;
  const effects = external?.prepare({});
  const replaying = external?.plain?.algorithm();
  const tossing = withCoin(adapted(replaying ?? algorithm, { ...demands, ...model }), () => coin);
  return new Simulator(tossing, model, undefined, replaying && { ...effects, replays: true });
}

function coinOf({ usesCoin }: Algorithm, { coin = COINS[0] }: RunPlace): number | undefined {
  return usesCoin ? coin : undefined;
}
