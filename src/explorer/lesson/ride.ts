import type { Board } from '../../draw/board/board.js';
import type { ChainStrip } from '../../draw/board/strip-svg.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { count, grouped } from '../../text/count.js';
import { type IndexedChain, indexChain } from '../indexed-chain.js';
import { purposeOf } from '../purpose.js';
import { firstToNotice, newsOf, stillZero } from './step-words.js';

/** For longer chains, the strip shows only a sample of the executions. */
const MOST_COLUMNS = 600;

/** A whole chain, with a board and a sentence for each of its steps. */
export class ChainRide {
  readonly steps: number;
  readonly strip: ChainStrip;
  readonly #indexed: IndexedChain;

  constructor(readonly chain: Chain) {
    this.#indexed = indexChain(chain);
    this.steps = Number(this.#indexed.last);
    const last = Math.min(this.steps, MOST_COLUMNS);
    const executions = Array.from({ length: last + 1 }, (_, i) =>
      this.#run(Math.round((i * this.steps) / last)),
    );
    this.strip = {
      model: chain.model,
      executions,
      words: `${grouped(this.steps)} links. The decision is 0 in every execution.`,
    };
  }

  board(step: number): Board {
    const comparison = compare(this.chain.model, this.#run(Math.max(0, step - 1)), this.#run(step));
    const { processes } = comparison;
    const wrong = step === this.steps ? { processes, demanded: '1' } : undefined;
    const marks = step === 0 || wrong ? 'none' : 'step';
    return { comparison, marks, wrong, decisions: processes.map(() => '0') };
  }

  /** Steps count from 1. */
  words(step: number): string {
    const { model, lemmas } = this.#indexed;
    if (step === this.steps) {
      return (
        'The decision is still 0, but all inputs are 1: a contradiction. No algorithm ' +
        `tolerates ${count(model.f, 'crash', 'crashes')} in ${count(model.rounds, 'round')}.`
      );
    }
    const { comparison } = this.board(step);
    const isLate = firstToNotice(comparison)?.round === model.rounds;
    const purpose = isLate ? purposeOf(lemmas!, BigInt(step)) : undefined;
    return `${stillZero(comparison)} ${purpose ?? newsOf(comparison)}`;
  }

  #run(step: number) {
    return this.#indexed.at(BigInt(step)).execution;
  }
}
