/*
 * A forgery lists what one Byzantine process sends to some receivers (its `peers`) in one round, in
 * place of the algorithm's messages. Messages are stored as text, and an execution keeps its
 * forgeries in `omissions`. A forgery without peers only marks its process as Byzantine.
 */

import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { type Forgery, forgeriesIn } from './adversary.js';

/** The forgery in which each of `peers` gets the message with the given text, or none. */
export function forgeryTo(
  process: number,
  round: number,
  peers: readonly number[],
  textTo: (to: number) => string | undefined,
): Forgery {
  const forged: Record<number, string> = {};
  for (const to of peers) {
    const text = textTo(to);
    if (text !== undefined) forged[to] = text;
  }
  return { process, round, kind: 'send', peers, forged };
}

/** The execution in which forgery `index` sends another text to one of its peers, or none. */
export function withForgedText(
  execution: Execution,
  index: number,
  peer: number,
  text: string | undefined,
): Execution {
  const all = forgeriesIn(execution);
  const { process, round, peers, forged } = all[index]!;
  const changed = forgeryTo(process, round, peers, (to) => (to === peer ? text : forged?.[to]));
  return { ...execution, omissions: all.with(index, changed) };
}

/** The forgeries by process and round, without unused texts or needless empty forgeries. */
export function normalizeForgeries(execution: Execution): readonly Forgery[] {
  const all = forgeriesIn(execution);
  const processes = [...new Set(all.map(({ process }) => process))].sort((p, q) => p - q);
  return processes.flatMap((process) => {
    const own = all.filter((it) => it.process === process && it.peers.length > 0);
    if (own.length === 0) return forgeryTo(process, 1, [], () => undefined);
    return own
      .map(({ round, peers, forged }) => forgeryTo(process, round, peers, (to) => forged?.[to]))
      .sort((a, b) => a.round - b.round);
  });
}

/** The size up to which an execution is cheap to run, in messages and characters of forged text. */
const CHEAP_SIZE = 3000;
/** Fewer runs would not make a large execution noticeably simpler. */
const MIN_RUNS = 40;

/** Scales a limit on runs down for a large execution, so that shrinking it takes bounded time. */
export function affordableRuns({ n, rounds }: Model, execution: Execution, limit: number): number {
  let size = n * n * rounds;
  for (const { peers, forged } of forgeriesIn(execution))
    for (const to of peers) size += forged?.[to]?.length ?? 0;
  if (size <= CHEAP_SIZE) return limit;
  const runs = Math.floor((limit * CHEAP_SIZE) / size);
  return runs < MIN_RUNS ? 0 : runs;
}
