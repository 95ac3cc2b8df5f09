import { EventEmitter } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import fc from 'fast-check';
import {
  expect,
  inject,
  type RunnerTask,
  type RunnerTestCase,
  type RunnerTestFile,
  type RunnerTestSuite,
  TestRunner,
  vi,
} from 'vitest';
import type { Mutant } from './mutants.js';

/**
 * `killed`: a test fails with it. `survived`: none of the tests that run this code does.
 * `unreached`: no test runs it.
 */
export type Fate = 'killed' | 'survived' | 'unreached';

declare module 'vitest' {
  interface ProvidedContext {
    readonly mutants: readonly Mutant[];
    /** How many files of tests there are. */
    readonly files: number;
    /** A file with lines of the form `ID FATE`. The last line about a mutant counts. */
    readonly journal: string;
  }
}

interface Recorded {
  readonly name: string;
  readonly file: RunnerTestFile;
  readonly run: () => unknown;
  /** The mutants in the code that it runs. */
  readonly reached: ReadonlySet<string>;
  /** How often it runs such code: a time that is the same on every machine. */
  readonly steps: number;
  readonly milliseconds: number;
}

/** A test that takes more steps is left out. */
const MAX_STEPS = 12_000_000;

/** With a mutant a test may take some more steps. If it takes more than these, it hangs. */
const stepLimitOf = ({ steps }: Recorded): number => 3 * steps + 10_000;

/** The code with the mutants in it calls these two functions, by names that Stryker gave them. */
Object.assign(globalThis, {
  stryMutAct_9fa48: (id: string): boolean => {
    if (++steps > stepLimit) throw new Error('this takes too long');
    if (id !== active) return false;
    isSwitchedOn = true;
    return true;
  },
  stryCov_9fa48: (...ids: readonly string[]): void => {
    if (active === undefined) for (const id of ids) reached.add(id);
  },
});

let active: string | undefined;
let isSwitchedOn = false;
let reached = new Set<string>();
let steps = 0;
let stepLimit = Number.POSITIVE_INFINITY;

// Laws draw the same values each time, and need not look for the simplest that fail.
fc.configureGlobal({ seed: 1, endOnFailure: true });

// Each run of a test leaves a listener behind. Without this, Node warns of a leak.
EventEmitter.defaultMaxListeners = 0;

/**
 * Runs all tests once and notes which mutants each one reaches. Then it switches on one mutant
 * after the other, and runs the tests that reach it until one fails. All this happens in one
 * process, so that a mutant takes as long as these tests do, and not as long as starting them.
 */
// biome-ignore lint/style/noDefaultExport: Vitest demands it of a runner
export default class MutationRunner extends TestRunner {
  readonly #tests: Recorded[] = [];
  readonly #loaded = new Set<string>();
  #files = 0;

  /**
   * Loads the code, as far as the tests have not. What runs only then is not in the test that would
   * load it.
   */
  async onBeforeRunFiles(): Promise<void> {
    for (const file of new Set(inject('mutants').map((mutant) => mutant.file)))
      await import(resolve(file));
  }

  async runTask(test: RunnerTestCase): Promise<void> {
    const run = TestRunner.getTestFn(test);
    for (const id of reached) this.#loaded.add(id);
    reached = new Set();
    [steps, stepLimit] = [0, MAX_STEPS];
    const start = performance.now();
    try {
      await run();
    } catch (error) {
      if (steps <= stepLimit) throw error;
    }
    const milliseconds = performance.now() - start;
    const { fullTestName: name, file } = test;
    if (steps <= stepLimit) this.#tests.push({ name, file, run, reached, steps, milliseconds });
    else console.log(`too long to repeat for each mutant: ${name}`);
    stepLimit = Number.POSITIVE_INFINITY;
    reached = new Set();
  }

