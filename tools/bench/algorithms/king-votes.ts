import type { Algorithm } from '../../../src/topics/algorithms/algorithm/algorithm.js';

interface State {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  readonly votes: number[];
  value: number;
  count: number;
}

/** Two-round phase king that leaves all votes in its state, although it never reads them again. */
export const algorithm: Algorithm<State, number> = {
  name: 'phase king with votes',
  rounds: (_n, f) => 2 * (f + 1),
  init: (p, n, f, value) => ({ p, n, f, votes: new Array(n).fill(0), value, count: 0 }),
  send: ({ p, value }, round) => (round % 2 === 1 || round === 2 * p + 2 ? value : undefined),
  receive(state, round, inbox) {
    const { p, n, f, votes } = state;
    if (round % 2 === 0) {
      const order = inbox.find(({ from }) => round === 2 * from + 2)?.message ?? 0;
      if (state.count <= n / 2 + f && round !== 2 * p + 2) state.value = order;
      return state;
    }
    votes.fill(0)[p] = state.value;
    for (const { from, message } of inbox) votes[from] = message;
    const ones = votes.filter((it) => it === 1).length;
    return Object.assign(state, { value: ones > n / 2 ? 1 : 0, count: Math.max(ones, n - ones) });
  },
  decide: ({ value }) => value,
};
