import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { maskText } from '../texts.js';

/** The set of values seen so far, with bit v set for value v. */
type Seen = number;

/**
 * Every process sends all values it has seen, and decides the smallest after f + 1 rounds. This
 * works because at least one of those rounds has no crash.
 */
export const floodset: Algorithm<Seen, Seen> = {
  name: 'FloodSet',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => 1 << input,
  send: (seen) => seen,
  receive(seen, _round, inbox) {
    let all = seen;
    for (const { message } of inbox) all |= message;
    return all;
  },
  decide: (seen) => 31 - Math.clz32(seen & -seen),
};

setDisplay(floodset, { state: maskText, message: maskText });
