import { IntList } from '../../../collections/int-list.js';
import { Rows } from '../../../collections/rows.js';
import type { Execution, Value } from '../../../kernel/model/execution.js';
import { LimitReached, type Work } from '../../../work.js';
import { failuresOf } from '../../failures/failure-kinds.js';
import { allInputs, inputsInOrder } from '../canonical.js';
import type { VisitedProcess } from '../round-judge.js';
import type { Behaviour } from './behaviour.js';
import {
  cohortsOf,
  type Failing,
  FailureChoices,
  isFaulty,
  memberOf,
  standingOf,
} from './cohorts.js';
import { ExecutionBuilder, type RetoldRound } from './execution-builder.js';
import { nextStateCounts, picksLosing, type Receivers, Reception } from './reception.js';
import type { Judge, Tally } from './tally.js';
import { unpackDecision } from './tally.js';

/** What a state holds: how many rounds are over, the tally, and each process. */
const [ROUND, TALLY, MEMBERS] = [0, 1, 2];

/** One way for processes to fail in a round, and what it leaves open. */
interface Branch {
  readonly reception: Reception;
  readonly failing: Failing;
  readonly receivers: readonly Receivers[];
  readonly tally: Tally;
}

/**
 * Goes through all executions at once, round by round. Executions in which every process stands
 * alike, and in which what was decided before counts alike, come to the same state and go on as
 * one. States with few faulty processes come first, so that a counterexample has as few as
 * possible.
 */
export class MergedSearch {
  readonly #states: Rows;
  readonly #parents = new IntList();
  /** The states by how many processes are faulty, and by round. */
  readonly #layers: readonly (readonly IntList[])[];
  readonly #choices: FailureChoices;
  /** For each number of faulty processes, after which round the last correct process decides. */
  readonly lastDecisions: number[];
  /** Of each state before the first round: what is proposed, and the process in each place. */
  readonly #starts: { readonly inputs: readonly Value[]; readonly places: readonly number[] }[] =
    [];
  readonly #row: Int32Array;
  readonly #mostFaulty: number;
  /** How many messages the network may lose in a round. */
  readonly #mostLost: number;
  #transitions = 0;

  constructor(
    readonly behaviour: Behaviour,
    readonly judge: Judge,
    readonly limit: number,
  ) {
    const { model } = behaviour;
    [this.#mostFaulty, this.#mostLost] = failuresOf(model).blamesProcesses
      ? [model.f, 0]
      : [0, model.f];
    this.#states = new Rows(model.n + MEMBERS);
    this.#row = new Int32Array(model.n + MEMBERS);
    this.#choices = new FailureChoices(model);
    this.#layers = Array.from({ length: this.#mostFaulty + 1 }, () =>
      Array.from({ length: model.rounds + 1 }, () => new IntList()),
    );
    this.lastDecisions = new Array(this.#mostFaulty + 1).fill(0);
  }

  get states(): number {
    return Math.min(this.#states.size, this.limit);
  }

  /** Steps from a state to a state; several may lead to the same one. */
  get transitions(): number {
    return this.#transitions;
  }

  /**
   * An execution that breaks a property; undefined if there is none. It yields how many states are
   * done.
   * @throws LimitReached where there are more states than allowed
   */
  *run(): Work<Execution | undefined> {
    const { rounds } = this.behaviour.model;
    this.#begin();
    let done = 0;
    for (let faulty = 0; faulty <= this.#mostFaulty; faulty++) {
      for (let round = 0; round <= rounds; round++) {
        const layer = this.#layers[faulty]![round]!;
        for (let i = 0; i < layer.size; i++) {
          const state = layer.at(i);
          this.behaviour.recorder.beginState();
          if (this.#breaksOrGoesOn(state, round, faulty)) return this.#executionTo(state);
          yield ++done;
        }
      }
    }
    return undefined;
  }

  #breaksOrGoesOn(state: number, round: number, faulty: number): boolean {
    const seen =
      this.judge.visit?.(this.#states.cell(state, TALLY), round, this.#visited(state)) ?? 'go';
    if (seen !== 'go') return seen === 'broken';
    if (round === this.behaviour.model.rounds) return this.#isBroken(state, faulty);
    this.#goOn(state, faulty);
    return false;
  }

  #visited(state: number): readonly (VisitedProcess | undefined)[] {
    const { behaviour } = this;
    return Array.from(this.#states.row(state).subarray(MEMBERS), (member) =>
      member === 0
        ? undefined
        : {
            state: () => behaviour.stateOf(standingOf(member)),
            decision: behaviour.decisionOf(standingOf(member)),
            isFaulty: isFaulty(member),
          },
    );
  }

  #begin(): void {
    const { behaviour } = this;
    const { n, values = 2 } = behaviour.model;
    const all = behaviour.isAnonymous ? inputsInOrder(n, values) : allInputs(n, values);
    for (const inputs of all) {
      const members = inputs.map((input, p) => memberOf(behaviour.begin(p, input), false));
      const places = [...inputs.keys()];
      if (behaviour.isAnonymous) places.sort((p, q) => members[p]! - members[q]!);
      const { size } = this.#states;
      this.#put(
        Int32Array.of(0, this.judge.begin(inputs), ...places.map((p) => members[p]!)),
        0,
        -1,
      );
      if (this.#states.size > size) this.#starts.push({ inputs, places });
    }
  }

  #goOn(state: number, faulty: number): void {
    const row = this.#states.row(state).slice();
    for (const branch of this.#branches(row, faulty)) {
      for (const picks of this.#picks(branch))
        this.#put(this.#next(branch, picks), faulty + branch.failing.cost, state);
    }
  }

  #put(row: Int32Array, faulty: number, parent: number): void {
    this.#transitions++;
    this.behaviour.recorder.noteStep();
    const { size } = this.#states;
    const state = this.#states.intern(row);
    if (state < size) return;
    if (size === this.limit) throw new LimitReached();
    this.#parents.push(parent);
    this.#layers[faulty]![row[ROUND]!]!.push(state);
  }

