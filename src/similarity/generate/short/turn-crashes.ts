import type { Crash } from '../../../kernel/model/execution.js';
import {
  complement,
  GroupOrder,
  type Processes,
  type SilencedSet,
  union,
  without,
} from './silenced-set.js';
import type { Split } from './split.js';

/**
 * The crashes in one round during a turn of the next round, and the processes that are silent
 * because they crashed in this round or earlier.
 */
export interface RoundCrashes {
  readonly crashes: readonly Crash[];
  readonly silent: Processes;
}

/** Before or after the act of a turn. */
export type When = 'before' | 'after';

export const noCrashes = (): RoundCrashes => ({ crashes: [], silent: [] });

/**
 * Says which processes crash, and whom they still reach, at each point of a turn of the short chain
 * (see `recursion.ts`). `silentEarlier` always holds the processes that the enclosing turns have
 * silenced from an earlier round, and that therefore do not crash again.
 */
export class TurnCrashes {
  readonly #groupOrders = new WeakMap<SilencedSet, GroupOrder>();
  readonly #nested = new WeakMap<SilencedSet, SilencedSet>();

  constructor(readonly split: Split) {}

  /**
   * The crashes from round `k` on, before or after a turn's act, while all of `silentEarlier`
   * are already silent.
   */
  crashesFrom(
    k: number,
    turn: SilencedSet,
    silentEarlier: Processes,
    when: When,
  ): readonly Crash[] {
    if (k === this.split.rounds)
      return crashes(without(turn.silent, silentEarlier), k, [this.receiver(turn, when)]);
    const here =
      when === 'before'
        ? this.lost(k, turn, silentEarlier, this.split.groups(k) - 1)
        : this.regained(k, turn, silentEarlier, 1);
    return [
      ...here.crashes,
      ...this.crashesFrom(k + 1, this.nestedTurn(k, turn), turn.silent, when),
    ];
  }

  /** The first `groups` groups have lost the messages from the newly silenced processes. */
  lost(k: number, turn: SilencedSet, silentEarlier: Processes, groups: number): RoundCrashes {
    return crashesOfRound(
      k,
      turn.silent,
      silentEarlier,
      turn.before,
      this.groupOrder(k, turn).hearingAfterLoss(groups),
    );
  }

  /**
   * The first `groups` groups have regained the messages from the processes leaving the silent set.
   */
  regained(k: number, turn: SilencedSet, silentEarlier: Processes, groups: number): RoundCrashes {
    return crashesOfRound(
      k,
      turn.silent,
      silentEarlier,
      turn.after,
      this.groupOrder(k, turn).hearingAfterRegain(groups),
    );
  }

  /** The round-(k+1) turn during which a round-`k` turn's act takes place. */
  nestedTurn(k: number, turn: SilencedSet): SilencedSet {
    const cached = this.#nested.get(turn);
    if (cached !== undefined) return cached;
    const order = this.groupOrder(k, turn);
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
  innermostTurn(k: number, turn: SilencedSet): SilencedSet {
    return k === this.split.rounds ? turn : this.innermostTurn(k + 1, this.nestedTurn(k, turn));
  }

  /**
   * The only process that hears the processes silenced in the last round. It does not notice the
   * change from one turn to the next. It is the lowest process that is silent in neither this turn
   * nor the adjacent one or, failing that, the lowest that is not silent in this turn.
   */
  receiver({ silent, before, after }: SilencedSet, when: When): number {
    const adjacent =
      (when === 'before' && before.length > 0) || after.length === 0 ? before : after;
    return (
      complement(this.split.n, union(silent, adjacent))[0] ?? complement(this.split.n, silent)[0]!
    );
  }

  /**
   * For a last-round turn, the process that hears its silent processes before the act, the one that
   * hears them after it, and a correct process that does neither.
   */
  receivers(turn: SilencedSet): {
    readonly before: number;
    readonly after: number;
    readonly neither: number | undefined;
  } {
    const [before, after] = [this.receiver(turn, 'before'), this.receiver(turn, 'after')];
    return {
      before,
      after,
      neither: complement(this.split.n, turn.silent).find((p) => p !== before && p !== after),
    };
  }

  groupOrder(k: number, turn: SilencedSet): GroupOrder {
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
export function crashesOfRound(
  k: number,
  silent: Processes,
  silentEarlier: Processes,
  adjacent: Processes,
  receivers: Processes,
): RoundCrashes {
  const here = without(silent, silentEarlier);
  const moving = without(here, adjacent);
  return {
    silent,
    crashes: [...crashes(moving, k, receivers), ...crashes(without(here, moving), k, [])],
  };
}

function crashes(processes: Processes, round: number, reaches: Processes): readonly Crash[] {
  return processes.map((process) => ({ process, round, reaches }));
}
