import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { createVitest, type TestCase } from 'vitest/node';
import { isExplained } from './explained.js';
import { type Mutant, mutated } from './mutants.js';
import type { Fate } from './runner.js';

/*
 * npm run mutation [PATH]: makes small changes to the code in a folder or file, one at a time, and
 * names those that no test notices. Exit 1 if there is one. Of the kernel it leaves out those that
 * are known to make no difference.
 */

/** The tests that have to notice changes in a folder. Those of formats are in test/rejects, too. */
const TESTS: Readonly<Record<string, readonly string[]>> = {
  'src/kernel': ['test/kernel', 'test/rejects'],
  'src/model/view.ts': ['test/model/view.test.ts'],
  'src/commands/proof': ['test/commands/proof/', 'test/app/cli/redirection.test.ts'],
  'src/scenario': ['test/scenario', 'test/app/cli/scenarios/command-report.test.ts'],
  'src/support/input': ['test/support/input'],
  'src/proof/read': ['test/proof/read', 'test/proof/check/check-chain.test.ts', 'test/rejects'],
  'src/proof/lemmas/format': ['test/proof/lemmas/format', 'test/kernel/proof/rejects'],
  'src/topics/rollback-recovery/format': [
    'test/topics/rollback-recovery/format',
    'test/model/events',
  ],
  'src/topics/rollback-recovery': ['test/topics/rollback-recovery'],
};

/** These write gigabytes, or wait for a SAT solver or for child processes without mutants. */
const SLOW = [
  'test/scenario/*.e2e.test.ts',
  'test/rejects/generated.e2e.test.ts',
  'test/kernel/set-agreement/decisions.slow.test.ts',
];

const path = process.argv[2] ?? 'src/kernel';
const [part, tests] = Object.entries(TESTS).find(([it]) => path.startsWith(it)) ?? [];
const files = part === undefined ? [] : sourcesIn(part).filter((file) => file.startsWith(path));
if (tests === undefined || files.length === 0) {
  console.error(`name one of these, or what is in it: ${Object.keys(TESTS).join(', ')}`);
  process.exit(2);
}

const { code, mutants } = await mutated(files);
const tried = mutants.filter((mutant) => !isExplained(mutant));
console.log(`${mutants.length} mutants of ${path}, ${tried.length} to try`);

const fates = new Map<string, Fate>();
while (fates.size < tried.length)
  for (const [id, fate] of await fatesOf(tried.filter((it) => !fates.has(it.id))))
    if (fate !== '') fates.set(id, fate);

const rows = new Map<string, Record<Fate | 'explained', number>>();
for (const mutant of mutants) {
  const name = dirname(mutant.file);
  const row = rows.get(name) ?? { killed: 0, explained: 0, unreached: 0, survived: 0 };
  rows.set(name, row);
  row[fates.get(mutant.id) ?? 'explained']++;
}
console.table(Object.fromEntries(rows));
process.exitCode = [...fates.values()].some((fate) => fate !== 'killed') ? 1 : 0;

function sourcesIn(folder: string): readonly string[] {
  if (folder.endsWith('.ts')) return [folder];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => join(folder, file));
}

/**
 * Runs the tests with Vitest, which loads the code with the mutants in place of the files. Some
 * fates are missing or empty if the process of the tests dies.
 */
async function fatesOf(mutants: readonly Mutant[]): Promise<ReadonlyMap<string, Fate | ''>> {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-'));
  const journal = join(folder, 'fates');
  const options = {
    watch: false,
    runner: 'tools/mutation/runner.ts',
    // All tests must run in one process.
    isolate: false,
    maxWorkers: 1,
    exclude: SLOW,
    // A mutant must not survive because its case was left out of a sample.
    env: { SUITE: 'mutation' },
    // The runner has a seed of its own.
    setupFiles: [],
    reporters: [{ onTestCaseResult: tellFailure, onUserConsoleLog: tell }],
  };
  const transform = (_: string, id: string) => code.get(relative(process.cwd(), id));
  const vitest = await createVitest('test', options, {
    plugins: [{ name: 'mutants', enforce: 'pre', transform }],
  });
  const { length } = await vitest.globTestSpecifications([...tests!]);
  vitest.provide('files', length);
  vitest.provide('mutants', mutants);
  vitest.provide('journal', journal);
  try {
    await vitest.start([...tests!]);
    await vitest.close();
    const lines = readFileSync(journal, 'utf8').split('\n').slice(0, -1);
    return new Map(lines.map((line) => line.split(' ') as [string, Fate | '']));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Tests have to pass before anything is changed. */
function tellFailure(test: TestCase): void {
  const { errors = [] } = test.result();
  for (const { message } of errors)
    console.error(`without any change: ${test.fullName}: ${message}`);
}

function tell({ content }: { readonly content: string }): void {
  process.stderr.write(content);
}
