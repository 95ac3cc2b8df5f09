import type { Model } from '../../kernel/model/model.js';
import type { End } from '../../kernel/proof/proof.js';

/**
 * The textbook proof for any n, f and rounds ≤ min(f, n−2), with explanatory comments (see
 * docs/general-proofs.md). It is checked like any other proof.
 */
export function textbookProof(model: Model): string {
  return `${upToTheorem(model)}
  for each other p, lowest first:
    silence(p) from round 1
    p proposes 1
    undo silence(p) from round 1
`;
}

/** The part of the textbook proof that changes the input of the first or the last process. */
export function oneChangeProof(model: Model, process: End): string {
  return `${upToTheorem(model)}
  let p be the ${process} other
  silence(p) from round 1
  p proposes 1
  undo silence(p) from round 1
`;
}

function upToTheorem({ n, f, rounds = f }: Model): string {
  return `sameview/proof 1
n=${n} f=${f} rounds=${rounds}

# If at most k−1 other processes crash, all before round k, then p can be silenced from round k.
# Remove p's later messages first, then its round-k messages one by one. Silence each receiver
# before it misses a message, so that it cannot tell. After the last round, nothing is left to do.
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
theorem:`;
}
