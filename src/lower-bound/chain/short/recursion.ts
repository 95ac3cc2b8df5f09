import { LazyList, once } from '../../../collections/lazy.js';
import type { Crash } from '../../../kernel/model/execution.js';
import { plural } from '../../../text/count.js';
import { crashesBetween } from '../changes-between.js';
import {
  type Change,
  type Derivation,
  inSequence,
  type Lemma,
  type Link,
  type Parts,
} from '../derivation.js';
import {
  complement,
  GroupOrder,
  type Processes,
  type SilencedSet,
  silencedSets,
  union,
  without,
} from './silenced-set.js';
import type { Split } from './split.js';

/*
 * Builds the short chain, which docs/explanation/short.md explains with a diagram. The terms are:
 * - A turn of round k is a part of the chain that silences one set of processes from round k on
 *   (`SilencedSet`). The turns of round k+1 are nested in those of round k.
 * - A turn's act is the change that this silence hides. In round 1, a block of processes flips its
 *   inputs. In a later round, the silent processes lose or regain messages of the previous round.
 * - The other processes lose a turn's messages group by group, and regain them after the act. Each
 *   group does so in its own turn of the next round, in the order that `GroupOrder` gives.
 * - The split says how many processes are silenced together in each round (`split.ts`).
 * - α^0 and α^n, the chain's ends, are the failure-free executions with all inputs 0 and 1.
 * - A lemma is a titled sequence of parts, each of which is a link or another lemma.
 * - A turn's `before` and `after` are the silent sets of the previous and next turns.
 * - `above` holds the processes that the enclosing turns have silenced from an earlier round.
 */

/**
 * The crashes in one round during a turn of the next round, and the processes that are silent
 * because they crashed in this round or earlier.
 */
interface RoundCrashes {
  readonly crashes: readonly Crash[];
  readonly silent: Processes;
}

/** A turn and its act, which either changes the previous round's crashes or flips inputs. */
interface PlannedAct {
  readonly turn: SilencedSet;
  readonly title: string;
  readonly before: () => RoundCrashes;
  readonly after: () => RoundCrashes;
}

/** An act whose neighbours are not determined yet. `turn` is set if it is already known. */
interface DraftedAct {
  readonly silent: Processes;
  readonly turn?: SilencedSet;
  readonly title: string;
  readonly after: () => RoundCrashes;
}

/** Before or after the act of a turn. */
type When = 'before' | 'after';

/** The state between two links: all crashes, and the processes whose input is 1 by then. */
interface CrashesAndInputs {
  readonly crashes: readonly Crash[];
  readonly flipped: Processes;
}

const noCrashes = (): RoundCrashes => ({ crashes: [], silent: [] });

/**
 * The lemmas of the short chain (docs/explanation/short.md). Everything is computed on demand, and
 * the lengths come from the split.
 */
export class Recursion {
  readonly #groupOrders = new WeakMap<SilencedSet, GroupOrder>();
  readonly #nested = new WeakMap<SilencedSet, SilencedSet>();

  constructor(readonly split: Split) {}

