import type { Crash, Execution, Omission, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { heard } from '../../kernel/model/view.js';
import { isFault } from '../../model/failures/omissions.js';
import type { Work } from '../../support/work.js';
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

/** What a process hears and misses in a round, and whose inputs it knows afterwards. */
interface RoundView {
  readonly round: number;
  readonly hears: readonly number[];
  readonly misses: readonly number[];
  readonly knows: readonly { readonly process: number; readonly input: Value }[];
}

/** The view of one process. `known` holds the inputs that each process knows in this execution. */
export function processView(
  model: Model,
  execution: Execution,
  known: KnownInputs,
  process: number,
): ProcessView {
  const { inputs } = execution;
  const rounds = heard(model, execution, process).flatMap((hears, i): RoundView[] => {
    if (hears === undefined) return [];
    const isHeard = new Set([process, ...hears]);
    const misses = [...inputs.keys()].filter((q) => !isHeard.has(q));
    const knows = known[i]![process]!.map((q) => ({ process: q, input: inputs[q]! }));
    return [{ round: i + 1, hears, misses, knows }];
  });
  return { process, proposes: inputs[process]!, ...failuresOf(execution, process), rounds };
}

function failuresOf(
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

/** Renders a view with one line per round, numbering processes from `first`. */
export function renderProcessView(view: ProcessView, first = 0): string {
  const { process, proposes, crash, omissions = [], rounds } = view;
  const failures = [
    ...(crash ? [crashText(crash, first)] : []),
    ...omissions.map((it) => omissionText(it, first)),
  ];
  const heading = `${[`p${process + first} has input ${proposes}`, ...failures].join(', ')}\n`;
  const rows = rounds.map(({ round, hears, misses, knows }) => [
    `round ${round}`,
    `hears ${processList(hears, first)}`,
    misses.length === 0 ? '' : `misses ${processList(misses, first)}`,
    `knows ${knows.map((it) => `p${it.process + first}=${it.input}`).join(' ')}`,
  ]);
  return heading + columns(rows);
}

function crashText({ round, reaches }: Pick<Crash, 'round' | 'reaches'>, first: number): string {
  return `crashes in round ${round} after reaching ${processList(reaches, first)}`;
}

function omissionText({ round, kind, peers }: Omission, first: number): string {
  const others = processList(peers, first);
  if (!isFault(kind)) return `loses its round-${round} message to ${others}`;
  return `omits to ${kind} ${kind === 'send' ? 'to' : 'from'} ${others} in round ${round}`;
}

function processList(processes: readonly number[], first: number): string {
  return processes.length === 0 ? 'no process' : processes.map((p) => `p${p + first}`).join(' ');
}

/**
 * For each round (round 1 first) and each process, the processes whose inputs it knows after that
 * round, in increasing order. Processes that know the same inputs share one list.
 */
export type KnownInputs = readonly (readonly (readonly number[])[])[];

/** Computes which inputs each process knows, and reports progress after each round. */
export function* knownInputs(model: Model, execution: Execution): Work<KnownInputs> {
  const packed = new PackedExecution(model);
  packed.load(execution);
  let known: KnownInputs[number] = execution.inputs.map((_, p) => [p]);
  const rounds: (typeof known)[] = [];
  for (let round = 1; round <= model.rounds; round++) {
    known = knownAfterRound(packed, round, known);
    rounds.push(known);
    yield round;
  }
  return rounds;
}

function knownAfterRound(
  packed: PackedExecution,
  round: number,
  before: KnownInputs[number],
): KnownInputs[number] {
  const shared = new Map<string, readonly number[]>();
  return before.map((own, p) => {
    const told = new Set([own]);
    for (const [q, list] of before.entries()) if (packed.hears(p, q, round)) told.add(list);
    if (told.size === 1) return own;
    const all = union(told, before.length);
    const key = all.join();
    const same = shared.get(key) ?? all;
    shared.set(key, same);
    return same;
  });
}

/** The numbers below `n` that occur in any of the lists. */
function union(lists: Iterable<readonly number[]>, n: number): readonly number[] {
  const isIn = new Uint8Array(n);
  for (const list of lists) for (const p of list) isIn[p] = 1;
  return Array.from(isIn.keys()).filter((p) => isIn[p] === 1);
}
