import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { quote } from '../../support/text/json.js';
import { usesIn } from './errors/recursion.js';
import type { ParsedProof } from './format/result.js';

/**
 * Returns the error for the first lemma that the theorem does not use, not even through other
 * lemmas. The kernel checks only the cases that the theorem reaches, so such a lemma may be false.
 */
export function unusedLemma({ proof, at }: ParsedProof): Diagnostic | undefined {
  const used = new Set(usesIn(proof.theorem).map(({ lemma }) => lemma));
  // A loop over a set also visits what is added on the way.
  for (const index of used) {
    for (const use of usesIn(proof.lemmas[index]?.body ?? [])) {
      used.add(use.lemma);
    }
  }

  const index = proof.lemmas.findIndex((_, i) => !used.has(i));
  const lemma = proof.lemmas[index];
  if (lemma === undefined) {
    return undefined;
  }
  const message = `the theorem never uses the lemma ${quote(lemma.name)}, so it was not checked`;
  const hint = 'use the lemma in the theorem or in a lemma that the theorem uses, or delete it';
  return diagnosticOf('proof.unused-lemma', at(['lemmas', index]), message, hint);
}
