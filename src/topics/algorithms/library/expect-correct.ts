import { relative, resolve } from 'node:path';
import type { Execution } from '../../../kernel/model/execution.js';
import { modelFault } from '../../../kernel/model/model.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import { explainExecutionFault } from '../../../model/notation/explain-execution.js';
import { FORGERY_SIGN } from '../../../model/notation/forgery-notation.js';
import { formatExecution, parseByzantineExecution } from '../../../model/notation/notation.js';
import { readExecution } from '../../../proof/read/execution.js';
import { renderDiagnostic } from '../../../report/diagnostic.js';
import { PLAIN } from '../../../report/style.js';
import { isWithin } from '../../../scenario/location.js';
import { Reading } from '../../../support/input/reading.js';
import { shellOf } from '../../../support/text/shell.js';
import type { AlgorithmCheck } from '../algorithm/algorithm.js';
import { type Algorithm, type AnyAlgorithm, shapeFault } from '../algorithm/algorithm.js';
import { type RunSetting, settingOf } from '../algorithm/setting.js';
import type { Setting } from '../algorithm/setting-model.js';
import type { Proven, Refutation, Refuted } from '../analyses/plan/refutation.js';
import type { Method } from '../analyses/plan/request.js';
import type { Replay, Replayed } from '../analyses/replay.js';
import { withChecks } from '../engine/runtime/guarded.js';
import { moduleCodeOf } from '../engine/runtime/language.js';
import { performIsolatedTask } from '../isolation/isolate.js';
import { type JobResult, largestModel, type Task } from '../isolation/job/task.js';
import { loadAlgorithm } from '../isolation/load/load.js';
import { commandOf, isExternal, isFile } from '../isolation/load/modules.js';
import { readReference } from '../isolation/load/reference.js';
import { performInThisThread } from '../isolation/node/in-this-thread.js';
import { isSuccess } from '../report/refute/answer.js';
import { assumptionSentences, conditionText } from '../report/refute/assumptions.js';
import { renderCounterexample } from '../report/refute/decisions.js';
import { faultDiagnostic } from '../report/refute/fault.js';
import { renderJudgement } from '../report/refute/judgement.js';
import { type Reproduction, reproductionOf, runCommand } from '../report/refute/reproduce.js';
import { WAIVERS } from '../report/refute/side-effects.js';
import { type RefuteOptions, readOptions } from './options.js';
import { ignoredCodeIn } from './refute.js';

/** Options for `expectCorrect`. Only `n` and `f` are required. */
export interface Expectation<State = unknown>
  extends Omit<RefuteOptions, 'method' | 'explain' | 'overview'> {
  /**
   * Default: `exhaustive`. With `random`, the test passes if no sampled execution fails. `proof`
   * follows the lower bound's chain, and so can only refute.
   */
  readonly method?: Method['kind'];
  /** Maximum number of states (default: no limit), or of random executions (default: 10,000). */
  readonly limit?: number;
  /** The seed for `random`. Default: 1. */
  readonly seed?: number;
  /**
   * Whether to pass if the search stops at `limit` or tries only some coins. Default: true for
   * `random`, otherwise false.
   */
  readonly acceptUnproven?: boolean;
  /** Whether to fail if the proof needs an assumption. By default that only prints a warning. */
  readonly unconditional?: boolean;
  /**
   * Extra `always` and `sometimes` checks, for JavaScript and TypeScript only. With these, even a
   * file runs in the test's thread, because functions cannot be sent to another process. To keep
   * it isolated, put the checks in the algorithm.
   */
  readonly checks?: readonly AlgorithmCheck<State>[];
  /**
   * Runs only this execution, such as "0111 p0@1:p1" or, if Byzantine, "0111 p0*1:p1=0". Any
   * `sometimes` checks are skipped.
   */
  readonly execution?: string | Execution;
  /** The number of the first process in `execution`. Default: 0. */
  readonly first?: 0 | 1;
  /** Aborts the search and rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Time limit in milliseconds for each execution and for loading. Default: 10,000. */
  readonly timeout?: number;
  /** Memory limit in MiB for an algorithm that runs in its own process. Default: 1024. */
  readonly memory?: number;
  /** The interpreter for a Python file. Default: the active environment's, or one on the PATH. */
  readonly python?: string;
}

