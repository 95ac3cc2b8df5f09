import { similarity } from '../../kernel/chain/similarity.js';
import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { crashRound, lossAt } from '../../model/failures/delivery.js';
import { others } from '../../model/notation/notation.js';
import type { Course, ListEnd } from './course.js';
import type { ProofGoal } from './next-step.js';

/*
 * The textbook's induction, resumed at any execution. To change an input, silence its process, one
 * message at a time. To change a message before the last round, first silence its receiver from the
 * next round on, and afterwards restore it. A process's `depth` is its place in the course's stack.
 */

/** A link that the kernel has confirmed, and the goals that it serves, outermost first. */
export interface PlannedLink extends Move {
  readonly witness: number;
}

interface Move {
  readonly goals: readonly ProofGoal[];
  readonly execution: Execution;
}

/** Returns the next link towards the end of the proof, or undefined if there is none. */
export function planLink(model: Model, course: Course): PlannedLink | undefined {
  const induction = new Induction(model, course);
  for (const move of induction.moves()) {
    const compared = similarity(model, course.execution, move.execution);
    const [witness] = compared.kind === 'compared' ? compared.witnesses : [];
    if (witness !== undefined) {
      return { ...move, witness };
    }
  }
  return undefined;
}

export function inputsLeft({ execution: { inputs }, target }: Course): readonly number[] {
  return [...inputs.keys()].filter((process) => inputs[process] !== target);
}

class Induction {
  constructor(
    readonly model: Model,
    readonly course: Course,
  ) {}

  /** The moves to try. Unless the execution is crowded, there is only one. */
  *moves(): Iterable<Move> {
    if (this.#isCrowded()) {
      yield* this.#singleDeliveries();
      return;
    }

    const { stack } = this.course;
    const left = inputsLeft(this.course);
    const process = stack[0]?.process ?? this.#nextInput(left);
    if (process !== undefined) {
      yield left.includes(process) ? this.#changeInput(process) : this.#restore(0, process);
    }
  }

