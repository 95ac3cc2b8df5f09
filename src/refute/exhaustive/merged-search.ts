import { IntList } from '../../collections/int-list.js';
import { Rows } from '../../collections/rows.js';
import type { Execution, Value } from '../../kernel/model/execution.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { LimitReached, type Work } from '../../work.js';
import { allInputs, inputsInOrder } from '../executions/canonical.js';
import type { StepTables } from '../merging/step-tables.js';
import { type Judge, unpackDecision, type VisitedProcess } from '../merging/tally.js';
import { cohortsOf, FailureChoices, isFaulty, memberOf, standingOf } from './cohorts.js';
import { ExecutionBuilder, type RoundBranch, type TakenBranch } from './execution-builder.js';
import { nextStateCounts, picksLosing, Reception } from './reception.js';

/** A state consists of the number of completed rounds, the tally, and each process. */
const [ROUND, TALLY, MEMBERS] = [0, 1, 2];

/** States and transitions between two yields. */
const STEPS_PER_YIELD = 64;

/**
 * Explores all executions at once, round by round. Executions merge when every process has the same
 * standing and their tallies are equal. States with few faulty processes come first, so that a
 * counterexample has as few as possible.
 */
export class MergedSearch {
  readonly #states: Rows;
  readonly #parents = new IntList();
  /**
   * For each state, the maximum number of messages on any path to it. It is final when the state
   * is visited, because every predecessor has fewer rounds and no more faulty processes.
   */
  readonly #messages = new IntList();
  /** The states, grouped by number of faulty processes and by round. */
  readonly #layers: readonly (readonly IntList[])[];
  readonly #choices: FailureChoices;
  /** The latest decision round of a correct process, for each number of faulty processes. */
  readonly lastDecisions: number[];
  /** For each initial state, the inputs and the process at each position. */
  readonly #starts: { readonly inputs: readonly Value[]; readonly places: readonly number[] }[] =
    [];
  /**
   * Reusable buffers for one state, its members and one inbox, since allocating typed arrays is
   * slow.
   */
  readonly #row: Int32Array;
  readonly #members: Int32Array;
  readonly #inbox: Int32Array;
  readonly #mostFaulty: number;
  /** How many messages the network may lose in a round. */
  readonly #mostLost: number;
  /** The number of transitions. Several may lead to the same state. */
  transitions = 0;
  /** The maximum number of messages sent in any execution so far. See `Simulator.sent`. */
  mostMessages = 0;

