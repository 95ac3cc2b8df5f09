import type { Crash } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { allPropose } from '../../model/failures/omissions.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import type { Chain } from '../chain/chain.js';
import {
  type Change,
  crashChange,
  type Lemma,
  type Link,
  lemmaOf,
  type Parts,
  reverse,
} from '../chain/derivation.js';
import { type ChainNaming, PATH_NAMES, textbookNames } from '../chain/name.js';
import { named, type StepAction } from '../chain/step-action.js';
import { actionTitle } from '../chain/step-titles.js';
import { TextbookLengths } from './textbook-lengths.js';

/**
 * The textbook chain from α^0 to α^n under crashes, for 0 ≤ rounds ≤ min(f, n−2). For each process
 * in turn, it silences the process from round 1, flips its input, and restores its messages
 * (docs/theory.md).
 */
export function crashChain(model: Model): Chain {
  const recursion = new TextbookLemmas(model.n, model.rounds);
  return chainOfTurns(model, (i) => recursion.turn(i), PATH_NAMES);
}

/**
 * Builds a chain from n parts, called turns. Turn i flips the input of p_i, and so leads from α^i
 * to α^(i+1), where α^i is the failure-free execution in which the first i inputs are 1. One-round
 * chains use the textbook names instead of `naming`.
 */
export function chainOfTurns(
  model: Model,
  turnOf: (i: number) => Lemma,
  naming: ChainNaming,
): Chain {
  const { n, rounds } = model;
  const turns = Array.from({ length: n }, (_, i) => turnOf(i));
  const derivation = lemmaOf(
    named(() => 'α^0 to α^n'),
    turns,
  );
  const names = rounds === 1 ? textbookNames(n) : naming;
  return { model, start: allPropose(n, 0), derivation, ...names };
}

/**
 * The lemmas of the recursion. `alive` lists, in increasing order, the processes that have not
 * crashed before the lemma's round.
 *
 * A lemma is a sub-chain with `length` links and the net change `effect`. Its `parts` are links or
 * smaller lemmas, and `until(i)` is the net change of the first i parts.
 */
export class TextbookLemmas {
  constructor(
    readonly n: number,
    readonly rounds: number,
    readonly lengths: TextbookLengths = new TextbookLengths(rounds),
  ) {}

  /** From α^i to α^(i+1): the input of p_i can change unnoticed only while no process hears p_i. */
  turn(i: number): Lemma {
    const flip: Link = {
      kind: 'link',
      changes: [{ kind: 'input', process: i, from: 0, to: 1 }],
      witness: i === 0 ? 1 : 0,
    };
    return {
      kind: 'lemma',
      title: `α^${i} to α^${i + 1}`,
      length: this.lengths.unnoticed(1, this.n),
      effect: flip.changes,
      parts: () => this.unnoticed(flip, i, 1, [...Array(this.n).keys()]),
    };
  }

  /** Makes a change that p would report in `round`: silences p, takes the link, and restores p. */
  protected unnoticed(link: Link, p: number, round: number, alive: readonly number[]): Parts {
    if (round > this.rounds) return [link];
    const silencing = this.silence(p, round, alive);
    return [silencing, link, reverse(silencing)];
  }

  /**
   * Leads from an execution with no crash in `round` or later to the same execution with p silent
   * (sending nothing) from that round on.
   */
  silence(p: number, round: number, alive: readonly number[]): Lemma {
    const action: StepAction = { kind: 'silence', process: p, round };
    return {
      kind: 'lemma',
      title: actionTitle(action, DEFAULT_NAMES),
      action,
      length: this.lengths.silence(round, alive.length),
      effect: [crashChange(p, undefined, { process: p, round, reaches: [] })],
      until: (i) => this.#silenceUntil(p, round, alive, i),
      parts: () => this.#silenceParts(p, round, alive),
    };
  }

  /** The net change of the first `i` parts of `#silenceParts`. */
  #silenceUntil(p: number, round: number, alive: readonly number[], i: number): readonly Change[] {
    const others = alive.filter((q) => q !== p);
    const left = others.length - (round === this.rounds ? i : i - 1);
    const to = crashOf({ p, round, others, left }, this.rounds);
    return i === 0 ? [] : [crashChange(p, undefined, to)];
  }

  /**
   * The first part silences p from the next round on, and each later part removes one message. The
   * last round needs only the removals, each a single link, as no receiver can pass anything on.
   */
  #silenceParts(p: number, round: number, alive: readonly number[]): Parts {
    const others = alive.filter((q) => q !== p);
    const removal = (i: number): Removal => ({ p, round, others, left: others.length - i });
    if (round === this.rounds) return others.map((_, i) => linkOf(removal(i), this.rounds));
    const firstPartLength = this.lengths.silence(round + 1, alive.length);
    const removalLength = this.lengths.unnoticed(round + 1, others.length);
    return {
      length: alive.length,
      at: (i) =>
        i === 0 ? this.silence(p, round + 1, alive) : this.#removeMessage(removal(i - 1)),
      links: (i) => (i === 0 ? firstPartLength : removalLength),
    };
  }

  /** Removes the message p→q of a round while q is silent in all later rounds. */
  #removeMessage(removal: Removal): Lemma {
    const { p, round, others, left } = removal;
    const q = others[left - 1]!;
    const link = linkOf(removal, this.rounds);
    const action: StepAction = { kind: 'drop', process: p, to: q, round };
    return {
      kind: 'lemma',
      title: actionTitle(action, DEFAULT_NAMES),
      action,
      length: this.lengths.unnoticed(round + 1, others.length),
      effect: link.changes,
      parts: () => this.unnoticed(link, q, round + 1, others),
    };
  }
}

/**
 * In `round`, p still reaches the first `left` of the other live processes. Its message to the last
 * of those is the one to remove.
 */
interface Removal {
  readonly p: number;
  readonly round: number;
  readonly others: readonly number[];
  readonly left: number;
}

function linkOf(removal: Removal, rounds: number): Link {
  const { p, round, others, left } = removal;
  const q = others[left - 1]!;
  const to = { process: p, round, reaches: others.slice(0, left - 1) };
  return {
    kind: 'link',
    changes: [crashChange(p, crashOf(removal, rounds), to, q)],
    // Only q notices, so any other live process is a witness. One exists because rounds ≤ n−2.
    witness: (others[0] === q ? others[1] : others[0]) ?? q,
  };
}

/** A process that reaches all others in a round crashes in the next one, if there is one. */
function crashOf({ p, round, others, left }: Removal, rounds: number): Crash | undefined {
  if (left < others.length) return { process: p, round, reaches: others.slice(0, left) };
  return round === rounds ? undefined : { process: p, round: round + 1, reaches: [] };
}