/**
 * Checks an algorithm in every execution of the model, without blocking the thread. By default it
 * checks agreement, validity, termination and the algorithm's custom properties.
 *
 * An object runs in the test's thread, where the runner's mocks apply. For a path, the runner's
 * watch mode sees changes only if the test also imports the file.
 * @param algorithm an algorithm object, or a reference that runs in a separate process: the path or
 * URL of a module or Python file (`#name` selects an export or class), or `exec:COMMAND`
 * @throws NotCorrect with a diagram of the shrunk counterexample
 * @throws CommandError for an unknown option or value
 */
export async function expectCorrect<State>(
  algorithm: AnyAlgorithm<State> | string | URL,
  options: Expectation<State>,
): Promise<void> {
  const expectation = readOptions('expectCorrect', options);
  const subject =
    typeof algorithm === 'string' || algorithm instanceof URL ? String(algorithm) : algorithm;
  const { method, acceptUnproven = method === 'random', checks, python } = expectation;
  const result = (await runCheck(subject, expectation)) as Refutation | Replay;
  if (result.kind === 'replayed' && result.violations.length === 0) return;
  const demands = { acceptUnproven, unconditional: expectation.unconditional ?? false };
  if ((result.kind === 'proven' || result.kind === 'not-found') && isSuccess(result, demands)) {
    if (result.kind === 'proven') warnIfConditional(result);
    return;
  }
  const isTraced = result.kind === 'refuted' && result.sent !== undefined;
  const error = errorFor(result, expectation, (it) =>
    typeof subject === 'string' && !checks
      ? `npx ${runCommand(nameInShell(subject), it, shellOf(process.env), { python, isTraced })}`
      : optionsFor(it),
  );
  Error.captureStackTrace(error, expectCorrect);
  throw error;
}

function warnIfConditional({ algorithm, assumptions = [] }: Proven): void {
  if (assumptions.length === 0) return;
  const heading = `sameview: ${algorithm} is only proven${conditionText(assumptions)}.`;
  console.warn([heading, ...assumptionSentences(assumptions)].join('\n'));
}

async function runCheck(subject: Algorithm | string, expectation: Expectation): Promise<JobResult> {
  const {
    timeout = 10_000,
    memory = 1024,
    python,
    signal,
    checks,
    unconditional: _,
    ...asked
  } = expectation;
  const [job, directory] = [jobOf(asked), process.cwd()];
  const limits = { timeout, memory, python, ...(signal && { signal }) };
  if (checks && (typeof subject === 'string' ? isExternal(subject) : !moduleCodeOf(subject)))
    throw new TypeError(
      '"checks" cannot read the states of an algorithm in another language; ' +
        'in Python, define "always" and "sometimes" in the file instead',
    );
  if (typeof subject === 'string' && !checks)
    return performIsolatedTask({ reference: subject, directory, job }, limits);
  const fault = modelFault(largestModel(job));
  if (fault) return { kind: 'no-model', fault };
  const loaded =
    typeof subject === 'string' ? await loadAlgorithm(subject, directory) : { algorithm: subject };
  if ('fault' in loaded) return loaded;
  const { algorithm } = loaded;
  if (typeof algorithm?.init !== 'function')
    throw new TypeError(`not an algorithm: ${shapeFault(algorithm, { needsName: false })}`);
  const ignored = typeof subject === 'string' ? undefined : ignoredCodeIn(subject);
  if (ignored) return ignored;
  return performInThisThread(checks ? withChecks(algorithm, checks) : algorithm, job, limits);
}

function jobOf({
  method = 'exhaustive',
  limit,
  seed,
  execution,
  ...asked
}: Expectation): Task['job'] {
  const setting = { ...asked, explain: true };
  if (execution !== undefined)
    return { kind: 'replay', execution: executionOf(execution, asked), setting };
  return {
    kind: 'refute',
    setting: { ...setting, method: { kind: method, limit, seed: seed ?? 1 } as Method },
  };
}

function executionOf(
  given: string | Execution,
  setting: Setting & Pick<Expectation, 'first'>,
): Execution {
  const { n, first = 0 } = setting;
  const example = isByzantine(setting) ? '0111 p0*1:p1=0' : '0111 p0@1:p1';
  const parse = (text: string) =>
    isByzantine(setting) && text.includes(FORGERY_SIGN)
      ? parseByzantineExecution(text, 0, first)
      : readExecution(text, { model: setting, reading: new Reading(false, first) });
  const read = typeof given === 'string' ? parse(given) : { execution: given };
  if ('execution' in read && read.execution.inputs.length === n) return read.execution;
  throw new RangeError(`execution must have n=${n} inputs and use notation such as "${example}"`);
}

