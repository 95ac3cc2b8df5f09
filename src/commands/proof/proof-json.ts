import { bytesOf } from '../../input/bytes.js';
import type { Model } from '../../kernel/model/model.js';
import { readProof } from '../../lower-bound/proof/format/read.js';
import { writeProofJson } from '../../lower-bound/proof/format/write.js';

/** Converts a generated proof from the text format to JSON. */
export async function proofAsJson(text: string, model: Model): Promise<string> {
  const read = await readProof([bytesOf(text)]);
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  return writeProofJson(read.written, model);
}
