import type { MessageDelivery } from './message-delivery.js';

/** For the states after one round: each process, and the round in which its state arrives. */
type Arrivals = ReadonlyMap<number, number>;

/**
 * The states of which a process learns. A state travels inside the next state of its own process,
 * and of every process that receives its message. Round 0 stands for the inputs.
 *
 * Runs without rounds, such as logs, have `causalPast` in `events/causal.ts`.
 */
export class CausalPast {
  /** The last round that the process completes. */
  readonly lastRound: number;
  readonly #arrivals = new Map<number, Arrivals>();

  constructor(
    readonly delivery: MessageDelivery,
    readonly process: number,
  ) {
    this.lastRound = delivery.rounds;
    while (this.lastRound > 0 && !delivery.completes(process, this.lastRound)) this.lastRound--;
    for (let round = this.lastRound; round >= 0; round--)
      this.#arrivals.set(round, this.#arrivalsAfter(round));
  }

  /** The round in which the state of `other` after `round` first arrives, if it ever does. */
  arrivalOf(other: number, round: number): number | undefined {
    return this.#arrivals.get(round)?.get(other);
  }

  has(other: number, round: number): boolean {
    return this.arrivalOf(other, round) !== undefined;
  }

  /** The last round in which another process sends a message that belongs to the past, or 0. */
  lastSend(other: number): number {
    let round = this.lastRound;
    while (round > 0 && !this.has(other, round - 1)) round--;
    return round;
  }

  /** A state arrives with the fastest of the next round's states that contain it. */
  #arrivalsAfter(round: number): Arrivals {
    const { processes, completes, arrives } = this.delivery;
    const carriers = [...(this.#arrivals.get(round + 1) ?? [])].sort(([, a], [, b]) => a - b);
    const arrivals = new Map<number, number>();
    for (const sender of processes.filter((it) => completes(it, round))) {
      const [, arrival] =
        carriers.find(([carrier]) => carrier === sender || arrives(sender, carrier, round + 1)) ??
        [];
      if (arrival !== undefined) arrivals.set(sender, arrival);
    }
    return arrivals.set(this.process, round);
  }
}
