import type { ReadShardResult } from '../../../proof/check/shard/read.js';
import { toInvalid } from '../../../support/input/diagnostic.js';
import type { InputFile } from '../../framework/input/input.js';
import { otherCommand } from '../../framework/input/other-command.js';

/** Reads a shard's result. The schema validator is imported lazily because it loads slowly. */
export async function readResultFile(file: InputFile): Promise<ReadShardResult> {
  const { readShardResult } = await import('../../../proof/check/shard/read.js');
  const other = otherCommand(file, 'merge');
  return other ? toInvalid(other) : readShardResult(file.input);
}
