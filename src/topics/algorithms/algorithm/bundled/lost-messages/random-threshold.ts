import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';

/** The chain for the rounds so far has `links` links, and the view witnesses link `distance`. */
interface State {
  readonly distance: bigint;
  readonly links: bigint;
  readonly coin: number;
}

/** A coin is a multiple of 1/PRECISION. */
const PRECISION = 2 ** 53;

/**
 * The best that two generals can do if each round may lose one message. Each computes how far its
 * view is from α^0, from 1 to L = 2·3^r, and attacks if that reaches a threshold that the coin
 * draws from 1 … L+1. Their distances differ by at most 1, so in every execution only one threshold
 * breaks agreement or weak validity: the probability is 1/(L+1).
 */
export const randomThreshold: Algorithm<State, bigint> = {
  name: 'random threshold',
  rounds: () => 2,
  supportsSize: (n) => n === 2 || 'n=2 processes',
  init: (_p, _n, _f, input, coin: number) => ({ distance: input === 0 ? 1n : 2n, links: 2n, coin }),
  send: ({ distance }) => distance,
  receive: ({ distance, links, coin }, _round, [heard]) => ({
    distance: nextDistance(distance, heard?.message),
    links: 3n * links,
    coin,
  }),
  decide: ({ distance, links, coin }) =>
    distance * BigInt(PRECISION) > BigInt(Math.floor(coin * PRECISION)) * (links + 1n) ? 1 : 0,
};

setDisplay(randomThreshold, {
  state: ({ distance, links }) => `distance ${distance} of ${links}`,
  message: (it) => (typeof it === 'bigint' ? String(it) : undefined),
});

/**
 * Each round splits an execution into three. A message moves a view two links towards its sender.
 */
function nextDistance(own: bigint, heard: bigint | undefined): bigint {
  if (heard === own) return own === 1n ? 1n : 3n * own;
  if (heard === undefined) return 3n * own - 1n;
  return heard > own ? 3n * own + 1n : 3n * own - 3n;
}
