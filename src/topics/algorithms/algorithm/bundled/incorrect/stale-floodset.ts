import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { maskText } from '../texts.js';

/** The values seen before this round and after it, with bit v set for value v. */
interface State {
  readonly before: number;
  readonly seen: number;
}

/** Buggy: decides from a copy made before the last round's messages arrived, wasting that round. */
export const staleFloodset: Algorithm<State, number> = {
  name: 'stale FloodSet',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => ({ before: 1 << input, seen: 1 << input }),
  send: ({ seen }) => seen,
  receive: ({ seen }, _round, inbox) => ({
    before: seen,
    seen: inbox.reduce((all, { message }) => all | message, seen),
  }),
  decide: ({ before }) => ((before & 1) === 1 ? 0 : 1),
};

setDisplay(staleFloodset, {
  state: ({ seen, before }) => `${maskText(seen)}, previously ${maskText(before)}`,
  message: maskText,
});