  constructor(
    readonly tables: StepTables,
    readonly judge: Judge,
    readonly limit: number,
  ) {
    const { model } = tables;
    [this.#mostFaulty, this.#mostLost] = failuresOf(model).blamesProcesses
      ? [model.f, 0]
      : [0, model.f];
    this.#states = new Rows(model.n + MEMBERS);
    this.#row = new Int32Array(model.n + MEMBERS);
    this.#members = this.#row.subarray(MEMBERS);
    this.#inbox = new Int32Array(model.n);
    this.#choices = new FailureChoices(model);
    this.#layers = Array.from({ length: this.#mostFaulty + 1 }, () =>
      Array.from({ length: model.rounds + 1 }, () => new IntList()),
    );
    this.lastDecisions = new Array(this.#mostFaulty + 1).fill(0);
  }

  get states(): number {
    return Math.min(this.#states.size, this.limit);
  }

  /**
   * Returns an execution that violates a property, or undefined if there is none. Yields the number
   * of completed states.
   * @throws LimitReached if the state limit is exceeded
   */
  *run(): Work<Execution | undefined> {
    const { rounds } = this.tables.model;
    this.#begin();
    let [done, due] = [0, 0];
    for (let faulty = 0; faulty <= this.#mostFaulty; faulty++) {
      for (let round = 0; round <= rounds; round++) {
        const layer = this.#layers[faulty]![round]!;
        for (let i = 0; i < layer.size; i++) {
          const state = layer.at(i);
          this.tables.recorder.beginState();
          if (this.#breaksOrGoesOn(state, round, faulty)) return this.#executionTo(state);
          if (++done + this.transitions < due) continue;
          due = done + this.transitions + STEPS_PER_YIELD;
          yield done;
        }
      }
    }
    return undefined;
  }

  roundOf(state: number): number {
    return this.#states.cell(state, ROUND);
  }

  membersOf(state: number): Int32Array {
    return this.#states.row(state).subarray(MEMBERS);
  }

  /** The state with this member for each process, or undefined if the search has not reached it. */
  find(round: number, tally: number, members: readonly number[]): number | undefined {
    const row = Int32Array.of(round, tally, ...members);
    if (this.tables.isAnonymous) row.subarray(MEMBERS).sort();
    return this.#states.find(row);
  }

  /** Each transition from a state, and where it leads. Requires that `run` found no violation. */
  *stepsFrom(state: number): Generator<[next: number, RoundBranch, picks: readonly number[]]> {
    for (const branch of this.#branches(state, this.membersOf(state).filter(isFaulty).length))
      for (const picks of this.#picks(branch)) {
        this.tables.recorder.noteStep();
        yield [this.#states.find(this.#next(branch, picks))!, branch, picks];
      }
  }

  #breaksOrGoesOn(state: number, round: number, faulty: number): boolean {
    const seen =
      this.judge.visit?.(this.#states.cell(state, TALLY), round, this.#visited(state)) ?? 'go';
    if (seen !== 'go') return seen === 'broken';
    if (round === this.tables.model.rounds) return this.#isBroken(state, faulty);
    this.#goOn(state, faulty);
    return false;
  }

  #visited(state: number): readonly (VisitedProcess | undefined)[] {
    const { tables } = this;
    return Array.from(this.#states.row(state).subarray(MEMBERS), (member, p) =>
      member === 0
        ? undefined
        : {
            state: () => tables.stateOf(standingOf(member), p),
            decision: tables.decisionOf(standingOf(member)),
            isFaulty: isFaulty(member),
          },
    );
  }

  #begin(): void {
    const { tables } = this;
    const { n, values = 2 } = tables.model;
    const all = tables.isAnonymous ? inputsInOrder(n, values) : allInputs(n, values);
    for (const inputs of all) {
      const members = inputs.map((input, p) => memberOf(tables.begin(p, input), false));
      const places = [...inputs.keys()];
      if (tables.isAnonymous) places.sort((p, q) => members[p]! - members[q]!);
      const { size } = this.#states;
      const row = Int32Array.of(0, this.judge.begin(inputs), ...places.map((p) => members[p]!));
      this.#put(row, 0, -1, 0);
      if (this.#states.size > size) this.#starts.push({ inputs, places });
    }
  }

  #goOn(state: number, faulty: number): void {
    let messages: number | undefined;
    for (const branch of this.#branches(state, faulty)) {
      // Crashing processes send too, so all branches have the same messages.
      messages ??= this.#messages.at(state) + branch.reception.sent;
      this.mostMessages = Math.max(this.mostMessages, messages);
      for (const picks of this.#picks(branch))
        this.#put(this.#next(branch, picks), faulty + branch.failing.cost, state, messages);
    }
  }

  #put(row: Int32Array, faulty: number, parent: number, messages: number): void {
    this.transitions++;
    this.tables.recorder.noteStep();
    const { size } = this.#states;
    const state = this.#states.intern(row);
    if (state < size) {
      if (messages > this.#messages.at(state)) this.#messages.set(state, messages);
      return;
    }
    if (size === this.limit) throw new LimitReached();
    this.#parents.push(parent);
    this.#messages.push(messages);
    this.#layers[faulty]![row[ROUND]!]!.push(state);
  }

  *#branches(state: number, faulty: number): Generator<RoundBranch> {
    const { tables, judge } = this;
    const round = this.#states.cell(state, ROUND) + 1;
    const members = this.#members;
    for (let p = 0; p < members.length; p++) members[p] = this.#states.cell(state, MEMBERS + p);
    const cohorts = cohortsOf(members, round, tables);
    const reception = new Reception(tables, round, cohorts, this.#inbox);
    for (const failing of this.#choices.for(cohorts, this.#mostFaulty - faulty)) {
      let tally = this.#states.cell(state, TALLY);
      for (let g = 0; g < cohorts.length; g++) {
        const { position, outbox } = cohorts[g]!;
        for (let i = 0; i < failing.crashing[g]!; i++) {
          const decision = tables.decisionOf(tables.standingAfter(outbox));
          tally = judge.add(tally, position, decision, false);
        }
      }
      const receivers =
        this.#mostLost > 0
          ? reception.receiversLosing(this.#mostLost)
          : reception.receivers(failing);
      yield { reception, failing, tally, receivers };
    }
  }

  #picks({ receivers }: RoundBranch): Iterable<readonly number[]> {
    return this.#mostLost > 0 ? picksLosing(receivers, this.#mostLost) : nextStateCounts(receivers);
  }

  /** The state that a branch leads to for these receiver choices. The buffer is reused. */
  #next({ reception, receivers, tally }: RoundBranch, picks: readonly number[]): Int32Array {
    const { isAnonymous } = this.tables;
    const row = this.#row;
    for (let i = MEMBERS; i < row.length; i++) row[i] = 0;
    row[ROUND] = reception.round;
    row[TALLY] = this.#mostLost > 0 && picks.some((it) => it > 0) ? this.judge.lose(tally) : tally;
    let slot = 0;
    for (const { cohort, count, standings, isFaulty } of receivers)
      for (let i = 0; i < count; i++) {
        const place = isAnonymous ? slot : reception.cohorts[cohort]!.position;
        row[MEMBERS + place] = memberOf(standings[picks[slot++]!]!, isFaulty);
      }
    if (isAnonymous) this.#members.sort();
    return row;
  }

  #isBroken(state: number, faulty: number): boolean {
    const { tables, judge } = this;
    const row = this.#states.row(state);
    let tally = row[TALLY]!;
    for (let p = 0; p < tables.model.n; p++) {
      const member = row[MEMBERS + p]!;
      if (member === 0) continue;
      const decision = tables.decisionOf(standingOf(member));
      tally = judge.add(tally, p, decision, !isFaulty(member));
      const round = unpackDecision(decision)?.round ?? 0;
      if (!isFaulty(member))
        this.lastDecisions[faulty] = Math.max(this.lastDecisions[faulty]!, round);
    }
    return judge.isBroken(tally, faulty);
  }

  /** One of the executions that lead to the state. */
  #executionTo(state: number): Execution {
    const path: number[] = [];
    for (let at = state; at >= 0; at = this.#parents.at(at)) path.unshift(at);
    const { inputs, places } = this.#starts[path[0]!]!;
    const builder = new ExecutionBuilder(this.tables.model, inputs, places, !!this.judge.visit);
    for (let i = 1, faulty = 0; i < path.length; i++) {
      const step = this.#stepBetween(path[i - 1]!, this.#states.row(path[i]!), faulty);
      builder.goOn(step);
      faulty += step.failing.cost;
    }
    return builder.execution;
  }

  #stepBetween(state: number, next: Int32Array, faulty: number): TakenBranch {
    for (const branch of this.#branches(state, faulty)) {
      for (const picks of this.#picks(branch))
        if (this.#next(branch, picks).every((it, i) => it === next[i])) return { ...branch, picks };
    }
    throw new Error('no branch leads from a state to its successor');
  }
}
