import type { ProcessComparison } from '../../../kernel/chain/process-comparison.js';
import { similarity } from '../../../kernel/chain/similarity.js';
import type { Crash, Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import type { Clause } from '../../../kernel/proof/proof.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { others } from '../../../model/notation/notation.js';
import { itemAt } from '../../../support/collections/item-at.js';
import {
  type AppliedLemma,
  crashesOf,
  deadAt,
  startOf,
  type TracedStatement,
  theoremIn,
} from '../body.js';
import type { FullCase, FullFault, FullStatement } from '../language.js';

/** One place in a proof's chain at which an error occurs. */
export interface ErrorInstance {
  /** Like the kernel's fault, but with the real processes. */
  readonly fault: FullFault;
  /** The uses of lemmas that lead there, from the theorem on. */
  readonly calls: readonly TracedStatement[];
  /** The false statement. It is undefined if the error is at the start or the end of a body. */
  readonly step: TracedStatement | undefined;
  /** The execution that the proof has reached. */
  readonly reached: Execution;
  /** The execution after the statement, if the statement describes one. */
  readonly next?: Execution;
  /** For an invalid link, each process compared across its two executions. */
  readonly standings?: readonly ProcessComparison[];
  /** The execution that a lemma or the theorem requires instead of `reached`. */
  readonly required?: Execution;
  /** A process that should be running again. */
  readonly unrestored?: CrashOrigin | undefined;
  /** A process that is faulty only because of messages that no statement has named. */
  readonly stuck?: DroppedMessages | undefined;
  /** Whether the body has neither a link nor a use of a lemma in this case. */
  readonly isIdle?: boolean;
}

/** The statement that has made a process crash. */
export interface CrashOrigin {
  readonly process: number;
  readonly statement: FullStatement<number>;
  /** The outermost use of a lemma without a contract that contains it, and is over. */
  readonly use?: FullStatement<number>;
}

/** The messages to crashed processes that a `remove` has dropped along with those that it names. */
export interface DroppedMessages {
  readonly sender: number;
  readonly receivers: readonly number[];
  readonly statement: FullStatement<number>;
}

interface OpenBody {
  readonly applied: AppliedLemma;
  /** The crashes that are over when it starts. */
  readonly earlier: readonly Crash[];
  isIdle: boolean;
}

/**
 * Follows a proof from the start of its theorem, with real processes, and describes an error where
 * it has arrived. Both a run and the replay of the kernel's error lead it through the statements.
 */
export class Trail {
  readonly calls: TracedStatement[] = [];
  inputs: readonly number[];
  readonly #open: OpenBody[];
  /* A crash is never modified, so these also know those that a remembered use ends with. */
  readonly #origins = new WeakMap<Crash, CrashOrigin>();
  readonly #dropped = new WeakMap<Crash, DroppedMessages>();

  constructor(readonly model: Model) {
    this.inputs = allPropose(model.n, 0).inputs;
    this.#open = [{ applied: theoremIn(model), earlier: [], isIdle: true }];
  }

  /** The lemma whose body is being followed, or the theorem. */
  get applied(): AppliedLemma {
    return this.#body.applied;
  }

  /** The cases of the open bodies, from the theorem on. */
  get cases(): readonly FullCase[] {
    return this.#open.map(({ applied: { lemma, round, numbers, alive } }) => {
      return { lemma, round, numbers, alive: alive.length };
    });
  }

  get #body(): OpenBody {
    return itemAt(this.#open, -1);
  }

  /** Continues in the body of the lemma that a statement uses. */
  enter(call: TracedStatement, applied: AppliedLemma): void {
    this.calls.push(call);
    this.#open.push({ applied, earlier: [...this.#body.earlier, ...deadAt(call)], isIdle: true });
  }

  leave(): void {
    this.calls.pop();
    this.#open.pop();
  }

  /**
   * Notes what a valid statement does.
   * @param end the failures with which a lemma without a contract has ended
   */
  pass(step: TracedStatement, end: readonly Crash[] = []): void {
    const { statement, before, after } = step;
    if ('body' in statement || statement.kind === 'if') {
      return;
    }

    this.#body.isIdle = false;
    this.inputs = this.inputsAfter(step);
    for (const crash of after.filter((it) => !before.includes(it))) {
      this.#noteCrash(crash, step);
    }
    for (const crash of end) {
      const origin = this.#origins.get(crash);
      if (origin && !crashedIn(before).includes(crash.process)) {
        this.#origins.set(crash, { ...origin, use: statement });
      }
    }
  }

  #noteCrash(crash: Crash, { statement, before, receivers }: TracedStatement): void {
    const { process, round, reaches } = crash;
    const previous = before.find((it) => it.process === process);
    const origin = previous ? this.#origins.get(previous) : { process, statement };
    if (origin) {
      this.#origins.set(crash, origin);
    }
    if (receivers.length === 0) {
      return;
    }

    const isEarlier = previous === undefined || round < previous.round;
    const unnamed = others([...reaches, ...receivers], process, this.model.n);
    const kept = previous?.round === round ? this.#dropped.get(previous) : undefined;
    const dropped = isEarlier ? { sender: process, receivers: unnamed, statement } : kept;
    if (dropped) {
      this.#dropped.set(crash, dropped);
    }
  }

  /** Describes an error in a statement. */
  atStatement(fault: FullFault, step: TracedStatement): ErrorInstance {
    const instance = { ...this.#at({ ...fault, named: step.names }, step.before), step };
    const { reached } = instance;
    if (fault.code === 'proof.start' && step.applied) {
      const { lemma } = step.applied;
      const start = this.#crashes(step.isUndone ? lemma?.to : lemma?.from, step.applied);
      const required = this.execution([...deadAt(step), ...start]);
      const unrestored = this.#unrestored(reached, [...step.names, ...crashedIn(required.crashes)]);
      return { ...instance, required, unrestored };
    }
    if (fault.code.startsWith('proof.')) {
      return instance;
    }

    const next = this.executionAfter(step);
    const compared = similarity(this.model, reached, next);
    if (compared.kind === 'compared') {
      return { ...instance, next, standings: compared.standings };
    }
    // A crashed process that no longer has a name was forgotten when its loop moved on.
    const named = [...this.calls, step].flatMap(({ names }) => names);
    return { ...instance, next, unrestored: this.#unrestored(reached, named) };
  }

  /** Describes an error in the failures with which the current body starts. */
  atStart(fault: FullFault): ErrorInstance {
    return this.#at(fault, startOf(this.applied, this.model));
  }

  /** Describes an error in the failures with which the current body ends. */
  atEnd(fault: FullFault, failing: readonly Crash[]): ErrorInstance {
    const { applied, isIdle } = this.#body;
    const instance = this.#at(fault, failing);
    const required = applied.lemma
      ? this.execution(this.#crashes(applied.lemma.to, applied))
      : allPropose(this.model.n, 1);
    const intended = [...crashedIn(required.crashes), ...applied.processes];
    return {
      ...instance,
      required,
      unrestored: this.#unrestored(instance.reached, intended),
      isIdle,
    };
  }

  /** Returns the whole execution in which the current body has these failures. */
  execution(failing: readonly Crash[]): Execution {
    const crashes = [...this.#body.earlier, ...failing].sort((a, b) => a.process - b.process);
    return { inputs: this.inputs, crashes };
  }

  executionAfter(step: TracedStatement): Execution {
    return { ...this.execution(step.after), inputs: this.inputsAfter(step) };
  }

  inputsAfter({ statement, names }: TracedStatement): readonly number[] {
    if (statement.kind !== 'propose') {
      return this.inputs;
    }
    const process = itemAt(names, statement.process);
    return this.inputs.with(process, 1 - itemAt(this.inputs, process));
  }

  #at(fault: FullFault, failing: readonly Crash[]): ErrorInstance {
    const reached = this.execution(failing);
    const [stuck] = reached.crashes.flatMap((crash) => {
      const dropped = this.#dropped.get(crash);
      const missed = others(crash.reaches, crash.process, this.model.n);
      const isStuck = dropped && missed.every((process) => dropped.receivers.includes(process));
      return isStuck ? { ...dropped, receivers: missed } : [];
    });
    return { fault, calls: [...this.calls], step: undefined, reached, stuck };
  }

  #unrestored({ crashes }: Execution, intended: readonly number[]): CrashOrigin | undefined {
    const unintended = crashes.filter(({ process }) => !intended.includes(process));
    return unintended.flatMap((crash) => this.#origins.get(crash) ?? [])[0];
  }

  #crashes(
    clauses: readonly Clause<number>[] | undefined,
    applied: AppliedLemma,
  ): readonly Crash[] {
    return crashesOf(clauses ?? [], applied, this.model);
  }
}

function crashedIn(crashes: readonly Crash[]): readonly number[] {
  return crashes.map(({ process }) => process);
}
