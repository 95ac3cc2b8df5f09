import type { Diagram } from '../../../draw/model/diagram.js';
import { lossAt, type SentMessage } from '../../../model/failures/delivery.js';
import type { Names } from '../../../support/text/names.js';
import { decisionText } from '../algorithm/decided-value.js';
import { phraseText } from '../algorithm/phrase.js';
import { type Counterexample, involvedProcesses } from '../algorithm/property.js';
import { violationClause } from '../analyses/explanation.js';
import type { Replayed } from '../analyses/replay.js';
import type { TracedRound } from '../engine/runtime/simulator/trace.js';
import { propertyNames, violatedName } from '../report/refute/judgement.js';
import { runDiagram } from '../report/refute/marked-picture.js';
import { shownTrace } from '../report/refute/shown-trace.js';
import { fitsOnBoard } from './board-size.js';
import { excerptOf } from './excerpt.js';
import type { MessageLabels, MessageTable } from './messages.js';

/** What an algorithm does in an execution, as the page shows it. */
export interface ShownRun {
  readonly name: string;
  readonly coin: number | undefined;
  /** The round that causes a violation. Undefined if the execution satisfies all properties. */
  readonly violation: { readonly round: number } | undefined;
  /** The verdict, followed by its causes. */
  readonly sentences: readonly string[];
  readonly decisions: readonly string[];
  /** The diagram of the run's figure, with everything that fits on a board, or an excerpt. */
  readonly diagram: Diagram;
  /** Its marks show what led to the violation. It ends early if the algorithm throws. */
  readonly trace: readonly TracedRound[];
  /** The messages that are sent, including lost ones. An excerpt has none. */
  readonly sent: readonly SentMessage[];
  /** If Byzantine messages can be edited: the message to each receiver if it is not forged. */
  readonly honest?: MessageTable<readonly (string | undefined)[]>;
  /** If Byzantine messages can be edited: the labels of the honest and the forged messages. */
  readonly labels?: MessageLabels;
}

/**
 * Converts a replay that was traced and explained. `detailed` is a trace of the same execution
 * with longer texts.
 */
export function shownRun(
  replayed: Replayed,
  names: Names,
  detailed = replayed.trace ?? [],
): ShownRun {
  const { outcome, violations, problem, causePhrases = [], sent = [] } = replayed;
  const found = violations.map((violation): Counterexample => ({ ...outcome, violation }));
  const broken = found.map(
    (it) => `Violates ${violatedName(it.violation, problem)}: ${violationClause(it, names)}.`,
  );
  const isComplete = fitsOnBoard(replayed.model);
  const drawn = { ...replayed, violation: violations[0] };
  return {
    name: replayed.algorithm,
    coin: replayed.coin,
    violation: found[0] && { round: causingRound(found[0], replayed) },
    sentences: found[0]
      ? [...broken, ...causePhrases.map((it) => phraseText(it, names))]
      : [`This execution satisfies ${propertyNames(problem)}.`],
    decisions: outcome.decisions.map((it) => decisionText(it?.value, names, '–')),
    diagram: isComplete ? runDiagram(drawn, { isComplete, names }) : excerptOf(drawn, names),
    trace: shownTrace(withMarks(detailed, replayed.trace), names),
    sent: isComplete ? sent : [],
  };
}

/**
 * The last round in which a failure on the marked path takes effect, or else the round of the first
 * wrong decision. An invariant has its own round.
 */
function causingRound(found: Counterexample, { model, trace = [] }: Replayed): number {
  const { violation, decisions, execution } = found;
  if (violation.property === 'own' && violation.round !== undefined) return violation.round;
  const failing = trace.findLast(({ round, steps }) =>
    steps.some(({ process: to, marks }) =>
      marks?.receives.some((from) => lossAt(execution, { from, to, round })),
    ),
  );
  const rounds = involvedProcesses(violation).map((p) => decisions[p]?.round ?? model.rounds);
  return failing?.round ?? Math.min(model.rounds, ...rounds);
}

function withMarks(
  rounds: readonly TracedRound[],
  marked: readonly TracedRound[] = [],
): readonly TracedRound[] {
  return rounds.map(({ round, steps }) => ({
    round,
    steps: steps.map((step) => {
      const marks = marked[round]?.steps.find((it) => it.process === step.process)?.marks;
      return marks ? { ...step, marks } : step;
    }),
  }));
}
