import fc from 'fast-check';
import { type TestFunction, test } from 'vitest';

/** The default number of random inputs for a property test. */
const USUAL = 100;

/** Whether this is `npm test`, the quick suite. It behaves the same in CI. */
export const IS_QUICK = process.env['SUITE'] === 'quick';

/** In CI, the full suite tries every example. */
export const IN_CI = process.env['CI'] === 'true' && !IS_QUICK;

/** Whether this is the full suite before a release, which also tries every generated case. */
export const IS_THOROUGH = process.env['THOROUGH'] === 'true' && !IS_QUICK;

/** Whether the command line names test files. All their examples then run, even the slow ones. */
const EVERY_ROW = process.env['EVERY_ROW'] === 'true';

const OMITS_SLOW = IS_QUICK && !EVERY_ROW;

/** A sample has one case in this many. The seed selects them, so each commit tries others. */
const ONE_IN = IS_QUICK ? 16 : 4;

/** The number of inputs for a costly property, out of the `count` that a release uses. */
export function draws(count: number): number {
  return IS_THOROUGH ? count : Math.ceil(count / ONE_IN);
}

const ignore = (): void => undefined;

/** A test that takes about a quarter of a second or more, which the quick suite leaves out. */
export const slowTest: SlowTest = OMITS_SLOW ? Object.assign(ignore, { each: () => ignore }) : test;

interface SlowTest extends Pick<typeof test, 'each'> {
  (title: string, run: TestFunction, timeout?: number): void;
}

/** Slow rows of a table, which the quick suite leaves out. */
export function slowCases<const Cases extends readonly unknown[]>(
  ...cases: Cases
): readonly Cases[number][] {
  return OMITS_SLOW ? [] : cases;
}

/** A test that needs a POSIX system: its shell, its signals, special files or file names. */
export const posixTest = test.skipIf(process.platform === 'win32');

/** Tests of mutants need every case, too, but not more draws. */
const TRIES_ALL = IS_THOROUGH || process.env['ALL_CASES'] === 'true';

const seed = (): number => Number(process.env['SEED'] ?? Math.floor(Math.random() * ONE_IN));

/** A sample of generated cases, spread evenly over all that there are. It is never empty. */
export function sampled<Case>(cases: readonly Case[]): readonly Case[] {
  if (TRIES_ALL) return cases;
  const first = seed() % Math.min(ONE_IN, cases.length);
  return cases.filter((_, i) => i % ONE_IN === first);
}

/** A long list of examples. Outside CI, only a sample runs, unless the file is named. */
export function tried<Case>(cases: readonly Case[]): readonly Case[] {
  return IN_CI || EVERY_ROW ? cases : sampled(cases);
}

/** A sample of the seeds from 0 to `count` − 1. */
export function seeds(count: number): readonly number[] {
  return sampled(Array.from({ length: count }, (_, i) => i));
}

/** Rows of a table that differ from the others only in size, and take seconds: CI samples them. */
export function largest<const Case>(...cases: readonly Case[]): readonly Case[] {
  if (TRIES_ALL) return cases;
  return IN_CI ? cases.filter((_, i) => i % ONE_IN === seed() % ONE_IN) : [];
}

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
 * more than about a tenth of a second should sample its inputs, with `{ numRuns: draws(100) }`.
 */
export function law<Values extends [unknown, ...unknown[]]>(
  arbitraries: Arbitraries<Values>,
  parameters: fc.Parameters<Values> = {},
) {
  return (title: string, holds: (...values: Values) => unknown, timeout?: number): void => {
    test(title, () => assertLaw(arbitraries, holds, parameters), timeout);
  };
}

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
