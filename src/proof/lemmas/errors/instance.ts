import type { ProcessComparison } from '../../../kernel/chain/process-comparison.js';
import { similarity } from '../../../kernel/chain/similarity.js';
import type { Crash, Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import type { Proof, Statement } from '../../../kernel/proof/proof.js';
import type { ProofFault } from '../../../kernel/proof/verdict.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { LimitReached, type Work } from '../../../support/work.js';
import { type AppliedLemma, Body, caseKey, crashesOf, type TracedStatement } from '../body.js';

/*
 * The kernel rejects a case of a lemma, in which the processes are renumbered and earlier rounds
 * are forgotten. To find real executions, this file replays one body for each call that leads to
 * the case. Every other use of a lemma jumps to that lemma's end, so the chain is never walked.
 */

/** One place in a proof's chain at which an error occurs. */
export interface ErrorInstance {
  /** Like the kernel's fault, but with the real processes. */
  readonly fault: ProofFault;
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
  /** A process that should be running again, and the statement that made it crash. */
  readonly unrestored?: Unrestored | undefined;
  /** Whether the body has neither a link nor a use of a lemma in this case. */
  readonly isIdle?: boolean;
}

interface Unrestored {
  readonly process: number;
  readonly statement: Statement<number>;
}

/** The maximum number of statements to replay, each counted once for every live process. */
const MAX_WORK = 30_000_000;

/** @throws LimitReached if the bodies are too long to replay */
export function* instanceOf(
  proof: Proof<number>,
  model: Model,
  fault: ProofFault,
): Work<ErrorInstance> {
  const replay = new Replay(proof, model, fault);
  for (const used of [...(fault.callers ?? []), fault.case].slice(1)) {
    yield* replay.enter(caseKey(used));
  }
  return yield* replay.finish();
}

class Replay {
  readonly #calls: TracedStatement[] = [];
  #applied: AppliedLemma;
  #inputs: readonly number[];
  /** The crashes that are over when the current lemma starts. */
  #earlier: readonly Crash[] = [];
  /** The statement that has made each faulty process crash. */
  readonly #origins = new Map<number, Statement<number>>();
  /** The first statement after which more than f processes have crashed. */
  #overBudget: ErrorInstance | undefined;
  #isIdle = true;
  #work = 0;

  constructor(
    readonly proof: Proof<number>,
    readonly model: Model,
    readonly fault: ProofFault,
  ) {
    this.#inputs = allPropose(model.n, 0).inputs;
    const alive = [...this.#inputs.keys()];
    this.#applied = { lemma: undefined, processes: [], round: 1, numbers: [], alive };
  }

  /** Continues in the first use of a case. */
  *enter(key: string): Work<void> {
    const run = yield* this.#runUntil(({ applied }) => !!applied && caseKey(applied) === key);
    const call = run.step!;
    this.#calls.push(call);
    this.#applied = call.applied!;
    this.#earlier = [...this.#earlier, ...deadAt(call)];
  }

  /**
   * The kernel counts crashes only when a message changes. If too many have piled up before its
   * error, then that error is only a symptom, and the statement that went too far is reported.
   */
  *finish(): Work<ErrorInstance> {
    const instance = yield* this.#instance();
    const isSymptom = this.#overBudget?.unrestored || this.fault.code.startsWith('link.');
    return (isSymptom && this.#overBudget) || instance;
  }

  *#instance(): Work<ErrorInstance> {
    const fault = this.#renamedFault();
    const { code, part } = fault;
    const common = { fault, calls: this.#calls, step: undefined };
    if (code === 'proof.end' || code === 'claim.end')
      return { ...common, ...(yield* this.#wrongEnd()) };
    if (code === 'execution.too-many-crashes' && part === this.#applied.lemma)
      return { ...common, reached: this.#execution(this.#endOf(this.#applied, 'from')) };
    const step = (yield* this.#runUntil(this.#isFalseStatement(fault))).step!;
    const reached = this.#execution(step.before);
    const instance = { ...common, fault: { ...fault, named: step.names }, step, reached };
    if (code === 'proof.start') {
      const start = this.#endOf(step.applied!, step.isUndone ? 'to' : 'from');
      const required = this.#execution([...deadAt(step), ...start]);
      const unrestored = this.#unrestored(reached, [...step.names, ...crashedIn(required)]);
      return { ...instance, required, unrestored };
    }
    if (code.startsWith('proof.')) return instance;
    const next = { ...this.#execution(step.after), inputs: this.#inputsAfter(step) };
    const compared = similarity(this.model, reached, next);
    return compared.kind === 'compared'
      ? { ...instance, next, standings: compared.standings }
      : { ...instance, next, unrestored: this.#forgotten(step) };
  }

  *#wrongEnd(): Work<Omit<ErrorInstance, 'fault' | 'calls' | 'step'>> {
    const { failing } = yield* this.#runUntil(() => false);
    const reached = this.#execution(failing);
    const required = this.#applied.lemma
      ? this.#execution(this.#endOf(this.#applied, 'to'))
      : allPropose(this.model.n, 1);
    const intended = [...crashedIn(required), ...this.#applied.processes];
    const unrestored = this.#unrestored(reached, intended);
    return { reached, required, unrestored, isIdle: this.#isIdle };
  }

  /** The kernel numbers a lemma's arguments first, and then the other live processes. */
  #renamedFault(): ProofFault {
    const { processes, alive } = this.#applied;
    const order = [...processes, ...alive.filter((p) => !processes.includes(p))];
    const renamed = (all: readonly number[]): readonly number[] => all.map((p) => order[p]!);
    const { fault } = this;
    return { ...fault, named: renamed(fault.named), processes: renamed(fault.processes) };
  }

  /** A statement runs only once with the same processes for its names. */
  #isFalseStatement(fault: ProofFault): (traced: TracedStatement) => boolean {
    const { code, part, named, found } = fault;
    if (code === 'proof.circular') {
      const open = new Set(this.#calls.map((it) => caseKey(it.applied!)));
      return ({ statement, applied }) => statement === part && open.has(caseKey(applied!));
    }
    // If a lemma's `from` or `to` has a wrong round, the kernel names the lemma and not its use.
    return ({ statement, names, applied }) =>
      (statement === part || (applied?.lemma === part && applied?.round === found)) &&
      names.join() === named.join();
  }

  *#runUntil(isLast: (traced: TracedStatement) => boolean): Work<{
    readonly step: TracedStatement | undefined;
    readonly failing: readonly Crash[];
  }> {
    this.#isIdle = true;
    const trace = new Body(this.proof, this.model, this.#applied, () => 0n).trace();
    for (;;) {
      const { done, value } = trace.next();
      if (done) return { step: undefined, failing: value };

      this.#work += this.#applied.alive.length + 20;
      if (this.#work > MAX_WORK) throw new LimitReached();
      if (isLast(value)) return { step: value, failing: value.after };
      this.#pass(value);
      yield 0;
    }
  }

  /** Notes what a statement before the error does. */
  #pass(step: TracedStatement): void {
    const { statement, before, after } = step;
    if ('body' in statement || statement.kind === 'if') return;
    this.#isIdle = false;
    this.#inputs = this.#inputsAfter(step);
    const faulty = new Set(before.map((it) => it.process));
    for (const { process } of after)
      if (!faulty.has(process)) this.#origins.set(process, statement);
    const found = this.#earlier.length + after.length;
    if (found <= this.model.f) return;
    const code = 'execution.too-many-crashes';
    this.#overBudget ??= {
      fault: {
        code,
        part: statement,
        case: { ...this.#applied, alive: this.#applied.alive.length },
        named: step.names,
        processes: [],
        found,
      },
      calls: [...this.#calls],
      step,
      reached: this.#execution(before),
      next: this.#execution(after),
      unrestored: this.#forgotten(step),
    };
  }

  /** A crashed process that no longer has a name, because its loop has moved on. */
  #forgotten(step: TracedStatement): Unrestored | undefined {
    const named = [...this.#calls, step].flatMap((it) => it.names);
    return this.#unrestored(this.#execution(step.before), named);
  }

  #unrestored(execution: Execution, intended: readonly number[]): Unrestored | undefined {
    const process = crashedIn(execution).find((p) => this.#origins.has(p) && !intended.includes(p));
    return process === undefined ? undefined : { process, statement: this.#origins.get(process)! };
  }

  #inputsAfter({ statement, names }: TracedStatement): readonly number[] {
    if (statement.kind !== 'propose') return this.#inputs;
    const process = names[statement.process]!;
    return this.#inputs.with(process, 1 - this.#inputs[process]!);
  }

  #endOf(applied: AppliedLemma, end: 'from' | 'to'): readonly Crash[] {
    return crashesOf(applied.lemma![end], applied, this.model);
  }

  #execution(failing: readonly Crash[]): Execution {
    const crashes = [...this.#earlier, ...failing].sort((a, b) => a.process - b.process);
    return { inputs: this.#inputs, crashes };
  }
}

/** The caller's crashes that are over when the lemma starts. */
function deadAt({ before, applied }: TracedStatement): readonly Crash[] {
  return before.filter((it) => !applied!.alive.includes(it.process));
}

function crashedIn({ crashes }: Execution): readonly number[] {
  return crashes.map((it) => it.process);
}
