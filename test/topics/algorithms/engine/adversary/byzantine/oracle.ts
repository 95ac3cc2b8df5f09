import type {
  Algorithm,
  Summary,
} from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';

/** A process's input, and its state and decision as JSON. `local` is null if it is Byzantine. */
type Entry = { readonly input: number; readonly local: string | null };
type Local = { state: unknown; decision?: number | undefined };

function product<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (rows, list) => rows.flatMap((row) => list.map((it) => [...row, it])),
    [[]],
  );
}

function cached<A extends unknown[], R>(compute: (...given: A) => R): (...given: A) => R {
  const known = new Map<string, R>();
  return (...given) => {
    const key = given.join('|');
    if (!known.has(key)) known.set(key, compute(...given));
    return known.get(key)!;
  };
}

/**
 * The results of all Byzantine executions, found by listing every configuration of every round.
 * States and messages must be JSON. It shares no code with the search.
 */
export function naiveResults(algorithm: Algorithm, n: number, f: number, values = 2): Summary[] {
  const rounds = algorithm.rounds(n, f);
  const all = [...Array(n).keys()];
  const settled = (state: unknown, round: number, decided?: number): string => {
    const isAsked = decided === undefined && (algorithm.early || round === rounds);
    const decision = isAsked ? algorithm.decide(state) : decided;
    return JSON.stringify({ state, decision });
  };
  const starts = all.map((p) =>
    [...Array(values).keys()].flatMap((input): Entry[] => [
      { input, local: settled(algorithm.init(p, n, f, input), 0) },
      { input, local: null },
    ]),
  );
  let worlds = product(starts).filter((it) => it.filter(({ local }) => !local).length <= f);
  for (let round = 1; round <= rounds; round++) {
    const sent = cached((local: string, p: number) => {
      const { state, decision }: Local = JSON.parse(local);
      const texts = all.map((to) =>
        to === p ? undefined : JSON.stringify(algorithm.send(state, round, to)),
      );
      return { texts, after: JSON.stringify({ state, decision }) };
    });
    const received = cached((local: string, ...texts: (string | undefined)[]) => {
      const inbox = texts.flatMap((it, from) => (it ? [{ from, message: JSON.parse(it) }] : []));
      const { state, decision }: Local = JSON.parse(local);
      return settled(algorithm.receive(state, round, inbox), round, decision);
    });
    const lies = all.map((p) => {
      const own = worlds.flatMap((it) => (it[p]!.local ? sent(it[p]!.local, p).texts : []));
      const declared = algorithm.byzantineMessages?.(p, n, f, round) ?? [];
      return [...new Set([undefined, ...own, ...declared.map((it) => JSON.stringify(it))])];
    });
    const successors = (world: readonly Entry[]): Entry[][] => {
      const sends = world.map(({ local }, p) => (local ? sent(local, p) : undefined));
      const stepsOf = ({ input }: Entry, p: number): Entry[] => {
        if (!sends[p]) return [{ input, local: null }];
        const inboxes = product(sends.map((it, q) => (it ? [it.texts[p]] : lies[q]!)));
        const locals = inboxes.map((texts) => received(sends[p]!.after, ...texts));
        return [...new Set(locals)].map((local) => ({ input, local }));
      };
      return product(world.map(stepsOf));
    };
    worlds = [
      ...new Map(
        worlds.flatMap(successors).map((it) => [it.map((e) => `${e.input}${e.local}`).join(), it]),
      ).values(),
    ];
  }
  return worlds.map((world) => ({
    inputs: world.map(({ input }) => input),
    decisions: world.map(({ local }) => (local ? JSON.parse(local).decision : undefined)),
    isCorrect: world.map(({ local }) => local !== null),
  }));
}

/** The standard properties under Byzantine failures, written out again. */
export const NAIVE_PROPERTIES = {
  agreement: ({ decisions }: Summary, k = 1) =>
    new Set(decisions.filter((it) => it !== undefined)).size <= k,
  validity: ({ inputs, decisions, isCorrect }: Summary) => {
    const [only, other] = new Set(inputs.filter((_, p) => isCorrect[p]));
    return other !== undefined || decisions.every((it) => it === undefined || it === only);
  },
  termination: ({ decisions, isCorrect }: Summary) =>
    isCorrect.every((it, p) => !it || decisions[p] !== undefined),
};
