import type { Crash } from '../../../kernel/model/execution.js';
import { LazyList, once } from '../../../support/collections/lazy.js';
import { flips } from '../../chain/change.js';
import { crashesBetween } from '../../chain/changes-between.js';
import { type Derivation, inSequence, type Lemma, type Parts } from '../../chain/derivation.js';
import { named, type StepAction } from '../../chain/step-action.js';
import { ActPlanner, type DraftedAct, type PlannedAct } from './acts.js';
import { type CrashesAndInputs, lemma, link, withoutFlips } from './lazy-lemma.js';
import { type Processes, type SilencedSet, silencedSets, without } from './silenced-set.js';
import type { Split } from './split.js';
import { noCrashes, TurnCrashes, type When } from './turn-crashes.js';

/**
 * Builds the short chain as a tree of lemmas. This folder's README explains it with a diagram.
 *
 * A change can only go unnoticed while the processes that know of it are silent. A *turn* of round
 * k is a part of the chain in which one set of processes is silent from round k on, and its *act*
 * is the change that this silence hides. In round 1, the silent processes flip their inputs. In a
 * later round, they lose or regain messages of the previous round, which is how a turn of that
 * round begins and ends. So the turns of round k+1 are nested in those of round k:
 *
 *     round 1   silence p0 ............................ flip p0's input ...
 *     round 2     silence p1, lose p0→p1, silence p2 instead, lose p0→p2 ...
 *
 * This class puts the turns and acts in order. `split.ts` says how many processes are silenced
 * together, `acts.ts` lists the acts, and `turn-crashes.ts` gives the crashes at each point.
 */
export class Recursion {
  readonly #crashes: TurnCrashes;
  readonly #planner: ActPlanner;

  constructor(readonly split: Split) {
    this.#crashes = new TurnCrashes(split);
    this.#planner = new ActPlanner(split, this.#crashes);
  }

  /** From α^0 to α^n: silences each block of processes from round 1, and flips its inputs. */
  whole(): Lemma {
    const { n, blocks, length } = this.split;
    const size = this.split.size(1);
    // The last block overlaps the previous one if `size` does not divide n.
    const sets = Array.from({ length: blocks }, (_, i) =>
      range(Math.min(i * size, n - size), size),
    );
    const turns = silencedSets([[], ...sets, []]);
    // Part 2j leads to turn j, part 2j+1 flips its inputs, and the last part leads to α^n.
    const stateAt = (i: number): CrashesAndInputs => {
      const crashes =
        i === 0 || i > 2 * blocks
          ? []
          : this.#crashes.crashesFrom(
              1,
              turns[(i - 1) >> 1]!,
              [],
              i % 2 === 1 ? 'before' : 'after',
            );
      return { crashes, flipped: range(0, Math.min(n, (i >> 1) * size)) };
    };
    const parts = () =>
      turns.flatMap((turn, i) => {
        const approach =
          i === 0 ? this.#enter(1, turn) : this.#nextTurn(1, turns[i - 1]!, turn, []);
        const flip = this.#flip(turn, range(i * size, Math.min(size, n - i * size)));
        return i === blocks - 1 ? [approach, flip, this.#leave(1, turn)] : [approach, flip];
      });
    return lemma(
      named(() => 'α^0 to α^n'),
      length,
      parts,
      stateAt,
      2 * blocks + 1,
    );
  }

