import type { Diagram } from '../../draw/model/diagram.js';
import { comparedRows, executionDiagram, lastRoundOf } from '../../draw/model/execution-diagram.js';
import type { Spot } from '../../draw/model/grid.js';
import type { Viewport } from '../../draw/model/viewport.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import { whyWitnessIn } from '../../similarity/link/deadline-witness.js';
import { differenceText } from '../../similarity/link/explain-difference.js';
import { marksOf } from '../../similarity/link/link-marks.js';
import { linkReason, silenceAfter } from '../../similarity/link/link-reason.js';
import { groupBy } from '../../support/collections/groups.js';
import { plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';

/*
 * Diagrams and sentences that show how the difference between two executions spreads: which
 * processes can distinguish them after each round, and from whom they learn it.
 *
 * In a `Comparison`, `comparisons[p].difference` gives the first round after which p's views
 * differ, and the cause. The cause `told` means that p hears from a process whose views already
 * differ.
 */

/** The maximum number of reasons given for one round. */
const MAX_REASONS = 3;

/**
 * Whether a process can distinguish the executions at the end of a round (0 is the start). A
 * crashed process keeps its knowledge, but cannot spread it.
 */
function isInformed({ comparisons }: Comparison, process: number, round: number): boolean {
  const difference = comparisons[process]?.difference;
  return difference !== undefined && difference.round <= round;
}

/** How far a difference has spread by the end of a round. Later rounds are empty. */
export function spreadDiagram(comparison: Comparison, round: number, viewport: Viewport): Diagram {
  const { model, second } = comparison;
  const marks = marksOf(comparison);
  const drawing = { model, shown: second, marks, past: undefined, viewport };
  const diagram = executionDiagram(drawing);
  const roundAt = ({ column }: Spot): number => lastRoundOf(diagram.columns[column]!);
  return {
    ...diagram,
    // After the last round, highlight the correct processes whose two views are the same.
    rows: comparedRows(diagram, comparison, round).map((row) =>
      row.sign === '=' ? { ...row, emphasis: 'lit' } : row,
    ),
    arrows: diagram.arrows
      .filter(({ from }) => roundAt(from) <= round)
      .map((arrow) => {
        const { from, fate } = arrow;
        const knows = isInformed(comparison, diagram.rows[from.row]!.process, roundAt(from) - 1);
        // `tells` marks a message that passes the difference on.
        return { ...arrow, tells: fate === 'received' && knows };
      }),
    marks: diagram.marks.filter(({ at }) => roundAt(at) <= round),
  };
}

/**
 * Describes which processes can distinguish the executions after a round, why, and which go silent.
 */
export function spreadText(comparison: Comparison, round: number, names: Names): string {
  const { processes, comparisons } = comparison;
  const informed = processes.filter((p) => isInformed(comparison, p, round));
  const when = round === 0 ? 'At the start' : `After round ${round}`;
  if (informed.length === 0) return `${when}, no process can distinguish the executions.`;
  const who =
    informed.length === processes.length ? 'every process' : processNames(informed, names);
  const newlyInformed = informed.filter((p) => comparisons[p]?.difference?.round === round);
  return [
    `${when}, ${who} can distinguish the executions.`,
    ...reasons(comparison, newlyInformed, names),
    ...silenceText(comparison, informed, round, names),
  ].join(' ');
}

/**
 * Says how each process finds out. A message that passes the difference on comes before any other
 * cause, because the diagram marks it. Its receivers share one sentence.
 */
function reasons(
  comparison: Comparison,
  processes: readonly number[],
  names: Names,
): readonly string[] {
  const news = linkReason(comparison).news.filter(({ to }) => processes.includes(to));
  const noticed = processes
    .filter((process) => !news.some(({ to }) => to === process))
    .map((process) => {
      const why = differenceText(comparison.comparisons[process]!.difference, names);
      return `${processName(names, process)} ${why}.`;
    });
  const told = [...groupBy(news, ({ from }) => from)].map(([sender, messages]) => {
    const receivers = messages.map(({ to }) => to);
    return (
      `${processNames(receivers, names)} ${plural(receivers.length, 'learns', 'learn')} it ` +
      `from ${processName(names, sender)}'s round-${messages[0]!.round} message.`
    );
  });
  return [...noticed, ...told].slice(0, MAX_REASONS);
}

/** The proof's idea: processes that know the difference are silent, so that it does not spread. */
function silenceText(
  comparison: Comparison,
  informed: readonly number[],
  round: number,
  names: Names,
): readonly string[] {
  const silent = informed.filter((p) => {
    const silence = silenceAfter(comparison.comparisons[p]!.difference!.round, p, comparison);
    // It does not count as silence if no round or no receiver is left.
    return silence === 'crash' || silence === 'omission' || silence === 'lost';
  });
  if (silent.length === 0) return [];
  const hasStoppedSpreading = comparison.comparisons.every(
    ({ difference }) => (difference?.round ?? 0) <= round,
  );
  const end =
    hasStoppedSpreading && silent.length === informed.length
      ? ', so no other process finds out'
      : '';
  const who = processNames(silent, names);
  return [`${who} ${plural(silent.length, 'is', 'are')} silent afterwards${end}.`];
}

/** A title that says whether the difference stays hidden from a potential witness. */
export function hidingText({ witnesses }: Comparison, names: Names): string {
  return witnesses.length === 0
    ? 'The change does not stay hidden'
    : `In this link, the change stays hidden from ${processName(names, witnesses[0]!)}`;
}

/** Describes the outcome after the last round. */
export function endText(comparison: Comparison, names: Names): string {
  const { witnesses } = comparison;
  // With a deadline or uniform agreement, a witness may decide before it fails or its views differ.
  const earlyDecisionText = whyWitnessIn(comparison, witnesses[0], names);
  if (earlyDecisionText !== undefined) return earlyDecisionText;
  return witnesses.length === 0
    ? 'The two do not form a link, because no process is correct in both and has the same view.'
    : `After the last round, ${processName(names, witnesses[0]!)} still has the same view in both.`;
}

/**
 * A variant of a link in which the change is no longer hidden. In `unhidden`, the processes that
 * are silent in both executions are correct instead. In `longer`, there is one more round.
 */
export interface Leak {
  readonly kind: 'unhidden' | 'longer';
  readonly comparison: Comparison;
}

/**
 * What would happen to a link if its change could spread to every process. Undefined if the change
 * cannot spread in either way, or already does.
 */
export function leakOf({ model, first, second, witnesses }: Comparison): Leak | undefined {
  if (witnesses.length === 0) return undefined;
  const [a, b] = [first.execution, second.execution];
  const shared = a.crashes.filter((crash) => b.crashes.some((other) => isSameCrash(crash, other)));
  const leaks: readonly Leak[] = [
    { kind: 'unhidden', comparison: compare(model, without(a, shared), without(b, shared)) },
    { kind: 'longer', comparison: compare(withAnotherRound(model), a, b) },
  ];
  return leaks.find(({ comparison }) => comparison.witnesses.length === 0);
}

/** Adds a round in which nothing fails, so the same executions remain valid in the new model. */
export function withAnotherRound(model: Model): Model {
  return { ...model, rounds: model.rounds + 1 };
}

function without(execution: Execution, crashes: readonly Crash[]): Execution {
  const rest = execution.crashes.filter((it) => !crashes.some((crash) => isSameCrash(it, crash)));
  return { ...execution, crashes: rest };
}

function isSameCrash(a: Crash, b: Crash): boolean {
  return (
    a.process === b.process &&
    a.round === b.round &&
    a.reaches.length === b.reaches.length &&
    a.reaches.every((q) => b.reaches.includes(q))
  );
}
