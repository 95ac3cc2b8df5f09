import type { Crash, Execution, Omission } from '../../../../kernel/model/execution.js';
import { forgeriesIn } from '../../../../model/failures/adversary.js';
import {
  affordableRuns,
  normalizeForgeries,
  withForgedText,
} from '../../../../model/failures/forgery.js';
import { faultyIn, withFailures } from '../../../../model/failures/omissions.js';
import {
  type Counterexample,
  counterexample,
  narrowedTo,
  type Problem,
} from '../../algorithm/property.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { NaturalMessages } from '../adversary/byzantine/natural-messages.js';
import { activeReceivers } from '../adversary/executions/canonical.js';
import type { Simulator } from '../runtime/simulator/simulator.js';

/**
 * `minimal` is true if removing any single failure, round or lost message removes the violation. It
 * is false if `limit` was reached first.
 */
export interface Shrunk {
  readonly counterexample: Counterexample;
  readonly runs: number;
  readonly minimal: boolean;
}

/**
 * Finds a simpler execution that violates the same property. In order of priority, it minimises the
 * crashes and omissions, their rounds, the lost messages, and the inputs that differ from the rest.
 * A forged message is replaced by a more natural one where possible.
 * Each step is greedy, so the result is a local minimum. Each candidate is run only once, so the
 * caller must confirm the result.
 * @param limit maximum number of executions to run, which is lowered for large Byzantine ones
 */
export function shrink(
  simulator: Simulator,
  problem: Problem,
  found: Counterexample,
  limit: number,
): Shrunk {
  const sameProperty = narrowedTo(found, problem);
  let smallest = found;
  const shrinker = new Shrinker(simulator, found.execution, limit, (execution) => {
    const outcome = simulator.runOnce(execution);
    const smaller = outcome.kind === 'ran' ? counterexample(outcome, sameProperty) : undefined;
    smallest = smaller ?? smallest;
    return smaller !== undefined;
  });
  // The execution is too large to afford a useful number of runs.
  if (shrinker.limit === 0 && limit > 0) return { counterexample: found, runs: 0, minimal: false };
  const minimal = shrinker.shrinkToFixpoint();
  const trial = simulator.run(normalizeFailures(shrinker.current));
  const recheck = trial.kind === 'ran' ? counterexample(trial, sameProperty) : undefined;
  return { counterexample: recheck ?? smallest, runs: shrinker.runs, minimal };
}

/** Shrinks any other kind of failure, such as an exception. */
export function shrinkExecution(
  simulator: Simulator,
  execution: Execution,
  stillFails: (execution: Execution) => boolean,
  limit: number,
): Execution {
  const shrinker = new Shrinker(simulator, execution, limit, stillFails);
  shrinker.shrinkToFixpoint();
  const normalized = normalizeFailures(shrinker.current);
  return stillFails(normalized) ? normalized : shrinker.current;
}

/**
 * Each pass proposes simpler executions to `#try`. Call `shrinkToFixpoint`, and then read the
 * result from `current`.
 *
 * Forgeries are stored as omissions, whose `peers` get a forged message or none. Without peers, the
 * process follows the algorithm in that round, but still counts as Byzantine.
 */
class Shrinker {
  runs = 0;
  readonly limit: number;
  #natural: NaturalMessages | undefined;

  constructor(
    readonly simulator: Simulator,
    public current: Execution,
    limit: number,
    readonly stillFails: (execution: Execution) => boolean,
  ) {
    const { model } = simulator;
    this.limit = adversaryOf(model).forging ? affordableRuns(model, current, limit) : limit;
  }

  /** Shrinks until nothing changes. Returns false if the limit was reached first. */
  shrinkToFixpoint(): boolean {
    for (let before: Execution | undefined; before !== this.current && this.runs < this.limit; ) {
      before = this.current;
      this.#dropCrashes();
      if (adversaryOf(this.simulator.model).forging) this.#dropForgeries();
      else this.#dropOmissions();
      this.#mergeIntoCrashes();
      this.#crashEarlier();
      this.#deliverMore();
      this.#omitLess();
      this.#equalizeInputs();
      if (before === this.current) this.#forgeNaturally();
    }
    return this.runs < this.limit;
  }

