import { Random } from '../../../../../../src/support/random.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';

/* Variants of two textbook algorithms, with the mistakes that students make. */

// biome-ignore lint/suspicious/noExplicitAny: a Byzantine message may have any shape
type Json = any;

/** Returns true for one mistake in `rarity`. */
const slips = (random: Random, rarity: number) => () => random.below(rarity) === 0;

/** Two-round phase king for n=5, f=1. */
export function kingVariant(seed: number): Algorithm {
  const random = new Random(seed);
  const slip = slips(random, 5);
  const style = random.pick(['bit', 'record', 'pair', 'flags', 'flags'])!;
  const sender = random.pick(['from', 'from', 'checks', 'asserts', 'believes'])!;
  const [followsAnyone, followsLast, isLax, fallback] = [
    slip(),
    slip(),
    slips(random, 12)(),
    random.below(2),
  ];
  const pack = (p: number, value: number): Json =>
    ({
      bit: value,
      record: { sender: p, value },
      pair: [p, value],
      // Only a mixture can have both flags set.
      flags: { isZero: value === 0, isOne: value === 1 },
    })[style];
  const countsTwice = slip() || slip();
  const flagsIn = ({ from, message: { isZero, isOne } }: Json): Json[] => {
    if (countsTwice && isOne && isZero) return [0, 5, 10].map((it) => [from + it, 1]);
    return isOne || isZero ? [[from, Number(isOne)]] : [];
  };
  const claimsIn = ({ from, message }: Json): Json[] => {
    const [claimed, value] = style === 'pair' ? message : [message.sender, message.value];
    if (sender === 'asserts' && claimed !== from) throw new Error('wrong sender');
    return sender === 'checks' && claimed !== from
      ? []
      : [[sender === 'believes' ? claimed : from, value]];
  };
  const votesIn = { bit: (it: Json) => [[it.from, it.message]], flags: flagsIn }[style] ?? claimsIn;
  const afterKing = ({ p, value, isFirm }: Json, king: number, heard: Map<number, number>) => {
    const order = followsAnyone ? [...heard.values()].at(followsLast ? -1 : 0) : heard.get(king);
    return { p, value: isFirm || p === king ? value : (order ?? fallback), isFirm: false };
  };
  return {
    name: `king ${seed}`,
    rounds: () => 4,
    init: (p, _n, _f, value) => ({ p, value, isFirm: false }),
    send: ({ p, value }: Json, round) =>
      round % 2 === 1 || p === round / 2 - 1 ? pack(p, value) : undefined,
    receive(state: Json, round, inbox) {
      const { p, value } = state;
      const heard = new Map<number, number>(inbox.flatMap(votesIn) as never);
      if (round % 2 === 0) return afterKing(state, round / 2 - 1, heard);
      const votes = [...heard.set(p, value).values()];
      const majority = votes.filter((it) => it === 1).length > 2 ? 1 : 0;
      return {
        p,
        value: majority,
        isFirm: votes.filter((it) => it === majority).length > (isLax ? 2 : 3),
      };
    },
    decide: ({ value }: Json) => value,
  };
}

/** Dolev–Strong, with a chain as nested records or as a list of signatures. */
export function signedVariant(seed: number): { algorithm: Algorithm; n: number; f: number } {
  const random = new Random(seed);
  const slip = slips(random, 9);
  const [n, f] = seed % 25 === 0 ? [3, 2] : [3 + random.below(2), 1];
  const isNested = f === 2 || random.below(2) === 0;
  const [anyFirst, anyLength, allowsRepeats, isShort, skipsValues] = [0, 1, 2, 3, 4].map(slip);
  const [checksLast, fabricates] = [random.below(3) === 0, slips(random, 25)()];
  const signed = (signer: number, chain: Json, value: number) =>
    isNested ? { signer, value: chain ?? value } : [...(chain ?? []), { signer, value }];
  const links = (chain: Json): Json[] =>
    isNested ? (typeof chain === 'object' ? [...links(chain.value), chain] : []) : chain;
  const isValid = (all: Json[], round: number, from: number) =>
    (anyFirst || all[0].signer === 0) &&
    (anyLength ||
      (allowsRepeats ? all : [...new Set(all.map((it) => it.signer))]).length === round) &&
    (!checksLast || all.at(-1).signer === from) &&
    (isNested || skipsValues || all.every((it) => it.value === all[0].value));
  const algorithm: Algorithm = {
    name: `signed ${seed}`,
    rounds: () => (isShort ? f : f + 1),
    init: (p, _n, _f, value) =>
      p === 0 ? { p, seen: [value], out: signed(0, null, value) } : { p, seen: [] },
    send: ({ out }: Json) => out,
    receive({ p, seen: before }: Json, round, inbox) {
      const seen = [...before];
      let out: Json;
      for (const { from, message } of inbox) {
        const all = links(message);
        const { value } = all.at(isNested ? 0 : -1);
        if (!isValid(all, round, from) || seen.includes(value)) continue;
        seen.push(value);
        out ??= signed(p, fabricates && value === 1 ? signed(0, null, 0) : message, value);
      }
      return { p, seen: seen.sort(), out };
    },
    decide: ({ seen }: Json) => (seen.length === 1 ? seen[0] : 0),
  };
  return { algorithm, n, f };
}
