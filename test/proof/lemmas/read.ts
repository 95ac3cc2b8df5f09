import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Claim } from '../../../src/kernel/chain/verdict.js';
import type { Model } from '../../../src/kernel/model/model.js';
import type { Proof } from '../../../src/kernel/proof/proof.js';
import type { ProofVerdict } from '../../../src/kernel/proof/verdict.js';
import { checkingProof } from '../../../src/proof/lemmas/check.js';
import type { ReadProof } from '../../../src/proof/lemmas/format/kernel-proof.js';
import { readProof } from '../../../src/proof/lemmas/format/kernel-proof.js';
import { ResolveError, resolve } from '../../../src/proof/lemmas/resolve.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { runToEnd } from '../../../src/support/work.js';

const PROOFS = fileURLToPath(new URL('../../../examples/lemmas/', import.meta.url));

/** A proof with every kind of statement, which proves nothing. */
export const everything = readFileSync(new URL('everything.proof', import.meta.url), 'utf8');

/** Reads a proof that is one. */
export async function proofOf(text: string): Promise<ReadProof> {
  const read = await readProof([Buffer.from(text)]);
  if (read.kind === 'invalid') throw new Error(`no proof: ${JSON.stringify(read.diagnostic)}`);
  return read;
}

/** All bundled proofs: the textbook proof and the alternatives. */
export async function shipped(): Promise<
  readonly { readonly name: string; readonly text: string; readonly read: ReadProof }[]
> {
  const texts = readdirSync(PROOFS).map((name) => ({
    name,
    text: readFileSync(PROOFS + name, 'utf8'),
  }));
  const all = [{ name: 'textbook', text: textbookProof({ n: 4, f: 2, rounds: 2 }) }, ...texts];
  return Promise.all(all.map(async (it) => ({ ...it, read: await proofOf(it.text) })));
}

export function check(proof: Proof<number>, model: Model, claim?: Claim): ProofVerdict {
  return runToEnd(checkingProof(proof, model, claim)) as ProofVerdict;
}

/** With its names resolved, where they can be. */
export function resolvedOf(proof: Proof<string>): Proof<number> | undefined {
  const resolved = resolve(proof);
  return resolved instanceof ResolveError ? undefined : (resolved as Proof<number>);
}
