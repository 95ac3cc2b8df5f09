import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files that take longest. They start programs: their size says nothing about their time. */
const SLOW = [
  'playground/python.e2e.test.ts',
  'isolation/python/plain-runs.e2e.test.ts',
  'isolation/python/ordinary-code.e2e.test.ts',
  'isolation/python/verdicts.e2e.test.ts',
  'isolation/byzantine.e2e.test.ts',
  'playground/page.e2e.test.ts',
  'docs/site.e2e.test.ts',
  'docs/pages.e2e.test.ts',
  'explorer/browser/chain-page.e2e.test.ts',
  'draw/render/tex.e2e.test.ts',
  'commands/forgeries.e2e.test.ts',
  'byzantine/forgeries.slow.test.ts',
  'playground/scenarios.e2e.test.ts',
  'exercises/algorithms.e2e.test.ts',
  'explorer/browser/lesson.e2e.test.ts',
];

/** Begins with the files that take longest, so that no processor waits for another at the end. */
export class SlowFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification): boolean =>
      SLOW.some((it) => moduleId.endsWith(it));
    const sorted = await super.sort(files);
    return [...sorted.filter(isSlow), ...sorted.filter((it) => !isSlow(it))];
  }
}
