import { readFileSync } from 'node:fs';
import { join } from 'node:path/posix';
import { expect, test } from 'vitest';
import { importsOf, sources } from '../layers.js';

const PAGE = new URL('../../src/kernel/README.md', import.meta.url);

/** The modules that produce each verdict, in the page's order. */
const JUDGES: Readonly<Record<string, readonly string[]>> = {
  '`Checker` in a program': ['kernel/chain/checker.ts'],
  '`check` of a chain': [
    'proof/check/check-chain.ts',
    'proof/check/parallel/read-in-blocks.ts',
    'proof/check/parallel/check-block.ts',
  ],
  '`check` of a sketch or statements': ['proof/check/check-chain.ts'],
  '`check` of a proof': ['kernel/proof/checker.ts', 'proof/lemmas/format/read.ts'],
  '`check` of simplices': ['kernel/set-agreement/checker.ts', 'proof/set-agreement/format.ts'],
  '`check` of windows': ['proof/byzantine/format.ts'],
  '`merge`': ['proof/check/shard/merge.ts', 'proof/check/shard/read.ts'],
  '`graph`': ['similarity/graph/survey.ts'],
  '`recover`': ['topics/rollback-recovery/recovery.ts', 'topics/rollback-recovery/format/read.ts'],
  '`replicate trace`': ['topics/replication/trace/check.ts'],
  '`replicate explore`': ['topics/replication/search/explore.ts'],
  '`refute`, `run`': [
    'topics/algorithms/isolation/job/run-job.ts',
    'topics/algorithms/isolation/isolate.ts',
  ],
};

/** The code that `checkChain` loads only for gaps, statements and hints. */
const ON_DEMAND =
  /\/(connector|dead-end|fill-gaps|read-statements|check-statements|statement-labels)\.ts$/;

const [SECTION] = /^## What each verdict .*?^## /ms.exec(readFileSync(PAGE, 'utf8'))!;
const MODEL_CODE = pathsIn(/_model code_.*?\.\s/s.exec(SECTION)![0]);
const UTILITIES = pathsIn(/_utilities_.*?\.\s/s.exec(SECTION)![0]);

/** The trusted code of each verdict, which is the first sentence of its item. */
const ROWS = new Map(
  Array.from(SECTION.matchAll(/^- \*\*(.*?)\*\*:(.*?)\.\s/gms), ([, verdict, code]) => [
    verdict!,
    [
      ...pathsIn(code!),
      ...(/the\s+model\s+code/.test(code!) ? MODEL_CODE : []),
      ...(/the\s+utilities/.test(code!) ? UTILITIES : []),
    ],
  ]),
);

/** The files and folders that a text names, relative to `src`. */
function pathsIn(text: string): readonly string[] {
  return Array.from(text.matchAll(/`([^`]*)`/g), ([, path]) => path!);
}

/** The source files that these files import, transitively, ignoring type imports. */
function reachedFrom(files: readonly string[], unused?: RegExp): readonly string[] {
  const reached = new Set(files);
  for (const file of reached) {
    const running = sources
      .get(file)!
      .statements.filter((it) => !/^import type /.test(it.getText()));
    for (const statement of running)
      for (const { target } of importsOf(file, statement))
        if (sources.has(target) && !unused?.test(target)) reached.add(target);
  }
  return [...reached];
}

test('the kernel README lists the trusted code for each verdict', () => {
  expect([...ROWS.keys()]).toEqual(Object.keys(JUDGES));
});

test.each(Object.entries(JUDGES))(
  'the verdict %s depends on exactly the code that the kernel README lists for it',
  (verdict, judges) => {
    const paths = ROWS.get(verdict)!;
    const reached = reachedFrom(judges, verdict === '`check` of a chain' ? ON_DEMAND : undefined);
    const isIn = (file: string, path: string) => file === path || file.startsWith(join(path, '/'));
    expect(reached.filter((file) => !paths.some((path) => isIn(file, path)))).toEqual([]);
    expect(paths.filter((path) => !reached.some((file) => isIn(file, path)))).toEqual([]);
  },
);
