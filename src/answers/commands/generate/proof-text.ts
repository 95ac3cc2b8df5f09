import { bytesOf } from '../../../input/utf8.js';
import type { Model } from '../../../kernel/model/model.js';
import { isBinaryCrashModel } from '../../../lower-bound/chain/variant.js';
import { readProof } from '../../../lower-bound/proof/format/read.js';
import { writeProofJson } from '../../../lower-bound/proof/format/write-json.js';
import { textbookProof } from '../../../lower-bound/proof/textbook.js';
import { usageError } from '../../refusal.js';
import type { GenerateOptions } from './options.js';

/** The textbook's proof of the bound. @throws Refusal for options that only a chain has */
export async function proofText(
  model: Model,
  format: 'proof' | 'proof-json',
  options: GenerateOptions,
): Promise<string> {
  refuseChainOptions(model, options);
  const text = textbookProof(model);
  return format === 'proof' ? text : jsonOf(text, model);
}

async function jsonOf(text: string, model: Model): Promise<string> {
  const read = await readProof([bytesOf(text)]);
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  return writeProofJson(read.written, model);
}

function refuseChainOptions(model: Model, { strategy, from, count, shard }: GenerateOptions): void {
  if (!isBinaryCrashModel(model))
    throw usageError(
      'a proof is about crashes and the inputs 0 and 1',
      'write its chain, or leave out --failures and --values',
    );
  if (strategy !== 'textbook')
    throw usageError(
      `--strategy ${strategy} is for chains: only the textbook's proof can be written`,
    );
  if ((from ?? count ?? shard) !== undefined)
    throw usageError(
      'a proof has no executions: --from, --count and --shard are for chains',
      '"sameview expand" writes a part of the chain that a proof stands for',
    );
}
