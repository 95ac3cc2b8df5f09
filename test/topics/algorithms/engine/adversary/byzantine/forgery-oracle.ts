import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';

/*
 * The verdict on an algorithm against well-formed forgeries, found by listing every configuration
 * of every round. States and messages must be JSON. It shares no code with the search.
 */

// biome-ignore lint/suspicious/noExplicitAny: JSON of any shape
type Json = any;

interface World {
  /** The decision that validity requires, if any. */
  readonly goal: number | null;
  /** Each process's state and the signatures that it has received, or null if it is Byzantine. */
  readonly locals: readonly (string | null)[];
  readonly known: readonly string[];
}

export interface OracleSetting {
  readonly n: number;
  readonly f: number;
  /** `renamed` adds to the mixtures what others send, but under the Byzantine process's name. */
  readonly messages: 'own' | 'whole' | 'mixtures' | 'renamed';
  /** With signatures, the problem is a broadcast from p0. */
  readonly signatures?: boolean;
}

const text = (it: Json): string => JSON.stringify(it);
const distinct = <T>(all: readonly T[]): T[] => [
  ...new Map(all.map((it) => [text(it), it])).values(),
];
const sortedSet = (all: readonly string[]): string[] => [...new Set(all)].sort();
const isLeaf = (it: Json): boolean => typeof it !== 'object' || it === null;

function product<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (rows, list) => rows.flatMap((row) => list.map((it) => [...row, it])),
    [[]],
  );
}

/** Fills each shape with all values seen at each of its keys, and with any of `signers`. */
export function naiveMixtures(values: readonly Json[], signers?: readonly number[]): Json[] {
  const shapeOf = (it: Json) => `${Array.isArray(it)} ${Object.keys(it)}`;
  const shapes = new Map(values.filter((it) => !isLeaf(it)).map((it) => [shapeOf(it), it]));
  const filled = [...shapes].flatMap(([shape, example]) => {
    const alike = values.filter((it) => !isLeaf(it) && shapeOf(it) === shape);
    const keys = Object.keys(example);
    const lists = keys.map((key) =>
      key === 'signer' && signers
        ? signers
        : naiveMixtures(
            alike.map((it) => it[key]),
            signers,
          ),
    );
    return product(lists).map((row) =>
      Array.isArray(example) ? row : Object.fromEntries(keys.map((key, i) => [key, row[i]])),
    );
  });
  return [...distinct(values.filter(isLeaf)), ...filled];
}

function signaturesIn(it: Json): Json[] {
  if (isLeaf(it)) return [];
  return [...('signer' in it ? [it] : []), ...Object.values(it).flatMap(signaturesIn)];
}

export function naiveVerdict(algorithm: Algorithm, setting: OracleSetting) {
  const { n, f, signatures } = setting;
  const all = [...Array(n).keys()];
  const found = { isBroken: false, hasThrown: false, fabricates: false };
  let worlds = distinct(
    product(all.map(() => [0, 1, null]))
      .filter((inputs) => inputs.filter((it) => it === null).length <= f)
      .map((inputs): World => {
        const counted = new Set(inputs.filter((it, p) => it !== null && (!signatures || p === 0)));
        const locals = inputs.map((it, p) =>
          it === null ? null : text([algorithm.init(p, n, f, it), []]),
        );
        return { goal: counted.size === 1 ? [...counted][0]! : null, locals, known: [] };
      }),
  );
  let sources: Json[] = [];
  for (let round = 1; round <= algorithm.rounds(n, f); round++) {
    const step = roundOf(algorithm, setting, round, found);
    const own = all.map((p) => {
      const locals = distinct(worlds.flatMap((it) => it.locals[p] ?? []));
      return distinct(locals.flatMap((it) => step.send(it, p))).filter((it) => it !== undefined);
    });
    sources = [...(signatures ? sources : []), ...own.flat()];
    const menus = menusOf(own, distinct(sources), setting);
    const next = new Map<string, World>();
    for (const world of worlds)
      for (const it of step.successors(world, menus))
        next.set([it.goal, ...it.locals, ...it.known].join('\n'), it);
    worlds = [...next.values()];
  }
  found.isBroken = worlds.some(({ goal, locals }) => {
    const decisions = locals.flatMap((it) =>
      it === null ? [] : [algorithm.decide(JSON.parse(it)[0])],
    );
    return new Set([...decisions, ...(goal === null ? [] : [goal])]).size > 1;
  });
  return found;
}

