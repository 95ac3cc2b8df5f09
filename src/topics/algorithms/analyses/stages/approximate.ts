import type { Execution, Value } from '../../../../kernel/model/execution.js';
import { LimitReached, type Work } from '../../../../support/work.js';
import type { Algorithm, Received } from '../../algorithm/algorithm.js';
import { isUndecided } from '../../algorithm/decided-value.js';
import { describeFully } from '../../algorithm/describe.js';
import { copyMessage } from '../../algorithm/message.js';
import type { Problem } from '../../algorithm/property.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import { withLanguage } from '../../engine/runtime/guarded.js';
import { javaScript, languageOf } from '../../engine/runtime/language.js';
import { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../engine/search/extent.js';
import type { Repertoire } from '../../engine/search/forgeries/repertoire.js';
import { OWN_MESSAGES } from '../../engine/search/forgeries/repertoire.js';
import { FullSearch, tableContext, unlessUnfit } from '../../engine/search/full-search.js';
import { StateTables } from '../../engine/search/tables/state-tables.js';

/** Limits that end the search within a few seconds. A replay runs a single process. */
const LIMITS = { processes: 10, states: 100_000, replays: 30_000 };

/** What a Byzantine process can send, if there is one. */
const REPERTOIRE: Repertoire = { sources: 'whole', maxGrowth: 1, skipsExceptions: true };

/**
 * Suggests a counterexample for an algorithm whose executions cannot be merged soundly, as when it
 * keeps data in its module's variables. This search merges processes that merely look the same, so
 * it proves nothing, and its suggestion must be confirmed by a real run. It finds rare failures
 * that random executions miss.
 */
export function* suggestCounterexample(
  simulator: Simulator,
  problem: Problem,
): Work<Execution | undefined> {
  const { model, recorder } = simulator;
  if (model.n > LIMITS.processes) return undefined;
  // Invariants need real states.
  const properties = problem.properties.filter((it) => typeof it === 'string' || !it.invariant);
  const approximation = new Simulator(approximated(simulator), model, recorder, {});
  const context = tableContext(approximation, limitsFor(LIMITS.states).work);
  const { forging } = adversaryOf(model);
  const search = new FullSearch(new StateTables(context), {
    problem: { ...problem, properties },
    maxStates: LIMITS.states,
    ...(forging && { repertoire: forging.forge === 'own' ? OWN_MESSAGES : REPERTOIRE }),
  });
  const found = yield* unlessUnfit(search.run());
  return typeof found === 'object' && 'execution' in found ? found.execution : undefined;
}

interface LocalHistory {
  readonly process: number;
  readonly input: Value;
  readonly inboxes: readonly (readonly Received<unknown>[])[];
}

/** The observable behaviour of a process after a history. */
interface Observation {
  readonly history: LocalHistory;
  readonly decision: Value | undefined;
  /** Its next message to each process. */
  readonly messages: readonly unknown[];
}

/**
 * The algorithm with its states replaced by indexes of observations. Two histories get the same
 * index if their process, round, decision, next messages and state print the same.
 */
function approximated(simulator: Simulator): Algorithm {
  const observations: Observation[] = [];
  const indices = new Map<string, number>();
  let replays = 0;
  const indexOf = (history: LocalHistory): number => {
    if (++replays > LIMITS.replays) throw new LimitReached();
    const { text, ...appearance } = replayProcess(simulator, history);
    if (!indices.has(text)) indices.set(text, observations.push({ history, ...appearance }) - 1);
    return indices.get(text)!;
  };
  const approximation: Algorithm<number> = {
    ...simulator.algorithm,
    init: (process, _n, _f, input) => indexOf({ process, input, inboxes: [] }),
    send: (index, _round, to) => observations[index]!.messages[to],
    receive(index, _round, inbox) {
      const { history } = observations[index]!;
      return indexOf({ ...history, inboxes: [...history.inboxes, inbox] });
    },
    decide: (index) => observations[index]!.decision,
  };
  const { messages } = languageOf(simulator.algorithm);
  return withLanguage(approximation, { ...javaScript({ original: approximation }), messages });
}

/** Runs one process alone, with the same calls as in a real execution. */
function replayProcess(
  { algorithm, model, recorder }: Simulator,
  { process, input, inboxes }: LocalHistory,
): Omit<Observation, 'history'> & { readonly text: string } {
  const { n, f, rounds } = model;
  recorder.enter('init', process, 0);
  let state = algorithm.init(process, n, f, input);
  let decision: Value | undefined;
  for (let round = 0; ; round++) {
    if (decision === undefined && (algorithm.early || round === rounds))
      decision = algorithm.decide(state);
    if (isUndecided(decision, model)) decision = undefined;
    if (round === rounds) return { decision, messages: [], text: describeFully(decision) };
    const messages = Array.from({ length: n }, (_, to) =>
      to === process ? undefined : copyMessage(algorithm.send(state, round + 1, to)),
    );
    const inbox = inboxes[round];
    if (inbox === undefined) {
      const text = describeFully([process, round, decision, messages, state]);
      return { decision, messages, text };
    }
    recorder.enter('receive', process, round + 1);
    state = algorithm.receive(state, round + 1, inbox);
  }
}
