import type { Crash, Execution } from '../../kernel/model/execution.js';
import { compareOmissions } from '../../model/notation/notation.js';
import { BoundedCache } from '../../support/collections/bounded-cache.js';

/**
 * Tells executions apart like `formatExecution`, but many times as fast. Instances share their
 * inputs and crashes, so each of those gets a number, and a key is a short string of numbers.
 */
export class ExecutionKeys {
  readonly #numbers = new Map<string, number>();
  readonly #known = new BoundedCache<Crash | Execution['inputs'], number>();

  of({ inputs, crashes, omissions }: Execution): string {
    const known = this.#known;
    const ofInputs =
      known.get(inputs) ?? known.set(inputs, this.#numberOf(String.fromCharCode(...inputs)));
    // A character has 16 bits, so each number takes two.
    const codes = [crashes.length, ofInputs >>> 16, ofInputs & 0xffff];
    for (const crash of inOrder(crashes, byProcess)) {
      const { process, round, reaches } = crash;
      const number =
        known.get(crash) ?? known.set(crash, this.#numberOf(textOf(process, round, reaches)));
      codes.push(number >>> 16, number & 0xffff);
    }

    let key = String.fromCharCode(...codes);
    for (const { process, round, kind, peers } of inOrder(omissions ?? NONE, compareOmissions)) {
      key += kind[0] + textOf(process, round, peers);
    }
    return key;
  }

  #numberOf(text: string): number {
    const number = this.#numbers.get(text) ?? this.#numbers.size;
    this.#numbers.set(text, number);
    return number;
  }
}

const NONE: NonNullable<Execution['omissions']> = [];

function byProcess(a: Crash, b: Crash): number {
  return a.process - b.process;
}

function textOf(process: number, round: number, peers: readonly number[]): string {
  return String.fromCharCode(process, round, peers.length, ...inOrder(peers, (p, q) => p - q));
}

/** Most lists are sorted already. */
function inOrder<T>(items: readonly T[], compare: (a: T, b: T) => number): readonly T[] {
  for (let i = 1; i < items.length; i++)
    if (compare(items[i - 1]!, items[i]!) > 0) return items.toSorted(compare);
  return items;
}
