import type { Model } from '../../kernel/model/model.js';
import type { ReadShardResult } from '../../proof/check/shard/read.js';
import { type ShardOutcome, WHOLE } from '../../proof/check/shard/shard.js';
import type { ProvenChain } from '../../report/chain/conclusion.js';
import { type Diagnostic, toInvalid } from '../../support/input/diagnostic.js';
import type { Context } from '../framework/host/context.js';
import { version } from '../framework/host/version.js';
import type { InputFile } from '../framework/input/input.js';
import { otherCommand } from '../framework/input/other-command.js';
import type { CheckOptions } from './options.js';

/** With `--result`, saves what a file proves, or why it was rejected, for `merge`. */
export async function saveResult(
  context: Context,
  { result, shard = WHOLE }: CheckOptions,
  model: Model,
  found: ProvenChain | Diagnostic,
): Promise<void> {
  if (result === undefined) return;
  const outcome: ShardOutcome =
    'code' in found
      ? { kind: 'rejected', fault: found }
      : { ...found, kind: 'complete', links: BigInt(found.links) };
  const { formatResult } = await import('../../proof/check/shard/format-result.js');
  const text = formatResult({ tool: version(), model, shard, generated: undefined, outcome });
  const file = await context.files.resultFile(result);
  await file.write(text);
}

/** Reads a shard's result. The schema validator is imported lazily because it loads slowly. */
export async function readResultFile(file: InputFile): Promise<ReadShardResult> {
  const { readShardResult } = await import('../../proof/check/shard/read.js');
  const other = otherCommand(file, 'merge');
  return other ? toInvalid(other) : readShardResult(file.input);
}
