import type { Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { ComparedExecution, Comparison } from '../../similarity/link/comparison.js';
import type { LinkReason } from '../../similarity/link/link-reason.js';

/** The processes (in increasing order) and rounds of two executions that are drawn. */
export interface Viewport {
  readonly processes: readonly number[];
  readonly from: number;
  readonly to: number;
}

/** How large the viewport is, and what the reader wants to see in it. */
export interface Zoom {
  readonly processes: number;
  readonly rounds: number;
  /** The round to centre on. Defaults to the first round with a difference. */
  readonly centre: number | undefined;
  readonly pinned: readonly number[];
}

/** Up to this many processes or rounds are all drawn. With more, only some are drawn. */
const SHOW_ALL_LIMIT = { processes: 10, rounds: 7 } as const;
const PARTIAL_ZOOM = { processes: 5, rounds: 3 } as const;

export function defaultZoom({ n, rounds }: Model): Zoom {
  return {
    processes: n <= SHOW_ALL_LIMIT.processes ? n : PARTIAL_ZOOM.processes,
    rounds: rounds <= SHOW_ALL_LIMIT.rounds ? rounds : PARTIAL_ZOOM.rounds,
    centre: undefined,
    pinned: [],
  };
}

/** What a figure is about. Its viewport grows beyond the zoom if that is needed to show it. */
export interface FigureFocus {
  readonly highlight?: number | undefined;
  /** The processes that the caption is about, the most important one first. */
  readonly processes?: readonly number[];
  /** The rounds that the caption is about. */
  readonly rounds?: readonly number[];
  /** What the processes decide in each execution. One process is drawn for each value. */
  readonly decisions?: readonly DecidedValues[];
}

type DecidedValues = readonly ({ readonly value: number | string } | null)[];

/** A viewport grows to at most this size for its focus. */
const MAX_ZOOM = { processes: 24, rounds: 16 } as const;

/**
 * Chooses the processes and rounds of any figure that cannot draw them all: those in the focus, the
 * rounds around the centre, and the processes that matter most in those rounds.
 */
export function viewportOf(comparison: Comparison, zoom: Zoom, focus: FigureFocus = {}): Viewport {
  const { model } = comparison;
  const length = Math.min(model.rounds, zoom.rounds);
  const centre = zoom.centre ?? firstDifference(comparison);
  const start = Math.max(1, Math.min(centre - 1, model.rounds - length + 1));
  const end = start + length - 1;

  const chosen = new Set(processesInFocus(comparison, focus).slice(0, MAX_ZOOM.processes));
  for (const process of byInterest(comparison, zoom.pinned, start, end)) {
    if (chosen.size >= Math.min(model.n, zoom.processes)) {
      break;
    }
    chosen.add(process);
  }

  const { rounds = [] } = focus;
  const from = rounds.reduce((earliest, round) => Math.min(earliest, round), start);
  const last = rounds.reduce((latest, round) => Math.max(latest, round), end);
  const to = Math.min(last, from + Math.max(length, MAX_ZOOM.rounds) - 1);
  return { processes: [...chosen].sort((a, b) => a - b), from, to };
}

/** Lists the processes that a figure must draw, each once, and the most important one first. */
function processesInFocus({ comparisons }: Comparison, focus: FigureFocus): readonly number[] {
  const { highlight, processes = [], decisions = [] } = focus;
  const needed = new Set(highlight === undefined ? processes : [highlight, ...processes]);

  const correctFirst = comparisons.toSorted((a, b) => Number(!b.faulty) - Number(!a.faulty));
  for (const decided of decisions) {
    const shownValues = new Set([...needed].map((process) => decided[process]?.value));
    for (const { process } of correctFirst) {
      const decision = decided[process];
      if (decision && !shownValues.has(decision.value)) {
        shownValues.add(decision.value);
        needed.add(process);
      }
    }
  }
  return [...needed];
}

/** Whether a viewport contains the witness and everything that the link's explanation mentions. */
export function containsLink(
  { processes, from, to }: Viewport,
  { changes, informed, news }: LinkReason,
  witness: number | undefined,
): boolean {
  const messages = [...news, ...changes.flatMap((it) => ('messages' in it ? it.messages : []))];
  const named = [
    ...changes.map(({ process }) => process),
    ...informed.map(({ process }) => process),
    ...messages.flatMap((message) => [message.from, message.to]),
    ...(witness === undefined ? [] : [witness]),
  ];
  // A crash that silences a process is in the round after the process notices the change.
  const rounds = [
    ...messages.map(({ round }) => round),
    ...informed.map(({ since, silence }) => (silence === 'end' ? since : since + 1)),
  ];
  return (
    named.every((process) => processes.includes(process)) &&
    rounds.every((round) => round >= from && round <= to)
  );
}

/** The round in which the executions first differ; 1 if they do not. */
export function firstDifference({ model, processes, first, second }: Comparison): number {
  const changed = processes.filter(
    (p) => first.pattern.firstChange(second.pattern, p) <= model.rounds,
  );
  for (let round = 1; round <= model.rounds; round++)
    if (changed.some((p) => sendsDifferently(first, second, p, round))) return round;
  return 1;
}

function sendsDifferently(
  { pattern }: ComparedExecution,
  other: ComparedExecution,
  process: number,
  round: number,
): boolean {
  return pattern.everybody.some(
    (_, w) => pattern.sent(process, round, w) !== other.pattern.sent(process, round, w),
  );
}

/**
 * All processes, most interesting first: those that are pinned, those that change, those that
 * notice the change, a witness, those that see a difference, and those that fail in these rounds. A
 * process may be yielded more than once.
 */
function* byInterest(
  comparison: Comparison,
  pinned: readonly number[],
  from: number,
  to: number,
): Generator<number> {
  const { processes, first, second, comparisons, witnesses } = comparison;
  const changed = processes.filter((p) => isChanged(first, second, p));
  const round = firstDifference(comparison);
  yield* pinned;
  yield* changed.slice(0, 3);
  yield* changed.flatMap((p) => receiversOfChange(comparison, p, round)).slice(0, 3);
  yield* witnesses.slice(0, 1);
  yield* comparisons
    .filter((it) => it.faulty === undefined && it.difference !== undefined)
    .slice(0, 3)
    .map((it) => it.process);
  yield* processes
    .filter((p) => [first, second].some((it) => failsWithin(it, p, from, to)))
    .slice(0, 3);
  yield* witnesses.slice(1, 3);
  yield* processes;
}

function failsWithin(execution: ComparedExecution, p: number, from: number, to: number): boolean {
  const rounds = omissionsOf(execution, p).map(({ round }) => round);
  return [execution.crashOf(p)?.round ?? 0, ...rounds].some((it) => it >= from && it <= to);
}

function isChanged(first: ComparedExecution, second: ComparedExecution, p: number): boolean {
  const [a, b] = [first, second].map((it) =>
    JSON.stringify([it.execution.inputs[p], it.crashOf(p), omissionsOf(it, p)]),
  );
  return a !== b;
}

function omissionsOf({ execution }: ComparedExecution, p: number): readonly Omission[] {
  return execution.omissions?.filter((it) => it.process === p) ?? [];
}

/** The processes that receive the message from `p` in only one of the executions. */
function receiversOfChange(
  { processes, first, second }: Comparison,
  p: number,
  round: number,
): readonly number[] {
  return processes.filter(
    (q) => q !== p && first.pattern.reaches(p, q, round) !== second.pattern.reaches(p, q, round),
  );
}
