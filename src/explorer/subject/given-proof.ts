import type { Proof } from '../../kernel/proof/proof.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { claimOf } from '../../proof/requirements/requirements.js';
import { conclusion } from '../../report/chain/conclusion.js';
import type { Names } from '../../support/text/names.js';
import type { GivenChain } from './subject.js';

/** Builds the data that a page embeds (its subject) to show an accepted proof with lemmas. */
export function givenProofSubject(
  file: string,
  proof: Proof<number>,
  accepted: ProofAccepted,
  names: Names | undefined,
): GivenChain {
  const { model, cases, start, end } = accepted;
  const isProof = claimOf(model, start, end) === 'bound';
  const verdict = { kind: 'accepted', isProof, words: conclusion(accepted, names) } as const;
  const lemmas = { proof, cases: cases.map((it) => ({ ...it, links: String(it.links) })) };
  const steps = { from: 0, total: 0, executions: [], witnesses: [] };
  return { kind: 'given', file, model, names, verdict, lemmas, ...steps };
}
