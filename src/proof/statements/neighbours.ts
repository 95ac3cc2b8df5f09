import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { faultyIn, lostBy } from '../../model/failures/omissions.js';

/** The maximum number of facts that are looked at, which takes about a second. */
const MAX_WORK = 20_000_000;

/**
 * Finds executions that differ from a given one by one change. An execution is a set of facts: its
 * nonzero inputs, and its lost messages. Its hash is the XOR of theirs, so the hash of each
 * neighbour is one XOR away.
 */
export class NeighbourIndex {
  readonly #byHash = new Map<number, Execution[]>();
  #work = 0;

  constructor(
    readonly model: Model,
    executions: readonly Execution[],
  ) {
    for (const execution of executions) {
      if (this.#work > MAX_WORK / 2) break;
      const hash = hashOf(this.#factsOf(execution));
      if (!this.#byHash.get(hash)?.push(execution)) this.#byHash.set(hash, [execution]);
    }
  }

  get isExhausted(): boolean {
    return this.#work > MAX_WORK;
  }

  /**
   * The closest come first. A process that fails in only one counts as half a change. If another
   * process fails instead, the execution is no neighbour, even if it loses the same messages.
   */
  neighboursOf(execution: Execution): readonly Execution[] {
    const { n, rounds } = this.model;
    const facts = this.#factsOf(execution);
    const hash = hashOf(facts);
    const count = n * n * rounds + n;
    this.#work += count;
    const found = [...(this.#byHash.get(hash) ?? [])];
    for (let fact = 0; fact < count && !this.isExhausted; fact++)
      for (const other of this.#byHash.get(hash ^ scrambled(fact)) ?? []) found.push(other);
    const changesTo = (other: Execution): number =>
      differing(facts, this.#factsOf(other)).length + faultyInOne(execution, other) / 2;
    return found
      .filter((other) => faultyInOne(execution, other) <= 1)
      .map((other) => ({ other, changes: changesTo(other) }))
      .filter(({ changes }) => changes <= 1.5)
      .sort((a, b) => a.changes - b.changes)
      .map(({ other }) => other);
  }

  /** The one whose first difference is latest. Ties go to the same failures and fewest changes. */
  closestTo(execution: Execution): Execution | undefined {
    const { n } = this.model;
    const facts = this.#factsOf(execution);
    const compared = [...this.#byHash.values()].flat().map((other) => {
      const changes = differing(facts, this.#factsOf(other));
      const earliest = changes.reduce((a, b) => Math.min(a, b), Number.MAX_SAFE_INTEGER);
      const rounds = Math.floor((earliest - n) / (n * n));
      return { other, rounds, faulty: faultyInOne(execution, other), changes: changes.length };
    });
    compared.sort((a, b) => b.rounds - a.rounds || a.faulty - b.faulty || a.changes - b.changes);
    return compared[0]?.other;
  }

  #factsOf({ inputs, crashes, omissions = [] }: Execution): readonly number[] {
    const { n, rounds } = this.model;
    const message = (round: number, from: number, to: number): number =>
      n + ((round - 1) * n + from) * n + to;
    const facts = new Set(inputs.flatMap((input, p) => (input === 0 ? [] : p)));
    for (const { process, round: first, reaches } of crashes) {
      for (let round = first; round <= rounds; round++)
        for (let to = 0; to < n; to++) if (to !== process) facts.add(message(round, process, to));
      for (const to of reaches) facts.delete(message(first, process, to));
      this.#work += n * (rounds - first + 1);
    }
    for (const omission of omissions)
      for (const [from, to] of lostBy(omission)) facts.add(message(omission.round, from, to));
    this.#work += n + facts.size;
    return [...facts];
  }
}

function hashOf(facts: readonly number[]): number {
  return facts.reduce((hash, fact) => hash ^ scrambled(fact), 0);
}

function scrambled(fact: number): number {
  const once = Math.imul(fact + 1, 0x9e3779b1);
  return Math.imul(once ^ (once >>> 15), 0x85ebca6b) >> 2;
}

function faultyInOne(one: Execution, other: Execution): number {
  return differing([...faultyIn(one)], [...faultyIn(other)]).length;
}

/** The numbers that only one of the lists has. */
function differing(one: readonly number[], other: readonly number[]): readonly number[] {
  const [inOne, inOther] = [new Set(one), new Set(other)];
  return [...one, ...other].filter((it) => inOne.has(it) !== inOther.has(it));
}
