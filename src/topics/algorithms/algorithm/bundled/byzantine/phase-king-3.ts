import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { afterKing, type KingState, kingText, votesFor } from './phase-king.js';

/** `proposal` is set only between the first and second round of a phase. */
interface State extends KingState {
  readonly proposal?: Value | undefined;
}

const VALUES = [0, 1];

/**
 * Binary consensus with n > 3f and Byzantine failures, in f+1 phases of three rounds.
 *
 * 1. Every process broadcasts its value.
 * 2. A process proposes a value that got n−f votes, and adopts a value with more than f proposals.
 * 3. The king broadcasts its value. A process adopts it unless its own had n−f proposals.
 */
export const phaseKing3: Algorithm<State, unknown> = {
  name: 'three-round phase king',
  rounds: (_n, f) => 3 * (f + 1),
  init: (p, n, f, value) => ({ p, n, f, value, isFirm: false }),
  send({ p, value, proposal }, round) {
    if (round % 3 === 2) return proposal;
    return round % 3 === 1 || p === round / 3 - 1 ? value : undefined;
  },
  receive(state, round, inbox) {
    if (round % 3 === 0) return afterKing(state, round / 3 - 1, inbox);
    const { p, n, f, value: own } = state;
    if (round % 3 === 1) {
      const proposal = VALUES.find((it) => votesFor(it, own, inbox) >= n - f);
      return { p, n, f, value: own, isFirm: false, proposal };
    }
    const value = VALUES.find((it) => votesFor(it, state.proposal, inbox) > f) ?? own;
    return { p, n, f, value, isFirm: votesFor(value, state.proposal, inbox) >= n - f };
  },
  decide: ({ value }) => value,
};

setDisplay(phaseKing3, {
  state: (it) => `${kingText(it)}${it.proposal === undefined ? '' : `, proposes ${it.proposal}`}`,
});