  *#branches(row: Int32Array, faulty: number): Generator<Branch> {
    const { behaviour, judge } = this;
    const round = row[ROUND]! + 1;
    const cohorts = cohortsOf(row.subarray(MEMBERS), round, behaviour);
    const reception = new Reception(behaviour, round, cohorts);
    for (const failing of this.#choices.for(cohorts, this.#mostFaulty - faulty)) {
      let tally = row[TALLY]!;
      for (const [g, { position, sent }] of cohorts.entries())
        for (let i = 0; i < failing.crashing[g]!; i++)
          tally = judge.add(tally, position, behaviour.decisionOf(sent.standing), false);
      const receivers =
        this.#mostLost > 0
          ? reception.receiversLosing(this.#mostLost)
          : reception.receivers(failing);
      yield { reception, failing, tally, receivers };
    }
  }

  #picks({ receivers }: Branch): Iterable<readonly number[]> {
    return this.#mostLost > 0 ? picksLosing(receivers, this.#mostLost) : nextStateCounts(receivers);
  }

  /** The state to which a branch leads where its receivers pick these ways; not a copy. */
  #next({ reception, receivers, tally }: Branch, picks: readonly number[]): Int32Array {
    const { isAnonymous } = this.behaviour;
    const row = this.#row.fill(0);
    row[ROUND] = reception.round;
    row[TALLY] = this.#mostLost > 0 && picks.some((it) => it > 0) ? this.judge.lose(tally) : tally;
    let slot = 0;
    for (const { cohort, count, standings, isFaulty } of receivers)
      for (let i = 0; i < count; i++) {
        const place = isAnonymous ? slot : reception.cohorts[cohort]!.position;
        row[MEMBERS + place] = memberOf(standings[picks[slot++]!]!, isFaulty);
      }
    if (isAnonymous) row.subarray(MEMBERS).sort();
    return row;
  }

  #isBroken(state: number, faulty: number): boolean {
    const { behaviour, judge } = this;
    const row = this.#states.row(state);
    let tally = row[TALLY]!;
    for (let p = 0; p < behaviour.model.n; p++) {
      const member = row[MEMBERS + p]!;
      if (member === 0) continue;
      const decision = behaviour.decisionOf(standingOf(member));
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
    const [start, ...rest] = path.map((it) => this.#states.row(it).slice());
    const { inputs, places } = this.#starts[path[0]!]!;
    const retelling = new ExecutionBuilder(
      this.behaviour.model,
      inputs,
      places,
      !!this.judge.visit,
    );
    let [row, faulty] = [start!, 0];
    for (const next of rest) {
      const step = this.#stepBetween(row, next, faulty);
      retelling.goOn(step);
      [row, faulty] = [next, faulty + step.failing.cost];
    }
    return retelling.execution;
  }

  #stepBetween(row: Int32Array, next: Int32Array, faulty: number): RetoldRound {
    for (const branch of this.#branches(row, faulty)) {
      for (const picks of this.#picks(branch))
        if (this.#next(branch, picks).every((it, i) => it === next[i])) return { ...branch, picks };
    }
    throw new Error('a state has lost the way to it');
  }
}
