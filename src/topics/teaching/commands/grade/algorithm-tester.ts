import { dirname, join, resolve } from 'node:path';
import type { Context, ScratchSpace } from '../../../../commands/framework/host/context.js';
import { once } from '../../../../support/collections/lazy.js';
import { ExclusiveJobs } from '../../../../support/collections/parallel.js';
import type { Names } from '../../../../support/text/names.js';
import type { AlgorithmFault } from '../../../algorithms/algorithm/fault.js';
import type { Limits } from '../../../algorithms/algorithm/limits.js';
import type { TestedCode } from '../../../algorithms/engine/runtime/tested-code.js';
import { performIsolatedTask } from '../../../algorithms/isolation/isolate.js';
import type { Task } from '../../../algorithms/isolation/job/task.js';
import { timeLimit } from '../../../algorithms/isolation/stopwatch.js';
import { runCommand } from '../../../algorithms/report/refute/reproduce.js';
import type { AlgorithmTester } from '../../algorithms/candidate.js';
import type { TestRun } from '../../algorithms/evidence.js';
import type { StudentProgram } from '../../algorithms/program.js';
import { resultOf, withDoubts } from '../../algorithms/test-result.js';
import type { AlgorithmPart, AlgorithmTest } from '../../grading/assignment.js';
import type { TestResult } from '../../grading/grade.js';
import { checkAllListed, checkPython, checkRules, pythonVersion } from './preflight.js';

/*
 * A `part` is one algorithm task of an assignment, and each of its tests is a `refute` search on
 * the student's program. A part's rules are the instructor's module of properties and Byzantine
 * messages. `others` names the algorithms in the student's file that were not tested.
 */

/** A test of one program. */
interface TestCase {
  readonly program: StudentProgram;
  readonly part: AlgorithmPart;
  readonly test: AlgorithmTest;
  readonly names: Names;
  readonly runtime: string;
}

/** A run, and the temporary folder that its messages mention. */
interface RunInFolder {
  readonly run: TestRun;
  readonly directory: string;
}

/** Runs students' algorithms, each test in a temporary copy of the submission. */
export class Tester {
  readonly #jobs = new ExclusiveJobs();
  readonly #pythonVersion = once(() => pythonVersion(this.scratch, this.#limitsOf()));

  /** @param sheet the path of the assignment file */
  constructor(
    readonly context: Context,
    readonly scratch: ScratchSpace,
    readonly sheet: string,
    readonly python: string | undefined,
    readonly names: Names,
  ) {}

  /** @throws CommandError if the instructor's rules cannot be used for the parts' tests */
  async checkRules(parts: readonly AlgorithmPart[]): Promise<void> {
    const { directory } = this.context.files;
    for (const part of parts) {
      const limits = this.#limitsOf(part);
      const sharing = parts.filter((it) => this.#limitsOf(it).rules?.file === limits.rules?.file);
      await checkRules(part, directory, limits);
      await checkAllListed(part, sharing, directory, limits);
    }
  }

  /** Runs all the tests of a part on one program. */
  readonly run: AlgorithmTester = async (program, part) => {
    const runtime = await this.#runtimeFor(program, part);
    const tests: TestResult[] = [];
    // Only a run that ends with a verdict reveals this.
    let tested: TestedCode | undefined;
    for (const test of part.tests) {
      const testCase = { program, part, test, names: this.names, runtime };
      const first = await this.#jobs.shared(() => this.#search(testCase));
      const fault = faultOf(first);
      // The file has several algorithms and no default, so there is nothing to test.
      if (fault?.code === 'algorithm.shape' && fault.choices)
        return { tests: [], others: fault.choices };
      // A file that cannot be loaded fails every test in the same way.
      if (fault?.code === 'algorithm.unloadable')
        return {
          tests: part.tests.map((it) => resultIn({ ...testCase, test: it }, first)),
          others: [],
        };
      if ('tested' in first.run) tested ??= first.run.tested;
      tests.push(await this.#retryIfInconclusive(testCase, first));
    }
    const hasScore = tests.some(({ status, proposed }) => (proposed ?? status) !== 'open');
    if (hasScore) tested ??= await this.#load(program, part);
    return { tests: tests.map((it) => withDoubts(it, tested)), others: tested?.others ?? [] };
  };

  /**
   * The name and version of what runs a program.
   * @throws CommandError if the part requires a more recent Python
   */
  async #runtimeFor({ main }: StudentProgram, part: AlgorithmPart): Promise<string> {
    if (!main.endsWith('.py')) return `Node ${process.versions.node}`;
    const minorVersion = await this.#pythonVersion();
    checkPython(part, minorVersion);
    return `Python 3.${minorVersion}`;
  }

  /**
   * A test's result. If the first run was stopped or found a side effect, it does not show whether
   * the algorithm is correct, so the test is run again.
   */
  async #retryIfInconclusive(testCase: TestCase, first: RunInFolder): Promise<TestResult> {
    const fault = faultOf(first);
    if (fault && isStopped(fault)) return this.#rerunAlone(testCase, fault);
    if (fault?.code === 'algorithm.side-effect') {
      // A counterexample is replayed in a new process, so it counts even without the check.
      const waived = withSetting(testCase, { assumeStateless: true });
      const result = resultIn(waived, await this.#jobs.shared(() => this.#search(waived)));
      if (result.status === 'right' || result.diagnostic?.code === 'algorithm.refuted')
        return result;
    }
    return resultIn(testCase, first);
  }

  /**
   * Repeats a stopped test while no other test runs, because an overloaded machine may have caused
   * it to reach a limit. If the instructor's properties may be the cause, it also runs without
   * them.
   */
  async #rerunAlone(testCase: TestCase, fault: AlgorithmFault): Promise<TestResult> {
    const alone = (it: TestCase) => this.#jobs.exclusive(() => this.#search(it));
    const rerun = await alone(testCase);
    const hasSameFault = (it: RunInFolder): boolean => faultOf(it)?.code === fault.code;
    const usesInstructorProperties =
      testCase.part.rules !== undefined && testCase.test.setting.properties;
    // Only a stop that happens every time can be attributed to the student's algorithm.
    const isRepeated =
      hasSameFault(rerun) &&
      (!usesInstructorProperties ||
        hasSameFault(await alone(withSetting(testCase, { properties: undefined }))));
    return resultIn(testCase, rerun, { isRepeated });
  }

