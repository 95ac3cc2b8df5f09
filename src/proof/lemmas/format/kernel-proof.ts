import type { Model, Path } from '../../../kernel/model/model.js';
import type { Proof } from '../../../kernel/proof/proof.js';
import {
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import type { TextSource } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';
import { locator } from '../errors/locate.js';
import { isForKernel, partToRun } from '../language.js';
import { readProofDraft } from './read.js';

/** A parsed proof that `ProofChecker` can check. */
export interface ReadProof {
  readonly kind: 'proof';
  /** The proof with its names as written. */
  readonly written: Proof<string>;
  /** The proof with names resolved to the indices that the checker uses. */
  readonly proof: Proof<number>;
  /** The model that the file declares, if any. */
  readonly model: Model | undefined;
  /** The source position of a part. */
  readonly at: (path: Path) => Position;
  /** The text and how it was read, unless the proof is in JSON. */
  readonly source?: { readonly text: Uint8Array; readonly reading: Reading };
}

export type ProofResult = ReadProof | Invalid;

/**
 * Reads a proof for `ProofChecker`, as text or JSON. A proof that has to be run gets a diagnostic,
 * so use the main function `check` for that.
 */
export async function readProof(chunks: TextSource): Promise<ProofResult> {
  const read = await readProofDraft(chunks);
  if (read.kind === 'invalid') {
    return toInvalid(read.diagnostic);
  }

  const { written, proof } = read;
  if (isForKernel(written) && isForKernel(proof)) {
    return { ...read, written, proof };
  }
  return invalid(
    'format.schema',
    locator(read)(partToRun(proof)).at,
    'the proof kernel needs a round, "from:" and "to:" for every lemma, and no loop over numbers',
    'use check, verify or expand, which run such a proof',
  );
}
