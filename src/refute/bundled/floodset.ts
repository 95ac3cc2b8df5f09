import type { Algorithm } from '../algorithm/algorithm.js';

/** The set of the values heard of: bit v for value v. */
type Seen = number;

/**
 * Every process sends all values it has heard of, and decides the smallest after f + 1 rounds: in
 * one of them no process crashes.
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
