import { once } from '../../../../support/collections/lazy.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import type { Assumption } from '../../algorithm/assumption.js';

/**
 * How a loader makes plain runs of an algorithm, in which processes share nothing and states are
 * never copied. See `instances.ts`.
 */
export interface PlainProgram {
  /**
   * The algorithm with its own instance of the program for each process, which `init` creates.
   * Undefined if the program cannot be instantiated again.
   */
  algorithm(): Algorithm | undefined;
  /**
   * Roughly the microseconds that it takes to start a process, to make one call in an
   * execution, and to make one in a history.
   */
  readonly cost: { readonly start: number; readonly call: number; readonly batchedCall?: number };
  /** Whether two different messages count as the same, as for a set in another order. */
  readonly isSameMessage?: (one: unknown, other: unknown) => boolean;
  /** A variable that gets a different value in each instance, such as a random key. */
  readonly varyingVariable?: () => string | undefined;
  /**
   * Equally valid ways to run the program. Each is usable until the next one is taken.
   * @param hashSeed selects the one with this seed
   */
  readonly variants?: (hashSeed?: number) => Iterable<ProgramVariant>;
}

/** Another way to run a program, such as with another hash seed. */
export interface ProgramVariant {
  readonly algorithm: Algorithm;
  /** How it differs, as in "PYTHONHASHSEED=1". */
  readonly name: string;
  readonly hashSeed: number;
  /** What a verdict has to assume if this variant decides differently. */
  readonly assumption: Assumption;
}

/** Says why a variable differs between processes, as a sentence without its full stop. */
export function varyingText(variable: string): string {
  return `${variable} gets a new value each time the file is loaded, so each process has its own`;
}

/** The program with each of its algorithms wrapped. */
export function wrappedProgram(
  program: PlainProgram,
  wrap: (algorithm: Algorithm) => Algorithm,
): PlainProgram {
  return {
    ...program,
    algorithm: once(() => {
      const algorithm = program.algorithm();
      return algorithm && wrap(algorithm);
    }),
    *variants(hashSeed) {
      for (const it of program.variants?.(hashSeed) ?? [])
        yield { ...it, algorithm: wrap(it.algorithm) };
    },
  };
}
