import { heard } from '../../kernel/model/view.js';
import { upToRound } from '../../model/failures/omissions.js';
import { type RoundOfView, viewOf } from '../../model/view.js';
import { groupBy } from '../../support/collections/groups.js';
import { once } from '../../support/collections/lazy.js';
import type { Comparison } from './comparison.js';

/* The table of one process's two views, for the command line, the terminal and the web page. */

/** Some of what a process learns in a round. */
export type LearnedFacts = Pick<RoundOfView, 'inputs' | 'learns'>;

type LearnedBySide = Readonly<Record<HeardProcess['side'], LearnedFacts>>;

/**
 * A process whose message is received in a round, in one or both executions. `differs` is true if
 * the message's content differs between the executions.
 */
export interface HeardProcess {
  readonly process: number;
  readonly side: 'both' | 'first' | 'second';
  readonly differs: boolean;
}

/** A process's view of rounds `from` to `to`, in which it hears from the same processes. */
export interface ViewRow {
  readonly from: number;
  readonly to: number;
  /** The processes that it hears from in at least one execution. */
  readonly heard: readonly HeardProcess[];
  /** The processes that it hears from in neither execution. */
  readonly missed: readonly number[];
  /** Whether the two views are still equal, first differ here, or already differed earlier. */
  readonly status: 'same' | 'parts' | 'after';
  /** The executions in which it has crashed. */
  readonly dead: 'first' | 'second' | 'both' | undefined;
  /** What its `View` gains in round `from`, in both executions or in only one. */
  readonly learned: () => LearnedBySide;
}

/**
 * A process's views in two executions, side by side, up to the end of round `until`. Consecutive
 * rounds with the same senders are merged into one row.
 */
export function viewRows(
  comparison: Comparison,
  process: number,
  until: number,
): readonly ViewRow[] {
  const rows: ViewRow[] = [];
  for (const row of viewRounds(comparison, process, until)) {
    const before = rows.at(-1);
    if (before !== undefined && isSameRow(before, row))
      rows.splice(-1, 1, { ...before, to: row.to });
    else rows.push(row);
  }
  return rows;
}

/** Like `viewRows`, with one row for each round. */
export function viewRounds(
  comparison: Comparison,
  process: number,
  until: number,
): readonly ViewRow[] {
  const model = { ...comparison.model, rounds: until };
  const pair = [comparison.first, comparison.second].map((it) => upToRound(it.execution, until));
  const senders = pair.map((it) => heard(model, it, process));
  // Whole views take seconds in the largest models, so they are built only if they are asked for.
  const views = once(() => pair.map((it) => viewOf(model, it, process)));
  return Array.from({ length: until }, (_, i) => {
    const [inFirst, inSecond] = senders.map((rounds) => rounds[i]);
    const learned = (): LearnedBySide => {
      const [one, other] = views().map((it) => it.rounds[i] ?? { inputs: [], learns: [] });
      const first = without(one!, other!);
      return { first, second: without(other!, one!), both: without(one!, first) };
    };
    return { ...viewRow(comparison, process, i + 1, inFirst, inSecond), learned };
  });
}

/** The facts in `all` that `known` lacks. */
function without(all: LearnedFacts, known: LearnedFacts): LearnedFacts {
  const inputs = new Map(known.inputs.map((it) => [it.process, it.input]));
  const learns = all.learns.flatMap(({ round, processes, missed }) => {
    const knownOf = (p: number): readonly number[] | undefined =>
      known.learns.find((it) => it.round === round && it.processes.includes(p))?.missed;
    return [...groupBy(processes, knownOf)].map(([common = [], alike]) => ({
      round,
      processes: alike,
      missed: missed.filter((q) => !common.includes(q)),
    }));
  });
  return {
    inputs: all.inputs.filter((it) => inputs.get(it.process) !== it.input),
    learns: learns.filter((it) => it.missed.length > 0),
  };
}

/** Whether a process's input differs between the two executions. */
export function inputDiffers({ first, second }: Comparison, process: number): boolean {
  return first.execution.inputs[process] !== second.execution.inputs[process];
}

/**
 * The row for one round. A sender list is undefined if the process has crashed in that execution.
 */
function viewRow(
  comparison: Comparison,
  process: number,
  round: number,
  inFirst: readonly number[] | undefined,
  inSecond: readonly number[] | undefined,
): Omit<ViewRow, 'learned'> {
  const others = comparison.processes.filter((q) => q !== process);
  const [first, second] = [inFirst, inSecond].map((it) => new Set(it));
  const sideOf = (q: number) => sidesWith(first!.has(q), second!.has(q));
  const received = others.flatMap((q): readonly HeardProcess[] => {
    const side = sideOf(q);
    const differs = side === 'both' && comparison.viewsDiffer(q, round - 1);
    return side === undefined ? [] : [{ process: q, side, differs }];
  });
  return {
    from: round,
    to: round,
    heard: received,
    missed: others.filter((q) => sideOf(q) === undefined),
    status: statusOf(comparison, process, round),
    dead: sidesWith(inFirst === undefined, inSecond === undefined),
  };
}

/** Names the executions in which a condition holds. */
function sidesWith(first = false, second = false): 'first' | 'second' | 'both' | undefined {
  if (first && second) return 'both';
  if (first) return 'first';
  return second ? 'second' : undefined;
}

function statusOf({ viewsDiffer }: Comparison, process: number, round: number): ViewRow['status'] {
  if (viewsDiffer(process, round - 1)) return 'after';
  return viewsDiffer(process, round) ? 'parts' : 'same';
}

function isSameRow(a: ViewRow, b: ViewRow): boolean {
  return (
    a.status !== 'parts' &&
    a.status === b.status &&
    a.dead === b.dead &&
    heardKey(a) === heardKey(b)
  );
}

function heardKey(row: ViewRow): string {
  return row.heard.map(({ process, side, differs }) => `${process}${side}${differs}`).join();
}
