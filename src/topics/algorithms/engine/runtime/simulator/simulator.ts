import type { Execution } from '../../../../../kernel/model/execution.js';
import type { Model } from '../../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../../kernel/model/packed-execution.js';
import { has } from '../../../../../kernel/model/process-set.js';
import {
  byzantineOf,
  hasSignatures,
  withForgeriesDelivered,
} from '../../../../../model/failures/adversary.js';
import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { withCoin } from '../../../algorithm/coin.js';
import {
  allowsAnyData,
  checkedDecision,
  decisionHint,
  isValue,
} from '../../../algorithm/decided-value.js';
import { describe, ReturnedPromise, ThrownByAlgorithm } from '../../../algorithm/describe.js';
import {
  AlgorithmFaultError,
  type Call,
  type MisbehaviourFault,
  nondeterminism,
  type ThrownFault,
} from '../../../algorithm/fault.js';
import { mutableCopy, NotPlainData, sameData } from '../../../algorithm/message.js';
import { FabricatedSignature } from '../../../algorithm/messages/signatures.js';
import { InboxChanged, InvalidDecisionError } from '../../../algorithm/misbehaviour.js';
import type { Decision, Outcome } from '../../../algorithm/outcome.js';
import { comparedValue } from '../../../algorithm/property.js';
import { type PlainProgram, wrappedProgram } from '../plain-program.js';
import { Recorder } from '../recorder.js';
import { isDeterministic, type SideEffects } from '../side-effects.js';
import { withForgedMessages } from './forging.js';
import { Mailbox } from './mailbox.js';
import { ImpossibleForgery, withSignatureChecks } from './signing.js';

/**
 * The result of one execution: the decisions, or how the algorithm broke the rules of the model.
 */
export type Trial =
  | ({ readonly kind: 'ran' } & Outcome)
  | { readonly kind: 'faulty'; readonly fault: MisbehaviourFault };

/** How messages are passed: frozen, or as mutable copies that are checked afterwards. */
type InboxMode = 'frozen' | 'compared';

/** Receives the actual states, with undefined for a crashed process. */
export type RoundObserver = (
  round: number,
  states: readonly unknown[],
  decisions: Outcome['decisions'],
) => void;

/** Gets an execution's decisions faster than by making every call, from tables of cached steps. */
export interface DecisionRunner {
  /** Returns undefined if it does not suit the algorithm. */
  run(pattern: PackedExecution): Outcome['decisions'] | undefined;
}

/**
 * Runs one algorithm in the executions of one model. Unless the algorithm is known to be
 * deterministic, every execution is run twice and the decisions are compared.
 */
export class Simulator {
  readonly #early: boolean;
  /**
   * The current execution's failures, as `#begin` loaded them. `computes(p, round)` says whether p
   * completes that round without crashing.
   */
  #pattern: PackedExecution;
  readonly #states: unknown[];
  #runs = 0;
  /** The message counts of the latest run, and their maximum. Shared with watched simulators. */
  #sent = { latest: 0, most: 0, isSigned: false };
  /** The Byzantine processes of the current execution. */
  #byzantine: ReadonlySet<number> = new Set();
  #runner: DecisionRunner | undefined;
  #watch = (algorithm: Algorithm): Algorithm => algorithm;
  /** The functions to call in the current execution. */
  #calls: Algorithm;

  /**
   * @param plain how to make plain runs, if the runs of `algorithm` are not plain already. In a
   * plain run, each process has its own instance of the program (`../instances.ts`)
   * @throws if `model` is invalid (check with `modelFault` first)
   */
  constructor(
    readonly algorithm: Algorithm,
    readonly model: Model,
    readonly recorder: Recorder = Recorder.sized(model),
    readonly effects: SideEffects = { unchecked: 'host' },
    readonly plain?: PlainProgram | undefined,
  ) {
    this.#early = algorithm.early === true;
    this.#calls = algorithm;
    this.#pattern = new PackedExecution(model);
    this.#states = new Array(model.n).fill(undefined);
  }

