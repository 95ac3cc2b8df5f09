import { formatResult } from '../../../proof/check/shard/format-result.js';
import { parseShardResult } from '../../../proof/check/shard/read.js';
import { formatShard, type Shard, type ShardResult } from '../../../proof/check/shard/shard.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import { visible } from '../../../support/text/escape.js';
import type { Context } from '../../framework/host/context.js';
import type { Files, ResultFile } from '../../framework/host/files.js';
import { version } from '../../framework/host/version.js';

/**
 * Turns the earlier result of a shard into a rejection, because the shard's file can no longer be
 * checked, and `merge` would still trust that result. Any other content of the result file stays.
 * @throws CommandError if the file cannot be written
 */
export async function rejectStaleResult(
  context: Context,
  file: ResultFile,
  shard: Shard,
  fault: Diagnostic,
): Promise<void> {
  const earlier = await savedResult(context.files, file.path);
  // The result of a generated chain does not depend on any file, and may have taken hours.
  if (!earlier || earlier.generated || formatShard(earlier.shard) !== formatShard(shard)) {
    return;
  }

  const outcome = { kind: 'rejected', fault } as const;
  await file.write(formatResult({ ...earlier, tool: version(), outcome }));
  await context.note(`note: ${visible(file.path)} now rejects this shard, until a check passes\n`);
}

/** Unlike `ResultFile.read`, this does not permit replacing what another command has just saved. */
async function savedResult(files: Files, path: string): Promise<ShardResult | undefined> {
  const status = await files.status(path).catch(() => undefined);
  // Reading a pipe or a device could block.
  if (status?.kind !== 'file' || status.size > MAX_LINE_BYTES) {
    return undefined;
  }

  const bytes = await files.readWhole(path).catch(() => undefined);
  const read = bytes && parseShardResult(bytes);
  return read?.kind === 'read' ? read.result : undefined;
}
