import { describe } from '../../algorithm/describe.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import { loadPython } from '../external/python.js';
import type { PythonHost } from '../external/python-host.js';
import { MAX_INTERPRETERS } from '../external/python-per-process.js';
import { OTHER_HASH_SEEDS } from '../external/python-plain.js';
import { readReference } from '../load/reference.js';
import { type PyodideSetup, preparedSeeds, startPyodide } from './pyodide.js';
import { existsSync, workerContext } from './worker-context.js';

/** What `withPython` tells its caller. */
export interface PythonObserver {
  /** Receives the algorithm's output. */
  readonly print: (text: string) => void;
  /** Called before interpreters start, which must not count towards a time limit. */
  readonly pause: () => void;
  /** Receives the hash seed of each interpreter that the job has used. */
  readonly needed?: (seeds: readonly number[]) => void;
}

/**
 * Runs `job`, during which `loadWith` can load a Python file.
 *
 * A search is synchronous, but an interpreter starts asynchronously. So if the job asks for one
 * that is not ready, for another hash seed or for a process of its own, its result is discarded,
 * and it runs again with more interpreters. The result is therefore checked as it is in Node.
 * @throws AlgorithmFaultError if Python cannot start
 */
export async function withPython<T>(
  setup: PyodideSetup,
  observer: PythonObserver,
  job: () => Promise<T>,
): Promise<T> {
  workerContext.files = setup.files;
  const printer = skipRepeatedOutput(observer.print);
  for (let seeds = preparedSeeds().length > 0 ? preparedSeeds() : [0]; ; ) {
    observer.pause();
    const ready = await interpretersFor(setup, seeds);
    const print = printer();
    const taken: number[] = [];
    let missing: readonly number[] | undefined;
    workerContext.loadPython = (reference, directory, options) => {
      const start: PythonHost['start'] = (seed, onOutput) => {
        const index = ready.findIndex((it) => it.seed === seed);
        if (index >= 0) {
          taken.push(seed);
          return ready.splice(index, 1)[0]!.take({ ...options, onOutput });
        }
        const hosts = Math.min(options.size.n, MAX_INTERPRETERS);
        const isOwnSeed = seed === (options.hashSeed ?? 0);
        missing ??= isOwnSeed ? Array.from({ length: hosts }, () => seed) : OTHER_HASH_SEEDS;
        throw new AlgorithmFaultError({
          code: 'algorithm.unloadable',
          reason: 'no interpreter is ready',
        });
      };
      const host = { isFile: existsSync, start, print };
      return loadPython(readReference(reference, directory), directory, options, host);
    };
    const result = await job();
    if (missing === undefined) {
      if (taken.length > 0) observer.needed?.(taken);
      return result;
    }
    seeds = [...seeds, ...missing];
  }
}

async function interpretersFor(setup: PyodideSetup, seeds: readonly number[]) {
  try {
    return await Promise.all(
      seeds.map(async (seed) => ({ seed, take: await startPyodide(setup, seed) })),
    );
  } catch (error) {
    throw new AlgorithmFaultError({
      code: 'algorithm.unloadable',
      reason: `cannot start Python in this browser: ${describe(error)}`,
      hint: 'use a recent browser, or install sameview',
    });
  }
}

/** Gives each attempt a function that skips the output that an earlier attempt has printed. */
function skipRepeatedOutput(print: (text: string) => void): () => (text: string) => void {
  let shown = 0;
  return () => {
    let position = 0;
    return (text) => {
      const fresh = text.slice(Math.max(0, shown - position));
      position += text.length;
      shown = Math.max(shown, position);
      if (fresh !== '') print(fresh);
    };
  };
}
