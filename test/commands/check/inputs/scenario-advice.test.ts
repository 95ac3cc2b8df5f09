import { expect, test, vi } from 'vitest';
import { scenarioAdvice } from '../../../../src/commands/check/inputs/scenario-advice.js';
import { MemoryFiles } from '../../../../src/commands/framework/host/memory-files.js';

test('the search for scenarios skips an unreadable file, but does not hide a bug', async () => {
  const files = new MemoryFiles([]);
  const advice = () => scenarioAdvice({ files }, '.', [{ path: 'a.chain', kind: 'proof' }]);
  expect(await advice()).toBeUndefined();

  vi.spyOn(files, 'read').mockImplementation(() => {
    throw new TypeError('a bug');
  });
  await expect(advice()).rejects.toThrow('a bug');
});
