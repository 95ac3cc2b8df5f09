import { crashRounds, fateIfLost, fates } from '../../model/events/fates.js';
import type { Message, Run } from '../../model/events/run.js';

/** The differences between two runs, as sets of process and message numbers. */
export interface Changes {
  readonly values: ReadonlySet<number>;
  readonly messages: ReadonlySet<number>;
  /** Processes whose crash or omissions are marked. */
  readonly faults: ReadonlySet<number>;
}

/**
 * How `run` differs from `other`: in its inputs, and in messages that are received in only one run
 * or with different content. A message that is not received because its receiver crashed does not
 * count. A crash is marked if it changes messages in several rounds, or if it occurs in only one
 * run and changes no messages.
 */
export function changes(run: Run, other: Run): Changes {
  const processes = run.events.map((_, p) => p);
  const [fateOf, otherFateOf] = [fatesIn(run), fatesIn(other)];
  const keys = [run, other].flatMap((it) => it.messages.map((message) => keyOf(message, run)));
  const changed = new Set(keys.filter((key) => isDifferent(fateOf(key), otherFateOf(key))));
  const losses = [...changed].map((key) => lossOf(key, [run, other]));
  const faults = new Set(
    processes.filter((p) => {
      const own = losses.filter(({ process }) => process === p);
      const rounds = new Set(own.filter((it) => it.isCrash).map(({ round }) => round));
      return rounds.size > 1 || (own.length === 0 && isFaulty(p, run) !== isFaulty(p, other));
    }),
  );
  return {
    values: new Set(processes.filter((p) => initialValue(run, p) !== initialValue(other, p))),
    messages: new Set(run.messages.flatMap((it, m) => (changed.has(keyOf(it, run)) ? [m] : []))),
    faults,
  };
}

/** The process that loses a message in one of the runs, and whether its crash is the cause. */
interface Loss {
  readonly process: number;
  readonly round: number;
  readonly isCrash: boolean;
}

function lossOf(key: number, runs: readonly [Run, Run]): Loss {
  const n = runs[0].events.length;
  const [from, to, round] = [Math.floor(key / n) % n, key % n, Math.floor(key / n / n)];
  const omitted = runs
    .flatMap((run) => run.messages.filter((it) => keyOf(it, run) === key))
    .find((it) => it.omitted !== undefined)?.omitted;
  return {
    process: omitted === 'receive' ? to : from,
    round,
    isCrash: omitted === undefined,
  };
}

function initialValue(run: Run, process: number): string | undefined {
  return run.events[process]?.find((event) => event.kind === 'init')?.value;
}

function isFaulty(process: number, { events, omitters = [] }: Run): boolean {
  return (
    events[process]?.some(({ kind }) => kind === 'crash') === true ||
    omitters.some((it) => it.process === process)
  );
}

/**
 * The fate of each message, keyed by round, sender and receiver: `lost`, `unseen`, or the received
 * content. A message that is never sent counts as lost.
 */
function fatesIn(run: Run): (key: number) => string {
  const [n, crashes] = [run.events.length, crashRounds(run)];
  const found = new Map<number, string>();
  for (const [m, it] of fates(run).entries()) {
    const message = run.messages[m]!;
    const key = keyOf(message, run);
    const fate = it === 'received' ? `got ${message.label ?? ''}` : it;
    const before = found.get(key);
    found.set(key, before === undefined ? fate : `${before} ${fate}`);
  }
  const unsent = (key: number) => fateIfLost(crashes[key % n]!, Math.floor(key / n / n));
  return (key) => found.get(key) ?? unsent(key);
}

function isDifferent(one: string, other: string): boolean {
  return one !== other && one !== 'unseen' && other !== 'unseen';
}

function keyOf({ from, to, round = 0 }: Message, run: Run): number {
  const n = run.events.length;
  return (round * n + from) * n + to;
}
