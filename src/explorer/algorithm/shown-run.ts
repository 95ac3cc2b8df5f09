import type { Model } from '../../kernel/model/model.js';
import type { SentMessage } from '../../lower-bound/failures/delivery.js';
import { valueText } from '../../refute/algorithm/decided-value.js';
import { type Counterexample, involved } from '../../refute/algorithm/property.js';
import { brokenProperty, explainViolation } from '../../refute/explanation.js';
import type { Replayed } from '../../refute/replay.js';
import type { TracedRound } from '../../refute/runtime/simulator/trace.js';
import { propertyNames } from '../../report/refute/judgement.js';
import { shownTrace } from '../../report/refute/shown-trace.js';
import type { MessageLabels, MessageTable } from './messages.js';

/** What an algorithm does in an execution, as the page shows it. */
export interface ShownRun {
  readonly name: string;
  readonly coin: number | undefined;
  /** Undefined if the execution satisfies all properties. */
  readonly violation: ShownViolation | undefined;
  /** The verdict, followed by its causes. */
  readonly sentences: readonly string[];
  readonly decisions: readonly string[];
  /** Its marks show what led to the violation. It ends early if the algorithm throws. */
  readonly trace: readonly TracedRound[];
  /** The messages that are sent, including lost ones. */
  readonly sent: readonly SentMessage[];
  /** If Byzantine messages can be edited: the message to each receiver if it is not forged. */
  readonly honest?: MessageTable<readonly (string | undefined)[]>;
  /** If Byzantine messages can be edited: the labels of the honest and the forged messages. */
  readonly labels?: MessageLabels;
}

/** The round in which an execution goes wrong, and the processes whose decisions show it. */
interface ShownViolation {
  readonly round: number;
  readonly processes: readonly number[];
}

/**
 * Converts a replay that was traced and explained. `detailed` is a trace of the same execution
 * with longer texts.
 */
export function shownRun(replayed: Replayed, detailed = replayed.trace ?? []): ShownRun {
  const { outcome, violations, problem, model, causes = [], sent = [] } = replayed;
  const found = violations.map((violation): Counterexample => ({ ...outcome, violation }));
  const broken = found.map(
    (it) => `Violates ${brokenProperty(it.violation)}: ${explainViolation(it)}.`,
  );
  return {
    name: replayed.algorithm,
    coin: replayed.coin,
    violation: found[0] && shownViolation(found[0], model),
    sentences: found[0]
      ? [...broken, ...causes]
      : [`This execution satisfies ${propertyNames(problem)}.`],
    decisions: outcome.decisions.map((it) => valueText(it?.value, '–')),
    trace: shownTrace(withMarks(detailed, replayed.trace)),
    sent,
  };
}

function shownViolation({ violation, decisions }: Counterexample, model: Model): ShownViolation {
  const processes = involved(violation);
  if (violation.property === 'own') return { round: violation.round ?? model.rounds, processes };
  const rounds = processes.map((p) => decisions[p]?.round ?? model.rounds);
  return { round: Math.max(...rounds), processes };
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