function nameInShell(reference: string): string {
  const { path, name } = readReference(reference, process.cwd());
  if (!isFile(path) || commandOf(reference)) return reference;
  const relativePath = relative(process.cwd(), resolve(path));
  const file = isWithin(process.cwd(), path) ? `./${relativePath}` : relativePath;
  return `${file}${name === undefined ? '' : `#${name}`}`;
}

/** The options that reproduce an execution, since a command line cannot refer to test code. */
function optionsFor({ execution, setting: { n, f, coin } }: Reproduction): string {
  const escaped = formatExecution(execution).replace(/['\\]/g, '\\$&');
  const options = `n: ${n}, f: ${f}, execution: '${escaped}'`;
  return `expectCorrect(…, { …, ${options}${coin === undefined ? '' : `, coin: ${coin}`} })`;
}

/** Thrown if an algorithm is incorrect or cannot be checked. The message is the full report. */
export class NotCorrect extends Error {
  override readonly name = 'NotCorrect';
  /** The shrunk execution in which the algorithm fails or throws, such as "0111 p0@1:p1". */
  declare readonly counterexample?: string;
  /** A text diagram of the counterexample and its decisions. */
  declare readonly picture?: string;
  /** The command line or `expectCorrect` options that reproduce the counterexample. */
  declare readonly again?: string;
  /** The full result, as returned by `refute`. */
  declare readonly refutation: Refutation;

  constructor(
    message: string,
    refutation: Refutation,
    details: Pick<NotCorrect, 'counterexample' | 'picture' | 'again'> = {},
  ) {
    super(message);
    // Runners print every enumerable field, which would bury the message.
    for (const [key, value] of Object.entries({ refutation, ...details }))
      Object.defineProperty(this, key, { value });
  }
}

/** The error for a result that is not the expected one. */
function errorFor(
  result: Refutation | Replay,
  asked: RunSetting,
  reproduceCommand: (it: Reproduction) => string,
): Error {
  const reproductionDetails = (it: Reproduction) => ({
    counterexample: formatExecution(it.execution),
    again: reproduceCommand(it),
  });
  switch (result.kind) {
    case 'no-model':
      return new NotCorrect(
        `${result.fault.path.join('.')} cannot be ${result.fault.found}`,
        result,
      );
    case 'no-execution':
      return new RangeError(explainExecutionFault(result.fault, result.model).message);
    case 'too-slow':
      return new NotCorrect(`method 'proof' does not apply because ${result.because}`, result);
    case 'faulty': {
      const { fault } = result;
      const diagnostic = faultDiagnostic(fault, asked, process.cwd(), reproduceCommand);
      const isThrown = fault.code === 'algorithm.threw' && fault.model !== undefined;
      const details = isThrown
        ? reproductionDetails({
            execution: fault.execution,
            setting: settingOf(asked, { ...fault, model: fault.model! }),
          })
        : {};
      return new NotCorrect(renderDiagnostic(diagnostic, undefined, PLAIN), result, details);
    }
    case 'replayed':
      return errorFor(asRefuted(result), asked, reproduceCommand);
    case 'refuted': {
      const { counterexample } = result.shrunk;
      const picture = renderCounterexample(counterexample, result, PLAIN);
      const remark = (it: Refuted) => `Reproduce: ${reproduceCommand(reproductionOf(asked, it))}`;
      const message = renderJudgement(result, PLAIN, { remark });
      return new NotCorrect(message, result, {
        ...reproductionDetails(reproductionOf(asked, result)),
        picture,
      });
    }
    default:
      return new NotCorrect(renderJudgement(result, PLAIN, { waiver: WAIVERS.test }), result);
  }
}

/** Presents a failing replay as a search of one execution. */
function asRefuted({ outcome, violations, trace: _, trials: __, ...judged }: Replayed): Refuted {
  const counterexample = { ...outcome, violation: violations[0]! };
  const coverage = { kind: 'each', executions: 1, because: 'one execution was given' } as const;
  return {
    ...judged,
    kind: 'refuted',
    found: { method: 'exhaustive', coverage, executions: undefined },
    runs: 1,
    counterexample,
    shrunk: { counterexample, runs: 0, minimal: false },
    smallest: 'not-asked',
  };
}