  /** Silences each block in turn from round 1, and flips its inputs. */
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
          : this.#crashesFrom(1, turns[(i - 1) >> 1]!, [], i % 2 === 1 ? 'before' : 'after');
      return { crashes, flipped: range(0, Math.min(n, (i >> 1) * size)) };
    };
    const parts = () =>
      turns.flatMap((turn, i) => {
        const approach =
          i === 0 ? this.#enter(1, turn) : this.#nextTurn(1, turns[i - 1]!, turn, []);
        const flip = this.#flip(turn, range(i * size, Math.min(size, n - i * size)));
        return i === blocks - 1 ? [approach, flip, this.#leave(1, turn)] : [approach, flip];
      });
    return lemma('α^0 to α^n', length, parts, stateAt, 2 * blocks + 1);
  }

  #flip(turn: SilencedSet, flipping: Processes): Derivation {
    const title = `${names(flipping)} ${plural(flipping.length, 'proposes', 'propose')} 1`;
    const isFirstOrLast =
      this.split.rounds === 1 && (turn.before.length === 0 || turn.after.length === 0);
    return this.#act(
      1,
      { turn, title, before: noCrashes, after: noCrashes },
      flipping,
      isFirstOrLast,
    );
  }

  /**
   * From α^0 to the first turn of round `k`. Before the last round, part 2j leads to the turn of
   * group j, and part 2j+1 is the act in which that group loses its messages.
   */
  #enter(k: number, turn: SilencedSet): Derivation {
    const title = `silence ${names(turn.silent)} from round ${k}`;
    if (k === this.split.rounds)
      return link(
        title,
        () => crashesBetween([], this.#crashesFrom(k, turn, [], 'before')),
        () => this.#receiver(turn, 'before'),
      );
    const groups = this.split.groups(k);
    const acts = this.#acts(new LazyList(groups, (i) => this.#loss(k, turn, [], i)));
    const parts = () => {
      const first = acts.at(0);
      const start = [
        this.#enter(k + 1, first.turn),
        this.#act(k + 1, first, [], k + 1 === this.split.rounds),
      ];
      return inSequence(start, this.#between(k + 1, acts));
    };
    const stateAt = (i: number) =>
      i === 0
        ? withoutFlips([])
        : this.#stateAround(k, acts.at((i - 1) >> 1), i % 2 === 1 ? 'before' : 'after');
    return lemma(title, this.split.entry(k), parts, stateAt, 2 * groups - 1);
  }

  /**
   * From the last turn of round `k` to α^n. Before the last round, part 2j−1 is the act in which
   * group j regains its messages, and part 2j leads away from that group's turn.
   */
  #leave(k: number, turn: SilencedSet): Derivation {
    const title = `let ${names(turn.silent)} speak from round ${k}`;
    if (k === this.split.rounds)
      return link(
        title,
        () => crashesBetween(this.#crashesFrom(k, turn, [], 'after'), []),
        () => this.#receiver(turn, 'after'),
      );
    const groups = this.split.groups(k);
    const regain = (i: number): DraftedAct =>
      i === groups - 1 ? this.#lastRegain(k, turn, noCrashes) : this.#regain(k, turn, [], i);
    const acts = this.#acts(new LazyList(groups, regain));
    const parts = () => {
      const last = acts.at(groups - 1);
      return inSequence(this.#between(k + 1, acts), [
        this.#act(k + 1, last, [], k + 1 === this.split.rounds),
        this.#leave(k + 1, last.turn),
      ]);
    };
    const count = 2 * groups - 1;
    const stateAt = (i: number) =>
      i === count
        ? withoutFlips([])
        : this.#stateAround(k, acts.at((i + 1) >> 1), i % 2 === 1 ? 'before' : 'after');
    return lemma(title, this.split.entry(k), parts, stateAt, count);
  }

  /**
   * From one turn of round `k` to the next, while all of `above` are silent from an earlier round.
   */
  #nextTurn(k: number, turn: SilencedSet, next: SilencedSet, above: Processes): Derivation {
    const [incoming, outgoing] = [
      without(next.silent, turn.silent),
      without(turn.silent, next.silent),
    ];
    const title = `silence ${names(incoming)} instead of ${names(outgoing)} from round ${k}`;
    if (k === this.split.rounds) return this.#nextLastRoundTurn(title, turn, next, above);
    const acts = once(() => this.#acts(this.#drafts(k, turn, next, above)));
    const parts = () => this.#between(k + 1, acts());
    const stateAt = (i: number) =>
      this.#stateAround(k, acts().at((i + 1) >> 1), i % 2 === 1 ? 'before' : 'after');
    // `#between` makes 2a−3 parts from a acts, and a is 2·groups, or one less with a swap.
    const count = 4 * this.split.groups(k) - (this.split.canSwap(k, incoming.length) ? 5 : 3);
    return lemma(title, this.split.step(k, incoming.length), parts, stateAt, count);
  }

  /**
   * In the last round, moving to the next turn takes one link if the same process hears both turns.
   * Otherwise it takes two, and no process crashes in that round in the execution between them.
   */
  #nextLastRoundTurn(
    title: string,
    turn: SilencedSet,
    next: SilencedSet,
    above: Processes,
  ): Derivation {
    const { rounds } = this.split;
    const [start, end] = [
      () => this.#crashesFrom(rounds, turn, above, 'after'),
      () => this.#crashesFrom(rounds, next, above, 'before'),
    ];
    const [one, other] = [this.#receiver(turn, 'after'), this.#receiver(next, 'before')];
    if (one === other)
      return link(
        title,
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
    return lemma(title, 2n, parts, (i) => withoutFlips([start, () => [], end][i]!()), 2);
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
   * Completes each draft from its neighbours. No process is silent before the first act or after
   * the last, unless that act's turn is already known.
   */
  #acts(drafts: LazyList<DraftedAct>): LazyList<PlannedAct> {
    const silentIn = (i: number): Processes =>
      i < 0 || i === drafts.length ? [] : drafts.at(i).silent;
    return new LazyList(drafts.length, (i) => {
      const { silent, title, after, turn } = drafts.at(i);
      return {
        turn: turn ?? { silent, before: silentIn(i - 1), after: silentIn(i + 1) },
        title,
        before: i === 0 ? noCrashes : drafts.at(i - 1).after,
        after,
      };
    });
  }

  /**
   * The round-(k+1) acts from `turn` to `next`. All groups but the last regain the messages of
   * `turn`. The handover covers the last regain and the first loss, and then the other groups lose
   * the messages of `next`. The first and last drafts are untitled placeholders for the acts of
   * `turn` and `next` themselves.
   */
  #drafts(k: number, turn: SilencedSet, next: SilencedSet, above: Processes): LazyList<DraftedAct> {
    const handover = this.#handover(k, turn, next, above);
    const [handoverStart, handoverLast] = [
      this.split.groups(k) - 1,
      this.split.groups(k) - 2 + handover.length,
    ];
    return new LazyList(handoverStart + handoverLast + 1, (i) => {
      if (i < handoverStart) return this.#regain(k, turn, above, i);
      return handover[i - handoverStart] ?? this.#loss(k, next, above, i - handoverLast);
    });
  }

  /** All crashes from round `k` on before or after an act in round k+1. */
  #stateAround(k: number, act: PlannedAct, when: When): CrashesAndInputs {
    const { crashes, silent } = act[when]();
    return withoutFlips([...crashes, ...this.#crashesFrom(k + 1, act.turn, silent, when)]);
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
    const receivers = once(() => this.#receivers(this.#innermostTurn(k, act.turn)));
    const changes = (to: readonly Crash[]) => [...flips(flipping), ...crashesBetween(start(), to)];
    const bystander = () => receivers().neither;
    if (!this.split.isTight || isFirstOrLast)
      return link(
        act.title,
        () => changes(end()),
        () => bystander()!,
      );
    const unheard = () =>
      end().map((crash) => (crash.round === this.split.rounds ? { ...crash, reaches: [] } : crash));
    const parts = () => [
      link(
        act.title,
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
    return lemma(act.title, 2n, parts, stateAt, 2);
  }

  /**
   * For a last-round turn, the process that hears its silent processes before the act, the one that
   * hears them after it, and a correct process that does neither.
   */
  #receivers(turn: SilencedSet): {
    readonly before: number;
    readonly after: number;
    readonly neither: number | undefined;
  } {
    const [before, after] = [this.#receiver(turn, 'before'), this.#receiver(turn, 'after')];
    return {
      before,
      after,
      neither: complement(this.split.n, turn.silent).find((p) => p !== before && p !== after),
    };
  }

  /**
   * The crashes from round `k` on, before or after a turn's act, while all of `above` are silent
   * from an earlier round.
   */
  #crashesFrom(k: number, turn: SilencedSet, above: Processes, when: When): readonly Crash[] {
    if (k === this.split.rounds)
      return crashes(without(turn.silent, above), k, [this.#receiver(turn, when)]);
    const here =
      when === 'before'
        ? this.#lost(k, turn, above, this.split.groups(k) - 1)
        : this.#regained(k, turn, above, 1);
    return [
      ...here.crashes,
      ...this.#crashesFrom(k + 1, this.#nestedTurn(k, turn), turn.silent, when),
    ];
  }

  /** The first `groups` groups have lost the messages from the newly silenced processes. */
  #lost(k: number, turn: SilencedSet, above: Processes, groups: number): RoundCrashes {
    return crashesOfRound(
      k,
      turn.silent,
      above,
      turn.before,
      this.#groupOrder(k, turn).hearingAfterLoss(groups),
    );
  }

  /**
   * The first `groups` groups have regained the messages from the processes leaving the silent set.
   */
  #regained(k: number, turn: SilencedSet, above: Processes, groups: number): RoundCrashes {
    return crashesOfRound(
      k,
      turn.silent,
      above,
      turn.after,
      this.#groupOrder(k, turn).hearingAfterRegain(groups),
    );
  }

  /**
   * Group `i` loses the messages from the newly silenced processes. The last group is silent during
   * the act, so it need not lose them.
   */
  #loss(k: number, turn: SilencedSet, above: Processes, i: number): DraftedAct {
    if (i === this.split.groups(k) - 1) {
      const nested = this.#nestedTurn(k, turn);
      return { silent: nested.silent, turn: nested, title: '', after: noCrashes };
    }
    const group = this.#groupOrder(k, turn).lose(i);
    const senders = names(without(turn.silent, turn.before));
    const title = `lose ${senders}→${names(group)} in round ${k}`;
    return {
      silent: union(turn.silent, group),
      title,
      after: () => this.#lost(k, turn, above, i + 1),
    };
  }

  /**
   * Group `i` regains the messages from the processes leaving the silent set. The first group is
   * silent during the act, and regains them in the act itself.
   */
  #regain(k: number, turn: SilencedSet, above: Processes, i: number): DraftedAct {
    const after = () => this.#regained(k, turn, above, i + 1);
    if (i > 0) return this.#regainOf(k, turn, i, after);
    const nested = this.#nestedTurn(k, turn);
    return { silent: nested.silent, turn: nested, title: '', after };
  }

  #lastRegain(k: number, turn: SilencedSet, after: () => RoundCrashes): DraftedAct {
    return this.#regainOf(k, turn, this.split.groups(k) - 1, after);
  }

  #regainOf(k: number, turn: SilencedSet, i: number, after: () => RoundCrashes): DraftedAct {
    const group = this.#groupOrder(k, turn).regain(i);
    const senders = names(without(turn.silent, turn.after));
    const title = `restore ${senders}→${names(group)} in round ${k}`;
    return { silent: union(turn.silent, group), title, after };
  }

  /**
   * The incoming processes replace the outgoing ones at once if both fit in one silent set.
   * Otherwise the outgoing processes leave first.
   */
  #handover(
    k: number,
    turn: SilencedSet,
    next: SilencedSet,
    above: Processes,
  ): readonly DraftedAct[] {
    const [incoming, outgoing] = [
      without(next.silent, turn.silent),
      without(turn.silent, next.silent),
    ];
    const first = this.#loss(k, next, above, 0);
    if (this.split.canSwap(k, incoming.length))
      return [
        { ...first, title: `${names(incoming)} in place of ${names(outgoing)} in round ${k}` },
      ];
    const staying = without(turn.silent, outgoing);
    return [this.#lastRegain(k, turn, () => crashesOfRound(k, staying, above, staying, [])), first];
  }

  /** The round-(k+1) turn during which a round-`k` turn's act takes place. */
  #nestedTurn(k: number, turn: SilencedSet): SilencedSet {
    const cached = this.#nested.get(turn);
    if (cached !== undefined) return cached;
    const order = this.#groupOrder(k, turn);
    const [before, silent, after] = [
      order.lose(order.count - 2),
      order.regain(0),
      order.regain(1),
    ].map((group) => union(turn.silent, group));
    const made: SilencedSet = { silent: silent!, before: before!, after: after! };
    this.#nested.set(turn, made);
    return made;
  }

  /** The last-round turn during which a round-`k` turn's act takes place. */
  #innermostTurn(k: number, turn: SilencedSet): SilencedSet {
    return k === this.split.rounds ? turn : this.#innermostTurn(k + 1, this.#nestedTurn(k, turn));
  }

  /**
   * The only process that hears the processes silenced in the last round. It does not notice the
   * change from one turn to the next. It is the lowest process that is silent in neither this turn
   * nor the adjacent one or, failing that, the lowest that is not silent in this turn.
   */
  #receiver({ silent, before, after }: SilencedSet, when: When): number {
    const adjacent =
      (when === 'before' && before.length > 0) || after.length === 0 ? before : after;
    return (
      complement(this.split.n, union(silent, adjacent))[0] ?? complement(this.split.n, silent)[0]!
    );
  }

  #groupOrder(k: number, turn: SilencedSet): GroupOrder {
    const cached = this.#groupOrders.get(turn);
    if (cached !== undefined) return cached;
    const made = new GroupOrder(this.split, k, turn);
    this.#groupOrders.set(turn, made);
    return made;
  }
}

