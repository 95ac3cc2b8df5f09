// Test it: sameview refute broadcast.ts -n4 -f1 --failures byzantine --signatures --validity sender
//
// Dolev-Strong: p0 broadcasts its input in f + 1 rounds, with any number of Byzantine processes.
// With --signatures, an object with the field "signer" is a signature on its other fields, and only
// that process can make it. So signatures need no keys and no hashes.

import type { Algorithm } from 'sameview';

type Signed = { readonly signer: number; readonly content: number | Signed };
type State = { readonly p: number; readonly accepted: number[]; readonly relays: Signed[] };

/** Process p's signature on a value, or on another signature. */
function sign(p: number, content: number | Signed): Signed {
  return { signer: p, content };
}

/** The value inside a chain of signatures, and its signers from first to last. */
function verify(signed: number | Signed): { value: number; signers: number[] } {
  if (typeof signed !== 'object' || signed === null) return { value: signed, signers: [] };
  const { value, signers } = verify(signed.content);
  return { value, signers: [...signers, signed.signer] };
}

export const algorithm: Algorithm<State, readonly Signed[]> = {
  name: 'signed broadcast',
  rounds: (_n, f) => f + 1,

  init: (p, _n, _f, input) =>
    p === 0 ? { p, accepted: [input], relays: [sign(p, input)] } : { p, accepted: [], relays: [] },

  send: ({ relays }) => (relays.length > 0 ? relays : undefined),

  receive({ p, accepted }, round, inbox) {
    const next: State = { p, accepted: [...accepted], relays: [] };
    for (const chain of inbox.flatMap(({ message }) => message)) {
      const { value, signers } = verify(chain);
      // In round k, a value needs the signatures of p0 and of k - 1 other processes.
      const isValid = [0, 1].includes(value) && signers[0] === 0 && new Set(signers).size === round;
      if (!isValid || next.accepted.includes(value)) continue;
      next.accepted.push(value);
      next.relays.push(sign(p, chain));
    }
    next.accepted.sort();
    return next;
  },

  // A process that has no value, or both, knows that p0 is faulty, and decides a default.
  decide: ({ accepted }) => (accepted.length === 1 ? accepted[0] : 0),
};
