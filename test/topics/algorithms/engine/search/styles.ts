import fc from 'fast-check';
import type {
  Algorithm,
  Received,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';

/** What an algorithm drawn at random knows: bit v for a value v that it has heard of, and more. */
interface Known {
  readonly seen: number;
  readonly rest: number;
}

/** How a state holds what is known. */
interface Style {
  readonly pack: (known: Known) => unknown;
  readonly read: (state: never) => Known;
}

class Holder {
  constructor(
    readonly seen: number,
    readonly rest: number,
  ) {}

  get known(): Known {
    return this;
  }
}

class Registers extends Map<string, number> {
  read(name: string): number {
    return this.get(name)!;
  }
}

/** One style, typed by the state that it makes. */
function style<State>(pack: (known: Known) => State, read: (state: State) => Known): Style {
  return { pack, read };
}

const STYLES = {
  object: style(
    (known) => known,
    (state) => state,
  ),
  number: style(
    ({ seen, rest }) => seen + 8 * rest,
    (state) => ({ seen: state % 8, rest: Math.floor(state / 8) }),
  ),
  bigint: style(
    ({ seen, rest }) => BigInt(seen) + 8n * BigInt(rest),
    (state) => ({ seen: Number(state % 8n), rest: Number(state / 8n) }),
  ),
  text: style(
    ({ seen, rest }) => `${seen},${rest}`,
    (state) => ({ seen: Number(state.split(',')[0]), rest: Number(state.split(',')[1]) }),
  ),
  map: style(
    ({ seen, rest }) =>
      new Map([
        ['seen', seen],
        ['rest', rest],
      ]),
    (state) => ({ seen: state.get('seen')!, rest: state.get('rest')! }),
  ),
  registers: style(
    ({ seen, rest }) =>
      new Registers([
        ['seen', seen],
        ['rest', rest],
      ]),
    (state) => ({ seen: state.read('seen'), rest: state.read('rest') }),
  ),
  set: style(
    ({ seen, rest }) => new Set([seen, 100 + rest]),
    (state) => ({ seen: [...state][0]!, rest: [...state][1]! - 100 }),
  ),
  typed: style(
    ({ seen, rest }) => Uint16Array.of(seen, rest),
    (state) => ({ seen: state[0]!, rest: state[1]! }),
  ),
  instance: style(
    ({ seen, rest }) => new Holder(seen, rest),
    (state) => state.known,
  ),
  sparse: style(
    ({ seen, rest }) => {
      const list: number[] = [];
      list[rest] = seen;
      return list;
    },
    (state) => ({ seen: state.at(-1)!, rest: state.length - 1 }),
  ),
  cyclic: style(
    ({ seen, rest }) => {
      const it: { seen: number; rest: number; self?: unknown } = { seen, rest };
      it.self = it;
      return it;
    },
    (state) => state.self as Known,
  ),
  date: style(
    ({ seen, rest }) => ({ at: new Date(seen + 8 * rest) }),
    ({ at }) => ({ seen: at.getTime() % 8, rest: Math.floor(at.getTime() / 8) }),
  ),
} satisfies Record<string, Style>;

export interface Draw {
  readonly seed: number;
  /** How many values of `rest` there are: few make states meet. */
  readonly range: number;
  readonly style: keyof typeof STYLES;
  /** It makes no use of the numbers of processes. */
  readonly isAnonymous: boolean;
  readonly isEarly: boolean;
  /** It sends nothing in odd rounds. */
  readonly isSilent: boolean;
  /** It sends each process a message of its own. */
  readonly tellsApart: boolean;
  /** It changes its state in `send` and in `receive`, and gives back the same object. */
  readonly mutates: boolean;
  /** It decides the smallest value but where `rest` is this one. */
  readonly slip: number;
}

export const aDraw: fc.Arbitrary<Draw> = fc.record({
  seed: fc.nat(),
  range: fc.constantFrom(1, 2, 3, 7, 50),
  style: fc.constantFrom(...(Object.keys(STYLES) as (keyof typeof STYLES)[])),
  isAnonymous: fc.boolean(),
  isEarly: fc.boolean(),
  isSilent: fc.integer({ min: 0, max: 9 }).map((it) => it === 0),
  tellsApart: fc.boolean(),
  mutates: fc.boolean(),
  slip: fc.integer({ min: 0, max: 12 }),
});

interface Changing {
  now: unknown;
  sent: number;
}

/** An algorithm of functions that look up their answers in a table of random numbers. */
export function inStyle(draw: Draw, rounds: number): Algorithm<unknown, unknown> {
  const { seed, range, isAnonymous, mutates } = draw;
  const { pack, read } = STYLES[draw.style] as {
    pack: Style['pack'];
    read: (it: unknown) => Known;
  };
  const random = (...parts: readonly number[]): number => mixed(seed, parts) % range;
  const wrap = (known: Known) => (mutates ? { now: pack(known), sent: 0 } : pack(known));
  const knownOf = (state: unknown) => read(mutates ? (state as Changing).now : state);
  return {
    name: 'drawn',
    early: draw.isEarly,
    rounds: () => rounds,
    init: (p, _n, _f, input) =>
      wrap({ seen: 1 << input, rest: random(isAnonymous ? 0 : p + 1, input) }),
    send(state, round, to) {
      if (mutates) (state as Changing).sent++;
      if (draw.isSilent && round % 2 === 1) return undefined;
      const { seen, rest } = knownOf(state);
      const isOwn = draw.tellsApart && !isAnonymous;
      return [seen, isOwn ? random(rest, round, to) : rest];
    },
    receive(state, round, inbox) {
      const [{ seen, rest }, messages] = [knownOf(state), inbox as Received<number[]>[]];
      const heard = messages.map(({ message }) => message[1]!);
      const sent = mutates ? (state as Changing).sent : 0;
      const next = pack({
        seen: messages.reduce((all, { message }) => all | message[0]!, seen),
        rest: isAnonymous
          ? random(rest, round, sent, ...heard.sort((a, b) => a - b))
          : random(rest, round, sent, ...messages.flatMap(({ from }, i) => [from, heard[i]!])),
      });
      return mutates ? Object.assign(state as Changing, { now: next }) : next;
    },
    decide(state) {
      const { seen, rest } = knownOf(state);
      if (draw.isEarly && rest % 3 === 2) return undefined;
      const smallest = 31 - Math.clz32(seen & -seen);
      return rest === draw.slip ? 31 - Math.clz32(seen) : smallest;
    },
  };
}

function mixed(seed: number, parts: readonly number[]): number {
  let sum = seed | 0;
  for (const part of parts) {
    sum = Math.imul(sum ^ part, 0x9e3779b1) + 0x7f4a7c15;
    sum ^= sum >>> 15;
  }
  sum = Math.imul(sum, 0x85ebca6b);
  return (sum ^ (sum >>> 13)) >>> 0;
}
