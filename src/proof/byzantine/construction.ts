import type { WindowProof } from '../../kernel/byzantine/checker.js';

/*
 * The hexagon argument of Fischer, Lynch and Merritt. A double is a copy of a process with a fixed
 * input, and a window is a set of doubles that could be the correct processes of one execution.
 * `kernel/byzantine/checker.ts` gives the argument.
 */

/** A proof together with its doubles' names, such as `p1=0`. */
export interface NamedWindows extends WindowProof {
  readonly names: readonly string[];
  /** The number of the first process in these names; default 0. */
  readonly first?: number;
}

/**
 * The processes form three groups a, b and c, and `a0` is the copy of group a with input 0. Each
 * entry lists the other copies that a copy hears from. The short form omits the two corners of the
 * hexagon that are in no window.
 */
const HEXAGON = { a0: 'b0 c1', b0: 'a0 c0', c0: 'a1 b0', a1: 'b1 c0', b1: 'a1 c1', c1: 'a0 b1' };

/** For each problem, its windows and its short form. The sender p0 is in group a. */
const PROOFS = {
  consensus: {
    windows: ['b0 c0', 'c0 a1', 'a1 b1'],
    short: { b0: 'a1 c0', c0: 'a1 b0', a1: 'b1 c0', b1: 'a1 c0' },
  },
  sender: {
    windows: ['a0 b0', 'b0 c0', 'c0 a1'],
    short: { a0: 'b0 c0', b0: 'a0 c0', c0: 'a1 b0', a1: 'b0 c0' },
  },
};

/**
 * Builds the proof that consensus, or a broadcast, is impossible with n processes and up to f
 * Byzantine failures. Three groups of at most f processes are Byzantine in turn. Returns undefined
 * unless 2 ≤ n ≤ 3f (for a broadcast, 3 ≤ n ≤ 3f), since an algorithm exists otherwise.
 */
export function lyingProof(
  { n, f, validity }: Pick<WindowProof, 'n' | 'f' | 'validity'>,
  shape: 'hexagon' | 'short' = 'hexagon',
): NamedWindows | undefined {
  if (n < (validity ? 3 : 2) || n > 3 * f) return undefined;
  const { windows, short } = PROOFS[validity ?? 'consensus'];
  // For consensus, neighbouring windows share c and a, so b may be empty.
  const [a, b] = [Math.ceil(n / 3), Math.floor(n / 3)];
  const letters = Array.from({ length: n }, (_, p) => (p < a ? 'a' : p < a + b ? 'b' : 'c'));
  const copies = Object.entries(shape === 'short' ? short : HEXAGON).flatMap(([group, heard]) =>
    letters.flatMap((letter, process) => (letter === group[0] ? [{ group, heard, process }] : [])),
  );
  const among = (groups: string): number[] =>
    [...copies.keys()].filter((it) => groups.includes(copies[it]!.group));
  const doubles = copies.map(({ group, heard, process }, index) => ({
    process,
    input: Number(group[1]),
    hears: among(`${group} ${heard}`)
      .filter((it) => it !== index)
      .sort((one, other) => copies[one]!.process - copies[other]!.process),
  }));
  return namedWindows({
    n,
    f,
    ...(validity && { validity }),
    doubles,
    windows: windows.map(among),
  });
}

/** Names the doubles of a generated proof, which has at most one for each process and input. */
export function namedWindows(proof: WindowProof, first = 0): NamedWindows {
  const names = proof.doubles.map(({ process, input }) => `p${process + first}=${input}`);
  return { ...proof, names, ...(first !== 0 && { first }) };
}
