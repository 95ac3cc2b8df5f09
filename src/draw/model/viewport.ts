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

/** The rounds around the centre, and the processes that matter most in them. */
export function viewportOf(comparison: Comparison, zoom: Zoom): Viewport {
  const { model, processes } = comparison;
  const length = Math.min(model.rounds, zoom.rounds);
  const centre = zoom.centre ?? firstDifference(comparison);
  const from = Math.max(1, Math.min(centre - 1, model.rounds - length + 1));
  const to = from + length - 1;
  if (model.n <= zoom.processes) return { processes, from, to };
  const chosen = new Set<number>();
  for (const process of byInterest(comparison, zoom.pinned, from, to)) {
    if (chosen.size === zoom.processes) break;
    chosen.add(process);
  }
  return { processes: [...chosen].sort((a, b) => a - b), from, to };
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
