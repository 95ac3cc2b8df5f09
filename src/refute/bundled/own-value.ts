import type { Value } from '../../kernel/model/execution.js';
import type { Algorithm } from '../algorithm/algorithm.js';

/** Every process decides what it proposes, at once: validity without agreement. */
export const ownValue: Algorithm<Value, never> = {
  name: 'own value',
  rounds: () => 0,
  init: (_p, _n, _f, input) => input,
  send: () => undefined,
  receive: (own) => own,
  decide: (own) => own,
};
