import type { Model } from '../../kernel/model/model.js';

/**
 * The textbook proof for any n, f and rounds ≤ min(f, n−2), with explanatory comments (see
 * docs/how-to/proofs.md). It is checked like any other proof.
 */
export function textbookProof({ n, f, rounds }: Model): string {
  return `sameview/proof 1
n=${n} f=${f} rounds=${rounds}

# Remove p's messages in later rounds first, then its round-k messages one by one. Silence each
# receiver before it misses a message, so that no other process can notice. After the last round
# there is nothing left to remove.
lemma silence(p) from round k:
  from: nobody fails
  to: p is silent from round k
  if k ≤ rounds:
    silence(p) from round k+1
    for each other q, highest first:
      silence(q) from round k+1
      remove p→q in round k
      undo silence(q) from round k+1

# While p is silent, no other process can notice that its input changes.
theorem:
  for each other p, lowest first:
    silence(p) from round 1
    p proposes 1
    undo silence(p) from round 1
`;
}