  /** Whether crashes come so early that too few are left to hide a change in each later round. */
  #isCrowded(): boolean {
    const { n, f, rounds } = this.model;
    const budget = Math.min(f, n - 2);
    return this.course.stack.some(({ round }, depth) => depth + 1 + rounds - round > budget);
  }

  /**
   * Valid links reach a crowded execution only by removing messages that nobody misses, so
   * delivering those leads back. The induction never crowds an execution, so this cannot loop.
   */
  *#singleDeliveries(): Iterable<Move> {
    for (const { process, round, reaches } of this.course.stack) {
      const missed = others(reaches, process, this.model.n);
      const restore = { kind: 'restore', process, reason: 'frees-crash' } as const;
      if (missed.length === 0) {
        yield { goals: [restore], execution: this.#withCrash(process, undefined) };
      }
      for (const receiver of missed) {
        yield {
          goals: [restore, { kind: 'deliver', process, receiver, round, reason: 'unnoticed' }],
          execution: this.#withCrash(process, { round, reaches: [...reaches, receiver] }),
        };
      }
    }
  }

  #changeInput(process: number): Move {
    const preparation = this.#isolate(0, process, 1);
    if (preparation) {
      return serving({ kind: 'change-input', process, reason: 'input-left' }, preparation);
    }

    const { execution, target } = this.course;
    return {
      goals: [{ kind: 'change-input', process, reason: 'nobody-hears' }],
      execution: { ...execution, inputs: execution.inputs.with(process, target) },
    };
  }

  /** Silences a process from a round on, and restores its helpers. Undefined once that is done. */
  #isolate(depth: number, process: number, round: number): Move | undefined {
    const sent = this.#lastSent(depth, process);
    if (sent.round >= round) {
      const reason = depth === 0 ? 'would-reveal-input' : 'would-tell';
      const removal = this.#changeMessage(depth, { kind: 'remove', process, ...sent });
      return serving({ kind: 'silence', process, round, reason }, removal);
    }

    const helper = this.course.stack[depth + 1];
    return helper && this.#restore(depth + 1, helper.process);
  }

  #restore(depth: number, process: number): Move {
    const reason = depth === 0 ? 'input-changed' : 'frees-crash';
    const missing = this.#firstMissing(depth, process);
    const delivery = this.#changeMessage(depth, { kind: 'deliver', process, ...missing });
    return serving({ kind: 'restore', process, reason }, delivery);
  }

  /** Works towards changing one of the messages. A helper that is of no use is restored first. */
  #changeMessage(depth: number, change: MessageChange): Move {
    const { kind, process, round, receivers } = change;
    const helper = this.course.stack[depth + 1];
    const isUseful =
      helper && !helper.hasServed && helper.round > round && receivers.includes(helper.process);
    if (helper && !isUseful) {
      return this.#restore(depth + 1, helper.process);
    }

    const receiver = helper?.process ?? this.#nextReceiver(change);
    if (receiver === undefined) {
      // The process crashes only after it has sent every message that matters.
      return { goals: [], execution: this.#withCrash(process, undefined) };
    }

    const message = { kind, process, receiver, round };
    const preparation = this.#isolate(depth + 1, receiver, round + 1);
    if (preparation) {
      return serving({ ...message, reason: 'one-at-a-time' }, preparation);
    }
    const reason = round === this.model.rounds ? 'last-round' : 'receiver-silent';
    const execution = this.#withCrash(process, this.#crashAfter(depth, change, receiver));
    return { goals: [{ ...message, reason }], execution };
  }

  /** The sender's crash once its message to the receiver has changed, unless it is then correct. */
  #crashAfter(depth: number, change: MessageChange, receiver: number): CrashPoint | undefined {
    const { kind, process, round, receivers } = change;
    const unchanged = receivers.filter((other) => other !== receiver);
    if (kind === 'remove') {
      const crashed = this.#crashedBefore(depth);
      return { round, reaches: unchanged.length === 0 ? [] : [...unchanged, ...crashed] };
    }
    if (unchanged.length > 0) {
      return { round, reaches: others(unchanged, process, this.model.n) };
    }
    return round === this.model.rounds ? undefined : { round: round + 1, reaches: [] };
  }

  /** The last round in which a process sends anything, or 0, and the receivers in that round. */
  #lastSent(depth: number, process: number): Messages {
    const listeners = this.#listeners(depth, process);
    const crash = this.course.stack[depth];
    if (crash === undefined) {
      return { round: this.model.rounds, receivers: listeners };
    }
    const receivers = listeners.filter((listener) => crash.reaches.includes(listener));
    return receivers.length > 0
      ? { round: crash.round, receivers }
      : { round: crash.round - 1, receivers: listeners };
  }

  /** The first round in which a process leaves out messages, and the receivers that miss them. */
  #firstMissing(depth: number, process: number): Messages {
    const listeners = this.#listeners(depth, process);
    const { round, receivers: reached } = this.#lastSent(depth, process);
    const receivers = listeners.filter((listener) => !reached.includes(listener));
    return receivers.length > 0 || round === this.model.rounds
      ? { round, receivers }
      : { round: round + 1, receivers: listeners };
  }

  /** The receivers that matter. Those lower in the stack have crashed by then. */
  #listeners(depth: number, process: number): readonly number[] {
    return others(this.#crashedBefore(depth), process, this.model.n);
  }

  #crashedBefore(depth: number): readonly number[] {
    return this.course.stack.slice(0, depth).map(({ process }) => process);
  }

  #nextInput(left: readonly number[]): number | undefined {
    const { waypoint, target, habits } = this.course;
    const candidates = waypoint
      ? lowestBy(left, (process) => inputRank(waypoint, process, target))
      : left;
    return pick(candidates, habits.inputs ?? 'lowest');
  }

  #nextReceiver(change: MessageChange): number | undefined {
    const { waypoint } = this.course;
    const candidates = waypoint
      ? lowestBy(change.receivers, (receiver) => receiverRank(waypoint, receiver, change))
      : change.receivers;
    return pick(candidates, this.#preferredEnd(change.kind));
  }

  /** By default, the highest receiver loses its message first, and gets it back last. */
  #preferredEnd(kind: MessageChange['kind']): ListEnd {
    const { removals = 'highest', deliveries } = this.course.habits;
    if (kind === 'remove') {
      return removals;
    }
    return deliveries ?? (removals === 'highest' ? 'lowest' : 'highest');
  }

  #withCrash(process: number, point: CrashPoint | undefined): Execution {
    const { inputs, crashes: old } = this.course.execution;
    const crashes = old.filter((crash) => crash.process !== process);
    if (point) {
      crashes.push({ process, ...point, reaches: point.reaches.toSorted((p, q) => p - q) });
    }
    return { inputs, crashes: crashes.sort((one, other) => one.process - other.process) };
  }
}

type CrashPoint = Omit<Crash, 'process'>;

/** Some of a process's messages in one round. */
interface Messages {
  readonly round: number;
  readonly receivers: readonly number[];
}

interface MessageChange extends Messages {
  readonly kind: 'remove' | 'deliver';
  readonly process: number;
}

function serving(goal: ProofGoal, move: Move): Move {
  return { ...move, goals: [goal, ...move.goals] };
}

/** To reach a waypoint, change its new inputs first, and then silence its most silent process. */
function inputRank({ inputs, crashes }: Execution, process: number, target: number): number {
  if (inputs[process] === target) {
    return 0;
  }
  const crash = crashes.find((candidate) => candidate.process === process);
  return crash ? crash.round * inputs.length + crash.reaches.length : Infinity;
}

/**
 * To reach a waypoint, first change the messages that have changed there. A receiver that has
 * crashed there is still being worked on, so it comes between those and the others.
 */
function receiverRank(waypoint: Execution, receiver: number, change: MessageChange): number {
  const { kind, process, round } = change;
  const isLost = lossAt(waypoint, { from: process, to: receiver, round }) !== undefined;
  const hasChanged = isLost === (kind === 'remove');
  if (crashRound(waypoint, receiver) < Infinity) {
    return hasChanged ? 1 : 2;
  }
  return hasChanged ? 0 : 3;
}

function lowestBy(
  processes: readonly number[],
  rankOf: (process: number) => number,
): readonly number[] {
  const lowest = Math.min(...processes.map(rankOf));
  return processes.filter((process) => rankOf(process) === lowest);
}

function pick(processes: readonly number[], end: ListEnd): number | undefined {
  return processes.at(end === 'lowest' ? 0 : -1);
}
