const heard = (own, inbox) => [own, ...inbox.map(({ message }) => message)];
const times = (values, value) => values.filter((it) => it === value).length;
const commonest = (values) => (times(values, 1) > times(values, 0) ? 1 : 0);
const init = (p, n, f, value) => ({ p, n, f, value });

export const phaseKing = {
  name: 'phase king',
  rounds: (_n, f) => 2 * (f + 1),
  init,
  send: ({ p, value }, round) => (round % 2 === 1 || p === round / 2 - 1 ? value : undefined),
  receive(state, round, inbox) {
    if (round % 2 === 0)
      return state.isSure ? state : { ...state, value: inbox[0]?.message ?? state.value };
    const values = heard(state.value, inbox);
    const value = commonest(values);
    return { ...state, value, isSure: times(values, value) > state.n / 2 + state.f };
  },
  decide: ({ value }) => value,
};

const thresholdRule = (name, share) => ({
  name,
  early: true,
  rounds: () => 3,
  init,
  send: ({ value }) => value,
  receive(state, _round, inbox) {
    const values = heard(state.value, inbox);
    if (values.length <= share * state.n) return state;
    const value = commonest(values);
    return { ...state, value, isSure: times(values, value) > share * state.n };
  },
  decide: ({ value, isSure }) => (isSure ? value : undefined),
});

export const oneThirdRule = thresholdRule('OneThirdRule', 2 / 3);
export const oneHalfRule = thresholdRule('OneThirdRule with majorities', 1 / 2);

export const benOr = {
  name: 'Ben-Or with a seed',
  early: true,
  rounds: () => 4,
  init: (p, n, f, value) => ({ n, f, value, seed: 7 + p }),
  send: ({ value }) => value,
  receive(state, round, inbox) {
    const values = heard(state.value, inbox);
    const value = commonest(values);
    const votes = times(values, value);
    if (round % 2 === 1) return { ...state, value: 2 * votes > state.n ? value : null };
    const seed = (state.seed * 75) % 65_537;
    return {
      ...state,
      seed,
      value: votes > 0 ? value : seed % 2,
      decision: votes > state.f ? value : state.decision,
    };
  },
  decide: ({ decision }) => decision,
};