  /** A new simulator for a variant of the same algorithm. */
  of(algorithm: Algorithm): Simulator {
    return new Simulator(algorithm, this.model, this.recorder, this.effects, this.plain);
  }

  /** A new simulator in which `init` receives the result of `coin`, also in plain runs. */
  withCoin(coin: () => number | undefined): Simulator {
    const addCoin = (algorithm: Algorithm): Algorithm => withCoin(algorithm, coin);
    const plain = this.plain && wrappedProgram(this.plain, addCoin);
    return new Simulator(addCoin(this.algorithm), this.model, this.recorder, this.effects, plain);
  }

  /** A simulator whose runs are plain. That is this one if there is no other way to make them. */
  plainRuns(): Simulator {
    const algorithm = this.plain?.algorithm();
    return algorithm ? this.ofPlain(algorithm) : this;
  }

  /** A new simulator for a variant whose runs are all plain. */
  ofPlain(algorithm: Algorithm): Simulator {
    return new Simulator(algorithm, this.model, this.recorder, this.effects);
  }

  /** A new simulator whose calls, including those that return forged messages, are wrapped. */
  watchedBy(watch: (algorithm: Algorithm) => Algorithm): Simulator {
    const simulator = this.of(this.algorithm);
    simulator.#watch = watch;
    simulator.#sent = this.#sent;
    return simulator;
  }

  /** A new simulator that asks `runner` for the decisions, until that gives up. */
  withRunner(runner: DecisionRunner): Simulator {
    const simulator = this.of(this.algorithm);
    simulator.#runner = runner;
    return simulator;
  }

  /** The number of executions run, not counting repetitions. */
  get runs(): number {
    return this.#runs;
  }

  /**
   * How many messages were sent in the latest run, and the maximum over all runs. A message counts
   * when `send` returns it, even if it is lost or its sender crashes in that round. Messages of
   * Byzantine processes do not count. The numbers are NaN if a run used tables. With signatures,
   * `isSigned` says whether any message has had one.
   */
  get sent(): { readonly latest: number; readonly most: number; readonly isSigned: boolean } {
    return this.#sent;
  }

  /** Whether the execution is valid in the model. */
  allows(execution: Execution): boolean {
    // `load` returns a fault for an invalid execution, and the pattern is then replaced.
    if (this.#pattern.load(execution) === undefined)
      return !failuresOf(this.model).excludes?.(execution);
    this.#pattern = new PackedExecution(this.model);
    return false;
  }

  /** @throws RangeError if `execution` is not valid in the model (check with `allows` first) */
  run(execution: Execution): Trial {
    const once = this.runOnce(execution);
    return once.kind === 'faulty' || isDeterministic(this.effects) ? once : this.repeat(once);
  }

  /** Like `run` without the repetition, for outcomes that only guide the search. */
  runOnce(execution: Execution): Trial {
    this.#begin(execution);
    // Outside strict mode, writing to a frozen message fails silently, so the first run compares.
    if (++this.#runs === 1) return this.#attemptAndDiagnose(execution, 'compared');
    const decisions = this.#runner?.run(this.#pattern);
    if (decisions === undefined) {
      this.#runner = undefined;
      return this.#attemptAndDiagnose(execution, 'frozen');
    }
    this.#sent.latest = this.#sent.most = Number.NaN;
    return { kind: 'ran', execution, decisions };
  }

  /** Reruns an execution, and returns a fault if the outcome differs. */
  repeat(outcome: Outcome): Trial {
    this.#begin(outcome.execution);
    const rerun = this.#attemptAndDiagnose(outcome.execution, 'frozen');
    const fault = rerun.kind === 'faulty' ? rerun.fault : nondeterminism(outcome, rerun);
    return fault ? { kind: 'faulty', fault } : rerun;
  }

  /** Runs an execution exactly once, without tables, and calls `observer` after each round. */
  observe(execution: Execution, observer?: RoundObserver): Trial {
    this.#begin(execution);
    return this.#attempt(execution, 'frozen', observer);
  }

  #begin(execution: Execution): void {
    const fault = this.#pattern.load(withForgeriesDelivered(execution));
    if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
    this.recorder.begin(execution);
  }

  /** Modifying a frozen inbox throws. A rerun with a mutable inbox shows if that was the cause. */
  #attemptAndDiagnose(execution: Execution, inboxes: InboxMode): Trial {
    const trial = this.#attempt(execution, inboxes);
    if (trial.kind === 'ran') return trial;
    const { fault } = trial;
    const isSuspect = fault.code === 'algorithm.threw' && fault.call.function === 'receive';
    const recheck = isSuspect ? this.#attempt(execution, 'compared') : trial;
    return recheck.kind === 'faulty' ? recheck : trial;
  }

