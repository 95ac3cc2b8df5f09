import type { Algorithm } from '../../algorithm.js';
import { type Display, setDisplay } from '../../display.js';
import { joinPhrases } from '../../phrase.js';
import { maskText } from '../texts.js';

/**
 * `seen` has bit v set for value v. `heard` and `before` are the senders heard in this round and
 * the previous one, or undefined if there was no such round.
 */
interface State {
  readonly last: number;
  readonly round: number;
  readonly seen: number;
  readonly heard: readonly number[] | undefined;
  readonly before: readonly number[] | undefined;
}

/**
 * Early-deciding FloodSet. A process that hears from the same processes in two consecutive rounds
 * knows everything that any live process knew in between. Agreement is not uniform, because a
 * process may decide a value that only it has heard of and then crash.
 */
export const earlyFloodset: Algorithm<State, number> = {
  name: 'early-deciding FloodSet',
  early: true,
  rounds: (_n, f) => f + 1,
  init(p, n, f, input) {
    const others = Array.from({ length: n }, (_, q) => q).filter((q) => q !== p);
    return { last: f + 1, round: 0, seen: 1 << input, heard: others, before: undefined };
  },
  send: ({ seen }) => seen,
  receive(state, round, inbox) {
    const seen = inbox.reduce((all, { message }) => all | message, state.seen);
    return {
      last: state.last,
      round,
      seen,
      heard: inbox.map(({ from }) => from),
      before: state.heard,
    };
  },
  decide({ last, round, seen, heard, before }) {
    const isStable = String(heard) === String(before);
    return isStable || round === last ? smallest(seen) : undefined;
  },
};

export const EARLY_DISPLAY: Display<State> = {
  state({ seen, round, heard = [] }) {
    const senders = heard.map((process) => ({ process }));
    return round === 0
      ? maskText(seen)
      : [`${maskText(seen)}, heard {`, joinPhrases(senders, ', '), '}'];
  },
  message: maskText,
};

setDisplay(earlyFloodset, EARLY_DISPLAY);

function smallest(seen: number): 0 | 1 {
  return (seen & 1) === 1 ? 0 : 1;
}
