import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

/** A test for each row: with these options the command writes only the reason, and ends with 2. */
export function refuses(
  command: string,
  stdin: string,
  rows: readonly (readonly [options: string, reason: string])[],
): void {
  test.each(rows)(`${command} %s is rejected: %s`, async (options, reason) => {
    const stderr = expect.stringContaining(reason);
    expect(await sameview(`${command} ${options}`, { stdin })).toEqual({
      exit: 2,
      stdout: '',
      stderr,
    });
  });
}
