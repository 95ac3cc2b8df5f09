import { LazyList } from '../../../support/collections/lazy.js';
import type { StepAction } from '../../chain/step-action.js';
import { type Processes, type SilencedSet, union, without } from './silenced-set.js';
import type { Split } from './split.js';
import { crashesOfRound, noCrashes, type RoundCrashes, type TurnCrashes } from './turn-crashes.js';

const PLACEHOLDER: StepAction = { kind: 'changes', changes: [] };

/** A turn and its act, which either changes the previous round's crashes or flips inputs. */
export interface PlannedAct {
  readonly turn: SilencedSet;
  readonly action: StepAction;
  readonly before: () => RoundCrashes;
  readonly after: () => RoundCrashes;
}

/** An act whose neighbours are not determined yet. `turn` is set if it is already known. */
export interface DraftedAct {
  readonly silent: Processes;
  readonly turn?: SilencedSet;
  readonly action: StepAction;
  readonly after: () => RoundCrashes;
}

/**
 * Lists the acts that lead into and out of a turn of the short chain (see `recursion.ts`). Before a
 * turn of round k can act, the other processes lose its round-k messages, one group at a time, and
 * afterwards they regain them. Each loss or regain is the act of a turn of round k+1.
 */
export class ActPlanner {
  constructor(
    readonly split: Split,
    readonly crashes: TurnCrashes,
  ) {}

  /**
   * Completes each draft from its neighbours. No process is silent before the first act or after
   * the last, unless that act's turn is already known.
   */
  completed(drafts: LazyList<DraftedAct>): LazyList<PlannedAct> {
    const silentIn = (i: number): Processes =>
      i < 0 || i === drafts.length ? [] : drafts.at(i).silent;
    return new LazyList(drafts.length, (i) => {
      const { silent, action, after, turn } = drafts.at(i);
      return {
        turn: turn ?? { silent, before: silentIn(i - 1), after: silentIn(i + 1) },
        action,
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
  drafts(
    k: number,
    turn: SilencedSet,
    next: SilencedSet,
    silentEarlier: Processes,
  ): LazyList<DraftedAct> {
    const handover = this.#handover(k, turn, next, silentEarlier);
    const [handoverStart, handoverLast] = [
      this.split.groups(k) - 1,
      this.split.groups(k) - 2 + handover.length,
    ];
    return new LazyList(handoverStart + handoverLast + 1, (i) => {
      if (i < handoverStart) return this.regain(k, turn, silentEarlier, i);
      return handover[i - handoverStart] ?? this.loss(k, next, silentEarlier, i - handoverLast);
    });
  }

  /**
   * Group `i` loses the messages from the newly silenced processes. The last group is silent during
   * the act, so it need not lose them.
   */
  loss(k: number, turn: SilencedSet, silentEarlier: Processes, i: number): DraftedAct {
    if (i === this.split.groups(k) - 1) {
      const nested = this.crashes.nestedTurn(k, turn);
      return { silent: nested.silent, turn: nested, action: PLACEHOLDER, after: noCrashes };
    }
    const group = this.crashes.groupOrder(k, turn).lose(i);
    const senders = without(turn.silent, turn.before);
    return {
      silent: union(turn.silent, group),
      action: { kind: 'lose', senders, receivers: group, round: k },
      after: () => this.crashes.lost(k, turn, silentEarlier, i + 1),
    };
  }

  /**
   * Group `i` regains the messages from the processes leaving the silent set. The first group is
   * silent during the act, and regains them in the act itself.
   */
  regain(k: number, turn: SilencedSet, silentEarlier: Processes, i: number): DraftedAct {
    const after = () => this.crashes.regained(k, turn, silentEarlier, i + 1);
    if (i > 0) return this.#regainOf(k, turn, i, after);
    const nested = this.crashes.nestedTurn(k, turn);
    return { silent: nested.silent, turn: nested, action: PLACEHOLDER, after };
  }

  lastRegain(k: number, turn: SilencedSet, after: () => RoundCrashes): DraftedAct {
    return this.#regainOf(k, turn, this.split.groups(k) - 1, after);
  }

  #regainOf(k: number, turn: SilencedSet, i: number, after: () => RoundCrashes): DraftedAct {
    const group = this.crashes.groupOrder(k, turn).regain(i);
    const senders = without(turn.silent, turn.after);
    const action: StepAction = { kind: 'regain', senders, receivers: group, round: k };
    return { silent: union(turn.silent, group), action, after };
  }

  /**
   * The incoming processes replace the outgoing ones at once if both fit in one silent set.
   * Otherwise the outgoing processes leave first.
   */
  #handover(
    k: number,
    turn: SilencedSet,
    next: SilencedSet,
    silentEarlier: Processes,
  ): readonly DraftedAct[] {
    const [incoming, outgoing] = [
      without(next.silent, turn.silent),
      without(turn.silent, next.silent),
    ];
    const first = this.loss(k, next, silentEarlier, 0);
    if (this.split.canSwap(k, incoming.length))
      return [{ ...first, action: { kind: 'crash', incoming, outgoing, round: k } }];
    const staying = without(turn.silent, outgoing);
    return [
      this.lastRegain(k, turn, () => crashesOfRound(k, staying, silentEarlier, staying, [])),
      first,
    ];
  }
}
