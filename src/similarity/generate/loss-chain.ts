import type { Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import type { Chain } from '../chain/chain.js';
import { type Change, type Derivation, type Lemma, reverse } from '../chain/derivation.js';
import { CHANGE_NAMES } from '../chain/name.js';
import type { StepAction } from '../chain/step-action.js';
import { actionTitle, titled } from '../chain/step-titles.js';
import { chainOfTurns } from './crash-chain.js';

/**
 * The message-loss chain from α^0 to α^n, for f ≥ n−1 ≥ 1 and any number of rounds r. It has
 * n(2n−1)^r links, and in each round only one sender's messages are lost. For one round it is the
 * textbook chain.
 */
export function lossChain(model: Model): Chain {
  const recursion = new Recursion(model.n, model.rounds);
  return chainOfTurns(model, (i) => recursion.turn(i), CHANGE_NAMES);
}

/**
 * Two executions that only `process` can distinguish after `round`. Their lost messages are `from`
 * and `to`, with none in later rounds. They differ either in one lost message or by `flip`.
 */
interface Secret {
  readonly action: StepAction;
  readonly process: number;
  readonly round: number;
  readonly from: readonly Omission[];
  readonly to: readonly Omission[];
  readonly flip?: Change;
}

class Recursion {
  /** Indexed by round k: the number of links, (2n−1)^(r−k), between a secret's two executions. */
  readonly #links: readonly bigint[];
  readonly #all: readonly number[];

  constructor(
    n: number,
    readonly rounds: number,
  ) {
    this.#all = Array.from({ length: n }, (_, p) => p);
    this.#links = Array.from(
      { length: rounds + 1 },
      (_, k) => BigInt(2 * n - 1) ** BigInt(rounds - k),
    );
  }

  /** From α^i to α^(i+1): before the first round only p_i knows its input. */
  turn(i: number): Lemma {
    const flip: Change = { kind: 'input', process: i, from: 0, to: 1 };
    const action: StepAction = { kind: 'changes', changes: [flip] };
    const whole = this.#join({ action, process: i, round: 0, from: [], to: [], flip });
    const parts = whole.kind === 'lemma' ? whole.parts : () => [whole];
    const ends = `α^${i} to α^${i + 1}`;
    return { kind: 'lemma', title: ends, length: this.#links[0]!, effect: [flip], parts };
  }

  /**
   * The links between a secret's two executions. After the last round one link is enough, because
   * any other process is a witness.
   */
  #join(secret: Secret): Derivation {
    const { action, process, round, from, to, flip } = secret;
    const title = actionTitle(action, DEFAULT_NAMES);
    const effect: readonly Change[] = [flip ?? { kind: 'omissions', from, to }];
    if (round === this.rounds)
      return { kind: 'link', changes: effect, witness: process === 0 ? 1 : 0, title, action };
    const parts = () => this.#keep(secret);
    return { kind: 'lemma', title, action, length: this.#links[round]!, effect, parts };
  }

  /** A secret survives another round if all of its process's messages in that round are lost. */
  #keep(secret: Secret): readonly Derivation[] {
    const { process, from, to } = secret;
    const round = secret.round + 1;
    const peers = this.#all.filter((q) => q !== process);
    const all: Omission = { process, round, kind: 'network', peers };
    return [
      this.#silence(from, all),
      this.#join({ ...secret, round, from: [...from, all], to: [...to, all] }),
      reverse(this.#silence(to, all)),
    ];
  }

  /**
   * Drops the messages in `all` one by one, highest receiver first. Each loss is a secret that only
   * its receiver knows.
   */
  #silence(before: readonly Omission[], all: Omission): Lemma {
    const { process: p, round, peers } = all;
    const after = (i: number) =>
      i === 0 ? before : [...before, { ...all, peers: peers.slice(-i) }];
    const until = (i: number): readonly Change[] => [
      { kind: 'omissions', from: before, to: after(i) },
    ];
    const at = (i: number): Derivation => {
      const q = peers.at(-1 - i)!;
      const action: StepAction = { kind: 'drop', process: p, to: q, round };
      return this.#join({ action, process: q, round, from: after(i), to: after(i + 1) });
    };
    return {
      kind: 'lemma',
      ...titled({ kind: 'mute', process: p, round }),
      length: BigInt(peers.length) * this.#links[round]!,
      effect: until(peers.length),
      until,
      parts: () => ({ length: peers.length, at, links: () => this.#links[round]! }),
    };
  }
}
