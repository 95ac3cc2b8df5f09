import fc from 'fast-check';
import { type TestFunction, test } from 'vitest';

/** The default number of random inputs for a property test. */
const USUAL = 100;

/*
 * There are three suites: `quick`, `ci` and `thorough`. `vitest.config.ts` chooses one. `draws`,
 * `sampled`, `rotated`, `slowTest`, `slowLaw`, `thoroughTest` and `largest` say how much of a test
 * each runs.
 */
export const IS_QUICK = process.env['SUITE'] === 'quick';
export const IS_THOROUGH = process.env['SUITE'] === 'thorough';

/** Mutation testing needs every case, but leaves out long tests, so it keeps the sizes of CI. */
const IS_MUTATION = process.env['SUITE'] === 'mutation';

/** A sample has one generated case in this many. */
const ONE_IN = IS_THOROUGH ? 1 : IS_QUICK ? 16 : 8;

const SEED = Number(process.env['SEED'] ?? Math.floor(Math.random() * 2 ** 28));

/** The number of random inputs to try, out of the `count` that the thorough suite tries. */
export function draws(count: number): number {
  return Math.ceil(count / ONE_IN);
}

/**
 * An evenly spread sample of generated cases, which is never empty. The seed selects it, so each
 * commit tries other cases. An example that was written by hand must also be in a test that does
 * not sample, so sample only its variants, such as other sizes.
 */
export function sampled<Case>(cases: readonly Case[]): readonly Case[] {
  if (IS_MUTATION) return cases;
  const first = SEED % Math.min(ONE_IN, cases.length);
  return cases.filter((_, i) => i % ONE_IN === first);
}

/**
 * The cases in a random order. Shuffle a product of lists before you sample it, because an evenly
 * spread sample may have the same item of the innermost list in every case.
 */
export function shuffled<Case>(cases: readonly Case[]): readonly Case[] {
  const orders = fc.noBias(fc.shuffledSubarray([...cases], { minLength: cases.length }));
  return fc.sample(orders, 1).flat(1) as Case[];
}

/**
 * The variants, such as screen sizes, in which to try the case with this index. The thorough suite
 * tries all of them. The other suites try one, and give the next case the next variant, so a run
 * covers every case and every variant. The seed selects the pairs.
 */
export function rotated<const Variant>(
  variants: readonly Variant[],
  index: number,
): readonly Variant[] {
  if (IS_THOROUGH || IS_MUTATION) return variants;
  return variants.filter((_, i) => i === (SEED + index) % variants.length);
}

const ignore = (): void => undefined;
const leftOut: SlowTest = Object.assign(ignore, { each: () => ignore });

/** A test that takes about a tenth of a second or more, which the quick suite leaves out. */
export const slowTest: SlowTest = IS_QUICK ? leftOut : test;

/** A test of a rare case in a topic or the playground that takes several seconds. */
export const thoroughTest: SlowTest = IS_THOROUGH ? test : leftOut;

interface SlowTest extends Pick<typeof test, 'each'> {
  (title: string, run: TestFunction): void;
}

/** Rows of a table that differ from the others only in size. Only the thorough suite has them. */
export function largest<const Case>(...cases: readonly Case[]): readonly Case[] {
  return IS_THOROUGH ? cases : [];
}

/** A test that needs a POSIX system: its shell, its signals, special files or file names. */
export const posixTest = test.skipIf(process.platform === 'win32');

/** How many of a law's inputs must meet its premise. */
const ENOUGH = draws(20);

/** Whether the current input meets the law's premise. Laws run one at a time. */
let isPremiseMet: boolean | undefined;

/**
 * Marks the condition that makes an input of a `law` interesting, and returns it. The law draws
 * extra inputs until enough of them have met it, and fails if they are too rare. Unlike `fc.pre`,
 * this lets the law check the other inputs too. In a loop, it is enough that one call meets it.
 */
export function premise(isMet: boolean): boolean {
  isPremiseMet ||= isMet;
  return isMet;
}

type Arbitraries<Values> = { readonly [I in keyof Values]: fc.Arbitrary<Values[I]> };

/**
 * Declares a property test. A failure reports the counterexample and the seed. A law that takes
 * more than about a second should sample its inputs, with `{ numRuns: draws(100) }`.
 */
export function law<Values extends [unknown, ...unknown[]]>(
  arbitraries: Arbitraries<Values>,
  parameters: fc.Parameters<Values> = {},
) {
  return (title: string, holds: (...values: Values) => unknown): void => {
    test(title, () => assertLaw(arbitraries, holds, parameters));
  };
}

/** A law that takes about a tenth of a second or more, which the quick suite leaves out. */
export const slowLaw: typeof law = IS_QUICK ? () => ignore : law;

/** Runs a law inside a test. */
export function assertLaw<Values extends [unknown, ...unknown[]]>(
  arbitraries: Arbitraries<Values>,
  holds: (...values: Values) => unknown,
  { numRuns = USUAL, ...parameters }: fc.Parameters<Values> = {},
): Promise<void> {
  let misses = 0;
  const property = fc.asyncProperty<Values>(...arbitraries, async (...values) => {
    isPremiseMet = undefined;
    if ((await holds(...values)) === false) return false;
    // The last runs are reserved for inputs that meet the premise.
    if (isPremiseMet === false) fc.pre(++misses <= numRuns - ENOUGH);
    return true;
  });
  return fc.assert(property, { ...parameters, numRuns });
}
