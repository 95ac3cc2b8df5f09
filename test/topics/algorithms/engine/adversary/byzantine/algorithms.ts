import { Random } from '../../../../../../src/support/random.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';

export interface KingState {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  readonly value: number;
  readonly isFirm: boolean;
}

/** Phase king with two rounds per phase, which is correct for n > 4f and f+1 phases. */
export const king: Algorithm<KingState, number> = {
  name: 'king',
  rounds: (_n, f) => 2 * (f + 1),
  init: (p, n, f, value) => ({ p, n, f, value, isFirm: false }),
  send: ({ p, value }, round) => (round % 2 === 1 || round === 2 * p + 2 ? value : undefined),
  receive(state, round, inbox) {
    const { p, n, f, isFirm } = state;
    if (round % 2 === 0) {
      const order = inbox.find(({ from }) => round === 2 * from + 2)?.message ?? 0;
      const value = isFirm || round === 2 * p + 2 ? state.value : order;
      return { p, n, f, value, isFirm: false };
    }
    const ones = inbox.filter(({ message }) => message === 1).length + state.value;
    const value = ones > n / 2 ? 1 : 0;
    return { p, n, f, value, isFirm: Math.max(ones, n - ones) > n / 2 + f };
  },
  decide: ({ value }) => value,
};

interface TableState {
  p: number;
  value: number;
}

/**
 * A small algorithm that mostly votes, with a few random exceptions. The exceptions make about half
 * of the properties fail, often in only a few executions.
 */
export function generated(seed: number) {
  const random = new Random(seed);
  const [n, f] = random.pick([
    [2, 1],
    [3, 1],
    [3, 1],
    [3, 2],
    [4, 1],
    [4, 1],
    [4, 2],
  ])! as [number, number];
  const values = n < 4 && random.below(4) === 0 ? 3 : 2;
  const rounds = 1 + random.below(n * f > 6 ? 1 : n * f > 3 || values > 2 ? 2 : 3);
  const rarity = random.pick([4, 16, 64, 1000])!;
  const [early, mutates, declares, isPersonal] = [0, 1, 2, 3].map(() => random.below(3) === 0);
  const [quorum, fallback] = [1 + random.below(n), random.below(3)];
  /** A number below 3 for one key in `rarity`, and otherwise undefined. */
  const exception = (...key: readonly number[]) => {
    const mix = (sum: number, it: number) => Math.imul(sum ^ (sum >>> 15) ^ (it + 7), 0x2c1b3c6d);
    const hash = [...key, 0, 0].reduce(mix, seed) >>> 8;
    return hash % rarity === 0 ? (hash >>> 12) % 3 : undefined;
  };
  const algorithm: Algorithm<TableState, readonly [number]> = {
    name: `generated ${seed}`,
    early: early!,
    rounds: () => rounds,
    init: (p, _n, _f, value) => ({ p, value }),
    send(state, round, to) {
      if (mutates) state.value = exception(0, state.p, state.value, round, to) ?? state.value;
      const odd = exception(1, state.p, state.value, round, isPersonal ? to : 0);
      return odd === 2 ? undefined : [odd ?? state.value];
    },
    receive({ p, value }, round, inbox) {
      const votes = [value, ...inbox.map(({ message }) => message[0])];
      const winner = [0, 1, 2].find((v) => votes.filter((it) => it === v).length >= quorum);
      const odd = exception(2, p, value, round, ...inbox.flatMap((it) => [it.from, ...it.message]));
      return { p, value: odd ?? winner ?? (fallback === 2 ? value : fallback) };
    },
    decide: ({ value }) => (value < values ? value : undefined),
    ...(declares && { byzantineMessages: (p, _n, _f, round) => (p === round ? [[2], [9]] : []) }),
    properties: {
      own: ({ inputs, decisions, isCorrect }) =>
        exception(3, ...inputs, ...decisions.map((it, p) => it ?? (isCorrect[p] ? 4 : 5))) !== 0,
    },
  };
  return { algorithm: algorithm as Algorithm, n, f, values };
}
