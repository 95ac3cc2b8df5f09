import type { Algorithm } from 'sameview';

/**
 * Every process keeps the smallest value that it has seen, sends it to all the others, and decides
 * it after f + 1 rounds.
 */
export const algorithm: Algorithm<number, number> = {
  name: 'the smallest value',
  rounds: (_n, f) => f + 1,
  init: (_process, _n, _f, input) => input,
  send: (smallest) => smallest,
  receive: (smallest, _round, inbox) => Math.min(smallest, ...inbox.map(({ message }) => message)),
  decide: (smallest) => smallest,
};
