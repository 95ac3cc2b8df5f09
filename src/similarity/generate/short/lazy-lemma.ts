import type { Crash } from '../../../kernel/model/execution.js';
import { once } from '../../../support/collections/lazy.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { flips } from '../../chain/change.js';
import { crashesBetween } from '../../chain/changes-between.js';
import type { Change, Lemma, Link, Parts } from '../../chain/derivation.js';
import type { StepAction } from '../../chain/step-action.js';
import { actionTitle } from '../../chain/step-titles.js';
import { type Processes, without } from './silenced-set.js';

/* Links and lemmas whose changes are only computed when a walk along the chain reaches them. */

/** The state between two links: all crashes, and the processes whose input is 1 by then. */
export interface CrashesAndInputs {
  readonly crashes: readonly Crash[];
  readonly flipped: Processes;
}

/** A link that is computed lazily. */
export function link(
  action: StepAction | undefined,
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
    title: action && actionTitle(action, DEFAULT_NAMES),
    action,
  };
}

/** A lemma whose state before part i is `stateAt(i)`. `stateAt(count)` is its final state. */
export function lemma(
  action: StepAction,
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
    title: actionTitle(action, DEFAULT_NAMES),
    action,
    length,
    get effect() {
      return totalEffect();
    },
    until,
    parts,
  };
}

export function withoutFlips(crashes: readonly Crash[]): CrashesAndInputs {
  return { crashes, flipped: [] };
}
