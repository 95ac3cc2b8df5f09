import { expect, test, vi } from 'vitest';
import { MemoryFiles } from '../../../../src/commands/framework/host/memory-files.js';
import { backUp } from '../../../../src/topics/teaching/commands/backup.js';

test('a missing table needs no backup, but a bug is not taken for a missing table', async () => {
  const files = new MemoryFiles([]);
  expect(await backUp(files, 'grades.csv', 'copy.csv')).toBeUndefined();

  vi.spyOn(files, 'status').mockRejectedValue(new TypeError('a bug'));
  await expect(backUp(files, 'grades.csv', 'copy.csv')).rejects.toThrow('a bug');
});
