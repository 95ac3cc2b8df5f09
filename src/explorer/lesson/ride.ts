import type { ChainStrip } from '../../draw/board/strip-svg.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { count, grouped } from '../../text/count.js';
import { type IndexedChain, indexChain } from '../indexed-chain.js';
import { purposeOf } from '../purpose.js';
import { type BoardPair, chainBoard, contradictionPair, pairOf } from './pair.js';
import { firstToNotice, newsOf, stillZero } from './step-words.js';

/**
 * A whole chain, with two executions and a sentence for each position. Position 0 is the first
 * execution, 1 to `steps` are the links, and `end` is the contradiction.
 */
export class ChainRide {
  readonly steps: number;
  readonly end: number;
  readonly strip: ChainStrip;
  readonly #indexed: IndexedChain;

  constructor(readonly chain: Chain) {
    this.#indexed = indexChain(chain);
    this.steps = Number(this.#indexed.last);
    this.end = this.steps + 1;
    const executions = Array.from({ length: this.end }, (_, i) => this.#run(i));
    this.strip = {
      model: chain.model,
      executions,
      words: `${grouped(this.steps)} links. The decision is 0 in every execution.`,
    };
  }

  pair(step: number): BoardPair {
    const { model } = this.chain;
    if (step === this.end)
      return contradictionPair(model, this.#run(0), this.#run(this.steps), this.steps);
    const run = this.#run(step);
    const previous = step === 0 ? run : this.#run(step - 1);
    const pair = pairOf(chainBoard(model, previous, run), chainBoard(model, run, previous));
    return step === 0 ? { ...pair, captions: ['First execution', 'Current execution'] } : pair;
  }

  /** `step` is at least 1. */
  words(step: number): string {
    const { model, lemmas } = this.#indexed;
    if (step === this.end) {
      return (
        `The last execution must decide both 0 and 1. So no algorithm solves consensus in ` +
        `${count(model.rounds, 'round')} with up to ${count(model.f, 'crash', 'crashes')}.`
      );
    }
    const { comparison } = this.pair(step).after;
    if (step === this.steps)
      return `${stillZero(comparison)} But every input is now 1! Step on to compare the ends.`;
    const isLate = firstToNotice(comparison)?.round === model.rounds;
    const purpose = isLate ? purposeOf(lemmas!, BigInt(step)) : undefined;
    return `${stillZero(comparison)} ${purpose ?? newsOf(comparison)}`;
  }

  #run(step: number) {
    return this.#indexed.at(BigInt(step)).execution;
  }
}
