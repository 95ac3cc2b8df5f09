import type { Run } from '../../model/events/run.js';
import { bisect } from '../../support/collections/bisect.js';
import { Random } from '../../support/random.js';
import type { Work } from '../../support/work.js';
import { uselessCheckpoints } from './garbage.js';
import { patternOf, withCrashes } from './pattern.js';
import { type Recovery, recover, totalLoss } from './recovery.js';
import { type PolicyName, type Simulation, simulate } from './simulate.js';
import { type WorkloadOptions, workload } from './workload.js';

export interface ComparisonOptions extends WorkloadOptions {
  readonly policies: readonly PolicyName[];
  /** The number of single-process crashes to simulate. Every policy gets the same crashes. */
  readonly crashes: number;
}

/** The cost of one crash. */
export interface CrashCost {
  readonly process: number;
  readonly domino: boolean;
  readonly steps: number;
  /**
   * The number of other processes that roll back, and the maximum number of checkpoints skipped.
   */
  readonly others: number;
  readonly past: number;
  /** The number of application events undone, out of all events before the crash. */
  readonly lost: number;
  readonly of: number;
}

/** A policy's checkpoint counts and the cost of each crash. */
export interface PolicyResult {
  readonly policy: PolicyName;
  readonly checkpoints: number;
  readonly forced: number;
  readonly useless: number;
  readonly controls: number;
  readonly outcomes: readonly CrashCost[];
}

/**
 * Runs one workload under several policies and simulates many crashes in each run. The result is
 * deterministic. Yields the number of crashes simulated so far.
 */
export function* compare(options: ComparisonOptions): Work<readonly PolicyResult[]> {
  const load = workload(options);
  const random = new Random(options.seed + 1);
  const end = load.events.at(-1)?.time ?? 0;
  const crashes = Array.from({ length: options.crashes }, () => ({
    time: random.fraction() * end,
    process: random.below(options.processes),
  }));
  const measured: PolicyResult[] = [];
  for (const policy of options.policies) {
    const simulation = simulate(load, policy);
    const { checkpoints, forced, controls, run } = simulation;
    const useless = uselessCheckpoints(patternOf(run)).length;
    const outcomes: CrashCost[] = [];
    for (const { time, process } of crashes) {
      outcomes.push(costOf(recover(crashedAt(simulation, process, time)), process));
      yield measured.length * options.crashes + outcomes.length;
    }
    measured.push({ policy, checkpoints, forced, useless, controls, outcomes });
  }
  return measured;
}

/**
 * Truncates a run at the time a process crashes. Messages not yet sent stay in the message list,
 * but no event refers to them.
 */
export function crashedAt({ run, times }: Simulation, process: number, time: number): Run {
  const done = times.map((own) => bisect(0, own.length, (i) => own[i]! > time));
  const events = run.events.map((log, p) => log.slice(0, done[p]));
  return withCrashes({ events, messages: run.messages }, [process]);
}

/** Computes the cost of one process's crash. */
export function costOf(recovery: Recovery, process: number): CrashCost {
  const { extent, steps, losses } = recovery;
  const { processes, lost, of } = totalLoss(recovery);
  const others = processes.filter((p) => p !== process).length;
  const past = Math.max(...losses.map((loss) => loss.checkpoints));
  return { process, domino: extent === 'domino', steps: steps.length, others, past, lost, of };
}
