import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';

/** Every process immediately decides its own input, which satisfies validity but not agreement. */
export const ownValue: Algorithm<Value, never> = {
  name: 'own value',
  rounds: () => 0,
  init: (_p, _n, _f, input) => input,
  send: () => undefined,
  receive: (own) => own,
  decide: (own) => own,
};
