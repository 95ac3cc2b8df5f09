import { dirname, resolve } from 'node:path';
import { once } from '../../collections/lazy.js';
import type { AlgorithmTester } from '../../exercises/algorithms/grade-algorithm.js';
import { resultOf, type TestRun } from '../../exercises/algorithms/test-result.js';
import type { AlgorithmTask, AlgorithmTest } from '../../exercises/grading/assignment.js';
import type { TestResult } from '../../exercises/grading/grade.js';
import { bytesOf } from '../../input/bytes.js';
import { performIsolatedTask, replayIsolated } from '../../isolation/isolate.js';
import { diagnose } from '../../refute/algorithm/diagnose.js';
import type { Limits } from '../../refute/algorithm/limits.js';
import type { ReplaySetting } from '../../refute/replay.js';
import { runCommand } from '../../report/refute/again.js';
import { CommandError } from '../framework/command-error.js';
import type { Context, ScratchSpace } from '../framework/context.js';

/** Runs students' algorithms, each in a temporary copy of its files. */
export class Tester {
  /** Fails once if Python cannot run, which would otherwise be every student's error. */
  readonly #checkPython = once(() =>
    this.scratch.withCopy(new Map([['probe.py', bytesOf(PROBE)]]), (directory) =>
      this.#check('Python', 'probe.py', directory, { f: 0 }, 1),
    ),
  );

  /** @param sheet the path of the assignment file */
  constructor(
    readonly context: Context,
    readonly scratch: ScratchSpace,
    readonly sheet: string,
    readonly python: string | undefined,
  ) {}

  /** @throws CommandError if the instructor's rules cannot be used for a part's tests */
  async checkRules(part: AlgorithmTask): Promise<void> {
    if (part.rules === undefined) return;
    const { directory } = this.context.files;
    for (const { setting } of part.tests)
      await this.#check(
        part.rules,
        'floodset',
        directory,
        { ...setting, signatures: undefined, rounds: 1 },
        setting.n,
        this.#rulesOf(part),
      );
  }

  readonly run: AlgorithmTester = async ({ main, files }, part) => {
    if (main.endsWith('.py')) await this.#checkPython();
    const results: TestResult[] = [];
    for (const test of part.tests) {
      const flags = { ...test.limits, rules: part.rules };
      const result = await this.scratch.withCopy(files, async (directory) =>
        resultOf(test, await this.#search(main, directory, test, part), {
          directory,
          again: (repetition, more) => runCommand(main, repetition, 'posix', { ...flags, ...more }),
        }),
      );
      results.push(result);
    }
    return results;
  };

  async #search(
    reference: string,
    directory: string,
    { setting, method, maxRounds = Number.POSITIVE_INFINITY, limits }: AlgorithmTest,
    part: AlgorithmTask,
  ): Promise<TestRun> {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), 1000 * limits.totalTimeout);
    let rounds: number | undefined;
    const request = { ...setting, ...(method && { method }), explain: true, isTraced: true };
    try {
      const job = { kind: 'refute', setting: request } as const;
      // The model was validated with the assignment, and no test asks for the chain alone.
      return (await performIsolatedTask(
        { reference, directory, job },
        {
          timeout: 1000 * limits.timeout,
          memory: limits.memory,
          python: this.python,
          rules: this.#rulesOf(part),
          workingDirectory: directory,
          signal: AbortSignal.any([this.context.signal, stop.signal]),
          progress: ({ round }) => {
            rounds = round?.of ?? rounds;
            if ((rounds ?? 0) > maxRounds) stop.abort();
          },
        },
      )) as TestRun;
    } catch (error) {
      if (stop.signal.aborted && !this.context.signal.aborted) return { kind: 'stopped', rounds };
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Even without a file, the rules replace whatever a submission declares for itself. */
  #rulesOf({ rules }: AlgorithmTask): Limits['rules'] {
    const { directory } = this.context.files;
    return { file: rules && resolve(directory, dirname(this.sheet), rules) };
  }

  /** Runs a correct algorithm without failures, so that any error is in `source`. */
  async #check(
    source: string,
    reference: string,
    directory: string,
    setting: ReplaySetting,
    n: number,
    rules?: Limits['rules'],
  ): Promise<void> {
    const { python, context } = this;
    const execution = { inputs: new Array<number>(n).fill(0), crashes: [] };
    const limits = { timeout: 60_000, memory: 1024, python, rules, signal: context.signal };
    const result = await replayIsolated(reference, directory, { ...setting, execution }, limits);
    if (result.kind === 'faulty') throw new CommandError(diagnose(result.fault), source);
  }
}

const PROBE = `class Process:
    def __init__(self, p, n, f, value): self.value = value
    def send(self, round, to): return None
    def receive(self, round, inbox): pass
    def decide(self): return self.value

def rounds(n, f): return 1
`;
