import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Begins with the end-to-end and slow files, so that no processor waits for another at the end. */
export class SlowFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification): boolean => /\.(e2e|slow)\./.test(moduleId);
    const sorted = await super.sort(files);
    return [...sorted.filter(isSlow), ...sorted.filter((it) => !isSlow(it))];
  }
}
