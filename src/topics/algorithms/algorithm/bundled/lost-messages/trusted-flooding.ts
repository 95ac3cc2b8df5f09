import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';

type State =
  { readonly bit: Value; readonly needed: number; readonly trusted: readonly number[] } | 'gave up';

/**
 * Uniform consensus with general omissions and n > 2f, after an idea of Parvedy and Raynal. The
 * processes flood the smallest input, but only among those that have never been silent. Correct
 * processes always trust each other. So a process that is left with fewer than n−f, including
 * itself, knows that it is faulty. It gives up and never decides. Any other process still hears
 * from a correct one, because n−f > f.
 */
export const trustedFlooding: Algorithm<State, Value> = {
  name: 'flooding among trusted processes',
  rounds: (_n, f) => f + 1,
  init(p, n, f, input) {
    const others = [...new Array(n).keys()].filter((q) => q !== p);
    return { bit: input, needed: n - f - 1, trusted: others };
  },
  send: (state, _round, to) =>
    state !== 'gave up' && state.trusted.includes(to) ? state.bit : undefined,
  receive(state, _round, inbox) {
    if (state === 'gave up') return state;
    const heard = inbox.filter(({ from }) => state.trusted.includes(from));
    if (heard.length < state.needed) return 'gave up';
    const bit = Math.min(state.bit, ...heard.map(({ message }) => message));
    return { bit, needed: state.needed, trusted: heard.map(({ from }) => from) };
  },
  decide: (state) => (state === 'gave up' ? undefined : state.bit),
  showState: (state) =>
    state === 'gave up' ? state : `bit ${state.bit}, trusts ${state.trusted.length} others`,
};