  #dropCrashes(): void {
    const crashes = () => this.current.crashes;
    this.#removeChunks(crashes, (chunk) => ({
      ...this.current,
      crashes: crashes().filter((crash) => !chunk.includes(crash)),
    }));
  }

  /** A send omission in the round of a crash can be folded into the crash. */
  #mergeIntoCrashes(): void {
    for (const crash of this.current.crashes) {
      const omission = this.#omissions.find(
        (it) => it.kind === 'send' && it.process === crash.process && it.round === crash.round,
      );
      if (omission === undefined) continue;
      const reaches = crash.reaches.filter((q) => !omission.peers.includes(q));
      const others = this.#omissions.filter((it) => it !== omission);
      this.#try(this.#withOmissions(others, this.#withCrash({ ...crash, reaches })));
    }
  }

  #dropOmissions(): void {
    this.#removeChunks(
      () => this.#omissions,
      (chunk) =>
        this.#withOmissions(this.#omissions.filter((omission) => !chunk.includes(omission))),
    );
  }

  /** Makes processes correct, then lets the remaining ones follow the algorithm in whole rounds. */
  #dropForgeries(): void {
    this.#removeChunks(
      () => [...faultyIn({ ...this.current, crashes: [] })],
      (chunk) => this.#withOmissions(this.#omissions.filter((it) => !chunk.includes(it.process))),
    );
    this.#removeChunks(
      () => this.#omissions.filter(({ peers }) => peers.length > 0),
      (chunk) =>
        this.#withOmissions(
          this.#omissions.map((it) => (chunk.includes(it) ? { ...it, peers: [] } : it)),
        ),
    );
  }

  /** Replaces forged messages with ones that are closer to what a correct process sends. */
  #forgeNaturally(): void {
    const forgeries = forgeriesIn(this.current);
    if (forgeries.every(({ peers, forged }) => peers.every((to) => forged?.[to] === undefined)))
      return;
    this.#natural ??= new NaturalMessages(this.simulator);
    this.#natural.learn(this.current);
    for (const [i, { process, round, peers, forged }] of forgeries.entries())
      for (const to of peers)
        for (const text of this.#natural.moreNaturalThan(process, round, forged?.[to]))
          if (this.#try(withForgedText(this.current, i, to, text))) break;
  }

  #omitLess(): void {
    for (let i = 0; i < this.#omissions.length; i++) {
      const peers = () => this.#omissions[i]?.peers ?? [];
      this.#removeChunks(peers, (chunk) => {
        const milder = { ...this.#omissions[i]!, peers: peers().filter((q) => !chunk.includes(q)) };
        return this.#withOmissions(this.#omissions.with(i, milder));
      });
    }
  }

  get #omissions(): readonly Omission[] {
    return this.current.omissions ?? [];
  }

  #withOmissions(omissions: readonly Omission[], { inputs, crashes } = this.current): Execution {
    return withFailures(inputs, crashes, omissions);
  }

  #crashEarlier(): void {
    for (const { process } of this.current.crashes) {
      for (let crash = this.#crashOf(process); crash.round > 1; crash = this.#crashOf(process)) {
        if (!this.#try(this.#withCrash({ ...crash, round: crash.round - 1 }))) break;
      }
    }
  }

  #deliverMore(): void {
    for (const { process } of this.current.crashes) {
      const lost = () => lostTo(this.current, this.#crashOf(process));
      this.#removeChunks(lost, (chunk) => {
        const crash = this.#crashOf(process);
        return this.#withCrash({ ...crash, reaches: [...crash.reaches, ...chunk] });
      });
    }
  }

  #equalizeInputs(): void {
    const { inputs } = this.current;
    const usual = 2 * inputs.filter((value) => value === 1).length > inputs.length ? 1 : 0;
    for (const [p, value] of inputs.entries()) {
      const execution = this.current;
      if (value !== usual) this.#try({ ...execution, inputs: execution.inputs.with(p, usual) });
    }
  }

  /**
   * Tries removing chunks of a list: all of it, then halves, and so on down to single elements. The
   * list is reread after every success.
   */
  #removeChunks<T>(list: () => readonly T[], without: (chunk: readonly T[]) => Execution): void {
    let items = list();
    for (let size = items.length; size >= 1; size = Math.floor(size / 2)) {
      for (let from = 0; this.runs < this.limit && from < items.length; ) {
        if (this.#try(without(items.slice(from, from + size)))) items = list();
        else from += size;
      }
    }
  }

  #crashOf(process: number): Crash {
    return this.current.crashes.find((crash) => crash.process === process)!;
  }

  #withCrash(crash: Crash): Execution {
    const crashes = this.current.crashes.map((it) => (it.process === crash.process ? crash : it));
    return { ...this.current, crashes };
  }

  /** Makes the execution the current one if it is valid and still fails. Returns whether it did. */
  #try(execution: Execution): boolean {
    if (this.runs >= this.limit || !this.simulator.allows(execution)) return false;
    this.runs++;
    if (!this.stillFails(execution)) return false;
    this.current = execution;
    return true;
  }
}

/** The processes that miss the crashing process's last message but would have noticed it. */
function lostTo(execution: Execution, crash: Crash): readonly number[] {
  return activeReceivers(execution, crash).filter((q) => !crash.reaches.includes(q));
}

/** An indistinguishable execution whose failures have a shorter notation. */
function normalizeFailures(execution: Execution): Execution {
  const crashes = execution.crashes.map((crash) => normalizeCrash(execution, crash));
  const isForged = forgeriesIn(execution).some(({ forged }) => forged !== undefined);
  return { ...execution, crashes, ...(isForged && { omissions: normalizeForgeries(execution) }) };
}

/**
 * The notation lists either the receivers that a crash reaches or those that it misses. Crashed
 * receivers notice neither, so they are left out of the shorter list.
 */
function normalizeCrash(execution: Execution, crash: Crash): Crash {
  const reached = activeReceivers(execution, crash).filter((q) => crash.reaches.includes(q));
  const lost = lostTo(execution, crash);
  const isReached = (q: number) => q !== crash.process && !lost.includes(q);
  const reaches =
    reached.length <= lost.length ? reached : [...execution.inputs.keys()].filter(isReached);
  return { ...crash, reaches };
}
