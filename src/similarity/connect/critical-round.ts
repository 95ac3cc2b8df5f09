import { similarity } from '../../kernel/chain/similarity.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { upToRound } from '../../model/failures/omissions.js';

/*
 * Decides A ≈ B for crash failures with n ≥ f+2 (docs/theory.md). To hide a change
 * in round k, the adversary needs a spare crash in every later round. The critical round is the
 * last one after which it has too few, so no chain can change what the survivors of that round
 * know. Everything else can change.
 */

/** Whether the critical round decides ≈ in a model. Other models have more executions or links. */
export function isConstructive(model: Model): boolean {
  return failuresName(model) === 'crash' && model.n >= model.f + 2 && !model.problem?.deadline;
}

/**
 * An execution that no correct process can distinguish from this one, and in which every crash
 * misses a survivor of its round. Its crashes are in the order in which the textbook adds them: by
 * round, and silent ones first. None of them reaches a process that comes earlier in that order.
 */
export function normalForm({ n, rounds }: Model, { inputs, crashes }: Execution): Execution {
  const crashRounds = new Map(crashes.map((it) => [it.process, it.round]));
  const noticed = crashes.flatMap((crash): readonly Crash[] => {
    const { process, round, reaches } = crash;
    const survivors = n - crashes.filter((it) => it.round <= round).length;
    const reached = reaches.filter((q) => (crashRounds.get(q) ?? round + 1) > round);
    if (reached.length < survivors) return [reached.length > 0 ? crash : silent(process, round)];
    return round < rounds ? [silent(process, round + 1)] : [];
  });
  const isHeard = (crash: Crash): number => Math.sign(crash.reaches.length);
  noticed.sort((a, b) => a.round - b.round || isHeard(a) - isHeard(b) || a.process - b.process);
  const crashed = new Set<number>();
  const ordered = noticed.map((crash) => {
    crashed.add(crash.process);
    return {
      ...crash,
      reaches: crash.reaches.filter((q) => !crashed.has(q)).sort((p, q) => p - q),
    };
  });
  return { inputs, crashes: ordered };
}

/** The crash of a process that sends nothing from `round` on. */
export function silent(process: number, round: number): Crash {
  return { process, round, reaches: [] };
}

/**
 * The last round, from 0 to rounds−1, after which an execution in normal form has fewer spare
 * crashes than rounds left. It is −1 if there is no such round.
 */
export function criticalRound({ f, rounds }: Model, execution: Execution): number {
  // The crashes that are never used cover as many rounds at the end.
  let round = Math.max(-1, rounds - 1 - (f - execution.crashes.length));
  while (round >= 0 && f - upToRound(execution, round).crashes.length >= rounds - round) round--;
  return round;
}

/** Why no chain connects two executions. */
export interface Separation {
  /** The execution with the later critical round: 0 for the first, and 1 for the second. */
  readonly side: number;
  /** That critical round, and the crashes of the execution's normal form up to it. */
  readonly round: number;
  readonly crashes: readonly Crash[];
  /** What the survivors know about `process` then. It is false in the other execution. */
  readonly fact: 'crashed' | 'alive' | 'view';
  readonly process: number;
  /**
   * Qualifies the fact `crashed`. The process crashes in `round` of the other execution too, but
   * there its last message reaches every survivor.
   */
  readonly reachesAllInOther?: true;
}

/** Why no chain connects two valid executions. Returns undefined if one does. */
export function separation(model: Model, from: Execution, to: Execution): Separation | undefined {
  const [a, b] = [normalForm(model, from), normalForm(model, to)];
  const critical = [a, b].map((it) => criticalRound(model, it));
  const round = Math.max(...critical);
  if (round < 0) return undefined;
  const side = critical.indexOf(round);
  const [own, other] = (side === 0 ? [a, b] : [b, a]).map((it) => upToRound(it, round));
  const { n, f, values = 2 } = model;
  const compared = similarity({ n, f, values, rounds: round }, own!, other!);
  if (compared.kind === 'invalid') throw new Error('a normal form is not a valid execution');
  const differing = compared.standings.filter((it) => !it.witness && it.faulty !== 'both');
  const found = differing.find((it) => it.faulty) ?? differing[0];
  if (found === undefined) return undefined;
  const { process, faulty } = found;
  const fact = faulty === undefined ? 'view' : faulty === 'first' ? 'crashed' : 'alive';
  // The other normal form may have postponed this crash. That of `own` postpones none past the
  // critical round, because nothing crashes in the next one.
  const written = upToRound(side === 0 ? to : from, round);
  const isPostponed = fact === 'crashed' && written.crashes.some((it) => it.process === process);
  const reason: Separation = { side, round, crashes: own!.crashes, fact, process };
  return isPostponed ? { ...reason, reachesAllInOther: true } : reason;
}
