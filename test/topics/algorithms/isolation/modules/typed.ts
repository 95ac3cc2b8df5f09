import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';

export const algorithm: Algorithm<number, number> = {
  name: 'typed',
  rounds: () => 1,
  init: (_p, _n, _f, input) => input,
  send: (own) => own,
  receive: (own) => own,
  decide: (own) => own,
};

export const other: Algorithm<number, number> = { ...algorithm, name: 'other' };

export const none = 7;