  #attempt(execution: Execution, inboxes: InboxMode, observer?: RoundObserver): Trial {
    try {
      return { kind: 'ran', execution, decisions: this.#simulate(execution, inboxes, observer) };
    } catch (error) {
      return { kind: 'faulty', fault: this.#faultOf(error, execution) };
    }
  }

  #faultOf(error: unknown, execution: Execution): MisbehaviourFault {
    if (error instanceof AlgorithmFaultError) throw error;
    const call = this.recorder.call!;
    if (error instanceof ReturnedPromise) return { code: 'algorithm.async', execution, call };
    if (error instanceof InboxChanged) return { code: 'algorithm.inbox-changed', execution, call };
    if (error instanceof NotPlainData) {
      const { message: reason, hint } = error;
      return { code: 'algorithm.message', execution, call, reason, ...(hint && { hint }) };
    }
    if (error instanceof FabricatedSignature) {
      const { message: reason, hint } = error;
      return { code: 'algorithm.signature', execution, call, reason, hint };
    }
    if (error instanceof ImpossibleForgery)
      return { code: 'execution.signature', execution, call, ...error.forgery };
    if (error instanceof InvalidDecisionError) {
      const hint = decisionHint(this.model);
      return {
        code: 'algorithm.decision',
        execution,
        call,
        found: error.message,
        ...(hint && { hint }),
      };
    }
    const thrown = error instanceof ThrownByAlgorithm ? error : undefined;
    const { frames: stack = [], details = [], place } = thrown ?? {};
    const { model } = this;
    return {
      code: 'algorithm.threw',
      execution,
      call,
      error: describe(error),
      stack,
      model,
      ...(details.length > 0 && { details }),
      ...(place && { place }),
      ...this.#missingStateIn(call),
    };
  }

  /** Names the function that returned no state for a call, if one did. */
  #missingStateIn(call: Call): Pick<ThrownFault, 'statelessAfter'> {
    if (call.function === 'init' || this.#states[call.process] !== undefined) return {};
    const completedRounds = call.function === 'decide' ? call.round : call.round - 1;
    return { statelessAfter: completedRounds === 0 ? 'init' : 'receive' };
  }

