import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';

export const withSets: Algorithm<Set<number>, number[]> = {
  name: 'FloodSet with sets',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => new Set([input]),
  send: (known) => [...known],
  receive: (known, _round, inbox) => new Set([...known, ...inbox.flatMap((it) => it.message)]),
  decide: (known) => Math.min(...known),
};

export const eigWithMaps: Algorithm<Map<string, number>, [string, number][]> = {
  name: 'EIG with maps',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => new Map([['', input]]),
  send: (tree, round) => [...tree].filter(([path]) => path.length === round - 1),
  receive(tree, _round, inbox) {
    for (const { from, message } of inbox)
      for (const [path, value] of message)
        if (!path.includes(`${from}`)) tree.set(path + from, value);
    return tree;
  },
  decide: (tree) => Math.min(...tree.values()),
};

class Least {
  #value: number;

  constructor(value: number) {
    this.#value = value;
  }

  get value(): number {
    return this.#value;
  }

  hear(values: readonly number[]): this {
    this.#value = Math.min(this.#value, ...values);
    return this;
  }
}

class FloodMin implements Algorithm<Least, number> {
  readonly name = 'FloodMin with private fields';
  readonly #spare = 1;

  rounds(_n: number, f: number): number {
    return f + this.#spare;
  }

  init = (_p: number, _n: number, _f: number, input: number) => new Least(input);
  send = ({ value }: Least) => value;
  receive = (state: Least, _round: number, inbox: readonly { message: number }[]) =>
    state.hear(inbox.map((it) => it.message));
  decide = this.send;
}

export const withPrivateFields: Algorithm<Least, number> = new FloodMin();
