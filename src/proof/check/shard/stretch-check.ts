import { Checker } from '../../../kernel/chain/checker.js';
import type { Rejected } from '../../../kernel/chain/verdict.js';
import { type Chain, Walk } from '../../../similarity/chain/chain.js';
import type { Similar, Stretch } from './shard.js';

/**
 * Generates part of a chain and checks it in constant memory. It can stop at any point, and a new
 * instance can resume from the last execution that was checked.
 */
export class StretchCheck {
  readonly #walk: Walk;
  readonly #checker: Checker;
  readonly #known: Similar | undefined;
  readonly #length: bigint;

  /** @throws RangeError if the range is outside the chain, or `known` is longer than the range */
  constructor(chain: Chain, { from, to }: Stretch, known?: Similar) {
    this.#known = known;
    this.#length = to - from - (known?.links ?? 0n);
    if (this.#length < 0n)
      throw new RangeError(
        `a stretch from ${from} to ${to}, of which ${known?.links} links are known`,
      );
    this.#walk = new Walk(chain, to - this.#length);
    this.#checker = new Checker(chain.model, 'similar');
    const rejected = this.#checker.push(this.#walk.current.execution);
    if (rejected)
      throw new Error(`a chain has an execution that its model has not: ${rejected.fault.code}`);
  }

  /** The number of links that this instance has checked. */
  get checked(): number {
    return this.#checker.count - 1;
  }

  /** How many links are left. */
  get left(): bigint {
    return this.#length - BigInt(this.checked);
  }

  /** Checks up to this many more links. */
  advance(links: number): Rejected | undefined {
    const count = this.left < BigInt(links) ? Number(this.left) : links;
    for (let i = 0; i < count; i++) {
      const step = this.#walk.next();
      if (step === undefined) throw new Error('a chain ends before its length');
      const rejected = this.#checker.push(step.execution, step.witness);
      if (rejected) return rejected;
    }
    return undefined;
  }

  /** The links checked so far. Only valid if none was rejected. */
  get known(): Similar {
    const verdict = this.#checker.verdict();
    if (verdict.kind === 'rejected')
      throw new Error('nothing is known of a stretch that was rejected');
    const { links = 0n, start = verdict.start } = this.#known ?? {};
    return {
      kind: this.left === 0n ? 'complete' : 'partial',
      links: links + BigInt(verdict.links),
      start,
      end: verdict.end,
    };
  }
}
