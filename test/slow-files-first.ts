import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The files that take longest. They start programs: their size says nothing about their time. */
const SLOW = [
  'playground/python.e2e.test.ts',
  'playground/scenarios.e2e.test.ts',
  'docs/pages.e2e.test.ts',
  'scenario/bundled.e2e.test.ts',
  'explorer/browser/chain-page.e2e.test.ts',
  'cli/interrupts.e2e.test.ts',
  'rejects/generated.e2e.test.ts',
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
