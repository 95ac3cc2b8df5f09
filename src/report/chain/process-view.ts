import type { Crash, Execution, Omission, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { isFault } from '../../model/failures/omissions.js';
import type { MissedMessages, RoundOfView, View } from '../../model/view.js';
import { itemAt } from '../../support/collections/item-at.js';
import { type Names, valueName } from '../../support/text/names.js';
import {
  abbreviatedNames,
  processSpanName,
  roundSpanName,
  spansOf,
} from '../../support/text/spans.js';
import { columns } from '../table.js';

/** A process's view of an execution, and how the process fails. The view ends at its crash. */
export interface ProcessView {
  readonly process: number;
  readonly proposes: Value;
  readonly crash: Pick<Crash, 'round' | 'reaches'> | undefined;
  /** The process does not see its own omissions. Left out if there are none. */
  readonly omissions?: readonly Omission[];
  readonly rounds: readonly RoundView[];
}

interface RoundView extends Omit<RoundOfView, 'inputs'> {
  /** All the inputs that the process knows after this round. */
  readonly knows: RoundOfView['inputs'];
}

/** Adds to a view what its process cannot see: how it fails in this execution. */
export function processView(view: View, execution: Execution): ProcessView {
  const { process, input } = view;
  let knows: RoundView['knows'] = [{ process, input }];
  const rounds = view.rounds.map(({ inputs, learns, ...received }): RoundView => {
    knows = [...knows, ...inputs].sort((a, b) => a.process - b.process);
    return { ...received, knows, learns };
  });
  return { process, proposes: input, ...ownFailures(execution, process), rounds };
}

function ownFailures(
  { crashes, omissions = [] }: Execution,
  process: number,
): Pick<ProcessView, 'crash' | 'omissions'> {
  const crash = crashes.find((it) => it.process === process);
  const own = omissions.filter((it) => it.process === process);
  return {
    crash: crash && { round: crash.round, reaches: crash.reaches },
    ...(own.length === 0 ? {} : { omissions: own }),
  };
}

/** Renders a view round by round, numbering processes from `first`. */
export function renderProcessView(view: ProcessView, model: Model, first = 0): string {
  const { process, proposes, crash, omissions = [], rounds } = view;
  const failures = [
    ...(crash ? [crashText(crash, first)] : []),
    ...omissions.map((it) => omissionText(it, first)),
  ];
  const heading = `${[`p${process + first} has input ${proposes}`, ...failures].join(', ')}\n`;
  return heading + roundLines(rounds, model, first);
}

/** A line for each round or long run of equal rounds, with what the process learns below it. */
function roundLines(rounds: readonly RoundView[], model: Model, first: number): string {
  const news = newMisses(rounds, model);
  const rows = rounds.map(({ round, hears, misses, knows }, i) => ({
    round,
    cells: [
      `hears ${processList(hears, { first })}`,
      misses.length === 0 ? '' : `misses ${processList(misses, { first })}`,
      `knows ${inputList(knows, { first })}`,
    ],
    learned: itemAt(news, i).map((missed) => missText(missed, { first })),
  }));
  const spans = spansOf(
    rows,
    ({ round }) => round,
    ({ cells, learned }) => [...cells, ...learned].join('\n'),
  );

  const lines = columns(spans.map((span) => [roundSpanName(span), ...span.item.cells])).split('\n');
  const labelWidth = Math.max(0, ...spans.map((span) => roundSpanName(span).length));
  const indent = `  ${' '.repeat(labelWidth)}  `;
  const body = spans.flatMap(({ item }, i) => [
    `${lines[i]}\n`,
    ...item.learned.map((phrase) => `${indent}${phrase}\n`),
  ]);
  return body.join('');
}

/**
 * For each round, the misses that are worth a mention. If only crashes lose messages, everybody
 * misses a process after the first round in which somebody does, so later misses are no news.
 */
function newMisses(rounds: readonly RoundView[], model: Model): (readonly MissedMessages[])[] {
  if (failuresOf(model).omits.length > 0) return rounds.map((it) => it.learns);
  const firstMissed = new Map<number, number>();
  return rounds.map(({ round, misses, learns }) => {
    for (const it of [...learns, { round, missed: misses }])
      for (const q of it.missed)
        firstMissed.set(q, Math.min(it.round, firstMissed.get(q) ?? round));
    return learns
      .map((it) => ({ ...it, missed: it.missed.filter((q) => firstMissed.get(q) === it.round) }))
      .filter((it) => it.missed.length > 0);
  });
}

export function missText({ round, processes, missed }: MissedMessages, names: Names): string {
  const who = processList(processes, names);
  return `learns that ${who} missed ${processList(missed, names)} in round ${round}`;
}

function crashText({ round, reaches }: Pick<Crash, 'round' | 'reaches'>, first: number): string {
  return `crashes in round ${round} after reaching ${processList(reaches, { first })}`;
}

function omissionText({ round, kind, peers }: Omission, first: number): string {
  const others = processList(peers, { first });
  if (!isFault(kind)) return `loses its round-${round} message to ${others}`;
  return `omits to ${kind} ${kind === 'send' ? 'to' : 'from'} ${others} in round ${round}`;
}

export function processList(processes: readonly number[], names: Names): string {
  return processes.length === 0 ? 'no process' : abbreviatedNames(processes, names).join(' ');
}

/** Lists processes with their inputs: `p0=1 p1..p999=0`. */
export function inputList(inputs: RoundOfView['inputs'], names: Names): string {
  const spans = spansOf(
    inputs,
    ({ process }) => process,
    ({ input }) => String(input),
  );
  return spans
    .map((span) => `${processSpanName(span, names)}=${valueName(names, span.item.input)}`)
    .join(' ');
}
