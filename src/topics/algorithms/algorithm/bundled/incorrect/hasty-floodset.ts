import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { maskText } from '../texts.js';

/** `seen` has bit v set for value v. `isNews` is true if the last round brought a new value. */
interface State {
  readonly last: number;
  readonly round: number;
  readonly seen: number;
  readonly isNews: boolean;
}

/**
 * Buggy: decides as soon as a round brings no new value. It should wait until the set of senders
 * stops changing.
 */
export const hastyFloodset: Algorithm<State, number> = {
  name: 'hasty FloodSet',
  early: true,
  rounds: (_n, f) => f + 1,
  init: (_p, _n, f, input) => ({ last: f + 1, round: 0, seen: 1 << input, isNews: true }),
  send: ({ seen }) => seen,
  receive({ last, seen }, round, inbox) {
    const all = inbox.reduce((sum, { message }) => sum | message, seen);
    return { last, round, seen: all, isNews: all !== seen };
  },
  decide({ last, round, seen, isNews }) {
    if (isNews && round < last) return undefined;
    return (seen & 1) === 1 ? 0 : 1;
  },
};

setDisplay(hastyFloodset, {
  state: ({ seen, isNews }) => `${maskText(seen)}, ${isNews ? 'new value' : 'nothing new'}`,
  message: maskText,
});