function menusOf(own: Json[][], whole: Json[], { messages, signatures }: OracleSetting): Json[][] {
  if (messages === 'own') return own;
  const signers = signatures ? [...own.keys()] : undefined;
  const shared = messages === 'whole' ? whole : naiveMixtures(whole, signers);
  return own.map((_, p) =>
    messages === 'renamed' ? distinct([...shared, ...underName(own, p)]) : shared,
  );
}

/** Every message of the round, with p at a key at which all of them have their sender. */
function underName(own: Json[][], p: number): Json[] {
  const namesSender = (key: string) => own.every((sent, q) => sent.every((it) => it[key] === q));
  return own.flat().flatMap((message) =>
    Object.keys(message)
      .filter(namesSender)
      .map((key) => Object.assign(structuredClone(message), { [key]: p })),
  );
}

function roundOf(
  algorithm: Algorithm,
  { n, f, signatures }: OracleSetting,
  round: number,
  found: { hasThrown: boolean; fabricates: boolean },
) {
  const all = [...Array(n).keys()];
  const [sent, reached] = [new Map<string, Json[]>(), new Map<string, string[]>()];
  const allowed = new Map<string, Json[][]>();
  const send = (local: string, p: number): Json[] => {
    if (sent.has(p + local)) return sent.get(p + local)!;
    const [state, received] = JSON.parse(local);
    const row = all.map((to) => (to === p ? undefined : algorithm.send(state, round, to)));
    const isMadeUp = (it: Json) => it.signer !== p && !received.includes(text(it));
    if (signatures && row.flatMap(signaturesIn).some(isMadeUp)) found.fabricates = true;
    return sent.set(p + local, row).get(p + local)!;
  };
  /** What a process can become if it gets one of `offers[q]` from each process q. */
  const receive = (local: string, offers: readonly Json[][]): string[] => {
    const [state, received] = JSON.parse(local, (_, it) => Object.freeze(it));
    const entries = offers.map((offer, from) =>
      offer.map((message) => (message === undefined ? undefined : { from, message })),
    );
    const after = new Set<string>();
    for (const row of product(entries)) {
      const inbox = row.filter((it) => it !== undefined);
      const now =
        round < algorithm.rounds(n, f)
          ? [...received, ...inbox.flatMap((it) => signaturesIn(it.message)).map(text)]
          : [];
      try {
        after.add(text([algorithm.receive(state, round, inbox), sortedSet(now)]));
      } catch {
        found.hasThrown = true;
      }
    }
    return [...after];
  };
  const successors = (
    { goal, locals, known: before }: World,
    menus: readonly Json[][],
  ): World[] => {
    const rows = locals.map((it, p) => (it === null ? null : send(it, p)));
    const known = signatures ? sortedSet([...before, ...rows.flatMap(signaturesIn).map(text)]) : [];
    const canSign = (it: Json) =>
      !signatures || locals[it.signer] === null || known.includes(text(it));
    const power = text([known, locals.map((it) => it === null)]);
    if (!allowed.has(power))
      allowed.set(
        power,
        menus.map((menu) => menu.filter((it) => signaturesIn(it).every(canSign))),
      );
    const stepsOf = (local: string | null, p: number): (string | null)[] => {
      if (local === null) return [null];
      const key = p + local + power + text(rows.map((row) => row && [row[p]]));
      if (reached.has(key)) return reached.get(key)!;
      const offers = rows.map((row, q) =>
        row ? [row[p]] : [undefined, ...allowed.get(power)![q]!],
      );
      return reached.set(key, receive(local, offers)).get(key)!;
    };
    return product(locals.map(stepsOf)).map((it) => ({ goal, locals: it, known }));
  };
  return { send, successors };
}