  #flip(turn: SilencedSet, flipping: Processes): Derivation {
    const action: StepAction = { kind: 'propose', processes: flipping, value: 1 };
    const isFirstOrLast =
      this.split.rounds === 1 && (turn.before.length === 0 || turn.after.length === 0);
    return this.#act(
      1,
      { turn, action, before: noCrashes, after: noCrashes },
      flipping,
      isFirstOrLast,
    );
  }

  /**
   * From α^0 to the first turn of round `k`. Before the last round, part 2j leads to the turn of
   * group j, and part 2j+1 is the act in which that group loses its messages.
   */
  #enter(k: number, turn: SilencedSet): Derivation {
    const action: StepAction = { kind: 'crash', incoming: turn.silent, outgoing: [], round: k };
    if (k === this.split.rounds)
      return link(
        action,
        () => crashesBetween([], this.#crashes.crashesFrom(k, turn, [], 'before')),
        () => this.#crashes.receiver(turn, 'before'),
      );
    const groups = this.split.groups(k);
    const acts = this.#planner.completed(
      new LazyList(groups, (i) => this.#planner.loss(k, turn, [], i)),
    );
    const parts = () => {
      const first = acts.at(0);
      const start = [
        this.#enter(k + 1, first.turn),
        this.#act(k + 1, first, [], k + 1 === this.split.rounds),
      ];
      return inSequence(start, this.#between(k + 1, acts));
    };
    const stateAt = (i: number) => (i === 0 ? withoutFlips([]) : this.#stateAmong(k, acts, i - 2));
    return lemma(action, this.split.entry(k), parts, stateAt, 2 * groups - 1);
  }

  /**
   * From the last turn of round `k` to α^n. Before the last round, part 2j−1 is the act in which
   * group j regains its messages, and part 2j leads away from that group's turn.
   */
  #leave(k: number, turn: SilencedSet): Derivation {
    const action: StepAction = { kind: 'crash', incoming: [], outgoing: turn.silent, round: k };
    if (k === this.split.rounds)
      return link(
        action,
        () => crashesBetween(this.#crashes.crashesFrom(k, turn, [], 'after'), []),
        () => this.#crashes.receiver(turn, 'after'),
      );
    const groups = this.split.groups(k);
    const regain = (i: number): DraftedAct =>
      i === groups - 1
        ? this.#planner.lastRegain(k, turn, noCrashes)
        : this.#planner.regain(k, turn, [], i);
    const acts = this.#planner.completed(new LazyList(groups, regain));
    const parts = () => {
      const last = acts.at(groups - 1);
      return inSequence(this.#between(k + 1, acts), [
        this.#act(k + 1, last, [], k + 1 === this.split.rounds),
        this.#leave(k + 1, last.turn),
      ]);
    };
    const count = 2 * groups - 1;
    const stateAt = (i: number) => (i === count ? withoutFlips([]) : this.#stateAmong(k, acts, i));
    return lemma(action, this.split.entry(k), parts, stateAt, count);
  }

  /**
   * From one turn of round `k` to the next, while all of `silentEarlier` are already silent.
   */
  #nextTurn(k: number, turn: SilencedSet, next: SilencedSet, silentEarlier: Processes): Derivation {
    const [incoming, outgoing] = [
      without(next.silent, turn.silent),
      without(turn.silent, next.silent),
    ];
    const action: StepAction = { kind: 'crash', incoming, outgoing, round: k };
    if (k === this.split.rounds) return this.#nextLastRoundTurn(action, turn, next, silentEarlier);
    const acts = once(() =>
      this.#planner.completed(this.#planner.drafts(k, turn, next, silentEarlier)),
    );
    const parts = () => this.#between(k + 1, acts());
    const stateAt = (i: number) => this.#stateAmong(k, acts(), i);
    // `#between` makes 2a−3 parts from a acts, and a is 2·groups, or one less with a swap.
    const count = 4 * this.split.groups(k) - (this.split.canSwap(k, incoming.length) ? 5 : 3);
    return lemma(action, this.split.step(k, incoming.length), parts, stateAt, count);
  }

  /**
   * In the last round, moving to the next turn takes one link if the same process hears both turns.
   * Otherwise it takes two, and no process crashes in that round in the execution between them.
   */
  #nextLastRoundTurn(
    action: StepAction,
    turn: SilencedSet,
    next: SilencedSet,
    silentEarlier: Processes,
  ): Derivation {
    const { rounds } = this.split;
    const [start, end] = [
      () => this.#crashes.crashesFrom(rounds, turn, silentEarlier, 'after'),
      () => this.#crashes.crashesFrom(rounds, next, silentEarlier, 'before'),
    ];
    const [one, other] = [
      this.#crashes.receiver(turn, 'after'),
      this.#crashes.receiver(next, 'before'),
    ];
    if (one === other)
      return link(
        action,
        () => crashesBetween(start(), end()),
        () => one,
      );
    const parts = () => [
      link(
        undefined,
        () => crashesBetween(start(), []),
        () => one,
      ),
      link(
        undefined,
        () => crashesBetween([], end()),
        () => other,
      ),
    ];
    return lemma(action, 2n, parts, (i) => withoutFlips([start, () => [], end][i]!()), 2);
  }

  /**
   * The parts between the first act and the last, excluding both. Part 2j leads from the turn of
   * act j to the next turn, and part 2j+1 is act j+1. The turns belong to round `k`.
   */
  #between(k: number, acts: LazyList<PlannedAct>): Parts {
    const pass = (from: PlannedAct, to: PlannedAct): Derivation =>
      this.#nextTurn(k, from.turn, to.turn, from.after().silent);
    return {
      length: 2 * acts.length - 3,
      at: (i) => {
        const next = acts.at((i >> 1) + 1);
        return i % 2 === 0 ? pass(acts.at(i >> 1), next) : this.#act(k, next, [], false);
      },
      links: (i) => (i % 2 === 0 ? this.split.step(k) : this.split.act),
    };
  }

  /**
   * The state at a point in a sequence of acts. Point 0 is just after the first act, point 1 just
   * before the second, point 2 just after the second, and so on. Point −1 is before the first.
   */
  #stateAmong(k: number, acts: LazyList<PlannedAct>, point: number): CrashesAndInputs {
    const act = acts.at(Math.floor((point + 1) / 2));
    return this.#stateAround(k, act, point % 2 === 0 ? 'after' : 'before');
  }

  /** All crashes from round `k` on before or after an act in round k+1. */
  #stateAround(k: number, act: PlannedAct, when: When): CrashesAndInputs {
    const { crashes, silent } = act[when]();
    return withoutFlips([...crashes, ...this.#crashes.crashesFrom(k + 1, act.turn, silent, when)]);
  }

  /**
   * An act in round `k`. All processes that are silent from that round on change at once, and no
   * other process learns of the change before the end. If only two processes are correct, a second
   * link swaps which of the two hears the processes silenced in the last round. The chain's first
   * and last acts (`isFirstOrLast`) never need that link.
   */
  #act(k: number, act: PlannedAct, flipping: Processes, isFirstOrLast: boolean): Derivation {
    const [start, end] = [
      () => this.#stateAround(k - 1, act, 'before').crashes,
      () => this.#stateAround(k - 1, act, 'after').crashes,
    ];
    const receivers = once(() => this.#crashes.receivers(this.#crashes.innermostTurn(k, act.turn)));
    const changes = (to: readonly Crash[]) => [...flips(flipping), ...crashesBetween(start(), to)];
    const bystander = () => receivers().neither;
    if (!this.split.isTight || isFirstOrLast)
      return link(
        act.action,
        () => changes(end()),
        () => bystander()!,
      );
    const unheard = () =>
      end().map((crash) => (crash.round === this.split.rounds ? { ...crash, reaches: [] } : crash));
    const parts = () => [
      link(
        act.action,
        () => changes(unheard()),
        () => bystander() ?? receivers().after,
      ),
      link(
        undefined,
        () => crashesBetween(unheard(), end()),
        () => bystander() ?? receivers().before,
      ),
    ];
    const stateAt = (i: number): CrashesAndInputs => ({
      crashes: [start, unheard, end][i]!(),
      flipped: i === 0 ? [] : flipping,
    });
    return lemma(act.action, 2n, parts, stateAt, 2);
  }
}

function range(from: number, count: number): Processes {
  return Array.from({ length: Math.max(0, count) }, (_, i) => from + i);
}
