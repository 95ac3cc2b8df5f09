import { refused } from '../../../input/diagnostic.js';
import type { ReadShardResult } from '../../../lower-bound/chain/shard/read.js';
import type { InputFile } from '../../input.js';
import { otherCommand } from '../../input.js';

/** Reads the result of a shard. The schema validator is slow to load, so that waits until now. */
export async function readResultFile(file: InputFile): Promise<ReadShardResult> {
  const { readShardResult } = await import('../../../lower-bound/chain/shard/read.js');
  const other = otherCommand(file, 'merge');
  return other ? refused(other) : readShardResult(file.input);
}
