import { relative, resolve } from 'node:path';
import type { Execution } from '../kernel/model/execution.js';
import { modelFault } from '../kernel/model/model.js';
import { formatExecution, parseExecution } from '../lower-bound/chain/notation.js';
import { type Algorithm, shapeFault } from '../lower-bound/refute/algorithm.js';
import type { AlgorithmCheck } from '../lower-bound/refute/check.js';
import { withChecks } from '../lower-bound/refute/guarded.js';
import { isFile } from '../lower-bound/refute/import-module.js';
import { performIsolatedTask } from '../lower-bound/refute/isolate.js';
import { loadAlgorithm } from '../lower-bound/refute/load.js';
import { unreached } from '../lower-bound/refute/reach.js';
import { readReference } from '../lower-bound/refute/reference.js';
import type { Refutation } from '../lower-bound/refute/refutation.js';
import type { Method, Request } from '../lower-bound/refute/refute.js';
import type { Replay } from '../lower-bound/refute/replay.js';
import { largestModel, type Task } from '../lower-bound/refute/task.js';
import { type Repetition, runCommand } from '../present/refute/again.js';
import { performInThisThread } from './in-this-thread.js';
import { errorFor } from './not-correct.js';

/** What is expected of an algorithm. Only `n` and `f` must be given. */
export interface Expectation<State = unknown>
  extends Omit<Request, 'method' | 'explain' | 'overview'> {
  /** Default: `exhaustive`. With `random` it passes if no execution that is drawn fails. */
  readonly method?: Method['kind'];
  /** The most states (default: all), or the number of random executions (default: 10,000). */
  readonly limit?: number;
  /** For `random`; default 1. */
  readonly seed?: number;
  /** Whether it passes if a search ends at `limit`, or has tried only some coins; default no. */
  readonly acceptUnproven?: boolean;
  /** More of `always` and `sometimes`. With these, also a file runs in the thread of the test. */
  readonly checks?: readonly AlgorithmCheck<State>[];
  /** Runs only this execution, as in "0111 p0@1:p1". */
  readonly execution?: string | Execution;
  /** Ends the search, and rejects with its reason. Test runners have one for each test. */
  readonly signal?: AbortSignal;
  /** The most milliseconds for one execution, and for loading; default 10,000. */
  readonly timeout?: number;
  /** The most mebibytes, for an algorithm in a process of its own; default 1024. */
  readonly memory?: number;
}

/**
 * Runs an algorithm in every execution of the model, and holds it to agreement, validity and
 * termination, or to what else is asked. It does not block the thread.
 * @param algorithm its module as a path or a URL, with `#name` for one of several exports: then it
 * runs in a process of its own; or itself
 * @throws NotCorrect with a drawing of the simplest execution in which it fails
 */
export async function expectCorrect<State>(
  algorithm: Algorithm<State> | string | URL,
  expectation: Expectation<State>,
): Promise<void> {
  const subject =
    typeof algorithm === 'string' || algorithm instanceof URL ? String(algorithm) : algorithm;
  const { method, acceptUnproven = method === 'random', checks } = expectation;
  const result = await judge(subject, expectation);
  if (result.kind === 'proven' || (result.kind === 'replayed' && result.violations.length === 0))
    return;
  if (result.kind === 'not-found' && acceptUnproven && unreached(result).length === 0) return;
  const error = errorFor(result, (it) =>
    typeof subject === 'string' && !checks
      ? `npx ${runCommand(nameInShell(subject), it)}`
      : optionsFor(it),
  );
  Error.captureStackTrace(error, expectCorrect);
  throw error;
}

async function judge(
  subject: Algorithm | string,
  expectation: Expectation,
): Promise<Refutation | Replay> {
  const { timeout = 10_000, memory = 1024, signal, checks, ...asked } = expectation;
  const [job, directory] = [jobOf(asked), process.cwd()];
  const limits = { timeout, memory, ...(signal && { signal }) };
  if (typeof subject === 'string' && !checks)
    return performIsolatedTask({ reference: subject, directory, job }, limits);
  const fault = modelFault(largestModel(job));
  if (fault) return { kind: 'no-model', fault };
  const loaded =
    typeof subject === 'string' ? await loadAlgorithm(subject, directory) : { algorithm: subject };
  if ('fault' in loaded) return loaded;
  const { algorithm } = loaded;
  if (typeof algorithm?.init !== 'function')
    throw new TypeError(`not an algorithm: ${shapeFault(algorithm)}`);
  return performInThisThread(checks ? withChecks(algorithm, checks) : algorithm, job, limits);
}

function jobOf({
  method = 'exhaustive',
  limit,
  seed,
  execution,
  ...asked
}: Expectation): Task['job'] {
  if (!['exhaustive', 'random', 'proof'].includes(method))
    throw new RangeError("method must be 'exhaustive', 'random' or 'proof'");
  if (limit !== undefined && !(Number.isInteger(limit) && limit > 0))
    throw new RangeError(`limit must be a whole number from 1, not ${limit}`);
  if (seed !== undefined && !Number.isInteger(seed))
    throw new RangeError(`seed must be a whole number, not ${seed}`);
  if (asked.properties?.some((it) => typeof it !== 'string'))
    throw new TypeError('properties are names; always and sometimes belong in "checks"');
  const setting = { ...asked, explain: true };
  if (execution !== undefined)
    return { kind: 'replay', execution: executionOf(execution, asked.n), setting };
  return {
    kind: 'refute',
    setting: { ...setting, method: { kind: method, limit, seed: seed ?? 1 } as Method },
  };
}

function executionOf(given: string | Execution, n: number): Execution {
  const read = typeof given === 'string' ? parseExecution(given) : { execution: given };
  if ('execution' in read && read.execution.inputs.length === n) return read.execution;
  throw new RangeError(`execution must have n=${n} inputs, and be written as in "0111 p0@1:p1"`);
}

function nameInShell(reference: string): string {
  const { path, name } = readReference(reference, process.cwd());
  if (!isFile(path)) return reference;
  const near = relative(process.cwd(), resolve(path));
  return `${near.startsWith('..') ? near : `./${near}`}${name === undefined ? '' : `#${name}`}`;
}

/** No command can name an object, or a check that stands in a test. */
function optionsFor({ execution, model: { n, f }, coin }: Repetition): string {
  const options = `n: ${n}, f: ${f}, execution: '${formatExecution(execution)}'`;
  return `expectCorrect(…, { …, ${options}${coin === undefined ? '' : `, coin: ${coin}`} })`;
}
