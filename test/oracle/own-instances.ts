import type { Algorithm } from '../../src/topics/algorithms/algorithm/algorithm.js';

/** The meaning of a module with state: every process of every execution loads it afresh. */
export function inOwnInstances(load: () => Algorithm): Algorithm<[Algorithm, unknown]> {
  return {
    ...(load() as Algorithm<never>),
    init(p, n, f, input) {
      const own = load();
      return [own, own.init(p, n, f, input)];
    },
    send: ([own, state], round, to) => own.send(state, round, to),
    receive: ([own, state], round, inbox) => [own, own.receive(state, round, inbox)],
    decide: ([own, state]) => own.decide(state),
  };
}