  override async onAfterRunSuite(suite: RunnerTestSuite | RunnerTestFile): Promise<void> {
    await super.onAfterRunSuite(suite);
    if (!('filepath' in suite) || ++this.#files < inject('files')) return;
    expect.extend({ toMatchFileSnapshot });
    await this.#leaveOutFailing();
    this.#tests.sort((a, b) => a.milliseconds - b.milliseconds);
    writeFileSync(inject('journal'), '');
    const open = await tryAll(inject('mutants'), (id) => this.#fateOf(id));
    // These come last, because after a reload, the dynamic imports of the recorded tests would mix
    // old and new modules, and those tests would fail with any mutant.
    if (open.length > 0) await this.#leaveOutFailingAfterReload();
    await tryAll(open, (id) => this.#fateAfterReload(id));
  }

  /** A test that cannot run once more would seem to notice everything. */
  async #leaveOutFailing(): Promise<void> {
    for (const test of [...this.#tests]) {
      if (await passes(test, 'none')) continue;
      console.log(`cannot run twice: ${test.name}`);
      this.#tests.splice(this.#tests.indexOf(test), 1);
    }
  }

  async #leaveOutFailingAfterReload(): Promise<void> {
    for (const file of new Set(this.#tests.map((test) => test.file))) {
      const reloaded = await this.#loadAnew(file);
      for (const test of this.#tests.filter((it) => it.file === file)) {
        const run = reloaded.get(test.name);
        if (run && (await passes({ ...test, run }, 'none'))) continue;
        console.log(`cannot run after a reload: ${test.name}`);
        this.#tests.splice(this.#tests.indexOf(test), 1);
      }
    }
  }

  /** Undefined if the mutant's code runs only once, so that it has to be loaded again. */
  async #fateOf(id: string): Promise<Fate | undefined> {
    const able = this.#tests.filter((test) => test.reached.has(id));
    isSwitchedOn = false;
    for (const test of able) {
      if (await passes(test, id)) continue;
      // What kills one mutant often kills the next.
      this.#tests.unshift(...this.#tests.splice(this.#tests.indexOf(test), 1));
      return 'killed';
    }
    if (isSwitchedOn) return 'survived';
    return able.length === 0 && !this.#loaded.has(id) ? 'unreached' : undefined;
  }

  async #fateAfterReload(id: string): Promise<Fate> {
    for (const file of new Set(this.#tests.map((test) => test.file))) {
      const noticing = await this.#noticing(id, file);
      if (noticing === undefined) continue;
      this.#tests.unshift(...this.#tests.splice(this.#tests.indexOf(noticing), 1));
      return 'killed';
    }
    return 'survived';
  }

  /** A test of the file that fails if all code is loaded anew with the mutant. */
  async #noticing(mutant: string, file: RunnerTestFile): Promise<Recorded | undefined> {
    const known = this.#tests.filter((test) => test.file === file);
    [active, steps, stepLimit] = [mutant, 0, MAX_STEPS];
    const tests = await this.#loadAnew(file).catch(() => undefined);
    [active, stepLimit] = [undefined, Number.POSITIVE_INFINITY];
    if (tests === undefined) return known[0];
    for (const test of known) {
      const run = tests.get(test.name);
      if (run && !(await passes({ ...test, run }, mutant))) return test;
    }
    return undefined;
  }

  async #loadAnew(file: RunnerTestFile): Promise<ReadonlyMap<string, () => unknown>> {
    vi.resetModules();
    const suite = TestRunner.getCurrentSuite();
    suite.tasks.length = 0;
    await this.importFile(file.filepath, 'collect');
    const found = new Map<string, () => unknown>();
    const note = (task: RunnerTask): void => {
      if (task.type === 'test') found.set(task.fullTestName, TestRunner.getTestFn(task));
      else for (const part of task.tasks) note(part);
    };
    for (const task of suite.tasks)
      note(task.type === 'collector' ? await task.collect(file) : task);
    return found;
  }
}

/** Writes the mutants' fates to the journal, and returns those whose fate is still open. */
async function tryAll(
  mutants: readonly Mutant[],
  fateOf: (id: string) => Promise<Fate | undefined>,
): Promise<readonly Mutant[]> {
  const open: Mutant[] = [];
  for (const [i, mutant] of mutants.entries()) {
    const { id, file, line, code, changed } = mutant;
    // A mutant that takes all memory, and with it this process, has been noticed.
    appendFileSync(inject('journal'), `${id} killed\n`);
    const fate = await fateOf(id);
    appendFileSync(inject('journal'), `${id} ${fate ?? ''}\n`);
    if (fate === undefined) open.push(mutant);
    else if (fate !== 'killed') console.log(`${file}:${line}\n  - ${code}\n  + ${changed}`);
    if (i % 100 === 99) console.log('100 more mutants were tried');
  }
  return open;
}

/** Vitest compares with files only while it runs a test itself. */
function toMatchFileSnapshot(text: string, file: string) {
  const pass = readFileSync(resolve(dirname(running), file), 'utf8') === text;
  return { pass, message: () => `this is not what stands in ${file}` };
}

/** The file of the test that runs. */
let running = '';

async function passes(test: Recorded, mutant: string): Promise<boolean> {
  [active, steps, stepLimit, running] = [mutant, 0, stepLimitOf(test), test.file.filepath];
  try {
    await test.run();
    return steps <= stepLimit;
  } catch {
    return false;
  } finally {
    [active, stepLimit] = [undefined, Number.POSITIVE_INFINITY];
  }
}
