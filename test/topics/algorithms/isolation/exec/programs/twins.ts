import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';

/* Twins.java and twins.c implement the same three algorithms. */

interface State {
  readonly p: number;
  readonly f: number;
  readonly value: number;
  /** The number of processes that were heard from in the last round, including this one. */
  readonly heard: number;
  readonly isDone: boolean;
}

const common = {
  rounds: (_n, f) => f + 1,
  init: (p, n, f, value) => ({ p, f, value, heard: n, isDone: false }),
  send: ({ value }) => value,
  decide: ({ value }) => value,
} satisfies Partial<Algorithm<State, number>>;

/** Correct. In round k, process k − 1 imposes its value on the processes after it. */
export const coordinator: Algorithm<State, number> = {
  ...common,
  name: 'coordinator',
  send: ({ p, value }, round, to) => (p === round - 1 && to > p ? value : undefined),
  receive: (state, _round, inbox) => ({ ...state, value: inbox[0]?.message ?? state.value }),
};

/** Wrong. Each process adopts the majority value, and keeps its own value in a tie. */
export const majority: Algorithm<State, number> = {
  ...common,
  name: 'majority',
  receive(state, _round, inbox) {
    const lead = inbox.reduce((sum, { message }) => sum + 2 * message - 1, 2 * state.value - 1);
    return { ...state, value: lead === 0 ? state.value : Number(lead > 0) };
  },
};

/** Correct. Each process decides the smallest value after a round without a new failure. */
export const early: Algorithm<State, number> = {
  ...common,
  name: 'early',
  early: true,
  receive: (state, round, inbox) => ({
    ...state,
    value: Math.min(state.value, ...inbox.map(({ message }) => message)),
    heard: inbox.length + 1,
    isDone: inbox.length + 1 === state.heard || round > state.f,
  }),
  decide: ({ value, isDone }) => (isDone ? value : undefined),
};
