import type { Model } from '../../kernel/model/model.js';
import { readProof } from '../../proof/lemmas/format/kernel-proof.js';
import { writeProofJson } from '../../proof/lemmas/format/write.js';
import { bytesOf } from '../../support/input/bytes.js';

/** Converts a generated proof from the text format to JSON. */
export async function proofAsJson(text: string, model: Model): Promise<string> {
  const read = await readProof([bytesOf(text)]);
  if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
  return writeProofJson(read.written, model);
}
