import type { ChainStrip } from '../../draw/board/strip-svg.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { count, grouped } from '../../support/text/count.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import { type IndexedChain, indexChain } from '../indexed-chain.js';
import { type BoardPair, chainBoard, endsPair, pairOf, withContradiction } from './pair.js';
import { purposeOf } from './purpose.js';
import { describeSpread, firstToNotice, stillZero } from './step-sentences.js';
import { viewsTable } from './views.js';

/** The maximum number of frames in which a chain is played or presented. */
const MAX_FRAMES = 24;

/**
 * A whole chain, with two executions and a sentence for each position. Position 0 shows its two
 * ends, 1 to `steps` are the links, and `end` is the contradiction.
 */
export class ChainWalkthrough {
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

  /** The number of links from one frame to the next. */
  get stride(): number {
    return Math.ceil(this.steps / MAX_FRAMES);
  }

  clamp(position: number): number {
    return Math.max(0, Math.min(this.end, position));
  }

  /** The actions that save a position in the reader's progress. */
  actionsAt(position: number): readonly string[] {
    return [String(position), ...(position === this.end ? ['done'] : [])];
  }

  /** The position that these actions have saved. */
  positionAfter([position = '', done]: readonly string[]): number {
    return done ? this.end : this.clamp(Number.parseInt(position, 10) || 0);
  }

  pair(step: number): BoardPair {
    const { model } = this.chain;
    const ends = [model, this.#run(0), this.#run(this.steps), this.steps] as const;
    if (step === 0) return endsPair(...ends);
    if (step === this.end) return withContradiction(endsPair(...ends));
    const [previous, run] = [this.#run(step - 1), this.#run(step)];
    const pair = pairOf(chainBoard(model, previous, run), chainBoard(model, run, previous));
    // The links go by too fast to read two-round views digit by digit.
    return { ...pair, between: viewsTable(pair.after, 1) };
  }

  /** `step` is at least 1. */
  words(step: number): string {
    const { model, whole } = this.#indexed;
    if (step === this.end) {
      return (
        `The last execution must decide both 0 and 1. So no algorithm solves consensus in ` +
        `${count(model.rounds, 'round')} with ${model.n} processes and up to ` +
        `${count(model.f, 'crash', 'crashes')}.`
      );
    }
    const { comparison } = this.pair(step).after;
    if (step === this.steps)
      return `${stillZero(comparison)} But every input is now 1! Step on to compare the ends.`;
    const isLate = firstToNotice(comparison)?.round === model.rounds;
    const purpose = isLate ? purposeOf(whole.link(BigInt(step)), DEFAULT_NAMES) : undefined;
    return `${stillZero(comparison)} ${purpose ?? describeSpread(comparison)}`;
  }

  #run(step: number) {
    return this.#indexed.at(BigInt(step)).execution;
  }
}