/**
 * The round-`k` crashes of `silent`. Processes that are also in the adjacent turn `adjacent` reach
 * no process, and the rest reach `receivers`.
 */
function crashesOfRound(
  k: number,
  silent: Processes,
  above: Processes,
  adjacent: Processes,
  receivers: Processes,
): RoundCrashes {
  const here = without(silent, above);
  const moving = without(here, adjacent);
  return {
    silent,
    crashes: [...crashes(moving, k, receivers), ...crashes(without(here, moving), k, [])],
  };
}

function crashes(processes: Processes, round: number, reaches: Processes): readonly Crash[] {
  return processes.map((process) => ({ process, round, reaches }));
}

function withoutFlips(crashes: readonly Crash[]): CrashesAndInputs {
  return { crashes, flipped: [] };
}

function flips(processes: Processes): readonly Change[] {
  return processes.map((process) => ({ kind: 'input', process, from: 0, to: 1 }));
}

/** A link that is computed lazily. */
function link(
  title: string | undefined,
  changes: () => readonly Change[],
  witness: () => number,
): Link {
  const cached = once(changes);
  return {
    kind: 'link',
    get changes() {
      return cached();
    },
    get witness() {
      return witness();
    },
    title,
  };
}

/** A lemma whose state before part i is `stateAt(i)`. `stateAt(count)` is its final state. */
function lemma(
  title: string,
  length: bigint,
  parts: () => Parts,
  stateAt: (i: number) => CrashesAndInputs,
  count: number,
): Lemma {
  const until = (i: number) => {
    const [start, then] = [stateAt(0), stateAt(i)];
    return [
      ...flips(without(then.flipped, start.flipped)),
      ...crashesBetween(start.crashes, then.crashes),
    ];
  };
  const totalEffect = once(() => until(count));
  return {
    kind: 'lemma',
    title,
    length,
    get effect() {
      return totalEffect();
    },
    until,
    parts,
  };
}

function range(from: number, count: number): Processes {
  return Array.from({ length: Math.max(0, count) }, (_, i) => from + i);
}

function names(processes: Processes): string {
  return processes.map((p) => `p${p}`).join(',');
}