  /**
   * Runs one test. The run ends as `stopped` if it exceeds the test's total time or `maxRounds`.
   */
  #search({ program, part, test }: TestCase): Promise<RunInFolder> {
    const { setting, method, maxRounds = Number.POSITIVE_INFINITY, limits } = test;
    const request = { ...setting, ...(method && { method }), explain: true, isTraced: true };
    return this.scratch.withCopy(program.files, async (directory) => {
      const stop = new AbortController();
      const hasTimedOut = timeLimit(1000 * limits.totalTimeout);
      const timer = setInterval(() => hasTimedOut() && stop.abort(), POLL_INTERVAL_MS);
      let rounds: number | undefined;
      const task = taskOf(program, directory, { kind: 'refute', setting: request });
      try {
        const run = await performIsolatedTask(task, {
          ...this.#limitsOf(part),
          ...limitsIn(task, test),
          signal: AbortSignal.any([this.context.signal, stop.signal]),
          progress: ({ round }) => {
            rounds = round?.of ?? rounds;
            if ((rounds ?? 0) > maxRounds) stop.abort();
          },
        });
        // The model was validated with the assignment, and no test asks for the chain alone.
        return { run: run as TestRun, directory };
      } catch (error) {
        if (!stop.signal.aborted || this.context.signal.aborted) throw error;
        return { run: { kind: 'stopped', rounds }, directory };
      } finally {
        clearInterval(timer);
      }
    });
  }

  /** What the loader finds in a program's file, or undefined if it cannot be loaded. */
  #load(program: StudentProgram, part: AlgorithmPart): Promise<TestedCode | undefined> {
    const test = part.tests[0]!;
    const load = async (directory: string): Promise<TestedCode | undefined> => {
      const task = taskOf(program, directory, { kind: 'load', setting: test.setting });
      const limits = { ...this.#limitsOf(), ...limitsIn(task, test) };
      const result = await performIsolatedTask(task, limits);
      return result.kind === 'contents' ? result.tested : undefined;
    };
    return this.#jobs.shared(() => this.scratch.withCopy(program.files, load));
  }

  /** Even without a file, a part's rules replace whatever a submission declares for itself. */
  #limitsOf(part?: AlgorithmPart): Pick<Limits, 'python' | 'rules' | 'signal'> {
    const { files, signal } = this.context;
    const file = part?.rules && resolve(files.directory, dirname(this.sheet), part.rules);
    return { python: this.python, signal, rules: part && { file } };
  }
}

const POLL_INTERVAL_MS = 100;

/** A program runs in the folder of its file, as it would for its author. */
function taskOf(program: StudentProgram, root: string, job: Task['job']): Task {
  const reference = `./${referenceOf(program).split('/').at(-1)}`;
  return { reference, directory: join(root, dirname(program.main)), job, isGraded: true };
}

function limitsIn({ directory }: Task, { limits: { timeout, memory } }: AlgorithmTest): Limits {
  return { timeout: 1000 * timeout, memory, workingDirectory: directory };
}

function referenceOf({ main, choice }: StudentProgram): string {
  return choice === undefined ? main : `${main}#${choice}`;
}

function resultIn(
  { program, part, test, names, runtime }: TestCase,
  { run, directory }: RunInFolder,
  { isRepeated = false } = {},
): TestResult {
  const flags = { ...test.limits, rules: part.rules, question: { name: test.problem } };
  return resultOf(test, run, {
    directory,
    runtime,
    isRepeated,
    names,
    again: (reproduction, more) =>
      runCommand(referenceOf(program), reproduction, 'posix', {
        ...flags,
        ...more,
        // A piped execution comes from JSON, which counts from 0.
        first: more?.isPiped ? 0 : names.first,
      }),
  });
}

function withSetting(testCase: TestCase, change: Partial<AlgorithmTest['setting']>): TestCase {
  const { test } = testCase;
  return { ...testCase, test: { ...test, setting: { ...test.setting, ...change } } };
}

function faultOf({ run }: RunInFolder): AlgorithmFault | undefined {
  return run.kind === 'faulty' ? run.fault : undefined;
}

/** Whether the algorithm reached its time limit per execution or its memory limit, or exited. */
function isStopped({ code }: AlgorithmFault): boolean {
  return code === 'algorithm.time' || code === 'algorithm.memory' || code === 'algorithm.exited';
}