  #simulate(
    execution: Execution,
    inboxes: InboxMode,
    observer?: RoundObserver,
  ): readonly (Decision | undefined)[] {
    const { model } = this;
    this.#byzantine = byzantineOf(model, execution);
    this.#calls = this.#watch(this.#behaviourIn(execution));
    const decisions: (Decision | undefined)[] = new Array(model.n).fill(undefined);
    this.#init(execution);
    this.#sent.latest = 0;
    for (let round = 0; round <= model.rounds; round++) {
      const active = this.#activeProcesses(round);
      if (round > 0) this.#receive(round, active, this.#deliver(round, active), inboxes);
      if (this.#early || round === model.rounds) this.#collectDecisions(round, active, decisions);
      observer?.(
        round,
        this.#states.map((it, p) => (this.#pattern.computes(p, round) ? it : undefined)),
        decisions,
      );
    }
    this.#sent.most = Math.max(this.#sent.most, this.#sent.latest);
    return decisions;
  }

  /** The algorithm together with the execution's forged messages, and the rules for signatures. */
  #behaviourIn(execution: Execution): Algorithm {
    const { algorithm, model, recorder } = this;
    const forged =
      this.#byzantine.size > 0 ? withForgedMessages(algorithm, execution, recorder) : algorithm;
    if (!hasSignatures(model)) return forged;
    return withSignatureChecks(forged, execution, recorder, () => {
      this.#sent.isSigned = true;
    });
  }

  #init({ inputs }: Execution): void {
    const { n, f } = this.model;
    for (let p = 0; p < n; p++) {
      this.recorder.enter('init', p, 0);
      this.#states[p] = this.#calls.init(p, n, f, inputs[p]!);
    }
  }

  #activeProcesses(round: number): readonly number[] {
    const active: number[] = [];
    for (let p = 0; p < this.model.n; p++) if (this.#pattern.computes(p, round)) active.push(p);
    return active;
  }

  /** All messages of the round that reach a process that takes its step. */
  #deliver(round: number, active: readonly number[]): Mailbox {
    const [algorithm, pattern, recorder] = [this.#calls, this.#pattern, this.recorder];
    const mailbox = new Mailbox(this.model.n, active);
    for (const q of this.#activeProcesses(round - 1)) {
      const state = this.#states[q];
      const reachesAll = pattern.computes(q, round) && !has(pattern.omitted, q);
      const receivers = reachesAll
        ? active.toSpliced(active.indexOf(q), 1)
        : active.filter((p) => pattern.hears(p, q, round));
      recorder.enter('send', q, round);
      const count = mailbox.send(q, receivers, (to) => algorithm.send(state, round, to));
      if (!this.#byzantine.has(q)) this.#sent.latest += count;
    }
    return mailbox;
  }

  #receive(round: number, active: readonly number[], mailbox: Mailbox, inboxes: InboxMode): void {
    for (const p of active) {
      this.recorder.enter('receive', p, round);
      this.#states[p] = this.#receiveCopy(p, round, mailbox, inboxes);
    }
  }

  /** Passes the algorithm a copy of the inbox, and checks afterwards that it is unchanged. */
  #receiveCopy(p: number, round: number, mailbox: Mailbox, inboxes: InboxMode): unknown {
    const isFrozen = inboxes === 'frozen';
    const inbox = isFrozen
      ? mailbox.inbox(p)
      : mailbox.inbox(p).map(({ from, message }) => ({ from, message: mutableCopy(message) }));
    try {
      return this.#calls.receive(this.#states[p], round, inbox);
    } finally {
      const isUnchanged = isFrozen ? mailbox.isInbox(p, inbox) : sameData(inbox, mailbox.inbox(p));
      // biome-ignore lint/correctness/noUnsafeFinally: a changed inbox explains what it threw
      if (!isUnchanged) throw new InboxChanged();
    }
  }

  #collectDecisions(
    round: number,
    active: readonly number[],
    decisions: (Decision | undefined)[],
  ): void {
    for (const p of active) {
      if (decisions[p] !== undefined) continue;
      this.recorder.enter('decide', p, round);
      const answer: unknown = this.#calls.decide(this.#states[p]);
      const value = checkedDecision(answer, this.model);
      if (value === undefined) continue;
      // If nothing is forged, an impossible decision is a mistake in the code.
      const mayBeData = allowsAnyData(this.model) || this.#byzantine.size > 0;
      if (!mayBeData && !isValue(comparedValue(value, this.model), this.model))
        throw new InvalidDecisionError(describe(answer));
      decisions[p] = { value, round };
    }
  }
}
