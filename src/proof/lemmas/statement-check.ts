import type { Crash } from '../../kernel/model/execution.js';
import { isWithin, type Model } from '../../kernel/model/model.js';
import { emptySet, insert } from '../../kernel/model/process-set.js';
import { FailurePattern } from '../../kernel/proof/failure-pattern.js';
import { evaluate, type Messages, type Proposal } from '../../kernel/proof/proof.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { itemAt } from '../../support/collections/item-at.js';
import {
  type AppliedLemma,
  crashesKey,
  crashesOf,
  numbersOf,
  type TracedStatement,
} from './body.js';
import type { Trail } from './errors/trail.js';
import type { FullFault } from './language.js';

/** What is wrong with a statement. The blame is on the statement, unless `part` is set. */
export type StatementFault = Pick<FullFault, 'code'> &
  Partial<Pick<FullFault, 'part' | 'processes' | 'found'>>;

/** As in the proof kernel. */
const MAX_NUMBER = 1000;

/** Checks the statements of a run by the proof kernel's rules, and in the kernel's order. */
export class StatementCheck {
  readonly #model: Model;
  readonly #links: LinkTest;
  readonly #failures: FailurePattern;

  /** @param trail has arrived at each statement by the time that it is checked */
  constructor(readonly trail: Trail) {
    this.#model = trail.model;
    this.#links = new LinkTest(trail.model);
    this.#failures = new FailurePattern(trail.model.n, trail.model.rounds);
  }

  /** Returns what is wrong with a statement itself, whatever is in its body or its lemma's. */
  findingIn(step: TracedStatement): StatementFault | undefined {
    const { statement, applied } = step;
    if (applied) {
      return this.#inUse(applied, step);
    }
    if ('sender' in statement) {
      return this.#inMessages(statement, step) ?? this.#inLink(statement, step);
    }
    if (statement.kind === 'propose') {
      return this.#inProposal(statement, step) ?? this.#inLink(statement, step);
    }
    return this.#lacksProcesses(step) ? { code: 'proof.too-few' } : undefined;
  }

  #lacksProcesses({ statement, names, numbers }: TracedStatement): boolean {
    const others = this.trail.applied.alive.length - names.length;
    if (statement.kind === 'let') {
      return others === 0;
    }
    const selection =
      'of' in statement ? statement.of : 'sender' in statement && statement.receivers;
    return (
      selection && 'count' in selection && !isWithin(evaluate(selection.count, numbers), 0, others)
    );
  }

  #inUse(applied: AppliedLemma, step: TracedStatement): StatementFault | undefined {
    const { round, processes, numbers } = applied;
    if (!isWithin(round, this.trail.applied.round, this.#model.rounds + 1)) {
      return { code: 'proof.round', found: round };
    }
    const crashed = step.before.find(
      (crash) => crash.round < round && processes.includes(crash.process),
    );
    if (crashed) {
      return { code: 'proof.crashed', processes: [crashed.process], found: round };
    }
    const invalid = numbers.find((number) => !isWithin(number, 0, MAX_NUMBER));
    return invalid === undefined
      ? this.#inContract(applied, step)
      : { code: 'proof.number', found: invalid };
  }

  #inContract(
    applied: AppliedLemma,
    { before, isUndone }: TracedStatement,
  ): StatementFault | undefined {
    const { lemma, round, alive } = applied;
    if (lemma?.from === undefined || lemma.to === undefined) {
      return undefined;
    }

    const values = numbersOf(applied, this.#model);
    const hasValidRounds = [...lemma.from, ...lemma.to].every((clause) => {
      const isSilence = !clause.but && clause.reaches.length === 0;
      return isWithin(
        evaluate(clause.round, values),
        round,
        this.#model.rounds + (isSilence ? 1 : 0),
      );
    });
    if (!hasValidRounds) {
      return { code: 'proof.round', part: lemma, found: round };
    }

    const living = before.filter(({ process }) => alive.includes(process));
    const required = crashesOf(isUndone ? lemma.to : lemma.from, applied, this.#model);
    return crashesKey(living) === crashesKey(required)
      ? undefined
      : { code: 'proof.start', found: round };
  }

  #inMessages(link: Messages<number>, step: TracedStatement): StatementFault | undefined {
    const { names, numbers, receivers, before, isUndone } = step;
    const round = evaluate(link.round, numbers);
    if (!isWithin(round, this.trail.applied.round, this.#model.rounds)) {
      return { code: 'proof.round', found: round };
    }
    if (this.#lacksProcesses(step)) {
      return { code: 'proof.too-few' };
    }
    if (receivers.length === 0) {
      return { code: 'proof.no-change' };
    }

    const failures = this.#patternOf(before);
    const change = (link.kind === 'remove') !== isUndone ? 'remove' : 'restore';
    const obstacle = failures[change](itemAt(names, link.sender), receivers, round);
    return obstacle && { ...obstacle, found: round };
  }

  #patternOf(crashes: readonly Crash[]): FailurePattern {
    this.#failures.reset(this.#model.n);
    for (const { process, round, reaches } of crashes) {
      const reached = emptySet(this.#model.n);
      for (const receiver of reaches) {
        insert(reached, receiver);
      }
      this.#failures.set({ process, until: round, reached });
    }
    return this.#failures;
  }

  #inProposal(
    link: Proposal<number>,
    { names, isUndone }: TracedStatement,
  ): StatementFault | undefined {
    if (this.trail.calls.some(({ applied }) => !applied?.inPlace)) {
      return { code: 'proof.input-in-lemma' };
    }
    const process = itemAt(names, link.process);
    const value = isUndone ? 1 - link.value : link.value;
    return this.trail.inputs[process] === value
      ? { code: 'proof.same-input', processes: [process] }
      : undefined;
  }

  #inLink(
    link: Messages<number> | Proposal<number>,
    step: TracedStatement,
  ): StatementFault | undefined {
    const before = this.trail.execution(step.before);
    const after = this.trail.executionAfter(step);
    const crashes = Math.max(before.crashes.length, after.crashes.length);
    if (crashes > this.#model.f) {
      return { code: 'execution.too-many-crashes', found: crashes };
    }

    const witness = link.witness === undefined ? undefined : itemAt(step.names, link.witness);
    if (this.#links.isLink(before, after, witness)) {
      return undefined;
    }
    if (witness === undefined) {
      return { code: 'link.no-witness' };
    }
    const isFaulty = [...before.crashes, ...after.crashes].some(
      ({ process }) => process === witness,
    );
    return { code: isFaulty ? 'link.witness-faulty' : 'link.view-differs', processes: [witness] };
  }
}
